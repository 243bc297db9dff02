// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_caught_up.h"

#include <base/base_json.h>

#include "cmd_view.h"

static bool has_role(const json_t *instance)
{
	return view_is(instance, "role", "replica") || view_is(instance, "role", "primary");
}

static bool is_current(const json_t *instance)
{
	return view_is(instance, "role", "primary") ||
	       view_is(instance, "replica_state", "streaming");
}

/* Some agents give a score to only one replica, and not always to the same. */
static int promotable_count(const json_t *package)
{
	const json_t *instance;
	int count = 0;
	size_t at;

	json_array_foreach(json_object_get(package, "instances"), at, instance)
		count += has_role(instance) && base_json_int(instance, "score") >= 0 &&
			 json_is_integer(json_object_get(instance, "score"));
	return count;
}

json_t *cmd_caught_up_lack(const json_t *before, const json_t *now)
{
	const json_t *was, *instances = json_object_get(before, "instances");
	bool streamed = base_json_find(instances, "replica_state", "streaming");
	const char *name = view_text(now, "name");
	size_t at;

	json_array_foreach(instances, at, was) {
		const char *node = view_text(was, "name");
		const json_t *is = view_find(now, "instances", node);

		if (!is || !view_is(was, "status", "up"))
			continue;
		if (!view_is(is, "status", "up"))
			return utf8_sprintf("%s is %s on %s", name, view_text(is, "status"), node);
		if ((has_role(was) && !has_role(is)) ||
		    (streamed && is_current(was) && !is_current(is)))
			return utf8_sprintf("the replica of %s on %s is %s", name, node,
					    base_json_text_or(is, "replica_state", "not ready"));
	}
	if (promotable_count(now) < promotable_count(before))
		return utf8_sprintf("%s has %d of its %d replicas that may be promoted", name,
				    promotable_count(now), promotable_count(before));
	return NULL;
}
