// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd_state.h"

#include <status/reports.h>

const json_t *snmpd_cluster(const json_t *state)
{
	return json_object_get(json_object_get(state, "status"), "cluster");
}

const char *snmpd_cluster_word(const json_t *state)
{
	const char *word = base_json_text(json_object_get(state, "last"), "cluster");

	if (!base_json_flag(state, "cmcld") &&
	    reports_all_halted(json_object_get(state, "reports"), state))
		return "down";
	/* That it was up is certain only while cmcld answers. */
	return *word && (json_is_true(json_object_get(state, "cmcld")) || !strcmp(word, "down")) ?
	       word : "unknown";
}

json_t *snmpd_document(const json_t *state)
{
	const json_t *status = json_object_get(state, "status");
	const json_t *news = json_object_get(state, "nodes");
	json_t *cluster = json_copy((json_t *)snmpd_cluster(state)) ?: json_object();
	json_t *out = json_copy((json_t *)status), *nodes = json_array(), *entry;
	size_t i;

	json_array_foreach(news, i, entry) {
		json_t *node = json_copy(entry);

		json_object_update_missing(node, base_json_named(json_object_get(status, "nodes"),
								 base_json_text(entry, "name")));
		json_array_append_new(nodes, node);
	}
	if (base_json_is(base_json_named(news, base_json_text(state, "self")), "status", "up"))
		json_object_set_new(cluster, "status", utf8_string("up"));
	else if (base_json_is(cluster, "status", "up"))
		json_object_set_new(cluster, "status", utf8_string("down"));
	json_object_set_new(out, "cluster", cluster);
	json_object_set_new(out, "nodes", nodes);
	json_object_set(out, "self", json_object_get(state, "self"));
	json_object_set(out, "packages", json_object_get(state, "packages"));
	return out;
}

json_t *snmpd_state_new(const char *self)
{
	return utf8_pack("{s:s, s:b, s:{}, s:[], s:[], s:[], s:[], s:{s:{}, s:{}, s:{}}}",
			 "self", self, "cmcld", 0, "status", "nodes", "packages", "holds",
			 "subnets", "last", "nodes", "packages", "interfaces");
}

/* ---- what was last known ---- */

static bool any(const json_t *nodes, const char *word, const char *other)
{
	const json_t *state;
	const char *name;

	json_object_foreach((json_t *)nodes, name, state)
		if (!strcmp(json_string_value(state), word) ||
		    !strcmp(json_string_value(state), other))
			return true;
	return false;
}

static bool nodes_up(const json_t *nodes)
{
	return any(nodes, "running", "reforming");
}

static void cluster_since(json_t *last, u64 now_ns)
{
	const json_t *nodes = json_object_get(last, "nodes");
	const char *word = nodes_up(nodes) ? "up" : any(nodes, "unknown", "joining") ?
			   "unknown" : "down";

	if (!json_object_size(nodes) || base_json_is(last, "cluster", word))
		return;
	json_object_set_new(last, "cluster", utf8_string(word));
	json_object_set_new(last, "cluster_ns", json_integer((json_int_t)now_ns));
}

/* A state that is not known leaves the one before, but is better than none. */
static void last_nodes(json_t *last, const json_t *state, u64 now_ns)
{
	json_t *known = json_copy(json_object_get(last, "nodes"));
	const char *self = base_json_text(state, "self");
	const json_t *node;
	size_t i;

	json_array_foreach(json_object_get(state, "nodes"), i, node) {
		const char *name = base_json_text(node, "name");
		const char *now = base_json_text(node, "state");
		const char *was = base_json_text(known, name);

		if (!strcmp(now, was) || (!strcmp(now, "unknown") && *was))
			continue;
		utf8_object_set_new(known, name, utf8_string(now));
		if (strcmp(name, self))
			continue;
		json_object_set_new(last, "event", utf8_string(now));
		json_object_set_new(last, "event_ns", json_integer((json_int_t)now_ns));
	}
	json_object_set_new(last, "nodes", known);
	cluster_since(last, now_ns);
}

static void last_packages(json_t *last, const json_t *state)
{
	json_t *known = json_copy(json_object_get(last, "packages"));
	json_t *package;
	size_t i;

	json_array_foreach(json_object_get(state, "packages"), i, package) {
		const char *name = base_json_text(package, "name");

		if (!base_json_is(package, "status", "unknown") || !json_object_get(known, name))
			utf8_object_set(known, name, package);
	}
	json_object_set_new(last, "packages", known);
}

static void last_interfaces(json_t *last, const json_t *state)
{
	json_t *known = json_copy(json_object_get(last, "interfaces"));
	json_t *interface;
	size_t i;

	json_array_foreach(json_object_get(state, "interfaces"), i, interface)
		if (!base_json_is(interface, "status", "unknown"))
			utf8_object_set(known, base_json_text(interface, "address"), interface);
	json_object_set_new(last, "interfaces", known);
}

static bool is_member(const json_t *node)
{
	return base_json_is(node, "state", "running") || base_json_is(node, "state", "reforming");
}

/* Does the status lack a member whose loss the news have not told yet? */
static bool status_is_ahead(const json_t *state)
{
	const json_t *nodes = json_object_get(json_object_get(state, "status"), "nodes"), *node;
	size_t i;

	json_array_foreach(json_object_get(state, "nodes"), i, node) {
		const json_t *now = base_json_named(nodes, base_json_text(node, "name"));

		if (now && is_member(node) && !is_member(now))
			return true;
	}
	return false;
}

static void last_cluster(json_t *last, const json_t *state)
{
	const json_t *cluster = snmpd_cluster(state);
	json_t *epoch = json_object_get(cluster, "epoch");
	const json_t *quorum = json_object_get(cluster, "quorum_server");

	/* The trap of the new epoch follows that of the node. */
	if (json_integer_value(epoch) && !status_is_ahead(state))
		json_object_set(last, "epoch", epoch);
	json_object_set(last, "generation", json_object_get(cluster, "generation"));
	/* A coordinator that leaves first tells the news that it has not read yet. */
	if (!base_json_is(last, "coordinator", base_json_text(state, "self")) ||
	    !status_is_ahead(state))
		json_object_set(last, "coordinator", json_object_get(cluster, "coordinator"));
	if (quorum)
		json_object_set(last, "quorum", json_object_get(quorum, "status"));
	else
		json_object_del(last, "quorum");
}

/* ---- news ---- */

static json_t *changed(const json_t *old, json_t **last)
{
	json_t *state = json_copy((json_t *)old);

	*last = json_copy(json_object_get(old, "last"));
	json_object_set_new(state, "last", *last);
	return state;
}

json_t *snmpd_state_configured(const json_t *old, const json_t *configuration)
{
	static const char *const lists[] = { "nodes", "packages" };
	json_t *state = json_copy((json_t *)old);

	json_object_set(state, "subnets", json_object_get(configuration, "subnets"));
	if (json_is_true(json_object_get(old, "cmcld")))
		return state;
	json_object_set(state, "status", (json_t *)configuration);
	for (int i = 0; i < 2; i++)
		utf8_object_set(state, lists[i], json_object_get(configuration, lists[i]));
	json_object_set_new(state, "interfaces", snmpd_interfaces(state));
	return state;
}

json_t *snmpd_state_status(const json_t *old, const json_t *status, u64 now_ns)
{
	json_t *last, *state = changed(old, &last);

	json_object_set(state, "status", (json_t *)status);
	json_object_set_new(state, "cmcld", json_true());
	if (json_is_string(json_object_get(status, "self")))
		json_object_set(state, "self", json_object_get(status, "self"));
	json_object_set_new(state, "interfaces", snmpd_interfaces(state));
	last_cluster(last, state);
	last_interfaces(last, state);
	return state;
}

json_t *snmpd_state_news(const json_t *old, const json_t *news, u64 now_ns)
{
	static const char *const lists[] = { "nodes", "packages", "holds" };
	json_t *last, *state = changed(old, &last);

	json_object_set_new(state, "cmcld", json_true());
	for (int i = 0; i < 3; i++)
		if (json_is_array(json_object_get(news, lists[i])))
			utf8_object_set(state, lists[i], json_object_get(news, lists[i]));
	if (json_object_get(news, "nodes"))
		json_object_set_new(state, "interfaces", snmpd_interfaces(state));
	last_nodes(last, state, now_ns);
	last_packages(last, state);
	return state;
}

json_t *snmpd_state_reports(const json_t *old, json_t *reports)
{
	json_t *state = json_copy((json_t *)old);

	json_object_set_new(state, "reports", reports ?: json_null());
	return state;
}

static json_t *node_gone(const json_t *node, const char *ended)
{
	bool here = base_json_is(node, "name", ended);

	return utf8_pack("{s:s, s:s, s:s}", "name", base_json_text(node, "name"),
			 "status", here ? "down" : "unknown",
			 "state", here ? "halted" : "unknown");
}

/* Services, addresses: what they were is no longer known. */
static json_t *parts_gone(const json_t *list)
{
	json_t *parts = json_array();
	json_t *entry;
	size_t i;

	json_array_foreach(list, i, entry) {
		json_t *part = json_copy(entry);

		json_object_set_new(part, "status", utf8_string("unknown"));
		json_array_append_new(parts, part);
	}
	return parts;
}

static json_t *package_gone(const json_t *package)
{
	json_t *entry = json_copy((json_t *)package);

	json_object_set_new(entry, "status", utf8_string("unknown"));
	json_object_set_new(entry, "state", utf8_string("unknown"));
	json_object_set_new(entry, "node", json_null());
	json_object_set_new(entry, "services", parts_gone(json_object_get(package, "services")));
	json_object_set_new(entry, "addresses",
			    parts_gone(json_object_get(package, "addresses")));
	json_object_set_new(entry, "why", utf8_string("cmcld does not run on the node that "
						      "answers"));
	return entry;
}

/* What does not change while nobody looks. */
static json_t *status_gone(const json_t *state)
{
	const json_t *cluster = snmpd_cluster(state);
	json_t *status = json_object(), *kept = json_object();

	json_object_set(kept, "name", json_object_get(cluster, "name"));
	json_object_set(kept, "generation", json_object_get(cluster, "generation"));
	json_object_set_new(status, "cluster", kept);
	json_object_set(status, "nodes", json_object_get(json_object_get(state, "status"),
							 "nodes"));
	return status;
}

json_t *snmpd_state_gone(const json_t *old, bool ended, u64 now_ns)
{
	const char *self = ended ? base_json_text(old, "self") : "";
	json_t *last, *state = changed(old, &last);
	json_t *nodes = json_array(), *packages = json_array();
	const json_t *entry;
	size_t i;

	json_array_foreach(json_object_get(old, "nodes"), i, entry)
		json_array_append_new(nodes, node_gone(entry, self));
	json_array_foreach(json_object_get(old, "packages"), i, entry)
		json_array_append_new(packages, package_gone(entry));
	json_object_set_new(state, "cmcld", json_false());
	json_object_set_new(state, "status", status_gone(old));
	json_object_set_new(state, "nodes", nodes);
	json_object_set_new(state, "packages", packages);
	json_object_set_new(state, "holds", json_array());
	json_object_set_new(state, "interfaces", snmpd_interfaces(state));
	last_nodes(last, state, now_ns);
	last_packages(last, state);
	return state;
}

bool snmpd_state_speaks(const json_t *state)
{
	const char *self = base_json_text(state, "self");
	const json_t *node = base_json_named(json_object_get(state, "nodes"), self);
	const json_t *last = json_object_get(state, "last");

	/* Who has left says nothing more of a cluster that goes on. */
	return base_json_is(last, "coordinator", self) &&
	       (base_json_is(node, "status", "up") || !nodes_up(json_object_get(last, "nodes")));
}
