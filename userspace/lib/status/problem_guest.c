// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_guest.h"
#include "reports.h"

#define PREFIX	"guest_"

/* A later release may report further kinds. */
static const char *known_id(const char *id)
{
	for (const struct problem_row *row = problem_table; row->id; row++)
		if (!strcmp(row->id, id) && !strncmp(id, PREFIX, strlen(PREFIX)))
			return id;
	return "guest_degraded";
}

/* What an administrator does to a guest in maintenance mode is no fault. */
static bool runs_on(const json_t *package, const char *node)
{
	const json_t *instance = base_json_named(json_object_get(package, "instances"), node);

	return (instance || base_json_is(package, "node", node)) &&
	       base_json_is(instance ?: package, "state", "running");
}

static void find_on(const struct problem_search *search, const char *node)
{
	const json_t *found, *report = reports_get(search->reports, node, "cmclconfd");
	const json_t *packages = json_object_get(search->status, "packages");
	size_t at;

	json_array_foreach(json_object_get(report, "guest_problems"), at, found) {
		const char *name = base_json_text(found, "package");

		if (!runs_on(base_json_named(packages, name), node))
			continue;
		problem_add(search, known_id(base_json_text(found, "id")), name,
			    base_json_text(found, "part"), node, base_json_text(found, "why"),
			    .remedy = json_string_value(json_object_get(found, "remedy")),
			    .command = json_string_value(json_object_get(found, "command")));
	}
}

void problem_find_guests(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		if (base_json_is(node, "status", "up"))
			find_on(search, base_json_text(node, "name"));
}
