// SPDX-License-Identifier: GPL-2.0-or-later
/* Tables: headers, words and the count of words in a row are those that checks know. */
#include "cmd_view.h"
#include "cmd_view_drill.h"

#include <conf/conf_storage_kind.h>

#include <string.h>
#include <time.h>

static const char unowned[] = "unowned";

/* "unknown" when only the configuration is known. */
static const char *owner_of(const json_t *package)
{
	return json_is_null(json_object_get(package, "node")) ? unowned :
	       view_text(package, "node");
}

/* ---- a node ---- */

static void print_quorum_server(FILE *out, const json_t *status, const json_t *node, bool ours)
{
	const json_t *server = view_arbiter(status, node, "quorum_server");

	if (!server)
		return;
	fprintf(out, "\n    Quorum_Server_Status:\n");
	fprintf(out, "    %-10s %-12s %s\n", "NAME", "STATUS", "STATE");
	fprintf(out, "    %-10s %-12s %s\n", view_text(server, "name"),
		view_text(server, "status"), view_text(server, "state"));
	if (ours && json_string_length(json_object_get(server, "why")))
		fprintf(out, "      Why: %s\n", view_text(server, "why"));
}

static void print_lock_lun(FILE *out, const json_t *status, const json_t *node, bool ours)
{
	const json_t *lun = view_arbiter(status, node, "lock_lun");

	if (!lun)
		return;
	fprintf(out, "\n    Cluster_Lock_LUN:\n    %-22s %s\n", "DEVICE", "STATUS");
	fprintf(out, "    %-22s %s\n", view_text(lun, "name"), view_text(lun, "status"));
	if (ours && json_string_length(json_object_get(lun, "why")))
		fprintf(out, "      Why: %s\n", view_text(lun, "why"));
	else if (ours && base_json_int(lun, "latency_ns"))
		fprintf(out, "      Latency: %.1f ms, of %.0f ms allowed\n",
			(double)base_json_int(lun, "latency_ns") / 1e6,
			(double)base_json_int(lun, "latency_limit_ns") / 1e6);
}

/* A node does not check its own devices, so the answering node has no status of those. */
static void print_fence_devices(FILE *out, const json_t *status, const json_t *node)
{
	const json_t *devices = json_object_get(node, "fence_devices"), *device;
	bool own = view_is(status, "self", view_text(node, "name"));
	size_t at;

	if (devices)
		fprintf(out, "\n    Fence_Devices:\n    %-22s %s\n", "AGENT", "STATUS");
	json_array_foreach(devices, at, device) {
		fprintf(out, "    %-22s %s\n", view_text(device, "agent"),
			own ? "(checked by the other nodes)" : view_text(device, "status"));
		if (json_object_get(device, "why"))
			fprintf(out, "      Why: %s\n", view_text(device, "why"));
		else if (base_json_flag(device, "measured"))
			fprintf(out, "      Time to stop the node: %.1f s (measured by cmdrill)\n",
				(double)base_json_int(device, "stop_ns") / 1e9);
		else if (view_is(device, "status", "up"))
			fprintf(out, "      Not used: it has not passed cmdrill --fence\n");
	}
}

static void print_node_head(FILE *out)
{
	fprintf(out, "\n  %-12s %-12s %s\n", "NODE", "STATUS", "STATE");
}

static void print_node(FILE *out, const json_t *status, const json_t *node,
		       const struct view_filter *filter)
{
	bool ours = filter->level == VIEW_ALL;

	fprintf(out, "  %-12s %-12s %s\n", view_text(node, "name"),
		view_text(node, "status"), view_text(node, "state"));
	if (ours && json_is_true(json_object_get(node, "standby")))
		fprintf(out, "    In standby: it takes no package until tocsin start\n");
	if (ours && json_is_string(json_object_get(node, "low_space")))
		fprintf(out, "    Little space left: %s\n", view_text(node, "low_space"));
	if (!filter->verbose)
		return;
	if (ours && json_object_get(node, "installed_version"))
		fprintf(out, "    Version: %s (%s is installed)\n", view_text(node, "version"),
			view_text(node, "installed_version"));
	else if (ours && json_object_get(node, "version"))
		fprintf(out, "    Version: %s\n", view_text(node, "version"));
	if (ours && json_object_get(node, "silence_cost"))
		fprintf(out, "    Cost of a long silence: %s (%s)\n",
			view_text(node, "silence_cost"), view_text(node, "silence_why"));
	print_quorum_server(out, status, node, ours);
	print_lock_lun(out, status, node, ours);
	view_lan_print(out, node);
	if (!ours)
		return;
	print_fence_devices(out, status, node);
	view_more_of_node(out, node);
	view_node_placement(out, node);
}

/* ---- a package ---- */

static void print_services(FILE *out, const json_t *package)
{
	const json_t *item;
	char most[24];
	size_t at;

	json_array_foreach(json_object_get(package, "services"), at, item) {
		if (json_is_integer(json_object_get(item, "max_restarts")))
			snprintf(most, sizeof(most), "%lld",
				 base_json_int(item, "max_restarts"));
		else
			snprintf(most, sizeof(most), "%s",
				 view_text(item, "max_restarts"));
		fprintf(out, "      %-10s %-10s %-14s %-10lld %s\n", "Service",
			view_text(item, "status"), most,
			base_json_int(item, "restarts"), view_text(item, "name"));
	}
}

/* Restarts stay empty: with anything there a check would take it for a service. */
static void print_subnets(FILE *out, const json_t *status, const json_t *package)
{
	const json_t *item, *list = json_object_get(package, "subnets");
	size_t at;

	json_array_foreach(list, at, item) {
		const char *subnet = json_string_value(item);
		const char *word = subnet ? view_subnet_status(status, package, subnet) : NULL;

		if (word)
			fprintf(out, "      %-10s %-10s %-14s %-10s %s\n", "Subnet", word, "", "",
				subnet);
	}
}

static void print_addresses(FILE *out, const json_t *package)
{
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, "addresses"), at, item)
		fprintf(out, "      %-10s %-10s %-14s %-10s %s\n", "Address",
			view_text(item, "status"), "-", "-", view_text(item, "address"));
}

static const char *storage_label(const json_t *item)
{
	conf_storage_for_each(kind)
		if (view_is(item, "kind", kind->name))
			return kind->label;
	return "Storage";
}

/* Who holds the groups is in the list of holds, too. */
static void print_storage(FILE *out, const json_t *package)
{
	const json_t *item, *list = json_object_get(package, "storage");
	size_t at;

	json_array_foreach(list, at, item) {
		bool mounted = view_is(item, "kind", "file_system");

		fprintf(out, "      %-10s %-10s %-14s %-10s %s%s%s\n", storage_label(item),
			view_text(item, "status"), "-", "-", view_text(item, "name"),
			mounted ? " on " : "", mounted ? view_text(item, "directory") : "");
	}
}

static void print_resources(FILE *out, const json_t *package)
{
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, "generic_resources"), at, item)
		fprintf(out, "      Generic Resource %-30s %s\n", view_text(item, "status"),
			view_text(item, "name"));
}

static void print_switching(FILE *out, const json_t *status, const json_t *package)
{
	const json_t *node, *nodes = json_object_get(package, "nodes");
	size_t at;

	fprintf(out, "\n      Node_Switching_Parameters:\n");
	fprintf(out, "      %-12s %-9s %-10s %s\n", "NODE_TYPE", "STATUS", "SWITCHING", "NAME");
	json_array_foreach(nodes, at, node) {
		const char *name = view_text(node, "name");

		fprintf(out, "      %-12s %-9s %-10s %s%s\n", at ? "Alternate" : "Primary",
			view_text(view_find(status, "nodes", name), "status"),
			view_switch(node, "switching"), name,
			base_json_flag(node, "current") ? "  (current)" : "");
	}
}

static void print_items(FILE *out, const json_t *status, const json_t *package)
{
	fprintf(out, "\n      Script_Parameters:\n");
	fprintf(out, "      %-10s %-10s %-14s %-10s %s\n", "ITEM", "STATUS",
		"MAX_RESTARTS", "RESTARTS", "NAME");
	print_services(out, package);
	print_subnets(out, status, package);
	print_addresses(out, package);
	print_storage(out, package);
	print_resources(out, package);
	if (base_json_flag(package, "changed_since_start"))
		fprintf(out, "      These are the items of this run; changes apply at the next "
			"start.\n");
}

static void print_package_parts(FILE *out, const json_t *status, const json_t *package)
{
	fprintf(out, "\n      Policy_Parameters:\n");
	fprintf(out, "      %-15s %s\n", "POLICY_NAME", "CONFIGURED_VALUE");
	fprintf(out, "      %-15s %s\n", "Failover", view_text(package, "failover_policy"));
	fprintf(out, "      %-15s %s\n", "Failback", view_text(package, "failback_policy"));
	if (json_object_get(package, "priority"))
		fprintf(out, "      %-15s %lld\n", "Priority", base_json_int(package, "priority"));
	print_items(out, status, package);
	print_switching(out, status, package);
	view_package_placement(out, package);
	view_drill_print(out, package);
}

/* Scripts take the line with the package's name for its row: then the short form has to do. */
static void print_note(FILE *out, const json_t *package, const struct view_filter *filter,
		       const char *head, const char *brief, const char *text)
{
	const char *name = view_text(package, "name");
	const char *cause = json_string_value(json_object_get(package, "caused_by"));

	if (!filter->piped || filter->verbose ||
	    (!strstr(text, name) && !(cause && strstr(text, cause))))
		fprintf(out, "      %s: %s\n", head, text);
	else if (strstr(brief, name))
		fprintf(out, "      %s: see cmviewcl -v\n", head);
	else
		fprintf(out, "      %s: %s; more: cmviewcl -v\n", head, brief);
}

/* What brought a package that is well to its node is over: it is no fault of today. */
static void print_why(FILE *out, const json_t *package, const struct view_filter *filter)
{
	const char *head = view_is(package, "status", "up") ? "Why here" : "Why";
	const char *reason = json_string_value(json_object_get(package, "reason"));
	const char *why = json_string_value(json_object_get(package, "why"));

	if (json_object_get(package, "error") && filter->verbose)
		fprintf(out, "      Error on %s: %s\n", view_text(package, "error_node"),
			view_text(package, "error"));
	if (why)
		print_note(out, package, filter, head, reason ?: why, why);
	if (json_object_get(package, "waits") && (!filter->piped || filter->verbose))
		fprintf(out, "      Waits: %s\n", view_text(package, "waits"));
}

static void print_storage_unwell(FILE *out, const json_t *package, const struct view_filter *filter)
{
	const json_t *node;
	char head[80], text[512];
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		bool blocked = view_is(node, "storage", "down") &&
			       !base_json_flag(node, "current") && !view_is_multi_node(package);

		if (!json_object_get(node, "storage_why"))
			continue;
		snprintf(head, sizeof(head), "Storage on %s", view_text(node, "name"));
		snprintf(text, sizeof(text), "%s%s", view_text(node, "storage_why"),
			 blocked ? "; the package cannot start there" : "");
		print_note(out, package, filter, head,
			   blocked ? "lacks a disk, cannot start it" : view_text(node, "storage"),
			   text);
	}
}

/* What keeps clients from a package that is up stands beside it, not in a detail. */
static void print_parts_unwell(FILE *out, const json_t *package,
			       const struct view_filter *filter)
{
	const json_t *item;
	char head[80], text[512];
	size_t at;

	if (json_object_get(package, "outside") &&
	    ((filter->piped && !filter->verbose) ||
	     !view_is(package, "waits", view_text(package, "outside"))))
		print_note(out, package, filter, "Outside", "a service is active",
			   view_text(package, "outside"));
	json_array_foreach(json_object_get(package, "addresses"), at, item) {
		if (!json_object_get(item, "why"))
			continue;
		snprintf(head, sizeof(head), "Address %s", view_text(item, "address"));
		snprintf(text, sizeof(text), "%s: %s", view_text(item, "status"),
			 view_text(item, "why"));
		print_note(out, package, filter, head, view_text(item, "status"), text);
	}
	json_array_foreach(json_object_get(package, "generic_resources"), at, item) {
		if (!json_object_get(item, "obstacle"))
			continue;
		snprintf(text, sizeof(text), "%s is %s", view_text(item, "name"),
			 view_text(item, "obstacle"));
		print_note(out, package, filter, "Resource", view_text(item, "obstacle"), text);
	}
	print_storage_unwell(out, package, filter);
}

void view_package_notes_print(FILE *out, const json_t *package, const struct view_filter *filter)
{
	print_why(out, package, filter);
	print_parts_unwell(out, package, filter);
}

/* The blank at the end of this header is looked for, too. */
static void print_package_head(FILE *out)
{
	fprintf(out, "\n    %-14s %-12s %-10s %-10s %s \n", "PACKAGE", "STATUS", "STATE",
		"AUTO_RUN", "NODE");
}

static void print_package(FILE *out, const json_t *status, const json_t *package,
			  const struct view_filter *filter)
{
	fprintf(out, "    %-14s %-12s %-10s %-10s %s\n",
		view_text(package, "name"), view_text(package, "status"),
		view_text(package, "state"), view_switch(package, "auto_run"),
		owner_of(package));
	if (filter->level == VIEW_ALL)
		view_package_notes_print(out, package, filter);
	if (filter->verbose)
		print_package_parts(out, status, package);
}

/* ---- the cluster ---- */

/* Why this node is no member yet, until when, and what can be done. */
void view_waiting_print(FILE *out, const json_t *cluster)
{
	const json_t *wait = json_object_get(cluster, "waiting");
	time_t until = time(NULL) + (time_t)(base_json_int(wait, "remaining_ns") / 1000000000);
	char text[40] = "";

	if (!wait)
		return;
	if (base_json_int(wait, "remaining_ns"))
		strftime(text, sizeof(text), ", until %H:%M:%S at the latest", localtime(&until));
	fprintf(out, "  Waiting for %s%s\n", view_text(wait, "for"), text);
	if (json_string_length(json_object_get(wait, "remedy")))
		fprintf(out, "    %s\n", view_text(wait, "remedy"));
}

static void print_cluster(FILE *out, const json_t *status)
{
	const json_t *cluster = json_object_get(status, "cluster");

	fprintf(out, "\n%-14s %s\n", "CLUSTER", "STATUS");
	fprintf(out, "%-14s %s\n", view_text(cluster, "name"), view_text(cluster, "status"));
}

/* -l node: one header for all, but when details stand between the rows. */
static void print_nodes_only(FILE *out, const json_t *status, const struct view_filter *filter)
{
	const json_t *node;
	bool headed = false;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		if (!view_wanted(filter->nodes, view_text(node, "name")))
			continue;
		if (!headed || filter->verbose)
			print_node_head(out);
		headed = true;
		print_node(out, status, node, filter);
	}
}

/* @owner: of this node, or "unowned", "unknown"; NULL: all that are wanted */
static void print_packages(FILE *out, const json_t *status, const char *owner,
			   const struct view_filter *filter)
{
	const json_t *package;
	bool headed = false;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		if (!view_wanted(filter->packages, view_text(package, "name")) ||
		    view_is_multi_node(package) ||
		    (owner ? strcmp(owner, owner_of(package)) :
			     !view_wanted(filter->nodes, owner_of(package))))
			continue;
		if (!headed && owner == unowned)
			fprintf(out, "\nUNOWNED_PACKAGES\n");
		if (!headed || filter->verbose)
			print_package_head(out);
		headed = true;
		print_package(out, status, package, filter);
	}
}

static bool has_wanted_node(const json_t *package, const struct view_filter *filter)
{
	for (const char *const *node = filter->nodes; node && *node; node++)
		if (view_find(package, "nodes", *node))
			return true;
	return !filter->nodes;
}

static void print_multi_node(FILE *out, const json_t *status, const struct view_filter *filter)
{
	bool titled = false, headed = false;
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		if (!view_is_multi_node(package) || !has_wanted_node(package, filter) ||
		    !view_wanted(filter->packages, view_text(package, "name")))
			continue;
		if (!titled)
			fprintf(out, "\nMULTI_NODE_PACKAGES\n");
		titled = true;
		if (!headed)
			fprintf(out, "\n    %-14s %-14s %-10s %-10s %s\n", "PACKAGE", "STATUS",
				"STATE", "AUTO_RUN", "SYSTEM");
		fprintf(out, "    %-14s %-14s %-10s %-10s %s\n", view_text(package, "name"),
			view_text(package, "status"), view_text(package, "state"),
			view_switch(package, "auto_run"),
			view_is(package, "type", "multi_node") ? "no" : "yes");
		headed = !filter->verbose && (filter->piped || filter->level != VIEW_ALL ||
					      view_is(package, "status", "up"));
		if (!headed)
			view_instances(out, package, filter);
		if (!filter->verbose)
			continue;
		print_items(out, status, package);
		view_package_placement(out, package);
	}
}

static void print_all(FILE *out, const json_t *status, const struct view_filter *filter)
{
	const json_t *node;
	size_t at;

	print_cluster(out, status);
	view_waiting_print(out, json_object_get(status, "cluster"));
	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		if (!view_wanted(filter->nodes, view_text(node, "name")))
			continue;
		print_node_head(out);
		print_node(out, status, node, filter);
		print_packages(out, status, view_text(node, "name"), filter);
	}
	print_multi_node(out, status, filter);
	if (!filter->nodes) {
		print_packages(out, status, unowned, filter);
		print_packages(out, status, "unknown", filter);
		view_problems_print(out, status, filter);
	}
	if (filter->verbose)
		view_more(out, status, filter);
	fprintf(out, "\n");
}

void view_table_print(FILE *out, const json_t *status,
		      const struct view_filter *filter)
{
	view_lead_print(out, status, filter);
	if (filter->level == VIEW_CLUSTER) {
		print_cluster(out, status);
	} else if (filter->level == VIEW_NODE) {
		print_nodes_only(out, status, filter);
		view_lost_nodes_print(out, status);
	} else if (filter->level == VIEW_PACKAGE) {
		print_packages(out, status, NULL, filter);
		print_multi_node(out, status, filter);
	} else if (filter->packages) {
		print_packages(out, status, NULL, filter);
		print_multi_node(out, status, filter);
		if (filter->verbose)
			view_more(out, status, filter);
		fprintf(out, "\n");
	} else {
		print_all(out, status, filter);
	}
}
