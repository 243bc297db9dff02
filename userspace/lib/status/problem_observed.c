// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_observed.h"
#include "reports.h"

static const json_t *reported(const struct problem_search *search, const char *node,
			      const char *list)
{
	return json_object_get(reports_get(search->reports, node, "cmclconfd"), list);
}

/* Adds the problem @id for each unit of the package in the @list of a node that runs it. */
static void find_units(const struct problem_search *search, const json_t *package, const char *node,
		       const char *list, const char *id)
{
	const json_t *instance = base_json_named(json_object_get(package, "instances"), node), *one;
	const char *name = base_json_text(package, "name");
	size_t at;

	if (instance ? !base_json_is(instance, "state", "running") :
		       !base_json_is(package, "node", node))
		return;
	json_array_foreach(reported(search, node, list), at, one)
		if (base_json_is(one, "package", name))
			problem_add(search, id, name, base_json_text(one, "name"), node);
}

static bool is_unwell(const struct problem_search *search, const json_t *package,
		      const char *service)
{
	const json_t *one;
	size_t at;

	json_array_foreach(reported(search, base_json_text(package, "node"), "unwell_services"), at,
			   one)
		if (base_json_is(one, "package", base_json_text(package, "name")) &&
		    base_json_is(one, "name", service))
			return true;
	return false;
}

/* Names only the first part that is down: those that start after it may need it. */
static void find_in_maintenance(const struct problem_search *search, const json_t *package)
{
	const json_t *part = base_json_find(json_object_get(package, "storage"), "status", "down");
	const char *name = base_json_text(package, "name"), *node = base_json_text(package, "node");
	size_t at;

	if (part) {
		problem_add(search, "maintenance_fault", name, base_json_text(part, "name"), node,
			    "that storage is down");
		return;
	}
	json_array_foreach(json_object_get(package, "services"), at, part) {
		const char *service = base_json_text(part, "name");
		bool ended = base_json_is(part, "status", "down");

		if (ended || is_unwell(search, package, service)) {
			problem_add(search, "maintenance_fault", name, service, node,
				    ended ? "that service has ended" :
					    "the last check of that service has failed");
			return;
		}
	}
}

void problem_find_observed(const struct problem_search *search)
{
	const json_t *package, *node;
	size_t at, k;

	json_array_foreach(json_object_get(search->status, "packages"), at, package) {
		json_array_foreach(json_object_get(package, "nodes"), k, node) {
			const char *name = base_json_text(node, "name");

			find_units(search, package, name, "failed_jobs", "job_failed");
			find_units(search, package, name, "failed_reloads", "reload_failed");
		}
		/* What a partial start has left out is down on purpose. */
		if (base_json_is(package, "state", "maintenance") &&
		    *base_json_text(package, "node") && !json_object_get(package, "omitted"))
			find_in_maintenance(search, package);
	}
}

bool problem_is_observed(const json_t *problem)
{
	return base_json_is(problem, "id", "job_failed") ||
	       base_json_is(problem, "id", "reload_failed") ||
	       base_json_is(problem, "id", "maintenance_fault");
}
