// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_frozen.h"
#include "problem_private.h"

#define ID	"package_frozen"

static void find_on(const struct problem_search *search, const char *node)
{
	const json_t *nodes = json_object_get(problem_status_of(search, node), "nodes"), *package;
	size_t at;

	json_array_foreach(json_object_get(base_json_named(nodes, node), "frozen"), at, package) {
		json_auto_t *why = utf8_sprintf("%s/cgroup.freeze is 1",
						base_json_text(package, "cgroup"));

		problem_add(search, ID, base_json_text(package, "name"), node, node,
			    json_string_value(why));
	}
}

void problem_find_frozen(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		find_on(search, base_json_text(node, "name"));
}

json_t *problem_frozen_list(const json_t *status, const json_t *reports)
{
	json_t *list = json_array();

	problem_find_frozen(&(struct problem_search){ status, status, reports, list });
	return list;
}

bool problem_is_frozen(const json_t *problem)
{
	return base_json_is(problem, "id", ID);
}

static void mark(json_t *run)
{
	if (base_json_is(run, "status", "up"))
		json_object_set_new(run, "status", utf8_string("frozen"));
}

void problem_frozen_mark(const json_t *problems, json_t *status)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(problems, at, problem) {
		json_t *package;

		if (!problem_is_frozen(problem))
			continue;
		package = base_json_named(json_object_get(status, "packages"),
					  base_json_text(problem, "object"));
		mark(package);
		mark(base_json_named(json_object_get(package, "instances"),
				     base_json_text(problem, "node")));
	}
}
