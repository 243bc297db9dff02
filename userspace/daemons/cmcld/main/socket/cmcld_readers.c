// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_readers.h"

#include <stdlib.h>

#include <conf/conf_address.h>
#include <ipc/replica_report.h>

#include "cmcld_json_reach.h"

static const char *node_name(const struct cmcld_snapshot *snapshot, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(snapshot->conf, id) : NULL;

	return node ? node->name : NULL;
}

static json_t *attributes_json(const struct cmcld_snapshot *snapshot, const char *scope)
{
	json_t *list = json_array();

	for (u16 i = 0; i < snapshot->attribute_count; i++) {
		const struct attr_entry *entry = &snapshot->attribute[i];
		const char *node = node_name(snapshot, entry->node);

		if ((scope && strcmp(scope, attr_scope(entry))) || (entry->node && !node))
			continue;
		/* A report wakes no reader on another node. */
		if (entry->node != snapshot->self && replica_report_is_part(attr_name(entry)))
			continue;
		json_array_append_new(list, utf8_pack("{s:s, s:s?, s:s, s:s, s:b}",
			"scope", attr_scope(entry), "node", node, "name", attr_name(entry),
			"value", attr_value(entry), "transient", !entry->durable));
	}
	return list;
}

static json_t *address_json(const struct conf *conf, u16 id)
{
	const struct conf_address *path =
		conf_node_path_address(conf, conf_node_by_id(conf, id), 0);
	char text[CONF_ADDRESS_TEXT_MAX];

	if (!path)
		return json_null();
	conf_address_print(path, text);
	return utf8_string(text);
}

/* An instance whose node is lost keeps its state until that node must be down. */
static json_t *instances_json(const struct cmcld_snapshot *snapshot, const char *scope)
{
	const struct conf_package *package = scope ? conf_package_by_name(snapshot->conf, scope) :
					     NULL;
	json_t *list = json_array();

	for (u16 i = 0; package && package->type != CONF_FAILOVER && i < package->node_count; i++) {
		const struct pkg_status *status = &snapshot->instance[
			snapshot->instance_first[package - snapshot->conf->package] + i];
		u16 id = package->node[i].id;

		json_array_append_new(list, utf8_pack("{s:s, s:i, s:o, s:o, s:b, s:s, s:I}",
			"node", package->node[i].name, "id", id,
			"address", address_json(snapshot->conf, id),
			"addresses", cmcld_json_reach_node(snapshot->conf, snapshot->self, id),
			"member", core_view_find(&snapshot->view, id) >= 0,
			"state", pkg_state_name(status->state), "run", (json_int_t)status->run));
	}
	return list;
}

static const struct conf_package *primary_find(const struct conf *conf, const char *scope)
{
	const struct conf_package *replicas = scope ? conf_package_by_name(conf, scope) : NULL;

	return replicas ? conf_primary_of(conf, replicas) : NULL;
}

static json_t *answer_make(const struct cmcld_snapshot *snapshot, json_t *args)
{
	const char *scope = json_string_value(json_object_get(args, "scope"));
	const struct conf_package *primary = primary_find(snapshot->conf, scope);
	json_t *answer = utf8_pack("{s:b, s:s?, s:s, s:s*, s:o, s:o}",
				   "open", snapshot->attributes_open,
				   "awaited", node_name(snapshot, snapshot->attributes_awaited),
				   "self", node_name(snapshot, snapshot->self),
				   "primary", primary ? primary->name : NULL,
				   "attributes", attributes_json(snapshot, scope),
				   "instances", instances_json(snapshot, scope));
	char *text;

	json_object_set_new(answer, "member_timeout_ns",
			    json_integer((json_int_t)snapshot->conf->cluster.member_timeout_ns));
	json_object_set_new(answer, "primary_addresses",
			    cmcld_json_reach_package(snapshot->conf, snapshot->self, primary));
	text = json_dumps(answer, JSON_COMPACT);

	json_object_set_new(answer, "digest", json_integer(pkg_name_digest(text ?: "")));
	free(text);
	return answer;
}

/* Return: false if the snapshot is too old for the reader, or the reader has seen this answer. */
static bool answer_give(const struct cmcld_reader *reader, const struct cmcld_snapshot *snapshot)
{
	json_t *answer;
	bool seen;

	if (snapshot->change < reader->due)
		return false;
	answer = answer_make(snapshot, reader->args);
	seen = json_equal(json_object_get(answer, "digest"), json_object_get(reader->args, "seen"));
	if (seen)
		json_decref(answer);
	else
		ipc_reply_result(reader->request, answer);
	return !seen;
}

static void on_gone(void *arg)
{
	struct cmcld_reader *reader = arg;
	struct ipc_request *request = reader->request;

	reader->request = NULL;
	ipc_reply_error(request, ECANCELED, "the caller has disconnected");
}

void cmcld_readers_ask(struct cmcld_readers *readers, const struct cmcld_reader *reader,
		       const struct cmcld_snapshot *snapshot)
{
	struct ipc_request *request = reader->request;

	if (!snapshot) {
		ipc_reply_error(request, EAGAIN, "cmcld is starting; try again");
		return;
	}
	if (answer_give(reader, snapshot))
		return;
	for (int i = 0; i < CMCLD_READERS_MAX; i++) {
		if (readers->reader[i].request)
			continue;
		readers->reader[i] = *reader;
		ipc_request_on_cancel(request, on_gone, &readers->reader[i]);
		return;
	}
	ipc_reply_error(request, EBUSY, "%d programs wait for attributes already",
			CMCLD_READERS_MAX);
}

void cmcld_readers_look(struct cmcld_readers *readers, const struct cmcld_snapshot *snapshot)
{
	for (int i = 0; i < CMCLD_READERS_MAX && snapshot; i++) {
		const struct cmcld_reader reader = readers->reader[i];

		readers->reader[i].request = NULL;
		if (reader.request && !answer_give(&reader, snapshot))
			readers->reader[i] = reader;
	}
}
