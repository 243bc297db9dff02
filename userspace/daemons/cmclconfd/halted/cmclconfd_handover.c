// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_handover.h"
#include "cmclconfd_arbiter.h"
#include "cmclconfd_heirs.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#include <conf/conf_lun.h>

struct clconfd_handover *clconfd_handover_open(struct ipc_job *job)
{
	const struct conf *conf = clconfd_conf_installed(clconfd_of(job));
	struct clconfd_handover *handover = conf ? calloc(1, sizeof(*handover)) : NULL;

	if (!handover) {
		clconfd_conf_put(&conf);
		return NULL;
	}
	handover->job = job;
	handover->conf = conf;
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		member_ids_add(&handover->configured, conf->cluster.node[i].id);
	return handover;
}

void clconfd_handover_close(struct clconfd_handover *handover)
{
	if (!handover)
		return;
	for (u16 i = 0; i < handover->configured.count; i++)
		clconfd_call_clear(&handover->voter[i].call);
	clconfd_conf_put(&handover->conf);
	free(handover);
}

/* ---- reading ---- */

static void voter_take(struct clconfd_voter *voter, u64 cluster, u16 id)
{
	const char *hex = json_string_value(json_object_get(voter->call.result, "data"));
	size_t size = hex ? strlen(hex) / 2 : 0;
	u8 bytes[MEMBER_DISK_BYTES_MAX];

	voter->answers = hex;
	voter->runs = json_is_true(json_object_get(voter->call.result, "cmcld"));
	voter->generation = (u64)json_integer_value(json_object_get(voter->call.result,
								    "generation"));
	voter->held = size && size <= sizeof(bytes) && !base_hex_read(hex, bytes, size) &&
		      !member_disk_decode(&voter->disk, bytes, size, cluster, id);
	if (!voter->held)
		voter->disk = (struct member_disk){ .cluster = cluster, .node_id = id };
}

void clconfd_handover_read(struct clconfd_handover *handover, const struct member_ids *nodes)
{
	const struct conf_cluster *cluster = &handover->conf->cluster;
	struct clconfd_call *asked[CONF_NODES_MAX];
	unsigned int count = 0;

	for (u16 i = 0; i < cluster->node_count; i++) {
		struct clconfd_call *call = &handover->voter[i].call;

		clconfd_call_clear(call);
		clconfd_call_init(call, handover->conf, &cluster->node[i]);
		call->op = "member-get";
		if (member_ids_hold(nodes, cluster->node[i].id))
			asked[count++] = call;
	}
	clconfd_call_poll(clconfd_of(handover->job), asked, count);
	memset(&handover->rule, 0, sizeof(handover->rule));
	for (u16 i = 0; i < cluster->node_count; i++) {
		struct clconfd_voter *voter = &handover->voter[i];

		voter_take(voter, cluster->id, cluster->node[i].id);
		if (voter->generation > handover->rule.generation)
			handover->rule.generation = voter->generation;
		if (voter->answers && !voter->runs)
			member_handover_add(&handover->rule, cluster->node[i].id,
					    voter->held ? &voter->disk : NULL);
	}
}

u64 clconfd_handover_epoch(struct ipc_job *job, const struct clconfd_call *calls,
			   unsigned int count)
{
	struct clconfd_handover *handover = clconfd_handover_open(job);
	struct member_ids nodes = { 0 };
	u64 epoch = 0;

	if (!handover)
		return 0;
	for (unsigned int i = 0; i < count; i++) {
		const struct conf_node *node = conf_node_by_name(handover->conf, calls[i].node);

		if (node && calls[i].result)
			member_ids_add(&nodes, node->id);
	}
	clconfd_handover_read(handover, &nodes);
	for (u16 i = 0; i < handover->configured.count; i++)
		if (member_disk_epoch(&handover->voter[i].disk) > epoch)
			epoch = member_disk_epoch(&handover->voter[i].disk);
	clconfd_handover_close(handover);
	return epoch;
}

static int arbiter_ask(const struct clconfd_handover *handover, u16 type,
		       struct member_arbiter_answer *answer)
{
	return clconfd_arbiter_ask(clconfd_of(handover->job), handover->conf, type,
				   &handover->rule.value, answer);
}

void clconfd_handover_query(const struct clconfd_handover *handover, struct member_census *census)
{
	struct member_arbiter_answer answer;

	if (!arbiter_ask(handover, MEMBER_MESSAGE_ARBITER_QUERY, &answer))
		member_census_arbiter(census, &answer);
}

/* ---- writing ---- */

static json_t *disk_hex(const struct member_disk *disk)
{
	char hex[2 * MEMBER_DISK_BYTES_MAX + 1];
	u8 bytes[MEMBER_DISK_BYTES_MAX];

	base_hex_write(hex, bytes, member_disk_encode(disk, bytes));
	return utf8_string(hex);
}

static int voter_write(struct clconfd_handover *handover, struct clconfd_voter *voter, bool commit)
{
	const struct member_value *value = &handover->rule.value;
	struct clconfd_call *call = &voter->call;
	json_t *was = voter->held ? disk_hex(&voter->disk) : utf8_string("");

	clconfd_call_clear(call);
	if (commit) {
		member_handover_commit(&voter->disk, &value->view);
	} else if (member_handover_accept(&voter->disk, value)) {
		json_decref(was);
		base_str_print(call->text, sizeof(call->text), "it has recorded too many "
			       "unfinished attempts to form a cluster; start the cluster once");
		return -ENOSPC;
	}
	call->op = "member-put";
	call->args = utf8_pack("{s:o,s:o}", "was", was, "data", disk_hex(&voter->disk));
	clconfd_call_run(clconfd_of(handover->job), call);
	voter->held |= !call->error;
	return call->error;
}

static int write_all(struct clconfd_handover *handover, bool commit, char why[CLCONFD_TEXT_MAX])
{
	int first = 0;

	for (u16 i = 0; i < handover->configured.count && (commit || !first); i++) {
		struct clconfd_voter *voter = &handover->voter[i];
		int err;

		if (!member_ids_hold(&handover->rule.voters, handover->configured.id[i]))
			continue;
		err = voter_write(handover, voter, commit);
		if (!err || first)
			continue;
		first = err;
		base_str_print(why, CLCONFD_TEXT_MAX, "node %s: %.400s", voter->call.node,
			       voter->call.text);
	}
	return first;
}

int clconfd_handover_accept(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	struct member_arbiter_answer answer;
	int err = clconfd_heirs_records(handover, why) ?: write_all(handover, false, why);

	if (err || !handover->rule.verdict.arbiter_needed)
		return err;
	if (!arbiter_ask(handover, MEMBER_MESSAGE_ARBITER_PREPARE, &answer) &&
	    member_handover_promised(&handover->rule, &answer) &&
	    !arbiter_ask(handover, MEMBER_MESSAGE_ARBITER_ACCEPT, &answer) && answer.granted)
		return 0;
	base_str_print(why, CLCONFD_TEXT_MAX, "the %s did not give its vote",
		       conf_arbiter_name(handover->conf) ?: "quorum server");
	return -EAGAIN;
}

int clconfd_handover_commit(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	return handover->rule.final ? write_all(handover, true, why) : 0;
}

/* ---- names ---- */

struct member_ids clconfd_ids_named(const struct conf *conf, const json_t *names)
{
	struct member_ids ids = { 0 };
	const json_t *name;
	size_t at;

	json_array_foreach(names, at, name) {
		const char *text = json_string_value(name);
		const struct conf_node *node = text ? conf_node_by_name(conf, text) : NULL;

		if (node)
			member_ids_add(&ids, node->id);
	}
	return ids;
}

struct member_ids clconfd_ids_absent(const struct core_view *view, const struct member_ids *but)
{
	struct member_ids ids = { 0 };

	for (u16 i = 0; i < view->count; i++)
		if (!member_ids_hold(but, view->member[i].id))
			member_ids_add(&ids, view->member[i].id);
	return ids;
}

const char *clconfd_ids_print(const struct conf *conf, const struct member_ids *ids,
			      const char *between, char text[CLCONFD_TEXT_MAX])
{
	text[0] = '\0';
	for (u16 i = 0; i < ids->count; i++) {
		const struct conf_node *node = conf_node_by_id(conf, ids->id[i]);
		size_t used = strlen(text);

		if (node)
			base_str_print(text + used, CLCONFD_TEXT_MAX - used, "%s%s",
				       used ? between : "", node->name);
	}
	return text;
}
