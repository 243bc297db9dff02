// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_life.h"
#include "cmclconfd_arbiter.h"
#include "cmclconfd_fence.h"
#include "cmclconfd_handover.h"

#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_lun.h>
#include <ip/path_mtu.h>

static bool echoes(const struct clconfd_call *call)
{
	struct conf_address address;

	for (unsigned int i = 0; i < call->address_count; i++)
		if (!conf_address_parse(call->address[i], strlen(call->address[i]), &address) &&
		    path_echoes(&address))
			return true;
	return false;
}

/* The state of the node would not do: a session outlasts the death of its peer. */
static bool beats(const json_t *status, const char *node)
{
	const json_t *item, *path;
	size_t i, k;

	json_array_foreach(json_object_get(status, "nodes"), i, item)
		json_array_foreach(json_object_get(item, "paths"), k, path)
			if (!strcmp(base_json_text(path, "peer"), node) &&
			    strcmp(base_json_text(path, "state"), "down"))
				return true;
	return false;
}

/* ARP is no sign, because routers and clouds answer it for machines that are off. */
static const char *network_sign(struct ipc_job *job, const struct clconfd_call *call)
{
	static const struct ipc_call ask = { .op = "status", .timeout_ns = 2 * BASE_NS_PER_S };
	json_auto_t *status = NULL;

	if (!call->silent)
		return "it accepts connections";
	if (echoes(call))
		return "it answers ping";
	if (call->error == -ECONNREFUSED)
		return "it refuses connections, or a firewall does so in its name";
	ipc_call_path(clconfd_run(clconfd_of(job), "cmcld.sock"), &ask, &status);
	return beats(status, call->node) ? "its heartbeats arrive" : NULL;
}

static void sign_set(struct ipc_job *job, const char *node, const char *sign)
{
	json_object_set_new(job->result, "node", utf8_string(node));
	json_object_set_new(job->result, "sign", utf8_string(sign));
}

static void arbiter_look(struct ipc_job *job, const struct conf *conf,
			 const struct member_ids *nodes)
{
	int found = clconfd_arbiter_hears(clconfd_of(job), conf, nodes);

	json_object_set_new(job->result, "arbiter", json_boolean(!found));
	if (found > 0)
		sign_set(job, conf_node_by_id(conf, (u16)found)->name, conf_has_lock_lun(conf) ?
			 "it writes to the lock LUN" : "the quorum server hears it");
	else if (found && conf_arbiter_name(conf))
		json_object_set_new(job->result, "note", utf8_sprintf(
			"the %s cannot be used, and might still hear the other nodes",
			conf_arbiter_name(conf)));
}

static void devices_look(struct ipc_job *job, const struct conf *conf,
			 const struct member_ids *nodes)
{
	char text[CLCONFD_TEXT_MAX];
	const struct conf_node *on = clconfd_fence_look(clconfd_of(job), conf, nodes, text);
	const char *note = base_json_text(job->result, "note");

	if (on)
		sign_set(job, on->name, text);
	else if (*text)
		json_object_set_new(job->result, "note",
				    utf8_sprintf("%s%s%s", note, *note ? "; " : "", text));
}

static void look(struct clconfd_handover *handover)
{
	struct ipc_job *job = handover->job;
	struct member_ids nodes = clconfd_ids_named(handover->conf,
						    json_object_get(job->args, "nodes"));

	job->result = json_object();
	clconfd_handover_read(handover, &nodes);
	for (u16 i = 0; i < handover->configured.count; i++) {
		const struct clconfd_call *call = &handover->voter[i].call;
		const char *sign = member_ids_hold(&nodes, handover->configured.id[i]) ?
				   network_sign(job, call) : NULL;

		if (sign)
			return sign_set(job, call->node, sign);
	}
	arbiter_look(job, handover->conf, &nodes);
	if (!json_object_get(job->result, "sign"))
		devices_look(job, handover->conf, &nodes);
}

static void run_look(struct ipc_job *job)
{
	struct clconfd_handover *handover = clconfd_handover_open(job);

	if (handover)
		look(handover);
	else
		ipc_job_fail(job, ENOENT, "no cluster is configured on this node");
	clconfd_handover_close(handover);
}

void clconfd_life(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_look };

	clconfd_job_start(&job);
}
