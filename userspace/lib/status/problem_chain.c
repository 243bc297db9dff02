// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_chain.h"

static bool is_missing(const json_t *package)
{
	return base_json_is(package, "status", "down") ||
	       base_json_is(package, "status", "start_wait");
}

static bool would_be_missing(const json_t *package)
{
	return json_object_get(package, "failover") && !base_json_is(package, "failover", "ready");
}

static const json_t *need_find(const json_t *packages, const json_t *package,
			       bool (*fails)(const json_t *package))
{
	const json_t *need;
	size_t at;

	json_array_foreach(json_object_get(package, "dependencies"), at, need) {
		const json_t *other = base_json_named(packages, base_json_text(need, "package"));

		if (base_json_is(need, "condition", "UP") && fails(other))
			return other;
	}
	return NULL;
}

/* A configuration has no cycles, but the status may come from a file. */
static const json_t *chain_follow(const struct problem_search *search, const json_t *package,
				  bool (*fails)(const json_t *package))
{
	const json_t *packages = json_object_get(search->status, "packages"), *found = NULL;

	for (size_t depth = 0; depth < json_array_size(packages); depth++) {
		const json_t *next = need_find(packages, found ?: package, fails);

		if (!next)
			return found;
		found = next;
	}
	return NULL;
}

const json_t *problem_first_missing(const struct problem_search *search, const json_t *package)
{
	return chain_follow(search, package, is_missing);
}

const json_t *problem_first_unprotected(const struct problem_search *search, const json_t *package)
{
	return chain_follow(search, package, would_be_missing);
}

static double weight_of(const json_t *package, const json_t *capacity)
{
	const json_t *weight = base_json_named(json_object_get(package, "weights"),
					       base_json_text(capacity, "name"));

	return json_number_value(json_object_get(weight, "value"));
}

static bool is_stuck_on(const json_t *package, const char *node)
{
	const json_t *instance = base_json_named(json_object_get(package, "instances"), node);

	return base_json_is(instance ?: package, "state", "halt_aborted") &&
	       (instance || base_json_is(package, "node", node));
}

static const json_t *holder_on(const struct problem_search *search, const json_t *package,
			       const char *node)
{
	const json_t *capacity, *other;
	size_t at, k;

	json_array_foreach(json_object_get(problem_node(search, node), "capacities"), at,
			   capacity) {
		double left = json_number_value(json_object_get(capacity, "limit")) -
			      json_number_value(json_object_get(capacity, "used"));

		/* Amounts have three decimals. */
		if (weight_of(package, capacity) < left + 0.0005)
			continue;
		json_array_foreach(json_object_get(search->status, "packages"), k, other)
			if (is_stuck_on(other, node) && weight_of(other, capacity) > 0)
				return other;
	}
	return NULL;
}

const json_t *problem_capacity_holder(const struct problem_search *search, const json_t *package)
{
	const json_t *node, *holder = NULL;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (!holder && base_json_flag(node, "switching"))
			holder = holder_on(search, package, base_json_text(node, "name"));
	return holder;
}
