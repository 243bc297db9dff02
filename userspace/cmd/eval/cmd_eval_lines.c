// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the line format of cmviewcl, as printed or edited by hand. */
#include "cmd.h"
#include "cmd_eval.h"

#include <ctype.h>
#include <strings.h>
#include <base/base_lines.h>
#include <pkg/pkg.h>

#define DEPTH_MAX	8

json_t *eval_part(const json_t *tree, const char *kind, const char *name)
{
	return json_object_get(json_object_get(tree, kind), name);
}

/* ---- values that decide something: any other word would be taken for one of them ---- */

static bool is_among(const char *word, const char *words)
{
	size_t length = strlen(word);

	for (const char *at = words; at; at = strchr(at, ' ') ? strchr(at, ' ') + 1 : NULL)
		if (!strncasecmp(at, word, length) && strchr(" ", at[length]))
			return true;
	return false;
}

static const char *switch_read(const char *word, const char *on, const char *off)
{
	return is_among(word, "enabled yes on true 1") ? on :
	       is_among(word, "disabled no off false 0") ? off : NULL;
}

static bool is_package_status(const char *word)
{
	for (int i = 0; i <= PKG_STATUS_UNKNOWN; i++)
		if (!strcasecmp(word, pkg_status_name(i)))
			return true;
	return false;
}

/**
 * value_read - the word that cmviewcl prints for a value
 * @path: the kinds before the attribute, "package:node:"
 * Return: NULL, with what is @allowed.
 */
static const char *value_read(const char *path, const char *attribute, const char *value,
			      const char **allowed)
{
	bool package = is_among(path, "package: package:instance:");
	u64 number;

	*allowed = "enabled or disabled";
	if (is_among(attribute, "autorun switching"))
		return switch_read(value, "enabled", "disabled");
	*allowed = "true or false";
	if ((package && is_among(attribute, "maintenance")) ||
	    (is_among(path, "node:") && is_among(attribute, "standby")))
		return switch_read(value, "true", "false");
	*allowed = "up, down or unknown";
	if (is_among(path, "node: node:subnet:") && is_among(attribute, "status"))
		return is_among(value, "up down unknown") ? value : NULL;
	*allowed = "up, down, or another status of a package";
	if (package && is_among(attribute, "status"))
		return is_package_status(value) ? value : NULL;
	*allowed = "running, halted, failed, or another state of a package";
	if (package && is_among(attribute, "state"))
		return is_among(value, "running halted failed starting halting halt_aborted "
				"maintenance detached unknown") ? value : NULL;
	*allowed = "up, down, unknown or a whole number";
	if (is_among(path, "node:generic_resource:") && is_among(attribute, "value") &&
	    base_str_u64(value, 0, INT32_MAX, &number))
		return is_among(value, "up down unknown") ? value : NULL;
	return value;
}

/* ---- lines ---- */

static char *word_of(char *text)
{
	text = base_str_trim(text);
	for (char *at = text; *at; at++)
		*at = (char)tolower((unsigned char)*at);
	return text;
}

static char *unquoted(char *text)
{
	size_t length = strlen(text);

	if (length < 2 || !strchr("\"'", *text) || text[length - 1] != *text)
		return text;
	text[length - 1] = '\0';
	return text + 1;
}

static json_t *child(json_t *parent, const char *key)
{
	if (!json_is_object(json_object_get(parent, key)))
		json_object_set_new_nocheck(parent, key, json_object());
	return json_object_get(parent, key);
}

static int attribute_add(json_t *at, const char *path, const char *attribute, const char *text,
			 unsigned int number)
{
	const char *allowed, *value;

	if (!strcmp(attribute, "auto_run"))
		attribute = "autorun";
	value = value_read(path, attribute, text, &allowed);
	if (!value)
		return cmd_error("line %u: %s=%s: write %s", number, attribute, text, allowed);
	if (utf8_object_set_new(at, attribute, utf8_string(value)))
		return cmd_error("out of memory");
	return CMD_OK;
}

static int line_add(json_t *at, char *value, unsigned int number)
{
	char *rest = strsep(&value, "="), kind[64], path[DEPTH_MAX * sizeof(kind)] = "";

	for (int depth = 0; value && at && depth < DEPTH_MAX; depth++) {
		char *name = strsep(&rest, "|"), *part;

		if (!rest)
			return attribute_add(at, path, word_of(name),
					     unquoted(base_str_trim(value)), number);
		part = strsep(&name, ":");
		base_str_print(kind, sizeof(kind), "%s%s", word_of(part), name ? ":" : "");
		base_str_print(path + strlen(path), sizeof(kind), "%s", kind);
		at = child(at, kind);
		if (name)
			at = child(at, base_str_trim(name));
	}
	return cmd_error("line %u is not of the form kind:name|attribute=value; save the output "
			 "of tocsin status -v -f line", number);
}

json_t *eval_lines_read(char *text, size_t length)
{
	json_t *tree;
	char *line;

	if (strlen(text) != length) {
		cmd_error("the file: %s", base_file_error(EILSEQ));
		return NULL;
	}
	tree = json_object();
	for (unsigned int number = 1; (line = base_lines_next(&text)); number++) {
		line = base_str_trim(line);
		if (*line && *line != '#' && line_add(tree, line, number)) {
			json_decref(tree);
			return NULL;
		}
	}
	return tree;
}
