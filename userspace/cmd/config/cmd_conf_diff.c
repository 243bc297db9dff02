// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_diff.h"

#include <stdarg.h>
#include <unistd.h>
#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_redact.h>

static void line_add(struct cmd_changes *changes, const char *noted, const char *printed)
{
	if (!changes->quiet)
		printf("  %s\n", printed);
	changes->lines = changes->lines ?: json_array();
	json_array_append_new(changes->lines, utf8_string(noted));
}

void cmd_changes_say(struct cmd_changes *changes, const char *format, ...)
{
	char line[5 * CONF_TEXT_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	line_add(changes, line, line);
}

static void package_note(json_t *packages, const struct conf_change *change)
{
	json_t *keywords;

	if (!json_object_get(packages, change->package))
		utf8_object_set_new(packages, change->package, json_array());
	keywords = json_object_get(packages, change->package);
	if (change->at_start && !base_json_has(keywords, change->keyword))
		json_array_append_new(keywords, utf8_string(change->keyword));
}

/* "removed package web" must not stand above a refusal. */
static void say_whole(struct cmd_changes *changes, const char *kind, const char *name, bool removed)
{
	bool quiet = changes->quiet;

	if (removed && changes->applying && !quiet) {
		changes->removals = changes->removals ?: json_array();
		json_array_append_new(changes->removals, utf8_sprintf("%s %s", kind, name));
		changes->quiet = true;
	}
	cmd_changes_say(changes, "%s %s %s", removed ? "removed" : "new", kind, name);
	changes->quiet = quiet;
}

void cmd_changes_removals_show(struct cmd_changes *changes, bool done)
{
	const json_t *what;
	size_t at;

	json_array_foreach(changes->removals, at, what)
		printf(done ? "  removed %s\n" : "  %s is to be removed\n",
		       json_string_value(what));
	if (done)
		json_array_clear(changes->removals);
}

/* A package or a node that comes or goes as a whole. */
static bool show_whole(struct cmd_changes *changes, const struct conf_change *change)
{
	const char *value = change->old ? change->old : change->new;
	size_t length = strlen(changes->whole);

	if (length && !strncmp(change->where, changes->whole, length) &&
	    (!change->where[length] || change->where[length] == ','))
		return true;
	if (change->old && change->new)
		return false;
	if (!strcmp(change->keyword, "package_name")) {
		base_str_print(changes->whole, sizeof(changes->whole), CONF_LINE_PACKAGE "%s",
			       value);
		say_whole(changes, "package", value, change->old);
		return true;
	}
	if (!strcmp(change->keyword, "NODE_NAME")) {
		base_str_print(changes->whole, sizeof(changes->whole), "NODE_NAME %s", value);
		say_whole(changes, "node", value, change->old);
		return true;
	}
	return false;
}

static json_t *change_line(const struct conf_change *change, const char *old, const char *new)
{
	const char *where = change->where, *colon = *where ? ": " : "", *name = change->keyword;

	if (change->moved)
		return utf8_sprintf("%s%s%s: " CONF_LINE_MOVED "%s", where, colon, name, new);
	if (old && new)
		return utf8_sprintf("%s%s%s: %s" CONF_LINE_ARROW "%s", where, colon, name, old,
				    new);
	return utf8_sprintf("%s%s%s: %s%s", where, colon, name,
			    old ? CONF_LINE_REMOVED : CONF_LINE_NEW, old ?: new);
}

/* Everybody reads the history, and the output of cmapplyconf often goes to a log. */
static void say_change(struct cmd_changes *changes, const struct conf_change *change)
{
	json_auto_t *shown = change_line(change, change->old_shown, change->new_shown);
	json_auto_t *whole = change_line(change, change->old, change->new);

	line_add(changes, json_string_value(shown) ?: "",
		 json_string_value(changes->past || isatty(STDOUT_FILENO) ? whole : shown) ?: "");
}

static void show_change(void *arg, const struct conf_change *change)
{
	struct cmd_changes *changes = arg;
	const char *where = change->where, *colon = *where ? ": " : "", *name = change->keyword;

	if (change->offline && !changes->offline)
		base_str_print(changes->offline_what, sizeof(changes->offline_what), "%s%s%s",
			       where, colon, name);
	changes->offline |= change->offline;
	if (show_whole(changes, change))
		return;
	if (change->package)
		package_note(changes->packages, change);
	changes->auto_run |= !strcmp(name, "auto_run");
	if (change->of_waits)
		cmd_changes_say(changes, "takeover waits: %s change of %.*s",
				change->new ? "longer during a" : changes->past ? "end of a" :
				"end of an interrupted", (int)strcspn(name, " "), name);
	else
		say_change(changes, change);
}

void cmd_changes_show(struct cmd_changes *changes, const struct conf *old, const struct conf *new)
{
	char line[120];

	changes->packages = json_object();
	if (old) {
		conf_diff(old, new, show_change, changes);
		return;
	}
	base_str_print(line, sizeof(line), CONF_LINE_CLUSTER "%s: nodes: %u, packages: %u",
		       new->cluster.name, new->cluster.node_count, new->package_count);
	puts(line);
	changes->lines = utf8_pack("[s]", line);
}

void cmd_changes_free(struct cmd_changes *changes)
{
	json_decref(changes->lines);
	json_decref(changes->packages);
	json_decref(changes->removals);
}
