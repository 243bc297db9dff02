// SPDX-License-Identifier: GPL-2.0-or-later
/* A start that is about to begin is no fault. */
#include "problem_private.h"

/* The package manager of a member does not know what the other nodes lack, but the status does. */
bool problem_is_about_to_start(const struct problem_search *search, const json_t *package)
{
	const json_t *node;
	size_t at;

	if (!base_json_flag(package, "about_to_start"))
		return false;
	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (problem_may_take(search, package, base_json_text(node, "name")))
			return true;
	return false;
}
