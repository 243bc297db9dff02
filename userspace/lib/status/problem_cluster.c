// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems of the cluster as a whole. */
#include "problem_fence.h"
#include "reports.h"
#include "story_private.h"

#include <base/base.h>

#define RETURN_SHOWN_NS	600e9

#define TEXT_MAX	512

static const json_t *cluster_of(const json_t *status)
{
	return json_object_get(status, "cluster");
}

void problem_find_no_member(const struct problem_search *search)
{
	const json_t *cluster = cluster_of(search->own);
	const json_t *wait = json_object_get(cluster, "waiting");
	const char *self = base_json_text(search->own, "self");
	const char *remedy = base_json_text(wait, "remedy");
	char why[TEXT_MAX];

	if (base_json_is(cluster, "status", "starting")) {
		problem_find_kept_out(search, self);
		base_str_print(why, sizeof(why), "%s %s %s", self, wait ? "waits for" : "is",
			       base_json_text_or(wait, "for", base_json_text(cluster, "phase")));
		problem_add(search, "cluster_forming", .node = self, .why = why,
			    .remedy = *remedy ? remedy : NULL, .command = *remedy ? "" : NULL);
	} else if (reports_all_halted(search->reports, search->own)) {
		problem_add(search, "cluster_halted", .why = "cmcld runs on none of its nodes");
	} else {
		base_str_print(why, sizeof(why), "%s %s, and no member is known",
			       base_json_is(cluster, "status", "down") ? "cmcld is ending on" :
			       "cmcld does not run on", *self ? self : "this node");
		problem_add(search, "cluster_unknown", .node = self, .why = why,
			    .command = *self ? NULL : "cmrunnode");
	}
}

/* A node that is joining will soon be the second one, unless a firewall keeps it out. */
static void find_last_node(const struct problem_search *search)
{
	const char *member = NULL, *halted = NULL, *joining = NULL, *lost = NULL;
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");

		if (base_json_is(node, "status", "up"))
			member = name;
		else if (base_json_is(node, "state", "halted"))
			halted = halted ?: name;
		else if (base_json_is(node, "state", "joining"))
			joining = joining ?: name;
		else
			lost = lost ?: name;
	}
	if (joining && !lost && problem_kept_out(search, joining))
		problem_add(search, "others_halted", .node = member, .part = joining,
			    .text = "{part} is kept out, and no node can take over from {node}",
			    .remedy = "Resolve the problem that keeps it out.", .command = "");
	else if (joining && !lost)
		problem_add(search, "others_halted", .node = member, .part = joining,
			    .text = "{part} has not joined yet, and no node can take over from "
				    "{node}",
			    .remedy = "If this lasts, let the heartbeats and TCP port 5300 pass "
				      "between the nodes.", .command = "");
	else if (lost || halted)
		problem_add(search, lost ? "last_node" : "others_halted", .node = member,
			    .part = lost ?: halted);
}

static const json_t *server_of(const json_t *status)
{
	return json_object_get(cluster_of(status), "quorum_server");
}

static const char *quorum_remedy(const json_t *server)
{
	if (base_json_is(server, "state", "access_denied"))
		return "It refuses this cluster: authorize all nodes on {part}; see "
		       "tocsin help quorum_server_down.";
	if (base_json_is(server, "state", "state_lost"))
		return "It has lost its state; see tocsin help quorum_server_down.";
	if (base_json_is(server, "state", "too_old"))
		return "Upgrade the quorum server, through each release in turn.";
	if (base_json_is(server, "state", "cannot_write"))
		return "Repair the disk or file system of its state on {part}. It then serves "
		       "again by itself.";
	return NULL;
}

/* One problem for all members that cannot use it. Return: whether there are any. */
static bool find_quorum_server(const struct problem_search *search)
{
	const json_t *node, *down = NULL;
	json_t *nodes = json_array();
	const char *where = NULL;
	char text[TEXT_MAX];
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		const json_t *server = server_of(problem_status_of(search, name));

		if (json_object_get(server, "address_down"))
			problem_add(search, "quorum_server_path_down", .node = name,
				    .part = base_json_text(server, "name"),
				    .why = base_json_text(server, "address_down"));
		if (!server || base_json_is(server, "status", "up") ||
		    json_object_get(server, "refusal"))
			continue;
		json_array_append_new(nodes, utf8_string(name));
		if (!down || base_json_is(search->status, "self", name)) {
			down = server;
			where = name;
		}
	}
	if (!down) {
		json_decref(nodes);
		return false;
	}
	base_str_print(text, sizeof(text), "Quorum server {part} is down (%s)%s",
		       base_json_text(down, "state"),
		       base_json_is(search->status, "self", where) ? "" : " for {node}");
	problem_add(search, "quorum_server_down", .part = base_json_text(down, "name"),
		    .node = where, .text = text, .why = base_json_text(down, "why"),
		    .remedy = quorum_remedy(down), .command = quorum_remedy(down) ? "" : NULL,
		    .nodes = nodes);
	return true;
}

bool problem_server_declines(const json_t *status)
{
	return quorum_remedy(server_of(status));
}

static void find_quorum_space(const struct problem_search *search)
{
	const json_t *server = server_of(search->status);

	if (json_object_get(server, "space_low"))
		problem_add(search, "quorum_server_full", .part = base_json_text(server, "name"),
			    .why = base_json_text(server, "space_low"));
}

static const json_t *lun_of(const json_t *status)
{
	return json_object_get(cluster_of(status), "lock_lun");
}

/* Each member has its own paths to it. Return: whether it is down for any. */
static bool find_lock_lun(const struct problem_search *search)
{
	const json_t *node;
	char why[TEXT_MAX];
	bool down = false;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		const json_t *lun = lun_of(problem_status_of(search, name));
		long long took_ns = base_json_int(lun, "latency_ns");
		long long limit_ns = base_json_int(lun, "latency_limit_ns");

		if (json_object_get(lun, "refusal"))
			continue;
		if (lun && !base_json_is(lun, "status", "up")) {
			down = true;
			problem_add(search, "lock_lun_down", .part = base_json_text(lun, "name"),
				    .node = name, .why = base_json_text(lun, "why"));
		} else if (took_ns > limit_ns) {
			base_str_print(why, sizeof(why), "a read and a write take %lld ms, and may "
				       "take %lld", took_ns / 1000000, limit_ns / 1000000);
			problem_add(search, "lock_lun_slow", .part = base_json_text(lun, "name"),
				    .node = name, .why = why);
		}
	}
	return down;
}

static void find_generations(const struct problem_search *search)
{
	json_int_t oldest = 0, newest = 0;
	const char *behind = NULL;
	char why[TEXT_MAX];
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		json_int_t own = base_json_int(cluster_of(problem_status_of(search, name)),
					       "generation");

		if (own > newest)
			newest = own;
		if (own && (!behind || own < oldest)) {
			oldest = own;
			behind = name;
		}
	}
	if (oldest == newest)
		return;
	base_str_print(why, sizeof(why), "%s has generation %lld instead of %lld", behind,
		       (long long)oldest, (long long)newest);
	problem_add(search, "configuration_differs", .node = behind, .why = why);
}

bool problem_find_isolation(const struct problem_search *search)
{
	const json_t *own = json_object_get(search->status, "isolation");
	char why[120];

	if (base_json_flag(json_object_get(search->own, "isolation"), "purging")) {
		problem_add(search, "cluster_isolated", .node = base_json_text(search->own, "self"),
			    .text = "{node} is excluded, and ends its packages",
			    .remedy = "Wait: it then joins again, or is reset if that fails.");
		return true;
	}
	if (!base_json_flag(own, "isolated"))
		return false;
	base_str_print(why, sizeof(why), "%s in %.0f s", base_json_is(own, "mode", "idle") ?
		       "it runs nothing, and its cmcld restarts" :
		       "its packages are frozen, and it is reset",
		       (double)base_json_int(own, "remaining_ns") / 1e9);
	problem_add(search, "cluster_isolated", .node = base_json_text(search->status, "self"),
		    .why = why);
	if (problem_server_declines(search->status))
		find_quorum_server(search);
	return true;
}

/* The newest of the members' recent outages, or NULL. This node may have had none. */
static const json_t *outage_of(const struct problem_search *search)
{
	const json_t *node, *newest = NULL;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const json_t *status = problem_status_of(search, base_json_text(node, "name"));
		const json_t *own = json_object_get(status, "isolation");
		double ago_ns = (double)base_json_int(status, "t_ns") -
				(double)base_json_int(own, "ended_ns");

		if (base_json_int(own, "outages") && !base_json_flag(own, "isolated") &&
		    ago_ns <= RETURN_SHOWN_NS &&
		    (!newest || base_json_int(own, "epoch") > base_json_int(newest, "epoch")))
			newest = own;
	}
	return newest;
}

/* The epoch tells one outage from the next, and is the same on all nodes. */
static void find_return(const struct problem_search *search)
{
	const json_t *own = outage_of(search);
	char part[32], why[120];

	if (!own)
		return;
	base_str_print(part, sizeof(part), "epoch %lld", (long long)base_json_int(own, "epoch"));
	base_str_print(why, sizeof(why), "the quorum was away for %.0f s",
		       (double)base_json_int(own, "last_ns") / 1e9);
	problem_add(search, "quorum_returned", .part = part, .why = why);
}

static void find_blackout(const struct problem_search *search)
{
	const json_t *own = json_object_get(
		reports_get(search->reports,
			    base_json_text(search->status, "self"),
			    "cmclconfd"),
		"cluster_down");
	s64 us = base_json_int(own, "length_us");
	char why[120], span[24];

	base_str_print(why, sizeof(why), "all its nodes were away for about %s",
		       story_span(us, span));
	if (own)
		problem_add(search, "cluster_was_down", .part = base_json_text(own, "id"),
			    .why = us ? why : NULL);
}

void problem_find_cluster(const struct problem_search *search)
{
	const char *stuck = base_json_text(cluster_of(search->status), "stuck");
	const char *remedy = base_json_text(cluster_of(search->status), "stuck_remedy");
	size_t members = problem_member_count(search);
	bool refuses = problem_find_refusal(search);

	if (!problem_find_fencing(search) && *stuck)
		problem_add(search, "cluster_stuck", .why = stuck,
			    .remedy = *remedy ? remedy : NULL);
	if (members == 1)
		find_last_node(search);
	if (!find_quorum_server(search) && !find_lock_lun(search) && !refuses && members == 2 &&
	    !base_json_flag(server_of(search->status), "arbiter") && !lun_of(search->status))
		problem_find_power_tie(search);
	find_quorum_space(search);
	find_generations(search);
	find_return(search);
	find_blackout(search);
}
