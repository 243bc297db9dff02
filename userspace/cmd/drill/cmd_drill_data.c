// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_data.h"

#include <base/base_shell.h>
#include <ctype.h>
#include <stdarg.h>

/* The result of the last drill is stored on each node. */
#define WARNINGS_MAX	12
#define SHARED_TYPES	"nfs|cifs|smb|gfs2|ocfs2|ceph|gluster|lustre|gpfs|beegfs|vxfs|virtiofs|9p"

#define remark(usage, ...)	json_array_append_new((usage)->remarks, utf8_sprintf(__VA_ARGS__))
#define each_node(usage, node) \
	for (const char *node = json_object_iter_key(json_object_iter((usage)->running)); node; \
	     node = json_object_iter_key(json_object_iter_next((usage)->running, \
							       json_object_key_to_iter(node))))
#define facts_of(usage, node)	json_object_get((usage)->running, node)

static const char *const used_kinds[] = { "open", "cwd", "written", NULL };

static bool is_accepted(const struct drill_usage *usage, const char *object)
{
	const json_t *item;
	size_t at;

	json_array_foreach(usage->accepted, at, item)
		if (drill_is_below(object, json_string_value(item)))
			return true;
	return false;
}

static bool is_covered(const struct drill_usage *usage, const char *kind, const char *object)
{
	const json_t *known;
	size_t at;

	json_array_foreach(usage->warnings, at, known)
		if (base_json_is(known, "kind", kind) &&
		    drill_is_below(object, base_json_text(known, "object")))
			return true;
	return false;
}

json_t *drill_warn(const struct drill_usage *usage, const char *kind, const char *object,
		   const char *format, ...)
{
	char text[2 * DRILL_TEXT_MAX];
	json_t *warning;
	va_list args;

	if (is_accepted(usage, object) || is_covered(usage, kind, object) ||
	    json_array_size(usage->warnings) >= WARNINGS_MAX)
		return NULL;
	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	warning = json_object();
	drill_set(warning, "kind", "%s", kind);
	drill_set(warning, "object", "%s", object);
	drill_set(warning, "text", "%s", text);
	json_array_append_new(usage->warnings, warning);
	return warning;
}

/* ---- where a path lies ---- */

/* A file system that leaves a node together with the package is storage, whoever mounts it. */
static bool is_local(const struct drill_usage *usage, const char *node, const char *path)
{
	const json_t *facts = facts_of(usage, node), *idle = json_object_get(usage->idle, node);
	const char *mount = "";

	drill_each_fact(facts, "storage", directory)
		if (drill_is_below(path, directory))
			return false;
	drill_each_fact(facts, "mount", other)
		if (drill_is_below(path, other) && strlen(other) > strlen(mount))
			mount = other;
	if (*mount && drill_fact_first(idle, "mount") && !drill_fact(idle, "mount", mount))
		return false;
	return !drill_says(drill_fact(facts, "mount", *mount ? mount : "/") ?: "", SHARED_TYPES);
}

static size_t components_length(const char *path, int count)
{
	const char *end = path;

	while (*end && count--)
		end += 1 + strcspn(end + 1, "/");
	return (size_t)(end - path);
}

static bool has_storage_below(const json_t *facts, const char *top)
{
	drill_each_fact(facts, "storage", directory)
		if (drill_is_below(directory, top))
			return true;
	return false;
}

/*
 * The directory that has to move with a file: the service's own, or one such as /var/lib/NAME.
 * It has no mount point of the package below it, because a mount there would hide that one.
 */
static void top_of(const json_t *facts, const char *path, char top[DRILL_TEXT_MAX])
{
	int depth = drill_is_below(path, "/var/mail") ? 2 :
		    drill_is_below(path, "/var/lib/misc") || drill_is_below(path, "/usr/local") ||
		    drill_is_below(path, "/var/lib/private") ? 4 :
		    drill_is_below(path, "/var") ? 3 : 2;
	size_t length = 0;

	drill_each_fact(facts, "own", own)
		if (drill_is_below(path, own) && (!length || strlen(own) < length))
			length = strlen(own);
	length = length ?: components_length(path, depth);
	base_str_print(top, DRILL_TEXT_MAX, "%.*s", (int)length, path);
	while (path[length] && has_storage_below(facts, top)) {
		length += components_length(path + length, 1);
		base_str_print(top, DRILL_TEXT_MAX, "%.*s", (int)length, path);
	}
}

static bool has_flag(const json_t *facts, const char *directory, const char *flags)
{
	const char *value = drill_fact(facts, "own", directory) ?: "";

	return strcspn(value, flags) < strcspn(value, ":");
}

/*
 * That its user owns a volume does not show that the service uses it.
 * @defaults: a directory counts even if it is only the service's home or default
 */
static bool uses_storage(const struct drill_usage *usage, const char *node, bool defaults)
{
	static const char *const kinds[] = { "open", "cwd", "written", "home", "own", NULL };
	const json_t *facts = facts_of(usage, node);

	for (const char *const *kind = kinds; *kind; kind++)
		drill_each_fact(facts, *kind, path)
			if ((strcmp(*kind, "own") ||
			     has_flag(facts, path, defaults ? "snd" : "sn")) &&
			    !is_local(usage, node, path))
				return true;
	drill_each_fact(facts, "storage", directory)
		drill_each_fact(facts, "own", own)
			if (drill_is_below(directory, own) &&
			    has_flag(facts, own, defaults ? "sd" : "s"))
				return true;
	return false;
}

/* ---- data on a node's own disk ---- */

static void move_advise(const struct drill_usage *usage, json_t *warning)
{
	drill_set(warning, "remedy", "Halt %s, copy %s to a volume of the package, and let the "
		  "service use that copy; see drill.rst, Move data to the package's storage.",
		  usage->package, base_json_text(warning, "object"));
}

/* What a start writes only once, such as a key, is not written again on the first node. */
static bool is_prepared(const struct drill_usage *usage, const char *path)
{
	each_node(usage, node)
		if (!drill_fact(facts_of(usage, node), "prepared", path) ||
		    drill_fact(facts_of(usage, node), "open", path))
			return false;
	return true;
}

static void prepared_remark(const struct drill_usage *usage, const char *node)
{
	drill_each_fact(facts_of(usage, node), "prepared", path)
		if (is_prepared(usage, path) && is_local(usage, node, path)) {
			remark(usage, "Files such as %s were not counted as data, because the "
			       "start has written them on each node, and only root can change "
			       "them.", path);
			return;
		}
}

static void files_judge(const struct drill_usage *usage, const char *node, const char *kind,
			const char *deed)
{
	const json_t *facts = facts_of(usage, node);
	char top[DRILL_TEXT_MAX];

	drill_each_fact(facts, kind, path) {
		if (!is_local(usage, node, path) || is_accepted(usage, path) ||
		    is_prepared(usage, path))
			continue;
		top_of(facts, path, top);
		move_advise(usage, drill_warn(usage, "local_data", top, "%s is on the own disk of "
					      "each node, so its data stay behind at a failover. "
					      "On %s, %s %s.", top, node, path, deed));
	}
}

/* Return: a file below @top that has changed on @node only while the package was there. */
static const char *change_below(const struct drill_usage *usage, const char *node, const char *top)
{
	const json_t *idle = json_object_get(usage->idle, node);

	drill_each_fact(idle, "busy", path)
		if (drill_is_below(path, top))
			return NULL;
	/* A write at the halt is seen after it, and one at the start only after the return. */
	for (int left = 0; left < 2; left++)
		drill_each_fact(left ? idle : facts_of(usage, node), "changed", path)
			if (drill_is_below(path, top) && is_local(usage, node, path) &&
			    !is_accepted(usage, path) && !is_prepared(usage, path))
				return path;
	return NULL;
}

/* The writer of these files is not known. They count if the changes have followed the package. */
static void changes_judge(const struct drill_usage *usage, const char *node)
{
	char top[DRILL_TEXT_MAX], former[DRILL_TEXT_MAX] = "";

	drill_each_fact(json_object_get(usage->idle, node), "changed", path) {
		top_of(facts_of(usage, node), path, top);
		if (!strcmp(top, former))
			continue;
		base_str_print(former, sizeof(former), "%s", top);
		each_node(usage, other) {
			const char *changed = change_below(usage, node, top);

			if (!changed || !strcmp(other, node) || !change_below(usage, other, top))
				continue;
			move_advise(usage, drill_warn(usage, "local_data", top,
				"%s is on the own disk of each node, and has changed on %s and %s "
				"while %s ran there: %s.", top, node, other, usage->package,
				changed));
		}
	}
}

/* Return: a node on which the directory has other files, or NULL. */
static const char *differs_on(const struct drill_usage *usage, const char *node, const char *kind,
			      const char *path)
{
	const char *sum = strchr(drill_fact(facts_of(usage, node), kind, path), ':');

	each_node(usage, other) {
		const char *there = strchr(drill_fact(facts_of(usage, other), kind, path) ?: "",
					   ':');

		if (sum && there && sum[1] && there[1] && strcmp(sum, there))
			return other;
	}
	return NULL;
}

/* The service may keep a rare kind of data there, or a later setting may override this one. */
static void named_warn(const struct drill_usage *usage, const char *path)
{
	json_t *warning = drill_warn(usage, "local_data", path, "The service's configuration "
				     "names %s, which is on the own disk of each node. No write "
				     "was seen, but what the service stores there stays behind at "
				     "a failover.", path);

	drill_set(warning, "remedy", "Halt %s, copy %s to a volume of the package, and let the "
		  "service use that copy; see drill.rst, Move data to the package's storage. If "
		  "the service keeps no data there, give --accept %s.", usage->package, path, path);
}

/*
 * Beside storage that the service uses, an unchanged directory is most likely a former default. But
 * if the configuration names that directory, a mere default on the storage is the unused one.
 */
static void directories_judge(const struct drill_usage *usage, const char *node, bool first)
{
	const json_t *facts = facts_of(usage, node);
	char top[DRILL_TEXT_MAX];

	drill_each_fact(facts, "own", path) {
		const char *other = differs_on(usage, node, "own", path);
		bool stored = uses_storage(usage, node, !has_flag(facts, path, "n"));
		bool writable = has_flag(facts, path, "sw");

		if (!is_local(usage, node, path) || is_accepted(usage, path) ||
		    is_covered(usage, "local_data", path) || has_storage_below(facts, path))
			continue;
		top_of(facts, path, top);
		if (other && (!stored || has_flag(facts, path, "n")))
			move_advise(usage, drill_warn(usage, "local_data", path,
				"%s is a directory of the service on the own disk of each node, "
				"and has other files on %s than on %s.", path, other, node));
		else if (writable && !stored)
			move_advise(usage, drill_warn(usage, "local_data", path,
				"%s is a directory for the service's data on the own disk of each "
				"node. No write was seen, but what the service stores there stays "
				"behind at a failover.", path));
		else if (writable && has_flag(facts, path, "n"))
			named_warn(usage, path);
		else if (writable && first && !strcmp(top, path))
			remark(usage, "%s is a directory of the service on the own disk of each "
			       "node. No write to it was seen.", path);
	}
}

/* Their directory gets no warning of its own if the package has a mount point below it. */
static void named_files_judge(const struct drill_usage *usage, const char *node)
{
	drill_each_fact(facts_of(usage, node), "named_file", path)
		if (is_local(usage, node, path))
			named_warn(usage, path);
}

static void named_temporaries_judge(const struct drill_usage *usage, const char *node)
{
	const json_t *facts = facts_of(usage, node);

	drill_each_fact(facts, "named_temporary", path)
		if (is_local(usage, node, path))
			move_advise(usage, drill_warn(usage, "local_data", path,
				"The service's configuration names %s, which has files such as %s "
				"on %s. They stay behind at a failover, and a boot may delete "
				"them.", path, drill_fact(facts, "named_temporary", path), node));
}

/* Some servers fall back to /tmp if their configuration names no directory for the data. */
static void temporaries_judge(const struct drill_usage *usage, const char *node)
{
	if (drill_fact_first(facts_of(usage, node), "filled"))
		return;
	drill_each_fact(facts_of(usage, node), "temporary", path) {
		const char *top = drill_is_below(path, "/tmp") ? "/tmp" : "/var/tmp";
		json_t *warning;

		if (is_accepted(usage, path))
			continue;
		warning = drill_warn(usage, "local_data", top, "The service keeps files in %s, "
				     "such as %s on %s, and none on storage of the package. Such "
				     "files stay behind at a failover, and a unit's private %s is "
				     "deleted at each stop.", top, path, node, top);
		drill_set(warning, "remedy", "If these are data, name a directory on a volume of "
			  "%s for them in the service's configuration, on all nodes.",
			  usage->package);
	}
}

/* A server of files or mail opens a user's directory only while that user is logged in. */
static void homes_judge(const struct drill_usage *usage, const char *node)
{
	const char *local = NULL;

	drill_each_fact(facts_of(usage, node), "home", path) {
		const char *other = differs_on(usage, node, "home", path);

		if (!is_local(usage, node, path) || is_accepted(usage, path))
			continue;
		if (other)
			move_advise(usage, drill_warn(usage, "local_data", path,
				"The service is of a kind that keeps users' files or mail. %s is "
				"on the own disk of each node, and has other files on %s than on "
				"%s.", path, other, node));
		else if (!local)
			local = path;
	}
	if (local)
		remark(usage, "Users' directories such as %s are on the own disk of each node. "
		       "If users store data there through the service, the data stay behind.",
		       local);
}

static bool is_log_server(const json_t *facts)
{
	static const char *const ports[] = { "514/udp", "514/tcp", "601/tcp", "2514/tcp",
					     "6514/tcp", NULL };

	for (const char *const *port = ports; *port; port++)
		if (drill_fact(facts, "socket", *port))
			return true;
	return false;
}

static void logs_judge(const struct drill_usage *usage, const char *node)
{
	const json_t *facts = facts_of(usage, node);
	bool stored = uses_storage(usage, node, true);
	const char *local = NULL;

	drill_each_fact(facts, "logfile", path) {
		stored |= !is_local(usage, node, path);
		if (!local && is_local(usage, node, path) && !is_accepted(usage, path))
			local = path;
	}
	if (local && is_log_server(facts) && !stored)
		drill_set(drill_warn(usage, "local_logs", local, "The service receives logs from "
				     "the network, and writes logs such as %s only to the own disk "
				     "of each node. They stay behind at a failover.", local),
			  "remedy", "Give %s a volume, and let the service write the logs that it "
			  "receives to that volume.", usage->package);
	else if (local)
		remark(usage, "Logs such as %s stay on the node that has written them.", local);
}

/* ---- other data on each node ---- */

/* Return: the place of the host's name in @path, as a word of its own; or NULL. */
static const char *host_in(const char *path, const char *host)
{
	for (const char *at = path; *host && (at = strcasestr(at, host)); at++)
		if (at > path && !isalnum((unsigned char)at[-1]) &&
		    !isalnum((unsigned char)at[strlen(host)]))
			return at;
	return NULL;
}

static bool uses(const json_t *facts, const char *top)
{
	for (const char *const *kind = used_kinds; *kind; kind++)
		drill_each_fact(facts, *kind, path)
			if (drill_is_below(path, top))
				return true;
	return false;
}

static void host_path_judge(const struct drill_usage *usage, const char *node, const char *path)
{
	const char *host = drill_fact_first(facts_of(usage, node), "host") ?: "";
	const char *at = host_in(path, host), *rest = at ? at + strlen(host) : NULL;
	char here[DRILL_TEXT_MAX], there[DRILL_TEXT_MAX], parent[DRILL_TEXT_MAX];

	if (!at)
		return;
	base_str_print(here, sizeof(here), "%.*s", (int)(rest + strcspn(rest, "/") - path), path);
	base_str_print(parent, sizeof(parent), "%s", here);
	if (strrchr(parent, '/') > parent)
		*strrchr(parent, '/') = '\0';
	each_node(usage, other) {
		const char *name = drill_fact_first(facts_of(usage, other), "host") ?: host;
		json_t *warning;

		base_str_print(there, sizeof(there), "%.*s%s%.*s", (int)(at - path), path, name,
			       (int)strcspn(rest, "/"), rest);
		if (!strcmp(name, host) || !uses(facts_of(usage, other), there))
			continue;
		warning = drill_warn(usage, "host_name", parent, "The service uses %s on %s, but "
				     "%s on %s. The path has the host's name, so the service does "
				     "not find its data after a failover.", here, node, there,
				     other);
		drill_set(warning, "remedy", "Give the service a name that is the same on all "
			  "nodes, before it gets data that you need. Copy that setting with "
			  "cmsync, and restart %s. %s", usage->package,
			  strstr(here, "/rabbit@") ? "For RabbitMQ it is NODENAME=rabbit@localhost "
			  "in /etc/rabbitmq/rabbitmq-env.conf." :
			  "The service's manual says how to rename data that exist.");
	}
}

/* Return: new facts "place", the directories of the storage in which the service works. */
static json_t *places_of(const struct drill_usage *usage, const char *node)
{
	const json_t *facts = facts_of(usage, node);
	json_t *places = json_object();
	char place[DRILL_TEXT_MAX];

	for (int open = 0; open < 2; open++)
		drill_each_fact(facts, open ? "open" : "cwd", path) {
			const char *end = open ? strrchr(path, '/') : NULL;

			base_str_print(place, sizeof(place), "%.*s",
				       (int)(end ? (size_t)(end - path) : strlen(path)), path);
			if (!is_local(usage, node, path))
				drill_fact_add(places, "place", place, "");
		}
	return places;
}

static void places_judge(const struct drill_usage *usage, const char *node, const char *other)
{
	json_auto_t *here = places_of(usage, node), *there = places_of(usage, other);
	const char *one = drill_fact_first(here, "place"), *two = drill_fact_first(there, "place");

	if (!one || !two || is_covered(usage, "host_name", one))
		return;
	drill_each_fact(here, "place", place)
		if (drill_fact(there, "place", place))
			return;
	drill_set(drill_warn(usage, "other_data", one,
			     "The service works in %s on %s, but in %s on %s.", one, node, two,
			     other),
		  "remedy", "Configure the service to use the same directory on all nodes.");
}

static void settings_judge(const struct drill_usage *usage, const char *node, const char *other)
{
	const json_t *facts = facts_of(usage, node);
	char top[DRILL_TEXT_MAX], word[DRILL_TEXT_MAX];

	if (!drill_fact_first(facts_of(usage, other), "running"))
		return;
	drill_each_fact(facts, "setting", path) {
		const char *there = drill_fact(facts_of(usage, other), "setting", path);
		json_t *warning;

		if ((there && !strcmp(there, drill_fact(facts, "setting", path))) ||
		    (!there && !drill_is_below(path, "/etc")) || !is_local(usage, node, path) ||
		    is_covered(usage, "local_data", path) || is_accepted(usage, path))
			continue;
		base_str_print(top, sizeof(top), "%.*s", (int)(drill_is_below(path, "/etc") &&
			       !drill_says(path, "/etc/default/|/etc/sysconfig/") ?
			       components_length(path, 2) : strlen(path)), path);
		warning = drill_warn(usage, "settings", top, "The service's settings differ: %s of "
				     "%s %s on %s.", path, node,
				     there ? "has another content" : "is missing", other);
		drill_set(warning, "remedy", "Copy the settings from the node where they are "
			  "right. If the service changes them itself, keep them on the package's "
			  "storage.");
		drill_set(warning, "command", "cmexec %s cmsync %s", node,
			  base_shell_word(top, word, sizeof(word)));
	}
}

static void databases_judge(const struct drill_usage *usage, const char *node)
{
	drill_each_fact(facts_of(usage, node), "database", name) {
		json_t *warning = drill_warn(usage, "local_database", name, "On %s the service "
					     "uses the database server %s of that node, which does "
					     "not move with %s.", node, name, usage->package);

		drill_set(warning, "remedy", "Make that server a service of %s, with its data on "
			  "the package's storage. Or use a database at an address that all nodes "
			  "reach.", usage->package);
	}
}

void drill_data_judge(const struct drill_usage *usage)
{
	const char *home = json_object_iter_key(json_object_iter(usage->running));

	if (!home || usage->replicated)
		return;
	each_node(usage, node)
		for (const char *const *kind = used_kinds; *kind; kind++)
			drill_each_fact(facts_of(usage, node), *kind, path)
				if (!is_log_server(facts_of(usage, node)))
					host_path_judge(usage, node, path);
	each_node(usage, node) {
		files_judge(usage, node, "open", "was open for writing");
		files_judge(usage, node, "written", "was written during the drill");
		files_judge(usage, node, "rewritten", "says that the service has written it");
		changes_judge(usage, node);
		databases_judge(usage, node);
	}
	each_node(usage, node) {
		directories_judge(usage, node, node == home);
		temporaries_judge(usage, node);
		named_temporaries_judge(usage, node);
		if (node == home)
			continue;
		places_judge(usage, home, node);
		settings_judge(usage, home, node);
		settings_judge(usage, node, home);
	}
	each_node(usage, node)
		named_files_judge(usage, node);
	prepared_remark(usage, home);
	homes_judge(usage, home);
	logs_judge(usage, home);
}
