// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_probe.h"
#include "problem_private.h"

#include <base/base.h>

#define TEXT_MAX	1024
#define REMEDY		"If the service only starts slowly, wait. Otherwise read its output " \
			"(tocsin logs {object}), and compare service_probe with what it offers " \
			"on {node}. To correct the probe, run \"tocsin stop {object}; tocsin " \
			"edit {object}; tocsin start {object}\"."

bool problem_add_awaited_probe(const struct problem_search *search, const json_t *package,
			       const char *error)
{
	const char *probe = base_json_text(package, "awaited_probe");
	const char *node = base_json_text(package, "node");
	const json_t *instance;
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(json_object_get(package, "instances"), at, instance) {
		if (*probe)
			break;
		probe = base_json_text(instance, "awaited_probe");
		node = base_json_text(instance, "name");
	}
	if (!*probe)
		return false;
	base_str_print(why, sizeof(why), "%s (on %s)", probe, node);
	problem_add(search, "package_changing", base_json_text(package, "name"), "starting", node,
		    why, .remedy = REMEDY, .error = error);
	return true;
}

/* No other change has a remedy. */
bool problem_awaits_probe(const json_t *problem)
{
	return base_json_is(problem, "id", "package_changing") &&
	       *base_json_text(problem, "remedy");
}
