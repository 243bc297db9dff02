// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcp: copy files between nodes. */
#include "cmd_remote_file.h"

static const struct cmd_help help = {
	.usage = "[-r] [-v] [NODE:]FILE... [NODE:]TARGET",
	.text =
	"Copies files between nodes, over the cluster's own connection. The cluster need not\n"
	"run. Only root may use it. A path behind NODE: is absolute; one without is on this node.\n"
	"If TARGET is a directory, the files are copied into it.\n\n"
	"A copy has the mode, owner, group and time of its source. It replaces the old file in\n"
	"one step, when it is complete. The key, the installed configuration and the cluster's\n"
	"own state are never written.\n\n"
	"  -r   copy directories, too, and symbolic links as links; mount points are left out\n"
	"  -v   name each file that is copied\n",
	.examples =
	"  cmcp /opt/web.sh n2:/opt/\n"
	"  cmcp -r n2:/var/log/tocsin n2-logs\n",
};

struct copy {
	struct remote remote;
	struct remote_tree target;
	bool into, recursive, verbose;
};

/* As with scp, a colon behind a slash is part of the path. */
static int place_read(struct remote *remote, const char *text, struct remote_tree *tree)
{
	size_t length = strcspn(text, ":/");
	char name[CONF_NAME_MAX + 2];

	tree->node = remote->self;
	if (text[length] != ':')
		return remote_path(text, tree->path);
	base_str_print(name, sizeof(name), "%.*s", (int)length, text);
	if (remote_find(remote, name, &tree->node))
		return CMD_FAILED;
	if (text[length + 1] != '/')
		return cmd_usage_error("%s: the path behind a node must be absolute", text);
	return remote_path(text + length + 1, tree->path);
}

/* "DIRECTORY/." stands for what is in it: the target keeps its own mode and owner. */
static bool is_content(const struct copy *copy, const struct remote_tree *to)
{
	return copy->into && !strcmp(strrchr(to->path, '/'), "/.");
}

static int entries_copy(const struct copy *copy, const struct remote_tree *from,
			const struct remote_tree *to)
{
	const json_t *entry, *failed = NULL;
	size_t i;

	json_array_foreach(from->entries, i, entry) {
		if (remote_entry_within(entry, failed) || from->node->away || to->node->away)
			continue;
		if (!i && is_content(copy, to))
			continue;
		if (json_object_get(entry, "left_out")) {
			cmd_error("%s:%s is left out: %s", from->node->name,
				  remote_entry_path(from, entry),
				  base_json_text(entry, "left_out"));
			failed = i ? failed : entry;
		} else if (remote_copy(from, entry, to)) {
			failed = entry;
		} else if (copy->verbose) {
			printf("%s:%s\n", to->node->name, remote_entry_path(to, entry));
		}
	}
	return failed ? CMD_FAILED : CMD_OK;
}

static int source_copy(struct copy *copy, const char *text)
{
	struct remote_tree from = { 0 }, to = copy->target;
	int code = place_read(&copy->remote, text, &from);
	const json_t *top;

	if (code || from.node->away)
		return code ?: CMD_FAILED;
	if (copy->into) {
		const char *leaf = strrchr(from.path, '/');

		if (strlen(to.path) + strlen(leaf) >= sizeof(to.path))
			return cmd_error("%.60s...: %s", to.path, strerror(ENAMETOOLONG));
		base_str_print(to.path, sizeof(to.path), "%s%s",
			       copy->target.path[1] ? copy->target.path : "",
			       strcmp(leaf, "/..") ? leaf : "/.");
	}
	if (remote_list(&from, REMOTE_DIGESTS |
			(copy->recursive ? REMOTE_RECURSIVE : REMOTE_FOLLOW)))
		return CMD_FAILED;
	top = json_array_get(from.entries, 0);
	if (!top)
		code = cmd_error("node %s: %s: %s", from.node->name, from.path, strerror(ENOENT));
	else if (!copy->recursive && base_json_is(top, "type", "directory"))
		code = cmd_error("node %s: %s is a directory; -r copies it", from.node->name,
				 from.path);
	else
		code = entries_copy(copy, &from, &to);
	json_decref(from.entries);
	return code;
}

static int all_copy(struct copy *copy, char **paths, int sources)
{
	const char *text = paths[sources];
	int code = place_read(&copy->remote, text, &copy->target);
	struct remote_tree found = copy->target;

	if (code || remote_list(&found, REMOTE_FOLLOW))
		return code ?: CMD_FAILED;
	copy->into = base_json_is(json_array_get(found.entries, 0), "type", "directory");
	json_decref(found.entries);
	if (!copy->into && (sources > 1 || text[strlen(text) - 1] == '/'))
		return cmd_error("node %s: %s is not a directory", found.node->name, found.path);
	for (int i = 0; i < sources && !copy->target.node->away && code != CMD_USAGE; i++) {
		int own = source_copy(copy, paths[i]);

		if (own)
			code = own;
	}
	return code;
}

int cmcp_main(int argc, char **argv)
{
	static struct copy copy;
	int option, code;

	while ((option = cmd_option(argc, argv, "rv", NULL, &help)) != -1) {
		copy.recursive |= option == 'r';
		copy.verbose |= option == 'v';
	}
	if (argc - optind < 2)
		return cmd_usage_error("name a file and where it is to go");
	code = remote_open(&copy.remote, &(struct remote_names){ 0 }) ?:
	       all_copy(&copy, argv + optind, argc - optind - 1);
	remote_close(&copy.remote);
	return code;
}
