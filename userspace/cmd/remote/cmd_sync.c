// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_sync.h"

#include <stdlib.h>

#define LISTED		(REMOTE_RECURSIVE | REMOTE_DIGESTS)
#define WORDS_MAX	200
#define FORGET		1000

/* @paths: see sync_scripts_add(); @named: those of them that stay compared after a copy */
struct sync {
	enum sync_mode mode;
	bool verbose, differs, failed;
	struct remote remote;
	json_t *paths, *named;
};

/* ---- one file ---- */

static bool same(const json_t *a, const json_t *b, const char *member)
{
	const json_t *value = json_object_get(a, member);

	return !value || json_equal(value, json_object_get(b, member));
}

/* Return: how @theirs differs, or NULL. Times do not count. */
static const char *difference(const json_t *ours, const json_t *theirs, char words[WORDS_MAX])
{
	if (!theirs)
		return "missing";
	if (!same(ours, theirs, "type"))
		base_str_print(words, WORDS_MAX, "a %s instead of a %s",
			       base_json_text(theirs, "type"), base_json_text(ours, "type"));
	else if (!same(ours, theirs, "sha256"))
		return "other content";
	else if (!same(ours, theirs, "target"))
		return "a link to another file";
	else if (!same(ours, theirs, "mode"))
		base_str_print(words, WORDS_MAX, "mode %04llo instead of %04llo",
			       base_json_int(theirs, "mode"), base_json_int(ours, "mode"));
	else if (!same(ours, theirs, "user") || !same(ours, theirs, "group"))
		base_str_print(words, WORDS_MAX, "owner %s:%s instead of %s:%s",
			       base_json_text(theirs, "user"), base_json_text(theirs, "group"),
			       base_json_text(ours, "user"), base_json_text(ours, "group"));
	else
		return NULL;
	return words;
}

static void say(const struct remote_tree *tree, const json_t *entry, const char *what,
		const char *more)
{
	printf("%s: %s: %s%s\n", tree->node->name, remote_entry_path(tree, entry), what, more);
}

static int parents_make(const struct remote_tree *ours, struct remote_node *node);

/* A directory gets the mode and owner that it has here. A link to one needs that one first. */
static int parent_make(struct remote_tree *here, const struct remote_tree *there)
{
	struct remote_tree target = *here;

	if (installed_link_follow(target.path)) {
		size_t length = strlen(target.path);

		base_str_print(target.path + length, sizeof(target.path) - length, "/");
		if (parents_make(&target, there->node))
			return CMD_FAILED;
	}
	return remote_list(here, 0) ?: remote_copy(here, json_array_get(here->entries, 0), there);
}

static int parents_make(const struct remote_tree *ours, struct remote_node *node)
{
	int code = CMD_OK;

	for (const char *slash = ours->path; !code && (slash = strchr(slash + 1, '/')); ) {
		struct remote_tree here = { ours->node, "", NULL }, there = { node, "", NULL };

		base_str_print(here.path, sizeof(here.path), "%.*s", (int)(slash - ours->path),
			       ours->path);
		memcpy(there.path, here.path, sizeof(there.path));
		code = remote_list(&there, 0);
		if (!code && !json_array_size(there.entries))
			code = parent_make(&here, &there);
		json_decref(here.entries);
		json_decref(there.entries);
	}
	return code;
}

/* Files that lie below a mount point while the package is elsewhere are not its data. */
static bool is_in_storage(const struct sync *sync, const struct remote_tree *ours,
			  const json_t *entry)
{
	char path[2 * BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s", remote_entry_path(ours, entry));
	*strrchr(path, '/') = '\0';
	return sync_storage_owner(sync->remote.conf, path);
}

/* Return: false: what is below this entry is to be passed over. */
static bool entry_sync(struct sync *sync, const struct remote_tree *ours, const json_t *entry,
		       const struct remote_tree *theirs, const json_t *other)
{
	const char *left_out = base_json_text_or(entry, "left_out",
						 base_json_text(other, "left_out"));
	char words[WORDS_MAX];
	const char *how = difference(entry, other, words);

	if (is_in_storage(sync, ours, entry)) {
		if (sync->verbose)
			say(theirs, entry, "left out: ", "a package mounts a file system there");
		return false;
	}
	if (sync->verbose && (*left_out || !how))
		say(theirs, entry, *left_out ? "left out: " : "the same", left_out);
	if (*left_out && (json_object_get(entry, "left_out") || same(entry, other, "type")))
		return false;
	if (!how)
		return true;
	if (sync->mode != SYNC_COPY) {
		sync->differs = true;
		say(theirs, entry, how, "");
		return other && same(entry, other, "type");
	}
	if ((!other && !*base_json_text(entry, "name") && parents_make(ours, theirs->node)) ||
	    remote_copy(ours, entry, theirs)) {
		sync->failed = true;
		return false;
	}
	say(theirs, entry, how, "; copied");
	return true;
}

/* ---- one path ---- */

static void extras_say(struct sync *sync, const struct remote_tree *theirs, const json_t *extras)
{
	const json_t *entry, *passed = NULL;
	size_t i;

	json_array_foreach(theirs->entries, i, entry) {
		if (!json_object_get(extras, base_json_text(entry, "name")) ||
		    json_object_get(entry, "left_out") || remote_entry_within(entry, passed) ||
		    is_in_storage(sync, theirs, entry))
			continue;
		say(theirs, entry, "not on ", sync->remote.self->name);
		sync->differs = true;
		passed = entry;
	}
}

static void node_sync(struct sync *sync, const struct remote_tree *ours, struct remote_node *node)
{
	struct remote_tree theirs = *ours;
	json_auto_t *by_name = json_object();
	json_t *entry, *passed = NULL;
	size_t i;

	theirs.node = node;
	sync->failed |= remote_list(&theirs, LISTED) != CMD_OK;
	json_array_foreach(theirs.entries, i, entry)
		utf8_object_set(by_name, base_json_text(entry, "name"), entry);
	json_array_foreach(ours->entries, i, entry) {
		const char *name = base_json_text(entry, "name");

		if (theirs.entries && !node->away && !ours->node->away &&
		    !remote_entry_within(entry, passed) &&
		    !entry_sync(sync, ours, entry, &theirs, json_object_get(by_name, name)))
			passed = entry;
		json_object_del(by_name, name);
	}
	if (sync->mode == SYNC_COMPARE)
		extras_say(sync, &theirs, by_name);
	json_decref(theirs.entries);
}

static int source_list(const struct sync *sync, struct remote_tree *ours)
{
	char real[BASE_PATH_MAX];
	const char *owner = sync_storage_owner(sync->remote.conf, ours->path), *left_out;

	if (!owner && realpath(ours->path, real))
		owner = sync_storage_owner(sync->remote.conf, real);
	if (owner)
		return cmd_error("%s is on a file system of package %s, which moves with it",
				 ours->path, owner);
	if (remote_list(ours, LISTED | (sync->mode == SYNC_COMPARE ? 0 : REMOTE_FOR_ALL)))
		return CMD_FAILED;
	if (!json_array_size(ours->entries))
		return cmd_error("%s does not exist on this node; run %s on a node that has it",
				 ours->path, cmd_name);
	left_out = base_json_text(json_array_get(ours->entries, 0), "left_out");
	return *left_out ? cmd_error("%s: %s", ours->path, left_out) : CMD_OK;
}

/* Two nodes compare a path if both have it in their lists. */
static void record(struct sync *sync, const char *path, bool add)
{
	remote_each_chosen(&sync->remote, node)
		if (!node->away)
			sync->failed |= sync_record_change(node, path, add) != CMD_OK;
	if (!sync->remote.self->away)
		sync->failed |= sync_record_change(sync->remote.self, path, add) != CMD_OK;
}

static void path_sync(struct sync *sync, const char *hex, u64 nodes)
{
	struct remote_tree ours = { .node = sync->remote.self };

	base_hex_read(hex, ours.path, strlen(hex) / 2);
	if (sync->mode == SYNC_FORGET) {
		record(sync, ours.path, false);
	} else if (source_list(sync, &ours)) {
		sync->failed = true;
	} else {
		remote_each_chosen(&sync->remote, node)
			if (!node->away && nodes >> (node - sync->remote.node) & 1)
				node_sync(sync, &ours, node);
		if (sync->mode == SYNC_COPY && json_object_get(sync->named, hex))
			record(sync, ours.path, true);
	}
	json_decref(ours.entries);
}

/* ---- the command ---- */

static bool runs_here(const struct sync *sync, const struct conf_package *package)
{
	for (u16 i = 0; i < package->node_count; i++)
		if (!strcmp(package->node[i].name, sync->remote.self->name))
			return true;
	return false;
}

static int packages_add(struct sync *sync, const json_t *names)
{
	const struct conf *conf = sync->remote.conf;
	const json_t *name;
	size_t i;

	json_array_foreach(names, i, name)
		if (!conf_package_by_name(conf, json_string_value(name)))
			return cmd_error("package %s is not configured; tocsin status lists them",
					 json_string_value(name));
	if (!json_array_size(names))
		sync_monitors_add(conf, sync->paths);
	for (const struct conf_package *package = conf->package;
	     package < conf->package + conf->package_count; package++) {
		if (json_array_size(names) && !base_json_has(names, package->name))
			continue;
		if (runs_here(sync, package))
			sync_scripts_add(conf, package, sync->paths);
		else if (json_array_size(names))
			return cmd_error("this is not a node of package %s; run %s on %s",
					 package->name, cmd_name, package->node[0].name);
		else
			cmd_error("package %s is left out: this is not one of its nodes",
				  package->name);
	}
	return CMD_OK;
}

static int paths_add(struct sync *sync, char **given)
{
	char path[BASE_PATH_MAX], hex[2 * BASE_PATH_MAX];

	for (; *given; given++) {
		if (remote_path(*given, path))
			return CMD_FAILED;
		base_hex_write(hex, path, strlen(path));
		utf8_object_set_new(sync->paths, hex, json_integer(-1));
		utf8_object_set_new(sync->named, hex, json_true());
	}
	return CMD_OK;
}

static int sync_all(struct sync *sync, char **given, const json_t *packages)
{
	const char *hex;
	json_t *nodes;

	if (paths_add(sync, given) ||
	    ((!*given || json_array_size(packages)) && packages_add(sync, packages)))
		return CMD_FAILED;
	if (!json_object_size(sync->paths))
		cmd_error("found no script, unit in /etc or sync_path to copy or compare; name "
			  "other files by their paths");
	if (sync->mode != SYNC_FORGET)
		sync_linked_add(sync->remote.conf, sync->paths);
	sync->remote.self->chosen = false;
	sync->failed = remote_reach(&sync->remote);
	json_object_foreach(sync->paths, hex, nodes)
		if (!sync->remote.self->away)
			path_sync(sync, hex, (u64)json_integer_value(nodes));
	return sync->failed ? CMD_FAILED : sync->differs ? CMD_DIFFERENT : CMD_OK;
}

int sync_main(int argc, char **argv, enum sync_mode mode, const struct cmd_help *help)
{
	const char *options = mode == SYNC_COPY ? "n:p:tv" : "n:p:v";
	static const struct option longs[] = { { "forget", no_argument, NULL, FORGET }, { } };
	json_auto_t *packages = json_array(), *paths = json_object(), *named = json_object();
	struct sync sync = { .mode = mode, .paths = paths, .named = named };
	struct remote_names names = { 0 };
	bool forget = false;
	int option, code;

	while ((option = cmd_option(argc, argv, options, mode == SYNC_COPY ? longs : NULL,
				    help)) != -1) {
		if (option == 'n' && remote_names_add(&names, optarg))
			return CMD_USAGE;
		if (option == 'p')
			json_array_append_new(packages, utf8_string(optarg));
		if (option == 't')
			sync.mode = SYNC_PREVIEW;
		sync.verbose |= option == 'v';
		forget |= option == FORGET;
	}
	if (forget && (optind == argc || sync.mode != SYNC_COPY || json_array_size(packages)))
		return cmd_usage_error("--forget needs a FILE, and does not go with -p or -t");
	if (forget)
		sync.mode = SYNC_FORGET;
	code = remote_open(&sync.remote, &names) ?: sync_all(&sync, argv + optind, packages);
	remote_close(&sync.remote);
	return code;
}
