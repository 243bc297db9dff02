// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems of single nodes: membership, daemons, networks and disks. */
#include "problem_fence.h"
#include "reports.h"

#include <base/base.h>
#include <base/base_sentence.h>

#define TEXT_MAX	512

static const char *name_of(const json_t *object)
{
	return base_json_text(object, "name");
}

/* ---- membership ---- */

static void find_state(const struct problem_search *search, const json_t *node)
{
	const char *name = name_of(node);

	if (base_json_is(node, "state", "failed") && problem_left_off(search, name))
		problem_add(search, "node_failed", name, .why = problem_left_off(search, name),
			    .remedy = "Switch it on; tocsin why tells what happened. If it does "
				      "not join after its boot, start it.");
	else if (base_json_is(node, "state", "failed") && json_object_get(node, "fencing"))
		problem_add(search, "node_failed", name,
			    .why = "its packages wait for the request to switch it off");
	else if (base_json_is(node, "state", "failed"))
		problem_add(search, "node_failed", name,
			    .remedy = !json_object_get(node, "disk_fault") ? NULL :
				      "Repair its disk. If it does not join then, start it.",
			    .why = !base_json_flag(node, "safe_waiting") ? NULL :
				   "its packages move once they are certain to have stopped");
	else if (base_json_is(node, "state", "halted"))
		problem_add(search, "node_halted", name);
	else if (base_json_is(node, "state", "joining") || base_json_is(node, "state", "reforming"))
		problem_add(search, "node_changing", name, base_json_text(node, "state"));
	else if (!base_json_is(node, "status", "up"))
		problem_add(search, "node_missing", name);
	if (base_json_flag(node, "standby"))
		problem_add(search, "node_standby", name);
}

static void find_waiting(const struct problem_search *search, const char *name)
{
	const json_t *status = base_json_is(search->own, "self", name) ? search->own :
			       base_json_is(search->status, "self", name) ? search->status :
			       reports_get(search->reports, name, "cmcld");
	const json_t *wait = json_object_get(json_object_get(status, "cluster"), "waiting");
	char text[TEXT_MAX];

	if (!wait)
		return;
	base_str_print(text, sizeof(text), "{object} waits for %s", base_json_text(wait, "for"));
	problem_add(search, "node_waiting", name, .text = text,
		    .remedy = base_json_text(wait, "remedy"));
}

/* Return: @text, or NULL if no package keeps the member @name from leaving. */
static const char *kept_remedy(const struct problem_search *search, const char *name,
			       char text[TEXT_MAX])
{
	char names[TEXT_MAX / 2] = "";
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(search->status, "packages"), at, package)
		if (problem_needs_node(package, name))
			base_str_print(names + strlen(names), sizeof(names) - strlen(names), "%s%s",
				       *names ? ", " : "", name_of(package));
	base_str_print(text, TEXT_MAX, "Repair that file system. The node stays for %s, which no "
		       "other node would take over. After tocsin stop of each it leaves, if the "
		       "quorum allows; see tocsin help node_disk_failed.", names);
	return *names ? text : NULL;
}

static void find_disk_fault(const struct problem_search *search, const json_t *node)
{
	const char *why = base_json_text(node, "disk_fault");
	char text[TEXT_MAX];

	if (!*why)
		return;
	if (problem_is_member(search, name_of(node)))
		problem_add(search, "node_disk_failed", name_of(node), .why = why,
			    .remedy = kept_remedy(search, name_of(node), text));
	else
		problem_add(search, "node_disk_failed", name_of(node), .why = why,
			    .text = "{object} has left, because it cannot write to /var/lib/tocsin",
			    .remedy = "Repair that file system, which may need a reboot. If the "
				      "node does not join by itself then, start it.",
			    .command = "tocsin start {object}");
}

static void find_duplicate(const struct problem_search *search, const json_t *node)
{
	char why[TEXT_MAX];

	if (!json_object_get(node, "duplicate"))
		return;
	base_str_print(why, sizeof(why), "the duplicate has hardware address %s",
		       base_json_text(node, "duplicate"));
	problem_add(search, "node_duplicate", name_of(node), .why = why);
}

/* A pair that both nodes report is listed once, with the name that comes first. */
static void find_sessions(const struct problem_search *search, const json_t *node)
{
	const char *name = name_of(node);
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(node, "no_session"), at, item) {
		const char *peer = json_string_value(item);
		bool first = peer && strcmp(name, peer) < 0;

		if (!peer || (!first && base_json_has(json_object_get(problem_node(search, peer),
								      "no_session"), name)))
			continue;
		problem_add(search, "session_lost", first ? name : peer, first ? peer : name,
			    .nodes = utf8_pack("[s]", first ? peer : name));
	}
}

/* ---- what only the node itself knows ---- */

static void find_own(const struct problem_search *search, const char *name, const json_t *status)
{
	const json_t *self = base_json_named(json_object_get(status, "nodes"), name);
	const json_t *heartbeat = json_object_get(status, "heartbeat");
	json_int_t late_ns = base_json_int(heartbeat, "check_late_recent_ns");
	json_int_t margin_ns = base_json_int(heartbeat, "toc_margin_ns");
	const char *obstacle = base_json_text(json_object_get(status, "isolation"), "obstacle");
	char why[TEXT_MAX];

	if (json_is_false(json_object_get(status, "cmsrvassistd")))
		problem_add(search, "cmsrvassistd_down", name);
	if (json_is_false(json_object_get(status, "armed")))
		problem_add(search, "timer_not_armed", name);
	if (*obstacle)
		problem_add(search, "node_cannot_wait", name, .why = obstacle);
	if (margin_ns && late_ns > margin_ns / 2) {
		base_str_print(why, sizeof(why), "%.0f ms of %.0f ms", (double)late_ns / 1e6,
			       (double)margin_ns / 1e6);
		problem_add(search, "timer_late", name, .why = why);
	}
	if (json_object_get(self, "attributes_unsaved"))
		problem_add(search, "attributes_unsaved", name,
			    .why = base_json_text(self, "attributes_unsaved"));
	if (json_object_get(self, "unwritable") && !json_object_get(self, "disk_fault"))
		problem_add(search, "directory_unwritable", name,
			    .why = base_json_text(self, "unwritable"));
	if (!json_object_get(self, "low_space"))
		self = problem_node(search, name);
	if (json_object_get(self, "low_space"))
		problem_add(search, "low_space", name, .why = base_json_text(self, "low_space"));
}

static void find_stopped(const struct problem_search *search, const char *name)
{
	const json_t *unit, *report = reports_get(search->reports, name, "cmclconfd");
	size_t at;

	json_array_foreach(json_object_get(report, "stopped_units"), at, unit)
		problem_add(search, "unit_stopped", name, json_string_value(unit));
}

/* ---- generic resources ---- */

static void find_monitors(const struct problem_search *search, const json_t *node)
{
	const json_t *resource;
	size_t at;

	json_array_foreach(json_object_get(node, "generic_resources"), at, resource)
		if (base_json_is(resource, "monitor", "failed"))
			problem_add(search, "monitor_failed", name_of(node), name_of(resource));
}

/* ---- networks ---- */

static void find_paths(const struct problem_search *search, const json_t *node)
{
	char number[24], why[TEXT_MAX];
	const json_t *path;
	size_t at;

	json_array_foreach(json_object_get(node, "paths"), at, path) {
		if (base_json_is(path, "state", "up"))
			continue;
		base_str_print(number, sizeof(number), "%lld",
			       (long long)base_json_int(path, "path"));
		base_str_print(why, sizeof(why), "from %s to %s", base_json_text(path, "remote"),
			       base_json_text(path, "local"));
		problem_add(search, "path_down", name_of(node), number,
			    base_json_text(search->status, "self"), why);
	}
}

static const char *loss_seen(const struct problem_search *search, const char *by, const char *to)
{
	const json_t *nodes = json_object_get(problem_status_of(search, by), "nodes");

	return base_json_text(base_json_named(nodes, to), "large_packets_lost");
}

/* A pair that both nodes report is listed once, with the name that comes first. */
static void find_large_packets(const struct problem_search *search, const char *name,
			       const json_t *status)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		const char *why = base_json_text(node, "large_packets_lost"), *peer = name_of(node);
		bool first = strcmp(name, peer) < 0;

		if (*why && (first || !*loss_seen(search, peer, name)))
			problem_add(search, "large_packets_lost", first ? name : peer,
				    first ? peer : name, .why = why,
				    .nodes = utf8_pack("[s]", first ? peer : name));
	}
}

/* cmcld also calls an interface down when only its heartbeats are lost: that is path_down. */
static bool is_end_of_lost_path(const struct problem_search *search, const json_t *link)
{
	const char *address = base_json_text(link, "address");
	const json_t *node, *path;
	size_t at, k;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		json_array_foreach(json_object_get(node, "paths"), k, path)
			if (!base_json_is(path, "state", "up") &&
			    (base_json_is(path, "local", address) ||
			     base_json_is(path, "remote", address)))
				return true;
	return false;
}

static bool has_fault(const json_t *link, const char *fault)
{
	return base_sentence_is(link, "fault", fault);
}

/* Return: NULL if the fault may lie in the cable. */
static const char *interface_remedy(const json_t *link)
{
	if (has_fault(link, "disabled"))
		return "Enable it on {object}.";
	if (has_fault(link, "no_route") || has_fault(link, "no_address"))
		return "Restore its addresses and routes on {object}.";
	if (has_fault(link, "absent"))
		return "It was renamed or removed. Look for it among the interfaces of {object}. "
		       "Give it the name {part} again, or put its new name into the cluster file "
		       "with tocsin edit.";
	if (has_fault(link, "port"))
		return "Name its bond, team or bridge in the cluster file instead, with tocsin "
		       "edit.";
	return NULL;
}

static void add_interface(const struct problem_search *search, const char *node, const json_t *link)
{
	const char *standby = base_json_text(link, "moved_to"), *why = base_json_text(link, "why");
	bool heartbeat = base_json_flag(link, "heartbeat") && !*standby;
	bool disabled = has_fault(link, "disabled");
	char text[TEXT_MAX], more[TEXT_MAX];

	base_str_print(text, sizeof(text), "Heartbeat network %s is down on {object} ({part})",
		       base_json_text_or(link, "subnet", name_of(link)));
	base_str_print(more, sizeof(more), "%s%s%s%s", why, *why && *standby ? "; " : "",
		       *standby ? "its addresses are on " : "", standby);
	problem_add(search, "interface_down", node, name_of(link), .why = more,
		    .text = heartbeat ? text : NULL,
		    .command = disabled ? "cmmodnet -e {part}" :
			       has_fault(link, "absent") ? "ip -br address" : NULL,
		    .remedy = interface_remedy(link));
}

static void find_interfaces(const struct problem_search *search, const json_t *node)
{
	json_auto_t *listed = json_object();
	const json_t *link;
	size_t at;

	/* An interface is in the status once for each of its addresses. */
	json_array_foreach(json_object_get(node, "interfaces"), at, link) {
		if (json_object_get(listed, name_of(link)))
			continue;
		if (!json_object_get(link, "why") &&
		    (!base_json_is(link, "status", "down") || is_end_of_lost_path(search, link)))
			continue;
		utf8_object_set_new(listed, name_of(link), json_true());
		add_interface(search, name_of(node), link);
	}
	json_array_foreach(json_object_get(node, "standbys"), at, link)
		if (base_json_is(link, "status", "down"))
			add_interface(search, name_of(node), link);
}

/* Several interfaces, such as VLANs, may share a port. */
static void find_ports(const struct problem_search *search, const json_t *node, const char *list)
{
	const json_t *link, *links = json_object_get(node, list);
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(links, at, link) {
		const char *port = base_json_text(link, "dead_port");

		if (!*port || base_json_find(links, "dead_port", port) != link)
			continue;
		base_str_print(why, sizeof(why), "it belongs to interface %s", name_of(link));
		problem_add(search, "port_down", name_of(node), port, .why = why);
	}
}

static void find_routes(const struct problem_search *search, const json_t *node)
{
	bool listed[2] = { false, false };
	const json_t *subnet;
	size_t at;

	json_array_foreach(json_object_get(node, "subnets"), at, subnet) {
		bool six = strchr(name_of(subnet), ':');

		if (listed[six] || !base_json_is(subnet, "default_route", "missing"))
			continue;
		listed[six] = true;
		problem_add(search, "default_route_missing", name_of(node), six ? "IPv6" : "IPv4");
	}
}

void problem_find_nodes(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const json_t *status = problem_status_of(search, name_of(node));

		if (!problem_find_kept_out(search, name_of(node))) {
			find_state(search, node);
			find_waiting(search, name_of(node));
		}
		find_disk_fault(search, node);
		find_duplicate(search, node);
		find_sessions(search, node);
		/* Of a silent node all paths are down; its state says enough. */
		if (!base_json_is(node, "state", "running"))
			continue;
		find_own(search, name_of(node), status);
		find_stopped(search, name_of(node));
		find_monitors(search, node);
		find_interfaces(search, node);
		find_ports(search, node, "interfaces");
		find_ports(search, node, "standbys");
		find_routes(search, node);
		find_paths(search, node);
		find_large_packets(search, name_of(node), status);
	}
}

/* ---- disks and tape drives ---- */

static void find_devices(const struct problem_search *search, const char *node, const json_t *list)
{
	const json_t *device;
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(list, at, device) {
		base_str_print(why, sizeof(why), "%lld missing",
			       (long long)base_json_int(device, "missing"));
		if (base_json_int(device, "missing") > 0)
			problem_add(search, "disks_missing", node, name_of(device), .why = why);
		if (base_json_is(device, "reservation", "lost") ||
		    base_json_is(device, "reservation", "fault"))
			problem_add(search, "reservation_lost", node, name_of(device),
				    .why = base_json_text(device, "note"));
	}
}

static void find_unshared(const struct problem_search *search, const char *node)
{
	const json_t *storage, *report = reports_get(search->reports, node, "cmlvmd");
	size_t at;

	json_array_foreach(json_object_get(report, "unshared"), at, storage)
		problem_add(search, "reservation_not_shared", node, name_of(storage),
			    .why = base_json_text(storage, "note"));
}

void problem_find_disks(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = name_of(node);

		find_devices(search, name,
			     json_object_get(reports_get(search->reports, name, "cmlvmd"), "vgs"));
		find_unshared(search, name);
		find_devices(search, name, json_object_get(reports_get(search->reports, name,
								       "cmtaped"), "drives"));
	}
}
