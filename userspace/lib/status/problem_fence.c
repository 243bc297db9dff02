// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_fence.h"

#include <base/base.h>

#define for_each_node(search, at, node) \
	json_array_foreach(json_object_get((search)->status, "nodes"), at, node)

static const json_t *fencing_of(const json_t *status)
{
	return json_object_get(json_object_get(status, "cluster"), "fencing");
}

/* The node @name as the member @observer sees it, or NULL. */
static const json_t *seen_by(const struct problem_search *search, const json_t *observer,
			     const char *name)
{
	const json_t *status = problem_status_of(search, base_json_text(observer, "name"));

	return base_json_named(json_object_get(status, "nodes"), name);
}

/* Only the member that has asked the devices knows how that has ended. */
static const json_t *seen_with(const struct problem_search *search, const char *name,
			       const char *fencing)
{
	const json_t *observer;
	size_t at;

	for_each_node(search, at, observer)
		if (base_json_is(seen_by(search, observer, name), "fencing", fencing))
			return seen_by(search, observer, name);
	return NULL;
}

const char *problem_left_off(const struct problem_search *search, const char *name)
{
	return json_string_value(json_object_get(seen_with(search, name, "left_off"),
						 "fencing_why"));
}

/* A node learns of the proof with its first check. */
static bool is_unproved(const json_t *device)
{
	return device && !base_json_is(device, "status", "unknown") &&
	       !base_json_flag(device, "measured");
}

static bool has_failed(const json_t *device)
{
	return base_json_is(device, "status", "down") || base_json_is(device, "status", "wrong");
}

/* @blocking: the id if a takeover needs a device, and the node has none that can be used */
struct defect {
	bool (*has)(const json_t *device);
	const char *id, *blocking;
	bool quotes_agent;
};

static const struct defect failure = { has_failed, "fence_device_down", "fence_impossible", true };
static const struct defect no_proof = {
	is_unproved, "fence_unproved", "fence_unproved_needed", false
};

static bool none_usable(const json_t *devices)
{
	const json_t *device;
	size_t at;

	json_array_foreach(devices, at, device)
		if (!has_failed(device) && !is_unproved(device))
			return false;
	return true;
}

/* One problem for all members that see the defect; the worst of them speaks. */
static void find_device(const struct problem_search *search, const char *name, size_t index,
			const struct defect *defect)
{
	const json_t *fencing = fencing_of(search->status), *observer, *found = NULL;
	bool needed = base_json_flag(fencing, "arbiter") ||
		      base_json_is(fencing, "policy", "required");
	json_t *nodes = json_array();
	const char *where = NULL;
	bool blocks = false;
	size_t at;

	for_each_node(search, at, observer) {
		const json_t *devices = json_object_get(seen_by(search, observer, name),
							"fence_devices");

		if (!defect->has(json_array_get(devices, index)))
			continue;
		json_array_append(nodes, json_object_get(observer, "name"));
		if (found && (blocks || !needed || !none_usable(devices)))
			continue;
		found = json_array_get(devices, index);
		where = base_json_text(observer, "name");
		blocks = needed && none_usable(devices);
	}
	if (found)
		problem_add(search, blocks && !index ? defect->blocking : defect->id, name,
			    .part = base_json_text(found, "agent"), .node = where,
			    .why = defect->quotes_agent ? base_json_text(found, "why") : NULL,
			    .nodes = json_incref(nodes));
	json_decref(nodes);
}

bool problem_find_fencing(const struct problem_search *search)
{
	const json_t *node;
	bool waits = false;
	size_t at;

	for_each_node(search, at, node) {
		const char *name = base_json_text(node, "name");
		size_t count = json_array_size(json_object_get(node, "fence_devices"));
		const json_t *blocked = seen_with(search, name, "blocked");

		if (blocked)
			problem_add(search, "fence_blocked", name,
				    .why = base_json_text(blocked, "fencing_why"));
		waits |= blocked || base_json_is(node, "fencing", "pending");
		if (blocked || !base_json_is(node, "state", "running"))
			continue;
		for (size_t i = 0; i < count; i++) {
			find_device(search, name, i, &failure);
			find_device(search, name, i, &no_proof);
		}
	}
	return waits;
}

json_t *problem_fence_list(const json_t *status, const json_t *reports)
{
	json_t *list = json_array();

	problem_find_fencing(&(struct problem_search){ status, status, reports, list });
	return list;
}

bool problem_tie_is_open(const struct problem_search *search)
{
	const json_t *nodes = json_object_get(search->status, "nodes");

	return base_json_flag(fencing_of(search->status), "arbiter") &&
	       (base_json_find(nodes, "fencing", "pending") ||
		base_json_find(nodes, "fencing", "blocked"));
}

void problem_find_power_tie(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	if (!base_json_flag(fencing_of(search->status), "arbiter")) {
		problem_add(search, "no_tie_breaker", .why = "the other one is reset, too");
		return;
	}
	for_each_node(search, at, node) {
		if (!base_json_is(node, "status", "up") || json_object_get(node, "fence_devices"))
			continue;
		problem_add(search, "no_tie_breaker",
			    .why = "the other one keeps its own packages, and takes over after "
				   "tocsin start --cluster --powered-off");
		return;
	}
}
