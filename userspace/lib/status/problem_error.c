// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_error.h"

#include <assist/assist_error.h>

/* @node: where @text was printed.  Of the nodes with other errors, the first is quoted, too. */
static struct problem_error error_make(const json_t *nodes, const char *text, const char *node)
{
	json_auto_t *same = json_array(), *all = json_array();
	struct problem_error error = { "", "" };
	const json_t *one, *other = NULL;
	size_t at, used;

	if (!*text)
		return error;
	status_names_add(same, node);
	status_names_add(all, node);
	json_array_foreach(nodes, at, one) {
		if (!*base_json_text(one, "error"))
			continue;
		status_names_add(all, base_json_text(one, "name"));
		if (assist_error_same(text, base_json_text(one, "error")))
			status_names_add(same, base_json_text(one, "name"));
		else
			other = other ?: one;
	}
	base_str_print(error.text, sizeof(error.text), "%s (on %s)", text,
		       status_names(same, error.nodes));
	used = strlen(error.text);
	if (other)
		base_str_print(error.text + used, sizeof(error.text) - used, "; %s (on %s)",
			       base_json_text(other, "error"), base_json_text(other, "name"));
	status_names(all, error.nodes);
	return error;
}

struct problem_error problem_error_of(const json_t *package, const json_t *instance)
{
	return error_make(instance ? NULL : json_object_get(package, "instances") ?:
			  json_object_get(package, "nodes"),
			  base_json_text(instance ?: package, "error"),
			  base_json_text_or(instance ?: package, "error_node", "a removed node"));
}

struct problem_error problem_error_elsewhere(const json_t *package)
{
	const json_t *node, *nodes = json_object_get(package, "nodes");
	size_t at;

	json_array_foreach(nodes, at, node)
		if (!base_json_flag(node, "current") && *base_json_text(node, "error"))
			return error_make(nodes, base_json_text(node, "error"),
					  base_json_text(node, "name"));
	return error_make(NULL, "", "");
}
