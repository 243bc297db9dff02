// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the line format of cmviewcl. */
#include "cmd.h"
#include "cmd_eval.h"

#include <tocsin/base.h>

#define DEPTH_MAX	8

json_t *eval_part(const json_t *tree, const char *kind, const char *name)
{
	return json_object_get(json_object_get(tree, kind), name);
}

static json_t *child(json_t *parent, const char *key, size_t length)
{
	if (!json_is_object(json_object_getn(parent, key, length)))
		json_object_setn_new(parent, key, length, json_object());
	return json_object_getn(parent, key, length);
}

static bool line_add(json_t *at, char *value)
{
	char *path = strsep(&value, "=");

	for (int depth = 0; value && at && depth < DEPTH_MAX; depth++) {
		char *part = strsep(&path, "|"), *name = strchr(part, ':');

		if (!path)
			return !json_object_set_new(at, base_str_trim(part),
						    json_string_nocheck(base_str_trim(value)));
		at = child(at, part, name ? (size_t)(name + 1 - part) : strlen(part));
		if (name)
			at = child(at, name + 1, strlen(name + 1));
	}
	return false;
}

json_t *eval_lines_read(char *text, size_t length)
{
	json_t *tree;
	char *line;

	if (strlen(text) != length) {
		cmd_error("the file has NUL bytes, as UTF-16 has; save it as UTF-8");
		return NULL;
	}
	if (!strncmp(text, "\xef\xbb\xbf", 3))
		text += 3;
	tree = json_object();
	for (unsigned int number = 1; (line = strsep(&text, "\n")); number++) {
		line = base_str_trim(line);
		if (!*line || *line == '#' || line_add(tree, line))
			continue;
		cmd_error("line %u is not of the form kind:name|attribute=value; save the output "
			  "of cmviewcl -v -f line", number);
		json_decref(tree);
		return NULL;
	}
	return tree;
}
