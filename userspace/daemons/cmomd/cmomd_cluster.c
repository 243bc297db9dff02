// SPDX-License-Identifier: GPL-2.0-or-later
/* Cluster, nodes and quorum server: cmcld's status. */
#include "cmomd_class.h"

static const struct omd_field cluster_fields[] = {
	{ "name", "string", "name of the cluster" },
	{ "status", "string", "up, down, starting, unknown" },
	{ "phase", "string", "what the node that answers is doing, in words" },
	{ "id", "string", "number of the cluster, hexadecimal" },
	{ "generation", "integer", "of the configuration" },
	{ "epoch", "integer", "number of the view: grows with each change of members" },
	{ "coordinator", "string", "node that decides about packages, or null" },
	{ "self", "string", "node that has told this" },
	{ "interval_ns", "integer", "between two heartbeats" },
	{ "member_timeout_ns", "integer", "silence after which a node is excluded" },
	{ "safety_timeout_ns", "integer", "after which a node without a lease resets itself" },
	{ "installed_ns", "integer", "when the view was installed, on cmcld's clock" },
	{ "waiting", "object", "what keeps the node from being a member: for, remedy" },
	{ "quorum_server", "object", "see class quorum_server" },
	{ }
};

static void cluster_list(const struct omd_view *view, json_t *items)
{
	const json_t *cluster = json_object_get(view->status, "cluster");

	if (cluster)
		json_array_append_new(items, omd_object_with(
			"self", json_object_get(view->status, "self"), cluster));
}

const struct omd_class omd_class_cluster = {
	.name = "cluster", .text = "the cluster of the node that answers",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = cluster_fields, .list = cluster_list,
};

static const struct omd_field node_fields[] = {
	{ "name", "string", "name of the node" },
	{ "id", "integer", "its number" },
	{ "status", "string", "up, down, unknown" },
	{ "state", "string", "running, halted, failed, reforming, joining, unknown" },
	{ "incarnation", "string", "changes with each start of its cmcld" },
	{ "connected", "boolean", "the node that answers has a session with it" },
	{ "no_session", "array", "nodes that it hears, but has no session with" },
	{ "duplicate", "string", "hardware address of another machine that claims to be it" },
	{ "safe_waiting", "boolean", "excluded, and may not be dead yet" },
	{ "site", "string", "its SITE" },
	{ "capacities", "array", "name, limit, used" },
	{ "interfaces", "array", "see class interface" },
	{ "standbys", "array", "standby interfaces: name, status, why, covers, carries" },
	{ "subnets", "array", "name, status" },
	{ "paths", "array", "see class path" },
	{ "low_space", "string", "file systems that are nearly full" },
	{ "armed", "boolean", "its safety timer is armed; only of the node that answers" },
	{ "watchdog_s", "integer", "hardware watchdog's timeout; the same" },
	{ "cmsrvassistd", "boolean", "cmsrvassistd is connected; the same" },
	{ "late_max_ns", "integer", "longest that cmcld could not run; the same" },
	{ "dropped", "integer", "messages between its threads that were lost; the same" },
	{ "heartbeat", "object", "figures of its kernel module; the same" },
	{ }
};

/* The node that answers knows more about itself. */
static json_t *with_own(const struct omd_view *view, json_t *node)
{
	static const char *const own[] = { "armed", "watchdog_s", "cmsrvassistd", "late_max_ns",
					   "dropped", "heartbeat" };
	json_t *out;

	if (strcmp(base_json_text(node, "name"), base_json_text(view->status, "self")))
		return json_incref(node);
	out = json_copy(node);
	for (size_t i = 0; i < sizeof(own) / sizeof(own[0]); i++) {
		json_t *value = json_object_get(view->status, own[i]);

		if (value)
			json_object_set(out, own[i], value);
	}
	return out;
}

static void node_list(const struct omd_view *view, json_t *items)
{
	json_t *node;
	size_t i;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node)
		json_array_append_new(items, with_own(view, node));
}

const struct omd_class omd_class_node = {
	.name = "node", .text = "nodes of the cluster",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = node_fields, .list = node_list,
};

static const struct omd_field quorum_fields[] = {
	{ "name", "string", "as in the configuration" },
	{ "status", "string", "up, down" },
	{ "state", "string", "running, access_denied, state_lost, unknown" },
	{ "address", "string", "where it is reached" },
	{ "version", "string", "its release" },
	{ "why", "string", "why it is down" },
	{ "arbiter", "boolean", "the view of today counts on it" },
	{ }
};

static void quorum_list(const struct omd_view *view, json_t *items)
{
	json_t *server = json_object_get(json_object_get(view->status, "cluster"),
					 "quorum_server");

	if (server)
		json_array_append(items, server);
}

const struct omd_class omd_class_quorum_server = {
	.name = "quorum_server", .text = "the quorum server, when one is configured",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = quorum_fields, .list = quorum_list,
};
