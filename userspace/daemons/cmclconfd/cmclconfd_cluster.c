// SPDX-License-Identifier: GPL-2.0-or-later
/* What a command asks of its own node, to be done on all nodes. */
#include "cmclconfd_clock.h"
#include "cmclconfd_drill.h"
#include "cmclconfd_events.h"
#include "cmclconfd_guest.h"
#include "cmclconfd_halted.h"
#include "cmclconfd_history.h"
#include "cmclconfd_install.h"
#include "cmclconfd_key.h"
#include "cmclconfd_lun.h"
#include "cmclconfd_override.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_probe.h"
#include "cmclconfd_reach.h"
#include "cmclconfd_record.h"
#include "cmclconfd_remote.h"
#include "cmclconfd_role.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tokens.h"
#include "cmclconfd_upload.h"

#include <stdlib.h>

/* ---- one node ---- */

static void pass_progress(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		ipc_job_progress(arg, "%s", json_string_value(progress));
}

/* A node that is to start may lack the configuration: it is told where to fetch it. */
static void source_add(const struct ipc_job *job, const struct conf *conf, json_t *args)
{
	const struct conf_node *self = conf_node_by_name(conf, clconfd_of(job)->options.node);
	struct clconfd_call here;

	json_object_del(args, "from");
	if (!self)
		return;
	clconfd_call_init(&here, conf, self);
	json_object_set_new(args, "from", clconfd_call_node(&here));
}

static void run_node_call(struct ipc_job *job)
{
	struct clconfd_call call = { 0 };
	const char *node = json_string_value(json_object_get(job->args, "node")), *reason;
	clconfd_conf_auto_t *conf = clconfd_conf_decode(job->data, job->size, &reason);
	const struct conf_node *found = conf ? conf_node_by_name(conf, node) : NULL;

	if (!found) {
		ipc_job_fail(job, ENOENT, "node %s is not configured; tocsin status names the "
			     "nodes", node);
		return;
	}
	clconfd_call_init(&call, conf, found);
	call.op = json_string_value(json_object_get(job->args, "op"));
	call.args = clconfd_role_args(job->request, conf, clconfd_of(job)->options.node, call.op,
				      json_object_get(job->args, "args"), call.text);
	if (call.args && !strcmp(call.op, "start-cmcld"))
		source_add(job, conf, call.args);
	if (!call.args) {
		ipc_job_fail(job, EACCES, "%s", call.text);
		return;
	}
	json_object_set_new(call.args, "quotes", json_true());
	call.timeout_ns = 130 * BASE_NS_PER_S;
	call.progress = pass_progress;
	call.progress_arg = job;
	clconfd_call_run(clconfd_of(job), &call);
	clconfd_role_log(job->request, call.op, call.error);
	if (call.error)
		ipc_job_fail(job, call.error, "%s: %s", node, call.text);
	else
		job->result = json_incref(call.result);
	clconfd_call_clear(&call);
	clconfd_role_redact(job, conf);
}

/* What a role may allow is judged in the job, which may wait for the user's name. */
static bool may_ask(const struct ipc_request *request, const char *op, const json_t *args)
{
	const char *inner = json_string_value(json_object_get(args, "op"));

	if (ipc_request_peer(request)->role >= IPC_ROLE_FULL_ADMIN || !strcmp(op, "ping"))
		return true;
	if (!strcmp(op, "events"))
		return !clconfd_events_all_lines(args);
	return clconfd_role_given(op, inner);
}

/* {node, op, args} -> the answer of that node's cmclconfd */
static void op_node_call(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct ipc_job job = {
		.arg = daemon, .request = request, .args = args, .run = run_node_call,
	};
	struct conf_binary_head head;
	const char *node, *op, *reason;
	json_t *inner = NULL;
	ssize_t size;
	char *data;

	if (!clconfd_args(request, args, "{s:s,s:s,s?o}", "node", &node, "op", &op, "args",
			  &inner))
		return;
	if (!may_ask(request, op, inner)) {
		ipc_reply_error(request, EACCES, "only root may ask \"%s\" of another node", op);
		return;
	}
	if (!clconfd_jobs_room(daemon, request)) {
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
		return;
	}
	size = clconfd_store_current(daemon, &data, &head, &reason);
	if (size < 0) {
		ipc_reply_error(request, (int)-size, "%s: %s", clconfd_etc(daemon, "cmclconfig"),
				size == -ENOENT ? "no cluster is configured on this node; see "
				"tocsin help deploy. If it was reinstalled, run tocsin start with "
				"its name on another node" : reason);
		return;
	}
	job.data = (u8 *)data;
	job.size = (size_t)size;
	clconfd_job_start(&job);
}

/* ---- silent-nodes: one wait for all, before a command asks node after node ---- */

static void run_silent(struct ipc_job *job)
{
	const struct clconfd *daemon = clconfd_of(job);
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	clconfd_conf_auto_t *conf = clconfd_conf_installed(daemon);
	json_t *nodes = json_object();
	unsigned int count = 0;

	for (u16 i = 0; calls && conf && i < conf->cluster.node_count; i++) {
		if (clconfd_reach_presence(daemon, conf->cluster.node[i].name) == CLCONFD_PRESENT)
			continue;
		clconfd_call_init(&calls[count], conf, &conf->cluster.node[i]);
		calls[count].op = "ping";
		/* Only the connection counts. */
		calls[count].connect_ns = 3 * BASE_NS_PER_S;
		calls[count].open_timeout_ns = CLCONFD_ABSENT_NS;
		calls[count++].timeout_ns = CLCONFD_ABSENT_NS;
	}
	clconfd_call_run_all(daemon, calls, count);
	for (unsigned int i = 0; i < count; i++) {
		if (calls[i].silent)
			utf8_object_set_new(nodes, calls[i].node, utf8_string(calls[i].text));
		clconfd_call_clear(&calls[i]);
	}
	free(calls);
	job->result = utf8_pack("{s:o}", "nodes", nodes);
}

/* {} -> {nodes: {name: why}} that are no members and accept no connection */
static void op_silent(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = run_silent,
	};

	if (clconfd_jobs_room(arg, request))
		clconfd_job_start(&job);
	else
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
}

/* ---- survey: gather from nodes that need not be configured yet ---- */

static json_t *answer_of(const struct clconfd_call *call)
{
	if (call->error)
		return utf8_pack("{s:s,s:s}", "name", call->node, "error", call->text);
	return utf8_pack("{s:s,s:O}", "name", call->node, "facts", call->result);
}

static void run_survey(struct ipc_job *job)
{
	json_t *nodes = json_object_get(job->args, "nodes");
	json_t *facts = json_object_get(job->args, "facts");
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	json_t *answers = json_array();
	unsigned int count = 0;
	json_t *item;
	size_t i;

	if (!calls || !json_is_array(nodes) || json_array_size(nodes) > CONF_NODES_MAX) {
		ipc_job_fail(job, EINVAL, "survey: a list of up to %d nodes is expected",
			     CONF_NODES_MAX);
		goto out;
	}
	json_array_foreach(nodes, i, item) {
		json_t *probe = json_object_get(item, "probe");

		if (clconfd_call_read(&calls[count], item))
			continue;
		calls[count].op = probe ? "probe" : "gather";
		calls[count].timeout_ns = probe ? CLCONFD_PROBE_TIMEOUT_NS : 0;
		calls[count++].args = probe ? json_incref(probe) :
				      utf8_pack("{s:O*}", "facts", facts);
	}
	if (!clconfd_call_possible(job, calls, count))
		goto out_clear;
	clconfd_call_run_all(clconfd_of(job), calls, count);
	for (i = 0; i < count; i++)
		json_array_append_new(answers, answer_of(&calls[i]));
	job->result = utf8_pack("{s:O}", "nodes", answers);
out_clear:
	for (i = 0; i < count; i++)
		clconfd_call_clear(&calls[i]);
out:
	json_decref(answers);
	free(calls);
}

/* {nodes: [{name, addresses, probe?}], facts} -> {nodes: [{name, facts | error}]} */
static void op_survey(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = run_survey,
	};

	clconfd_job_start(&job);
}

/* ---- check, install: of an upload ---- */

static void op_check(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = clconfd_install_check,
	};
	const char *id;

	if (clconfd_args(request, args, "{s:s}", "id", &id) && clconfd_upload_take_copy(&job, id))
		clconfd_job_start(&job);
}

static void done_install(struct ipc_job *job)
{
	clconfd_of(job)->active[0] = '\0';
}

static void run_install(struct ipc_job *job)
{
	clconfd_install_run(job);
	clconfd_role_log(job->request, "install", job->error);
}

static void op_install(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct ipc_job job = {
		.arg = daemon, .request = request, .args = args,
		.run = run_install, .done = done_install,
	};
	const char *id;

	if (!clconfd_args(request, args, "{s:s}", "id", &id))
		return;
	if (daemon->active[0]) {
		ipc_reply_error(request, EBUSY, "this node is making another change already");
		return;
	}
	if (!clconfd_upload_take_copy(&job, id))
		return;
	base_str_copy(daemon->active, sizeof(daemon->active), id);
	if (clconfd_job_start(&job))
		daemon->active[0] = '\0';
}

const struct ipc_op clconfd_cluster_ops[] = {
	{ "nodes", IPC_ROLE_MONITOR, clconfd_role_nodes },
	{ "silent-nodes", IPC_ROLE_MONITOR, op_silent },
	{ "node-call", IPC_ROLE_MONITOR, op_node_call },
	{ "node-exec", IPC_ROLE_FULL_ADMIN, clconfd_remote_send },
	{ "guest-call", IPC_ROLE_FULL_ADMIN, clconfd_guest_call },
	{ "cluster-events", IPC_ROLE_MONITOR, clconfd_events_all },
	{ "cluster-output", IPC_ROLE_MONITOR, clconfd_output_all },
	{ "drills", IPC_ROLE_MONITOR, clconfd_drills },
	{ "incidents", IPC_ROLE_MONITOR, clconfd_incidents },
	{ "clocks", IPC_ROLE_FULL_ADMIN, clconfd_clocks },
	{ "survey", IPC_ROLE_FULL_ADMIN, op_survey },
	{ "check", IPC_ROLE_FULL_ADMIN, op_check },
	{ "check-lock-lun", IPC_ROLE_FULL_ADMIN, clconfd_lun_check },
	{ "install", IPC_ROLE_FULL_ADMIN, op_install },
	{ "history", IPC_ROLE_FULL_ADMIN, clconfd_history },
	{ "halted", IPC_ROLE_MONITOR, clconfd_halted },
	{ "may-form", IPC_ROLE_MONITOR, clconfd_may_form },
	{ "powered-off", IPC_ROLE_FULL_ADMIN, clconfd_override },
	{ "change-key", IPC_ROLE_FULL_ADMIN, clconfd_rekey },
	{ "share-tokens", IPC_ROLE_FULL_ADMIN, clconfd_tokens_share },
	{ NULL, IPC_ROLE_NONE, NULL },
};
