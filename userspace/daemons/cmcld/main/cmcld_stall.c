// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_stall.h"

#include <base/base.h>
#include <net/net.h>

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

static void stall_print(const struct cmcld_snapshot *snapshot, char text[CMCLD_STALL_TEXT])
{
	if (!loss_print(snapshot, snapshot->view.coordinator, 0, text))
		base_str_print(text, CMCLD_STALL_TEXT, "this node withdraws: no sessions with "
			       "other members (TCP port %d)", NET_PORT_SESSION);
}

static bool needs_commit(enum cmcld_op op)
{
	return op == CMCLD_OP_LEAVE || op == CMCLD_OP_DETACH || op == CMCLD_OP_FORM ||
	       op == CMCLD_OP_HOLD || op == CMCLD_OP_RELEASE || op == CMCLD_OP_ATTRIBUTE ||
	       cmcld_request_package_op(op) != PKG_OP_LEAVE;
}

bool cmcld_stall_blocks(const struct cmcld_snapshot *snapshot, const struct cmcld_request *request,
			u16 peer, char text[CMCLD_STALL_TEXT])
{
	if (!snapshot)
		return false;
	if (!request)
		return loss_print(snapshot, snapshot->self, peer, text);
	if (!snapshot->stalled || !needs_commit(request->op))
		return false;
	stall_print(snapshot, text);
	return true;
}

json_t *cmcld_stall_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	u64 lost = snapshot->node[index].no_session;
	json_t *names;

	if (!lost)
		return json;
	names = json_array();
	for (u16 i = 0; i < cluster->node_count; i++)
		if (lost >> i & 1)
			json_array_append_new(names, json_string(cluster->node[i].name));
	json_object_set_new(json, "no_session", names);
	return json;
}

static void unknown_set(json_t *object)
{
	if (json_object_get(object, "status"))
		json_object_set_new(object, "status", json_string("unknown"));
	if (json_object_get(object, "state"))
		json_object_set_new(object, "state", json_string("unknown"));
}

json_t *cmcld_stall_of_package(const struct cmcld_snapshot *snapshot, json_t *json)
{
	static const char *const lists[] = { "services", "addresses", "storage", "instances" };
	char text[CMCLD_STALL_TEXT];
	json_t *item;
	size_t at;

	if (!snapshot->stalled)
		return json;
	stall_print(snapshot, text);
	json_object_set_new(json, "why", json_sprintf("its state is not known: %s", text));
	unknown_set(json);
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		json_array_foreach(json_object_get(json, lists[i]), at, item)
			unknown_set(item);
	return json;
}
