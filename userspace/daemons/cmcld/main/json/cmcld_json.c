// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json.h"
#include "cmcld_json_arbiter.h"
#include "cmcld_json_outlook.h"
#include "cmcld_json_placement.h"
#include "cmcld_json_failover.h"
#include "cmcld_json_fence.h"
#include "cmcld_json_heartbeat.h"
#include "cmcld_json_lan.h"
#include "cmcld_json_run.h"
#include "cmcld_json_storage.h"
#include "cmcld_json_tied.h"

#include "cmcld_ops_manual.h"
#include "cmcld_ops_resource.h"
#include "cmcld_stall.h"
#include "names.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <stdio.h>

#include <base/base.h>
#include <conf/conf_address.h>
#include <conf/conf_lun.h>
#include <conf/conf_subnet.h>

#include "cmcld_why_orderly.h"

#define ADDRESS_TEXT	64

static void address_text(const struct conf_address *address, char text[ADDRESS_TEXT])
{
	int family = address->family == 6 ? AF_INET6 : AF_INET;

	if (!address->family || !inet_ntop(family, address->byte, text, ADDRESS_TEXT))
		text[0] = '\0';
}

static json_t *hex(u64 number)
{
	char text[20];

	snprintf(text, sizeof(text), "%016" PRIx64, number);
	return utf8_string(text);
}

static const char *node_name(const struct conf *conf, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(conf, id) : NULL;

	return node ? node->name : NULL;
}

static json_t *name_or_null(const struct conf *conf, u16 id)
{
	const char *name = node_name(conf, id);

	return name ? utf8_string(name) : json_null();
}

/* ---- cluster ---- */

static const char *cluster_status(const struct cmcld_snapshot *snapshot)
{
	switch (snapshot->phase) {
	case CMCLD_MEMBER:
	case CMCLD_REFORMING:
	case CMCLD_LEAVING:
		return snapshot->view.epoch ? "up" : "starting";
	case CMCLD_LEFT:
		return "down";
	default:
		return "starting";
	}
}

/* Until when: as seconds from the snapshot on, for who has another clock. */
static json_t *wait_json(const struct cmcld_snapshot *snapshot)
{
	const struct cmcld_wait *wait = &snapshot->wait;
	json_t *out = utf8_pack("{s:s, s:s}", "for", wait->what, "remedy", wait->remedy);

	if (wait->needs_upgrade)
		json_object_set_new(out, "needs_upgrade", json_true());
	if (out && wait->until_ns > snapshot->t_ns)
		json_object_set_new(out, "remaining_ns", json_integer((json_int_t)(
					    wait->until_ns - snapshot->t_ns)));
	return out;
}

static json_t *cluster_json(const struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	json_t *out;

	out = utf8_pack("{s:s, s:s, s:s, s:I, s:I, s:o, s:I, s:I, s:I, s:I}",
			"name", cluster->name, "status", cluster_status(snapshot),
			"phase", cmcld_phase_name(snapshot->phase),
			"generation", (json_int_t)cluster->generation,
			"epoch", (json_int_t)snapshot->view.epoch,
			"coordinator", name_or_null(snapshot->conf, snapshot->view.coordinator),
			"interval_ns", (json_int_t)cluster->interval_ns,
			"member_timeout_ns", (json_int_t)cluster->member_timeout_ns,
			"safety_timeout_ns", (json_int_t)cluster->safety_timeout_ns,
			"installed_ns", (json_int_t)snapshot->installed_ns);
	if (out)
		json_object_set_new(out, "id", hex(cluster->id));
	if (out && *snapshot->wait.what)
		json_object_set_new(out, "waiting", wait_json(snapshot));
	if (out && cluster->qs.host)
		json_object_set_new(out, "quorum_server", cmcld_json_quorum_server(snapshot));
	if (out && conf_has_lock_lun(snapshot->conf))
		json_object_set_new(out, "lock_lun", cmcld_json_lock_lun(snapshot));
	cmcld_json_fence_cluster(snapshot, out);
	return out;
}

/* ---- nodes ---- */

static const char *node_status(enum cmcld_node_state state, bool isolated)
{
	switch (state) {
	case CMCLD_NODE_RUNNING:
		return "up";
	case CMCLD_NODE_REFORMING:
		/* An isolated node keeps its last view, whatever has become of the others. */
		return isolated ? "unknown" : "up";
	case CMCLD_NODE_HALTED:
	case CMCLD_NODE_FAILED:
	case CMCLD_NODE_JOINING:
		return "down";
	case CMCLD_NODE_UNKNOWN:
		break;
	}
	return "unknown";
}

static const char *words_name(enum core_words words)
{
	if (words == CORE_WORDS_UNKNOWN)
		return NULL;
	if (words == CORE_WORDS_PANIC)
		return "panic";
	return words == CORE_WORDS_RESET ? "reset" : "none";
}

static json_t *path_json(const struct conf *conf, const struct cmcld_path *path)
{
	const struct conf_node *peer = conf_node_by_id(conf, path->peer);
	const char *why = path->words ? core_words_reason(path->words) : "";

	return utf8_pack("{s:s, s:i, s:s, s:s, s:s, s:I, s:I, s:I, s:s*, s:s*}",
			 "peer", peer ? peer->name : "", "path", path->path,
			 "local", path->local, "remote", path->remote,
			 "state", path->state, "rtt_ns", (json_int_t)path->rtt_ns,
			 "last_heard_ns", (json_int_t)path->last_heard_ns,
			 "lost", (json_int_t)path->lost, "last_words", words_name(path->words),
			 "last_words_why", *why ? why : NULL);
}

static json_t *paths_json(const struct conf *conf, const struct cmcld_paths *paths, u16 peer)
{
	json_t *list = json_array();
	int i;

	for (i = 0; i < paths->count; i++)
		if (paths->path[i].peer == peer)
			json_array_append_new(list, path_json(conf, &paths->path[i]));
	return list;
}

static json_t *conflict_json(const struct conf *conf, const struct member_conflict *conflict)
{
	static const char *const causes[] = {
		[MEMBER_CONFLICT_ERA] = "era",
		[MEMBER_CONFLICT_NEWER] = "generation",
		[MEMBER_CONFLICT_CONTENT] = "content",
	};

	if (!conflict->cause)
		return NULL;
	return utf8_pack("{s:s, s:s, s:I, s:I}", "cause", causes[conflict->cause],
			 "with", node_name(conf, conflict->with),
			 "generation", (json_int_t)conflict->generation,
			 "their_generation", (json_int_t)conflict->their_generation);
}

static json_t *node_json(const struct cmcld_snapshot *snapshot, int index,
			 const struct cmcld_paths *paths)
{
	const struct conf_node *node = &snapshot->conf->cluster.node[index];
	const struct cmcld_snapshot_node *state = &snapshot->node[index];
	bool runs = state->state == CMCLD_NODE_RUNNING || state->state == CMCLD_NODE_JOINING;

	return utf8_pack("{s:s, s:i, s:s, s:s, s:o, s:b, s:b, s:s*, s:o, s:o*, s:o*, s:o, s:o*, "
			 "s:o*}",
			 "name", node->name, "id", node->id,
			 "status", node_status(state->state, snapshot->isolated.now),
			 "state", cmcld_node_state_name(state->state),
			 "incarnation", hex(state->incarnation),
			 "connected", (int)state->connected,
			 "safe_waiting", (int)state->safe_waiting,
			 "version", runs && *state->version ? state->version : NULL,
			 "interfaces", cmcld_json_interfaces(snapshot, index, paths),
			 "standbys", cmcld_json_standbys(snapshot, index),
			 "subnets", cmcld_json_subnets(snapshot, index),
			 "paths", paths_json(snapshot->conf, paths, node->id),
			 "too_old", state->too_old ? utf8_string(state->version) : NULL,
			 "kept_out", conflict_json(snapshot->conf, &state->conflict));
}

json_t *cmcld_json_nodes(const struct cmcld_snapshot *snapshot)
{
	json_t *list = json_array();
	int i;

	for (i = 0; i < snapshot->conf->cluster.node_count; i++)
		json_array_append_new(list, utf8_pack(
			"{s:s, s:s, s:s, s:o*}", "name", snapshot->conf->cluster.node[i].name,
			"status", node_status(snapshot->node[i].state, snapshot->isolated.now),
			"state", cmcld_node_state_name(snapshot->node[i].state),
			"standby", snapshot->node[i].standby ? json_true() : NULL));
	return list;
}

/* ---- packages ---- */

/* @package: as it runs; the facts count the services of @configured. */
static json_t *services_json(const struct conf_package *package,
			     const struct conf_package *configured, const struct pkg_status *status)
{
	u8 number = status->why == PKG_WHY_SERVICE ? status->fact.service : 0;
	const char *failed = number && number <= configured->service_count ?
			     configured->service[number - 1].name : "";
	json_t *list = json_array();
	int i;

	for (i = 0; i < package->service_count; i++) {
		const struct conf_service *service = &package->service[i];
		const char *up = status->failing >> i & 1 ? "restarting" : "up";
		json_t *limit = service->restart == CONF_RESTART_UNLIMITED ?
				utf8_string("unlimited") : json_integer(service->restart);

		json_array_append_new(list, utf8_pack(
			"{s:s, s:s, s:o, s:i, s:b}", "name", service->name,
			"status", status->state == PKG_RUNNING ? up : "down",
			"max_restarts", limit,
			"restarts", (int)status->restarts[i],
			"failed", !strcmp(service->name, failed)));
	}
	return list;
}

static const struct cmcld_address *address_trouble(const struct cmcld_snapshot *snapshot,
						   const struct pkg_status *status,
						   const struct conf_address *address)
{
	const struct cmcld_address_list *list = &snapshot->addresses;

	for (u16 i = 0; i < list->count; i++)
		if (list->entry[i].node == status->node && list->entry[i].run == status->run &&
		    conf_address_same(&list->entry[i].address, address))
			return &list->entry[i];
	return NULL;
}

static void address_trouble_json(json_t *out, const struct conf *conf,
				 const struct cmcld_address *trouble)
{
	const char *holder = node_name(conf, trouble->holder), *status = "closed";
	char why[200];

	if (trouble->state == ASSIST_ADDRESS_SOURCE_FAILED) {
		json_object_set_new(out, "source_error", utf8_string(trouble->text));
		return;
	}
	base_str_print(why, sizeof(why), "%s", trouble->text);
	if (trouble->state == ASSIST_ADDRESS_MISSING) {
		status = "missing";
	} else if (trouble->state == ASSIST_ADDRESS_CONFLICT) {
		status = "conflict";
		base_str_print(why, sizeof(why), "%s, hardware address %s, has it, too",
			       holder ? holder : "another host", trouble->text);
	} else {
		json_object_set_new(out, "closed_long",
				    json_boolean(trouble->state == ASSIST_ADDRESS_CLOSED_LONG));
	}
	json_object_set_new(out, "status", utf8_string(status));
	json_object_set_new(out, "why", utf8_string(why));
}

static json_t *addresses_json(const struct cmcld_snapshot *snapshot,
			      const struct conf_package *package,
			      const struct pkg_status *status)
{
	json_t *list = json_array();
	const char *owner = node_name(snapshot->conf, status->node);
	const struct cmcld_address *trouble;
	char subnet[ADDRESS_TEXT], text[ADDRESS_TEXT];
	json_t *item;
	int i;

	for (i = 0; i < package->address_count; i++) {
		if (owner && !conf_subnet_applies(snapshot->conf, package,
						  &package->address[i].subnet, owner))
			continue;
		address_text(&package->address[i].subnet, subnet);
		address_text(&package->address[i].address, text);
		item = utf8_pack("{s:s, s:s, s:s}", "subnet", subnet, "address", text,
				 "status", status->node ? "up" : "down");
		trouble = address_trouble(snapshot, status, &package->address[i].address);
		if (trouble)
			address_trouble_json(item, snapshot->conf, trouble);
		json_array_append_new(list, item);
	}
	return list;
}

/* Each once: those of its addresses and those that it only watches. */
static json_t *subnets_json(const struct conf_package *package)
{
	json_t *seen = json_object(), *list = json_array(), *value;
	char text[ADDRESS_TEXT];
	const char *name;
	int i;

	for (i = 0; i < package->address_count; i++) {
		address_text(&package->address[i].subnet, text);
		utf8_object_set_new(seen, text, json_true());
	}
	for (i = 0; i < package->monitored_count; i++) {
		address_text(&package->monitored[i].subnet, text);
		utf8_object_set_new(seen, text, json_true());
	}
	json_object_foreach(seen, name, value)
		json_array_append_new(list, utf8_string(name));
	json_decref(seen);
	return list;
}

static void monitored_add(json_t *out, const struct conf_package *package)
{
	char text[ADDRESS_TEXT];

	if (package->monitored_count)
		json_object_set_new(out, "monitored_subnets", json_array());
	for (int i = 0; i < package->monitored_count; i++) {
		address_text(&package->monitored[i].subnet, text);
		json_array_append_new(json_object_get(out, "monitored_subnets"),
				      utf8_pack("{s:s}", "name", text));
	}
}

static bool switching(const struct pkg_status *status, u16 id)
{
	return id && !(status->disabled[(id - 1) / 8] & 1U << (id - 1) % 8);
}

static json_t *package_nodes_json(const struct conf_package *package,
				  const struct pkg_status *status)
{
	json_t *list = json_array();
	int i;

	for (i = 0; i < package->node_count; i++) {
		const struct conf_package_node *node = &package->node[i];

		json_array_append_new(list, utf8_pack(
			"{s:s, s:i, s:b, s:b}", "name", node->name, "order", i,
			"switching", (int)switching(status, node->id),
			"current", (int)(status->node && status->node == node->id)));
		if (node->id && status->expiring[(node->id - 1) / 8] & 1U << (node->id - 1) % 8)
			json_object_set_new(json_array_get(list, i), "expires", json_true());
		if (node->id && status->barred[(node->id - 1) / 8] & 1U << (node->id - 1) % 8)
			json_object_set_new(json_array_get(list, i), "on_purpose", json_true());
	}
	return list;
}

static const char *failback_name(enum conf_failback_policy policy)
{
	return policy == CONF_FAILBACK_AUTOMATIC ? "automatic" : "manual";
}

static json_t *package_json(const struct cmcld_snapshot *snapshot, int index,
			    const struct conf_package *run)
{
	const struct conf *conf = snapshot->conf;
	const struct conf_package *package = &conf->package[index];
	const struct pkg_status *status = &snapshot->package[index];
	char why[CMCLD_WHY_MAX];

	cmcld_why_print(conf, (u16)index, status, why);
	return utf8_pack("{s:s, s:s, s:s, s:b, s:o, s:s, s:s, s:s, s:s, s:s,"
			 " s:I, s:o, s:o, s:o, s:o, s:o, s:o, s:s, s:s, s:o}",
			 "name", package->name,
			 "status", pkg_status_name(status->status),
			 "state", cmcld_json_package_state(status),
			 "auto_run", (int)status->auto_run,
			 "node", name_or_null(conf, status->node),
			 "type", conf_type_names[package->type],
			 "failover_policy", conf_failover_names[package->failover_policy],
			 "failback_policy", failback_name(package->failback_policy),
			 "reason", cmcld_why_brief(conf, package, status), "why", why,
			 "run", (json_int_t)status->run,
			 "last_halt_failed", name_or_null(conf, status->last_halt_failed_node),
			 "services", services_json(run, package, status),
			 "addresses", addresses_json(snapshot, run, status),
			 "storage", cmcld_json_storage(conf, package,
						       status->state == PKG_RUNNING),
			 "nodes", package_nodes_json(package, status),
			 "description", utf8_string(conf_text(conf, package->description)),
			 "run_script", conf_text(conf, package->run_script),
			 "halt_script", conf_text(conf, package->halt_script),
			 "subnets", subnets_json(run));
}

static json_t *package_whole_json(const struct cmcld_snapshot *snapshot, u16 i)
{
	struct conf_outline outline = cmcld_json_run_outline(snapshot, i);
	const struct conf_package *run = &snapshot->conf->package[i];
	struct conf_unpacked former;
	json_t *package;

	if (outline.size)
		run = conf_outline_unpack(outline, &former);
	package = package_json(snapshot, i, run);
	if (outline.size)
		cmcld_json_run(package, outline, snapshot->package[i].state == PKG_RUNNING);
	cmcld_json_run_mark(package, snapshot, i, &snapshot->package[i]);
	cmcld_json_storage_state(package, snapshot, i);
	monitored_add(package, run);
	cmcld_resources_of_package(snapshot, i, package);
	cmcld_json_package_placement(package, snapshot, i);
	cmcld_manual_of_package(snapshot, i, package);
	json_object_set_new(package, "cause", utf8_string(cmcld_why_id(&snapshot->package[i])));
	cmcld_json_outlook(package, snapshot, i);
	return cmcld_stall_of_package(snapshot, i, package);
}

/* Only says where a package is. One with instances, or whose record may be stale, is whole. */
static json_t *package_place_json(const struct cmcld_snapshot *snapshot, u16 i)
{
	const struct conf_package *package = &snapshot->conf->package[i];
	const struct pkg_status *status = &snapshot->package[i];

	if (package->type != CONF_FAILOVER || snapshot->stalled || snapshot->overdue)
		return package_whole_json(snapshot, i);
	return utf8_pack("{s:s, s:s, s:o}", "name", package->name,
			 "state", cmcld_json_package_state(status),
			 "node", name_or_null(snapshot->conf, status->node));
}

static json_t *packages_json(const struct cmcld_snapshot *snapshot, const json_t *args)
{
	const json_t *names = json_object_get(args, "packages");
	bool all = !json_is_array(names), tied[CONF_PACKAGES_MAX];
	bool places = base_json_flag(args, "places");
	bool planned = !places && (all || base_json_flag(args, "failover")) &&
		       cmcld_json_failover_plan(snapshot);
	json_t *list = json_array(), *package;

	if (!all)
		cmcld_json_tied(snapshot->conf, names, tied);
	for (u16 i = 0; i < snapshot->conf->package_count; i++) {
		if (!all && !tied[i])
			continue;
		package = places ? package_place_json(snapshot, i) :
				   package_whole_json(snapshot, i);
		if (planned)
			cmcld_json_failover(package, snapshot->conf, i);
		json_array_append_new(list, package);
	}
	return list;
}

json_t *cmcld_json_packages(const struct cmcld_snapshot *snapshot)
{
	return packages_json(snapshot, NULL);
}

/* ---- holds ---- */

json_t *cmcld_json_holds(const struct cmcld_snapshot *snapshot)
{
	json_t *list = json_array();
	u16 i;

	for (i = 0; i < snapshot->hold_count; i++) {
		const struct hold_status *hold = &snapshot->hold[i];

		json_array_append_new(list, utf8_pack(
			"{s:s, s:o, s:o, s:o, s:o, s:s}",
			"kind", hold_kind_name(hold->thing.kind),
			"id", utf8_string(hold->thing.id), "name", utf8_string(hold->thing.name),
			"node", name_or_null(snapshot->conf, hold->node),
			"for", utf8_string(hold->thing.purpose),
			"state", hold_state_name(hold->state)));
	}
	return list;
}

/* ---- the module ---- */

static json_t *isolation_json(const struct cmcld_snapshot *snapshot)
{
	const struct cmcld_isolated *own = &snapshot->isolated;
	u64 timeout_ns = snapshot->conf->cluster.isolation_timeout_ns;
	s64 left_ns = (s64)(own->kernel.lease_ns + own->kernel.timeout_ns - snapshot->t_ns);
	bool waits = own->now && !own->purging && left_ns > 0;

	if (!timeout_ns && !own->now)
		return NULL;
	return utf8_pack("{s:I, s:s, s:s*, s:b, s:s*, s:s*, s:b, s:b, s:I, s:I, s:I, s:I, s:I,"
			 " s:I}",
			 "timeout_ns", (json_int_t)timeout_ns,
			 "mode", cmcld_isolated_mode(own),
			 "obstacle", *own->obstacle ? own->obstacle : NULL,
			 "can_purge", own->kernel.mode == CORE_MODE_PURGE &&
				      !*own->purge_obstacle && !core_view_by_power(&snapshot->view),
			 "purge_obstacle", *own->purge_obstacle ? own->purge_obstacle : NULL,
			 "doubtful_adapter", *own->doubtful_adapter ? own->doubtful_adapter : NULL,
			 "isolated", (int)own->now, "purging", (int)own->purging,
			 "remaining_ns", (json_int_t)(waits ? left_ns : 0),
			 "outages", (json_int_t)own->count, "total_ns", (json_int_t)own->total_ns,
			 "last_ns", (json_int_t)own->last_ns, "ended_ns", (json_int_t)own->ended_ns,
			 "epoch", (json_int_t)own->epoch);
}

json_t *cmcld_json_status(const struct cmcld_snapshot *snapshot, const struct cmcld_paths *paths,
			  const json_t *args)
{
	const struct conf *conf = snapshot->conf;
	json_t *nodes = json_array();
	int i;

	for (i = 0; i < conf->cluster.node_count; i++) {
		json_t *node = cmcld_stall_of_node(snapshot, i, node_json(snapshot, i, paths));

		cmcld_json_fence_node(snapshot, i, node);
		if (*snapshot->attributes_unsaved && conf->cluster.node[i].id == snapshot->self)
			json_object_set_new(node, "attributes_unsaved",
					    utf8_string(snapshot->attributes_unsaved));
		if (snapshot->node[i].standby)
			json_object_set_new(node, "standby", json_true());
		if (*snapshot->node[i].duplicate)
			json_object_set_new(node, "duplicate",
					    utf8_string(snapshot->node[i].duplicate));
		json_array_append_new(nodes, cmcld_json_node_placement(
			cmcld_resources_of_node(snapshot, i, node), snapshot, (u16)i));
	}
	return utf8_pack("{s:o, s:s, s:I, s:I, s:b, s:i, s:b, s:I, s:I, s:o, s:o, s:o,"
			 " s:o, s:o*}",
			 "cluster", cmcld_stall_of_cluster(snapshot, cluster_json(snapshot)),
			 "self", node_name(conf, snapshot->self),
			 "t_ns", (json_int_t)snapshot->t_ns,
			 "change", (json_int_t)snapshot->change,
			 "armed", (int)snapshot->armed,
			 "watchdog_s", (int)snapshot->watchdog_s,
			 "cmsrvassistd", (int)snapshot->assist,
			 "late_max_ns", (json_int_t)snapshot->late_max_ns,
			 "dropped", (json_int_t)snapshot->dropped,
			 "heartbeat", cmcld_json_heartbeat(&paths->stats, conf),
			 "nodes", nodes, "packages", packages_json(snapshot, args),
			 "holds", cmcld_json_holds(snapshot),
			 "isolation", isolation_json(snapshot));
}
