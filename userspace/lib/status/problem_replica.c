// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_replica.h"
#include "problem_fence.h"

#include <base/base.h>

#define TEXT_MAX	1024

void problem_find_degraded(const struct problem_search *search, const json_t *package)
{
	const json_t *instances = json_object_get(package, "instances"), *first, *other;
	size_t at, k;

	json_array_foreach(instances, at, first) {
		const char *why = base_json_text(first, "degraded");
		char nodes[TEXT_MAX] = "";
		bool critical = false;

		if (!*why || base_json_find(instances, "degraded", why) != first)
			continue;
		json_array_foreach(instances, k, other) {
			if (!base_json_is(other, "degraded", why))
				continue;
			base_str_print(nodes + strlen(nodes), sizeof(nodes) - strlen(nodes), "%s%s",
				       *nodes ? ", " : "", base_json_text(other, "name"));
			critical |= base_json_flag(other, "critical");
		}
		problem_add(search, critical ? "replica_critical" : "replica_degraded",
			    base_json_text(package, "name"), nodes, base_json_text(first, "name"),
			    why);
	}
}

void problem_find_waiting_commits(const struct problem_search *search, const json_t *package)
{
	const json_t *instances = json_object_get(package, "instances"), *replica;
	const char *primary = base_json_text(base_json_find(instances, "role", "primary"), "name");
	char why[TEXT_MAX];
	size_t at;

	if (!*primary || !problem_tie_is_open(search))
		return;
	json_array_foreach(instances, at, replica) {
		const char *name = base_json_text(replica, "name");
		const json_t *score = json_object_get(replica, "score");

		if (!base_json_is(problem_node(search, name), "fencing", "blocked") ||
		    !strcmp(name, primary) || !json_is_integer(score) ||
		    json_integer_value(score) < 0)
			continue;
		base_str_print(why, sizeof(why), "commits that need the replica on %s wait until "
			       "that node is back, or is known to be off", name);
		problem_add(search, "replica_critical", base_json_text(package, "name"), primary,
			    name, why, .command = "tocsin start --cluster -f --powered-off {node}",
			    .remedy = "If {node} has failed, make sure that it is powered off, and "
				      "then say so.");
	}
}
