// SPDX-License-Identifier: GPL-2.0-or-later
/* The items of the checklist about fence devices. A node does not check its own. */
#include "cmd_checklist_item.h"

#include <base/base_json.h>
#include <conf/conf_fence.h>

/* Power decides between two members. More than three nodes can split into larger halves. */
#define POWER_NODES_MAX	3

static const json_t *node_of(const json_t *status, const char *name)
{
	return base_json_named(json_object_get(status, "nodes"), name);
}

static const json_t *fencing_of(const json_t *status)
{
	return json_object_get(json_object_get(status, "cluster"), "fencing");
}

/* ---- the tie-breaker ---- */

static bool has_working_device(const json_t *peer)
{
	const json_t *device;
	size_t i;

	json_array_foreach(json_object_get(peer, "fence_devices"), i, device)
		if (base_json_is(device, "status", "up") && base_json_flag(device, "measured"))
			return true;
	return false;
}

/* Three members have no tie. Power breaks that of any two if all can switch each other. */
static bool is_ready_for_tie(const struct subject *node)
{
	const struct conf_cluster *cluster = &node->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		const char *name = cluster->node[i].name;
		const json_t *peer = node_of(node->status, name);

		if (strcmp(name, node->name) &&
		    !(base_json_is(peer, "status", "up") && has_working_device(peer)))
			return false;
	}
	return cluster->node_count == POWER_NODES_MAX;
}

enum mark checklist_power_tie(const struct subject *node)
{
	const struct conf_cluster *cluster = &node->conf->cluster;

	if (cluster->node_count > POWER_NODES_MAX) {
		if (conf_has_fence_device(node->conf))
			checklist_note(node, "Fence devices break only the tie of two members.");
		return MISSING;
	}
	for (u16 i = 0; i < cluster->node_count; i++) {
		if (cluster->node[i].fence_count)
			continue;
		checklist_note(node, "Or give each node a fence device; see tocsin help "
			       "FENCE_AGENT.");
		return MISSING;
	}
	if (!fencing_of(node->status))
		return UNKNOWN;
	if (base_json_flag(fencing_of(node->status), "arbiter") || is_ready_for_tie(node)) {
		checklist_note(node, "Fence devices break the tie. A quorum server stays the "
			       "better choice, because a dead power supply also silences the BMC.");
		return OK;
	}
	checklist_note(node, "The fence devices do not break the tie now; tocsin status -v says "
		       "why.");
	return MISSING;
}

/* ---- the devices ---- */

/* @device: one of @node, as the member @observer sees it */
static enum mark device_mark(const struct subject *node, const char *observer, const json_t *device)
{
	const char *agent = base_json_text(device, "agent");

	if (base_json_is(device, "status", "down") || base_json_is(device, "status", "wrong")) {
		checklist_note(node, "%s of %s fails on %s: %s", agent, node->name, observer,
			       base_json_text(device, "why"));
		return MISSING;
	}
	if (!base_json_is(device, "status", "up"))
		return UNKNOWN;
	if (!base_json_flag(device, "measured")) {
		checklist_note(node, "%s of %s is not used before its drill: on %s, run tocsin "
			       "drill --fence %s", agent, node->name, observer, node->name);
		return MISSING;
	}
	return OK;
}

enum mark checklist_fence_devices(const struct subject *node)
{
	u8 count = conf_node_by_name(node->conf, node->name)->fence_count;
	enum mark worst = NOT_NEEDED;
	const char *observer;
	const json_t *facts;

	if (!count || node->conf->cluster.node_count < 2)
		return NOT_NEEDED;
	json_object_foreach(node->nodes, observer, facts) {
		const json_t *status = json_object_get(facts, "status");
		const json_t *seen = json_object_get(node_of(status, node->name), "fence_devices");

		if (!strcmp(observer, node->name) ||
		    !base_json_is(node_of(status, observer), "status", "up"))
			continue;
		for (u8 i = 0; i < count; i++) {
			enum mark mark = device_mark(node, observer, json_array_get(seen, i));

			worst = mark > worst ? mark : worst;
		}
	}
	return worst == NOT_NEEDED ? UNKNOWN : worst;
}
