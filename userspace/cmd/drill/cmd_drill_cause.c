// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_cause.h"
#include "cmd_drill_labels.h"
#include "cmd_drill_network_cause.h"
#include "cmd_drill_rule.h"

#include <base/base_phrase.h>

#define EVIDENCE_MAX	10
#define FILES_MAX	100
#define PLAIN		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._+@-"

/* ---- messages ---- */

/* Does a line have both texts? */
static bool line_has(const struct drill_case *c, const char *text, const char *other)
{
	drill_each_fact(c->seen, "line", line)
		if (strcasestr(line, text) && strstr(line, other))
			return true;
	return false;
}

/* Does a line have @name, and the C library's text for the error @number? */
static bool line_fails(const struct drill_case *c, int number, const char *name)
{
	return line_has(c, strerror(number), name);
}

static bool is_denied(const struct drill_case *c)
{
	return line_fails(c, EACCES, "") || line_fails(c, EPERM, "");
}

/* The package's storage is on one node only, and so are the files of a running service. */
static bool is_comparable(const struct drill_case *c, const char *path)
{
	drill_each_fact(c->needs, "directory", directory)
		if (drill_is_below(path, directory))
			return false;
	return !drill_is_below(path, "/proc") && !drill_is_below(path, "/sys") &&
	       !drill_is_below(path, "/dev") && !drill_is_below(path, "/run") &&
	       !strstr(path, "/../");
}

/* The directories above it come first. */
static void path_add(struct drill_case *c, const char *text, size_t length)
{
	char path[DRILL_TEXT_MAX];

	while (length && strchr("./", text[length - 1]))
		length--;
	for (size_t end = 2; end <= length; end++) {
		if (end < length && text[end] != '/')
			continue;
		base_str_print(path, sizeof(path), "%.*s", (int)end, text);
		if (is_comparable(c, path) &&
		    json_object_size(json_object_get(c->needs, "file")) < FILES_MAX)
			drill_fact_add(c->needs, "file", path, "");
	}
}

/* Times, process ids and the numbers in node names differ. */
static bool same_but_numbers(const char *one, const char *other)
{
	for (;; one++, other++) {
		one += strspn(one, "0123456789");
		other += strspn(other, "0123456789");
		if (*one != *other || !*one)
			return *one == *other;
	}
}

void drill_usual_drop(json_t *seen, const json_t *usual)
{
	json_t *value, *lines = json_object_get(seen, "line");
	const char *line;
	void *next;

	drill_each_fact(usual, "line", harmless)
		json_object_foreach_safe(lines, next, line, value)
			if (same_but_numbers(line, harmless))
				json_object_del(lines, line);
}

void drill_suspects_add(struct drill_case *c)
{
	char name[DRILL_TEXT_MAX];

	drill_each_fact(c->seen, "line", line)
		for (const char *at = line; *(at += strcspn(at, PLAIN)); at += strspn(at, PLAIN)) {
			base_str_print(name, sizeof(name), "%.*s", (int)strspn(at, PLAIN), at);
			if (*name == '/' && name[1] != '/')
				path_add(c, name, strlen(name));
			else if (strstr(name, ".so") && !strchr(name, '/'))
				drill_fact_add(c->needs, "library", name, "");
		}
}

/* ---- the rules; each returns true if it has found the cause ---- */

static bool library_missing(const struct drill_case *c)
{
	const char *name = NULL, *path, *package;

	drill_each_fact(c->good, "library", there)
		if (!name && !drill_fact(c->bad, "library", there))
			name = there;
	if (!name)
		return false;
	path = drill_fact(c->good, "library", name);
	package = drill_fact(c->good, "package", name);
	cause(c, "The library %s is missing on %s.", name, c->node);
	if (package && *package)
		remedy(c, "Install or reinstall %s on %s, or copy the library.", package, c->node);
	else
		remedy(c, "Install the library on %s.", c->node);
	command(c, "cmcp %s:%s %s:%s && cmexec %s ldconfig", c->model, quoted(path), c->node,
		quoted(path), c->node);
	return true;
}

static bool port_taken(const struct drill_case *c)
{
	const char *port = drill_fact_first(c->bad, "holder");

	if (!line_fails(c, EADDRINUSE, ""))
		return false;
	remedy(c, "Stop the other program on %s, and keep it from starting at boot.", c->node);
	if (!port) {
		cause(c, "A port of %s is already in use on %s.", c->package, c->node);
		command(c, "cmexec %s ss -ltunp", c->node);
		return true;
	}
	cause(c, "Port %s is already in use on %s, by %s.", port, c->node,
	      drill_fact(c->bad, "holder", port));
	command(c, "cmexec %s %s", c->node, drill_fact(c->bad, "release", port) ?: "ss -ltunp");
	return true;
}

static bool disk_full(const struct drill_case *c)
{
	const char *mount = NULL;

	if (!line_fails(c, ENOSPC, ""))
		return false;
	drill_each_fact(c->bad, "full", full)
		if (!mount || line_fails(c, ENOSPC, full))
			mount = full;
	cause(c, "%s%s is full on %s.", mount ? "The file system " : "A file system", mount ?: "",
	      c->node);
	remedy(c, "Free some space there, or enlarge the file system.");
	return true;
}

static bool account_missing(const struct drill_case *c, const char *noun, const char *kind)
{
	drill_each_fact(c->good, kind, name) {
		const char *id = drill_fact(c->good, kind, name);

		if (drill_fact(c->bad, kind, name) ||
		    !(line_has(c, name, "") || drill_fact(c->needs, noun, name)))
			continue;
		cause(c, "The %s %s does not exist on %s.", noun, name, c->node);
		remedy(c, "Create the %s with the %s that it has on %s.", noun, kind, c->model);
		if (*kind == 'u' && drill_fact(c->bad, "gid", name))
			command(c, "cmexec %s useradd -r -u %s -g %s %s", c->node, id, quoted(name),
				quoted(name));
		else
			command(c, "cmexec %s %sadd -r -%c %s %s", c->node, noun, *kind, id,
				quoted(name));
		return true;
	}
	return false;
}

static bool accounts_missing(const struct drill_case *c)
{
	return account_missing(c, "user", "uid") || account_missing(c, "group", "gid");
}

/* Return: the files of that owner, if they may be to blame; else NULL. */
static const char *files_of(const struct drill_case *c, const char *kind, const char *name)
{
	const char *directory = drill_fact(c->needs, *kind == 'u' ? "owner" : "group", name);

	if (directory && *directory)
		return directory;
	return is_denied(c) ? "" : NULL;
}

static bool id_differs(const struct drill_case *c, const char *noun, const char *kind)
{
	drill_each_fact(c->good, kind, name) {
		const char *good = drill_fact(c->good, kind, name);
		const char *bad = drill_fact(c->bad, kind, name), *files = files_of(c, kind, name);

		if (!bad || !files || !strcmp(good, bad))
			continue;
		cause(c, "The %s %s has %s %s on %s, but %s %s on %s%s%s.", noun, name, kind, bad,
		      c->node, kind, good, c->model, *files ? ", and owns files in " : "", files);
		remedy(c, "Give %s the %s %s on %s; renumber any other %s that has it there. Then "
		       "correct the local files that \"find / -xdev -%s %s\" lists.", name, kind,
		       good, c->node, noun, kind, bad);
		command(c, "cmexec %s %smod -%c %s %s", c->node, noun, *kind, good, quoted(name));
		return true;
	}
	return false;
}

static bool ids_differ(const struct drill_case *c)
{
	return id_differs(c, "user", "uid") || id_differs(c, "group", "gid");
}

static bool ids_denied(const struct drill_case *c)
{
	return (base_json_is(c->step, "fault", "owner") || is_denied(c)) && ids_differ(c);
}

/* A server that runs unconfined needs no labels, so a denial must have been seen. */
static bool labels_missing(const struct drill_case *c)
{
	const char *directory = drill_fact_first(c->seen, "unlabelled");

	if (!directory || !drill_fact(c->seen, "selinux", "enforcing") ||
	    !(is_denied(c) || line_has(c, PHRASE_PROBE_HTTP "403", "")))
		return false;
	cause(c, "The service is denied access, and %s has no SELinux label.",
	      drill_fact(c->seen, "unlabelled", directory));
	drill_labels_advise(c->step, c->model ?: c->node, directory);
	return true;
}

static bool copy_advise(const struct drill_case *c, const char *path)
{
	remedy(c, "Install it on %s, or copy it from %s if that node's version is right for both.",
	       c->node, c->model);
	command(c, "cmexec %s cmsync -n %s %s", c->model, c->node, quoted(path));
	return true;
}

static bool file_missing(const struct drill_case *c)
{
	drill_each_fact(c->good, "mode", path) {
		if (drill_fact(c->bad, "mode", path) || !is_comparable(c, path) ||
		    !(drill_fact(c->needs, "program", path) || line_fails(c, ENOENT, path)))
			continue;
		cause(c, "%s is missing on %s.", path, c->node);
		return copy_advise(c, path);
	}
	return false;
}

static bool mode_differs(const struct drill_case *c)
{
	drill_each_fact(c->good, "mode", path) {
		const char *good = drill_fact(c->good, "mode", path), *owner = strchr(good, ' ');
		const char *bad = drill_fact(c->bad, "mode", path);

		/* A file has lost its owner if the user was renumbered. */
		if (!bad || !owner || !strcmp(good, bad) || !line_has(c, "", path) ||
		    !is_comparable(c, path) || (strstr(bad, "UNKNOWN") && ids_differ(c)))
			continue;
		cause(c, "The permissions of %s are %s on %s, but %s on %s.", path, bad, c->node,
		      good, c->model);
		remedy(c, "Give it the same owner and mode on %s.", c->node);
		command(c, "cmexec %s chown %s %s && cmexec %s chmod %.*s %s", c->node,
			quoted(owner + 1), quoted(path), c->node, (int)(owner - good), good,
			quoted(path));
		return true;
	}
	return false;
}

static bool content_differs(const struct drill_case *c, const char *path, const char *preface)
{
	const char *good = drill_fact(c->good, "content", path);
	const char *bad = drill_fact(c->bad, "content", path);

	if (!c->good || !strcmp(good ?: "", bad ?: "") || drill_is_below(path, "/var/log") ||
	    drill_is_below(path, "/var/lib") || !is_comparable(c, path))
		return false;
	if (!good) {
		cause(c, "%s %s, which %s has and %s has not.", preface, path, c->node, c->model);
		remedy(c, "Correct or remove that file on %s.", c->node);
		command(c, "cmexec %s mv --backup=numbered %s /var/tmp", c->node, quoted(path));
		return true;
	}
	if (!bad) {
		cause(c, "%s %s, which is missing on %s.", preface, path, c->node);
		return copy_advise(c, path);
	}
	cause(c, "%s %s, which differs between %s and %s.", preface, path, c->node, c->model);
	remedy(c, "Correct that file on %s, or copy it from %s.", c->node, c->model);
	if (drill_fact(c->good, "target", path))
		path = drill_fact(c->good, "target", path);
	command(c, "cmexec %s cmsync -n %s %s", c->model, c->node, quoted(path));
	return true;
}

static bool named_file_differs(const struct drill_case *c)
{
	drill_each_fact(c->needs, "file", path)
		if (drill_fact(c->bad, "content", path) &&
		    content_differs(c, path, "The service's output names"))
			return true;
	return false;
}

static bool settings_differ(const struct drill_case *c)
{
	for (int side = 0; side < 2; side++)
		drill_each_fact(side ? c->bad : c->good, "content", path)
			if (content_differs(c, path, "One difference between the nodes is"))
				return true;
	return false;
}

/* A rule that also stops local packets lets the start fail. */
static bool probe_blocked(const struct drill_case *c)
{
	const char *rule = drill_fact_first(c->seen, "rule");

	if (!rule || !(line_has(c, PHRASE_PROBE_SILENT, "probe") ||
		       line_fails(c, ETIMEDOUT, "probe") || line_fails(c, ECONNREFUSED, "probe")))
		return false;
	cause(c, "The probe gets no answer, and a firewall on %s blocks its port: %s", c->node,
	      rule);
	remedy(c, "Open the port in the firewall of %s, and in the rules that it loads at boot.",
	       c->node);
	command(c, "cmexec %s %s", c->node, drill_fact(c->seen, "rule", rule));
	return true;
}

/* ---- without a rule ---- */

/* @final: the observation is the cause, so the nodes are not compared */
static const struct fault {
	const char *name, *remedy;
	bool final;
} faults[] = {
	{ "disturbed",
	  "The drill has not ordered this. Read tocsin why and tocsin status -v, and repeat the "
	  "drill when the cluster is healthy.",
	  true },
	{ "leftover", "Remove it now, and let nothing but the package create it.", true },
	{ "unnoticed",
	  "Give the service a service_probe, or a unit or agent that watches its "
	  "process.",
	  true },
	{ "no_client",
	  "Nothing was interrupted. Install the client, and the files that it needs, on that node. "
	  "tocsin copy copies files to all nodes.",
	  true },
	{ "data_commands",
	  "Nothing was interrupted. Try both commands by hand, on the node that runs cmdrill. "
	  "--write stores $1 beside the earlier values, and --read prints it only if it is stored.",
	  true },
	{ "data",
	  "Both commands must use the package's address. If they do, let the service keep its "
	  "data on the package's storage, under the same name on all nodes, and save each write "
	  "before it answers.",
	  true },
	{ "boot", "Read the node's console. If it has booted, run tocsin status -v there.", true },
	{ "refused", "Remove that obstacle, or take the node out of the package's list.", true },
	{ "migration", "Repair that. The package's log on both nodes says more.", true },
	{ "halt", "Repair the stop (see tocsin help package_halt_failed), and run tocsin drill "
	  "--restore.", true },
	{ "check", "Repair that on the node, until tocsin check accepts it.", false },
	{ NULL, "Repair that. The package's log and the journal on that node say more.", false },
};

/* Of many lines, the first and the last ones stay. */
static void evidence_add(const struct drill_case *c)
{
	json_t *lines = json_object_get(c->step, "evidence");
	const json_t *known;
	size_t at;

	drill_each_fact(c->seen, "line", line) {
		/* The same message comes again, with another time or prefix. */
		const char *end = line + (strlen(line) > 40 ? strlen(line) - 40 : 0);
		bool wanted = !base_json_is(c->step, "seen", line);

		json_array_foreach(lines, at, known)
			wanted &= !strstr(json_string_value(known), end);
		if (wanted)
			json_array_append_new(lines, utf8_string(line));
	}
	while (json_array_size(lines) > EVIDENCE_MAX)
		json_array_remove(lines, EVIDENCE_MAX / 2);
}

/* The surest come first. */
static bool (*const rules[])(const struct drill_case *c) = {
	drill_network_blame, library_missing, port_taken, disk_full, accounts_missing,
	mode_differs, ids_denied, labels_missing, file_missing, named_file_differs, probe_blocked,
};

static void reload_add(const struct drill_case *c)
{
	const char *text = base_json_text(c->step, "command");

	if (strstr(text, "/systemd/system/"))
		command(c, "%s && cmexec %s systemctl daemon-reload", text, c->node);
}

static void ruled_out_add(const struct drill_case *c)
{
	json_t *list = json_array();

	json_object_set_new(c->step, "ruled_out", list);
	drill_network_rule_out(c, list);
	if (c->bad && !drill_fact_first(c->bad, "holder") &&
	    (drill_fact_first(c->needs, "port") || drill_fact_first(c->needs, "udp")))
		json_array_append_new(list, utf8_sprintf(
			"no other program on %s has a port of the service", c->node));
	if (c->bad && !drill_fact_first(c->bad, "full"))
		json_array_append_new(list, utf8_sprintf("no file system of %s is full", c->node));
	if (c->good && drill_fact_first(c->good, "uid") &&
	    json_equal(json_object_get(c->good, "uid"), json_object_get(c->bad, "uid")))
		json_array_append_new(list, utf8_sprintf(
			"the service's users have the same IDs on %s and %s", c->node, c->model));
}

/* No rule applies. A difference between the nodes is only a lead, and follows what was seen. */
static void rest_explain(const struct drill_case *c)
{
	bool client = base_json_is(c->step, "fault", "client");
	json_auto_t *observed = NULL;

	if (client)
		remedy(c,
		       "Run the client by hand, and check the service's settings on %s. If it only "
		       "needs more time, give it a service_probe, or raise --settle.",
		       c->node);
	if (client && drill_network_deaf(c)) {
		observed = base_json_text_copy(c->step, "cause");
	} else {
		observed = utf8_string("The cause is unknown.");
		ruled_out_add(c);
	}
	cause(c, "%s", json_string_value(observed));
	if (ids_differ(c) || settings_differ(c))
		cause(c, "%s %s", json_string_value(observed), base_json_text(c->step, "cause"));
}

void drill_cause_find(const struct drill_case *c)
{
	const struct fault *fault = faults;

	while (fault->name && !base_json_is(c->step, "fault", fault->name))
		fault++;
	json_object_set_new(c->step, "evidence", json_array());
	evidence_add(c);
	for (size_t i = 0; !fault->final && i < sizeof(rules) / sizeof(rules[0]); i++)
		if (rules[i](c))
			return reload_add(c);
	remedy(c, "%s", fault->remedy);
	if (fault->final)
		cause(c, "%s", base_json_text(c->step, "seen"));
	else if (fault->name)
		cause(c, "%s fails its check: %s", c->node, base_json_text(c->step, "seen"));
	else
		rest_explain(c);
	reload_add(c);
}
