// SPDX-License-Identifier: GPL-2.0-or-later
/* In one word: is it well? And what is lost though all packages run. */
#include "cmd_view.h"

#include <string.h>

static bool is_member(const json_t *node)
{
	return view_is(node, "status", "up");
}

static bool heartbeat_is_lost(const json_t *link)
{
	return base_json_flag(link, "heartbeat") && view_is(link, "status", "down") &&
	       !(json_object_get(link, "moved_to") && json_object_get(link, "why"));
}

const char *view_node_summary(const json_t *status, const json_t *node)
{
	const json_t *link, *server = view_quorum_server(status, node);
	size_t at;

	if (!is_member(node))
		return view_is(node, "state", "failed") ? "failed" : view_text(node, "status");
	if (!view_is(node, "state", "running") || json_object_get(node, "low_space") ||
	    json_object_get(node, "no_session") || json_object_get(node, "duplicate") ||
	    (server && !view_is(server, "status", "up")))
		return "degraded";
	json_array_foreach(json_object_get(node, "interfaces"), at, link)
		if (view_is(link, "status", "down"))
			return "degraded";
	return view_lan_faults(NULL, node) ? "degraded" : "ok";
}

/* Can another node take it? One that has no other node has nothing to lose. */
static bool has_refuge(const json_t *status, const json_t *package)
{
	const json_t *node, *nodes = json_object_get(package, "nodes");
	size_t at;

	if (json_array_size(nodes) < 2 || view_is_multi_node(package))
		return true;
	if (!base_json_flag(package, "auto_run"))
		return false;
	json_array_foreach(nodes, at, node)
		if (!base_json_flag(node, "current") && base_json_flag(node, "switching") &&
		    is_member(view_find(status, "nodes", view_text(node, "name"))))
			return true;
	return false;
}

static bool parts_are_up(const json_t *package)
{
	static const char *const lists[] = { "services", "addresses", "storage" };
	const json_t *part;
	size_t at;

	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		json_array_foreach(json_object_get(package, lists[i]), at, part)
			if (json_object_get(part, "status") && !view_is(part, "status", "up"))
				return false;
	json_array_foreach(json_object_get(package, "nodes"), at, part)
		if (json_object_get(part, "storage"))
			return false;
	return true;
}

const char *view_package_summary(const json_t *status, const json_t *package)
{
	if (view_is(package, "state", "maintenance"))
		return view_is(package, "status", "down") ? "down" : "degraded";
	if (view_is(package, "status", "down"))
		return view_is(package, "state", "halted") ? "down" : "failed";
	if (view_is(package, "state", "halt_aborted"))
		return "failed";
	if (view_is(package, "status", "unknown"))
		return "unknown";
	return view_is(package, "status", "up") && parts_are_up(package) &&
	       has_refuge(status, package) ? "ok" : "degraded";
}

const char *view_cluster_summary(const json_t *status)
{
	const json_t *cluster = json_object_get(status, "cluster");
	const json_t *item, *server = json_object_get(cluster, "quorum_server");
	size_t at;

	if (!view_is(cluster, "status", "up"))
		return view_text(cluster, "status");
	if (server && !view_is(server, "status", "up"))
		return "degraded";
	json_array_foreach(json_object_get(status, "nodes"), at, item)
		if (strcmp(view_node_summary(status, item), "ok"))
			return "degraded";
	json_array_foreach(json_object_get(status, "packages"), at, item)
		if (strcmp(view_package_summary(status, item), "ok"))
			return "degraded";
	return "ok";
}

/* An earlier cmcld does not name the network: then it is the interface. */
static const char *network_of(const json_t *link)
{
	return view_text(link, json_object_get(link, "subnet") ? "subnet" : "name");
}

static bool told_before(const json_t *told, const char *network)
{
	return json_object_get(told, network) != NULL;
}

static void print_nodes_without(FILE *out, const json_t *nodes, const char *network)
{
	const char *between = "";
	const json_t *node, *link;
	size_t at, k;

	fprintf(out, "  Heartbeat network %s is down on ", network);
	json_array_foreach(nodes, at, node) {
		if (!is_member(node))
			continue;
		json_array_foreach(json_object_get(node, "interfaces"), k, link) {
			if (!heartbeat_is_lost(link) || strcmp(network_of(link), network))
				continue;
			fprintf(out, "%s%s (%s)", between, view_text(node, "name"),
				view_text(link, "name"));
			between = ", ";
		}
	}
	fprintf(out, "\n");
}

static void head(FILE *out, bool *headed)
{
	if (!*headed)
		fprintf(out, "\nREDUNDANCY_LOST\n");
	*headed = true;
}

static void node_print(FILE *out, const json_t *node, bool *headed)
{
	const json_t *peer;
	size_t at;

	if (json_object_get(node, "duplicate")) {
		head(out, headed);
		fprintf(out, "  Two machines claim to be node %s: the duplicate has hardware "
			"address %s\n", view_text(node, "name"), view_text(node, "duplicate"));
	}
	/* Each pair once: with the node whose name comes first. */
	json_array_foreach(json_object_get(node, "no_session"), at, peer) {
		if (!json_is_string(peer) ||
		    strcmp(view_text(node, "name"), json_string_value(peer)) > 0)
			continue;
		head(out, headed);
		fprintf(out, "  No session (TCP port 5300) between %s and %s, though heartbeats "
			"pass\n", view_text(node, "name"), json_string_value(peer));
	}
}

void view_lost_nodes_print(FILE *out, const json_t *status)
{
	const json_t *node;
	bool headed = false;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node)
		node_print(out, node, &headed);
}

void view_lost_print(FILE *out, const json_t *status)
{
	const json_t *nodes = json_object_get(status, "nodes"), *node, *link;
	const json_t *server = json_object_get(json_object_get(status, "cluster"),
					       "quorum_server");
	json_t *told;
	bool headed = false;
	size_t at, k;

	/* The configuration alone says nothing of what is lost. */
	if (view_is(json_object_get(status, "cluster"), "status", "unknown"))
		return;
	told = json_object();
	if (server && !view_is(server, "status", "up")) {
		const char *why = json_string_value(json_object_get(server, "why"));

		head(out, &headed);
		fprintf(out, "  Quorum server %s is %s (%s)%s%s\n", view_text(server, "name"),
			view_text(server, "status"), view_text(server, "state"),
			why && *why ? ": " : "", why ? why : "");
	}
	json_array_foreach(nodes, at, node) {
		node_print(out, node, &headed);
		if (!is_member(node))
			continue;
		json_array_foreach(json_object_get(node, "interfaces"), k, link) {
			if (!heartbeat_is_lost(link) || told_before(told, network_of(link)))
				continue;
			head(out, &headed);
			print_nodes_without(out, nodes, network_of(link));
			json_object_set_new(told, network_of(link), json_true());
		}
		if (view_lan_faults(NULL, node)) {
			head(out, &headed);
			view_lan_faults(out, node);
		}
	}
	json_decref(told);
}
