// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_stall.h"

#include <base/base_space.h>
#include <net/net.h>
#include <pkg/pkg_solo.h>

#define OPEN_PORT	"Open that port between the nodes, or wait until one of them has withdrawn"
#define REPAIR_DISK	"Repair that file system"
/* If no member is missing, a new view follows an isolation within this time. */
#define REGROUP_NS(conf)	((conf)->cluster.member_timeout_ns + 2 * BASE_NS_PER_S)

static const char await_nodes[] =
	"Reconnect the missing nodes, or wait until the others go on without them";

/* Names a session that node @id lacks: with @peer, or with any member if that is 0. */
static bool loss_print(const struct cmcld_snapshot *snapshot, u16 id, u16 peer,
		       char text[CMCLD_STALL_TEXT])
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	const struct conf_node *node = conf_node_by_id(snapshot->conf, id);

	for (u16 i = 0; node && i < cluster->node_count; i++) {
		u16 other = cluster->node[i].id;

		if (!(snapshot->node[node - cluster->node].no_session >> i & 1) ||
		    (peer ? other != peer : core_view_find(&snapshot->view, other) < 0))
			continue;
		base_str_print(text, CMCLD_STALL_TEXT, "%s has no session with %s (TCP port %d)",
			       node->name, cluster->node[i].name, NET_PORT_SESSION);
		return true;
	}
	return false;
}

/* Names a member that cannot write. */
static bool disk_print(const struct cmcld_snapshot *snapshot, char text[CMCLD_STALL_TEXT])
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		if (!*snapshot->node[i].disk_fault ||
		    core_view_find(&snapshot->view, cluster->node[i].id) < 0)
			continue;
		base_str_print(text, CMCLD_STALL_TEXT, "%s cannot write its vote to "
			       BASE_SPACE_STATE, cluster->node[i].name);
		return true;
	}
	return false;
}

static bool tie_print(const struct cmcld_snapshot *snapshot, char text[CMCLD_STALL_TEXT])
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;

	for (u16 i = 0; core_view_by_power(&snapshot->view) && i < cluster->node_count; i++) {
		enum cmcld_fencing fencing = snapshot->node[i].fenced.fencing;

		if (fencing != CMCLD_FENCING_PENDING && fencing != CMCLD_FENCING_BLOCKED)
			continue;
		base_str_print(text, CMCLD_STALL_TEXT, "%s is silent, and is not known to be off",
			       cluster->node[i].name);
		return true;
	}
	return false;
}

/* Return: the remedy. */
static const char *stall_print(const struct cmcld_snapshot *snapshot, char text[CMCLD_STALL_TEXT])
{
	if (snapshot->isolated.now) {
		bool purging = snapshot->isolated.purging;

		base_str_print(text, CMCLD_STALL_TEXT, purging ? "%s is excluded, and ends its "
			       "packages" : "%s has no quorum, and is isolated",
			       conf_node_by_id(snapshot->conf, snapshot->self)->name);
		return purging ? "Wait until it has joined again" : "Repair the heartbeat networks";
	}
	if (loss_print(snapshot, snapshot->view.coordinator, 0, text))
		return OPEN_PORT;
	if (disk_print(snapshot, text))
		return REPAIR_DISK;
	if (tie_print(snapshot, text))
		return "Wait for it or its fence device, or follow the advice of tocsin status -v";
	if (loss_print(snapshot, snapshot->self, 0, text))
		return OPEN_PORT;
	if (snapshot->isolated.regroups) {
		base_str_copy(text, CMCLD_STALL_TEXT,
			      "the members wait for nodes that are missing since an outage");
		return await_nodes;
	}
	base_str_print(text, CMCLD_STALL_TEXT, "%s", snapshot->overdue ?
		       "a change of members does not get enough votes" :
		       "this node withdraws, and is halting its packages");
	return "Wait, or look for the cause with tocsin status -v";
}

/* A member that leaves needs a new view; without one the others would be reset. */
static bool needs_votes(const struct cmcld_snapshot *snapshot, enum cmcld_op op)
{
	return (op == CMCLD_OP_LEAVE || op == CMCLD_OP_DETACH) && snapshot->view.count > 1;
}

static bool needs_commit(enum cmcld_op op)
{
	return op == CMCLD_OP_LEAVE || op == CMCLD_OP_DETACH || op == CMCLD_OP_FORM ||
	       op == CMCLD_OP_HOLD || op == CMCLD_OP_RELEASE || op == CMCLD_OP_ATTRIBUTE ||
	       cmcld_request_package_op(op) != PKG_OP_LEAVE;
}

static bool holds_already(const struct cmcld_snapshot *snapshot, const struct hold_thing *thing)
{
	for (u16 i = 0; i < snapshot->hold_count; i++) {
		const struct hold_status *hold = &snapshot->hold[i];

		if (hold->node == snapshot->self && hold->thing.kind == thing->kind &&
		    !strcmp(hold->thing.id, thing->id))
			return !strcmp(hold->thing.purpose, thing->purpose);
	}
	return false;
}

/* In a blocked tie this node still halts and starts its own packages. */
static bool is_done_alone(const struct cmcld_snapshot *snapshot,
			  const struct cmcld_request *request)
{
	const struct conf *conf = snapshot->conf;
	const struct conf_package *package = conf_package_by_name(conf, request->package);

	if (request->op == CMCLD_OP_HOLD)
		return snapshot->solo && holds_already(snapshot, &request->thing);
	return package && (!request->node || request->node == snapshot->self) &&
	       snapshot->solo_commands[package - conf->package] &&
	       pkg_solo_covers(cmcld_request_package_op(request->op), &request->manual,
			       request->moves.count);
}

const char *cmcld_stall_blocks(const struct cmcld_snapshot *snapshot,
			       const struct cmcld_request *request, u16 peer,
			       char text[CMCLD_STALL_TEXT])
{
	if (!snapshot)
		return NULL;
	if (!request)
		return loss_print(snapshot, snapshot->self, peer, text) ? OPEN_PORT : NULL;
	/* A forced leave does not wait for the end of a tie (cmcld_outage.c). */
	if (request->op == CMCLD_OP_LEAVE && request->force && tie_print(snapshot, text))
		return NULL;
	if ((snapshot->stalled && needs_commit(request->op) && !is_done_alone(snapshot, request)) ||
	    (snapshot->votes_lack && needs_votes(snapshot, request->op)))
		return stall_print(snapshot, text);
	return NULL;
}

/* Rule 25. That is not a change of members, unless a ballot had begun before the outage. */
static bool awaits_nodes(const struct cmcld_snapshot *snapshot)
{
	const struct cmcld_isolated *own = &snapshot->isolated;

	return own->regroups && own->epoch == snapshot->view.epoch &&
	       snapshot->t_ns > own->ended_ns + REGROUP_NS(snapshot->conf);
}

json_t *cmcld_stall_of_cluster(const struct cmcld_snapshot *snapshot, json_t *json)
{
	char text[CMCLD_STALL_TEXT];

	if (!snapshot->stuck && !awaits_nodes(snapshot))
		return json;
	if (stall_print(snapshot, text) == await_nodes)
		json_object_set_new(json, "stuck_remedy", utf8_sprintf("%s.", await_nodes));
	json_object_set_new(json, "stuck", utf8_string(text));
	return json;
}

json_t *cmcld_stall_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	u64 lost = snapshot->node[index].no_session;
	json_t *names;

	if (*snapshot->node[index].disk_fault)
		json_object_set_new(json, "disk_fault",
				    utf8_string(snapshot->node[index].disk_fault));
	if (!lost)
		return json;
	names = json_array();
	for (u16 i = 0; i < cluster->node_count; i++)
		if (lost >> i & 1)
			json_array_append_new(names, utf8_string(cluster->node[i].name));
	json_object_set_new(json, "no_session", names);
	return json;
}

static void unknown_set(json_t *object)
{
	if (json_object_get(object, "status"))
		json_object_set_new(object, "status", utf8_string("unknown"));
	if (json_object_get(object, "state"))
		json_object_set_new(object, "state", utf8_string("unknown"));
}

static void parts_unknown_set(json_t *package)
{
	static const char *const lists[] = { "services", "addresses", "storage", "instances" };
	json_t *item;
	size_t at;

	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		json_array_foreach(json_object_get(package, lists[i]), at, item)
			unknown_set(item);
}

/* Its halt has not begun, so the parts that have not failed may still be there. */
static void failure_tell(const struct cmcld_snapshot *snapshot, json_t *package)
{
	json_t *service;
	char text[CMCLD_STALL_TEXT];
	size_t at;

	parts_unknown_set(package);
	json_array_foreach(json_object_get(package, "services"), at, service)
		if (json_is_true(json_object_get(service, "failed")))
			json_object_set_new(service, "status", utf8_string("down"));
	if (tie_print(snapshot, text))
		json_object_set_new(package, "why", utf8_sprintf(
			"%s; its halt waits, because %s",
			json_string_value(json_object_get(package, "why")), text));
}

json_t *cmcld_stall_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	char text[CMCLD_STALL_TEXT];

	if (snapshot->observed[index] && !snapshot->solo_commands[index] &&
	    snapshot->package[index].status == PKG_STATUS_FAILING)
		failure_tell(snapshot, json);
	if (snapshot->observed[index] || (!snapshot->stalled && !snapshot->overdue))
		return json;
	stall_print(snapshot, text);
	json_object_set_new(json, "why", utf8_sprintf("its state is not known: %s", text));
	unknown_set(json);
	parts_unknown_set(json);
	return json;
}
