// SPDX-License-Identifier: GPL-2.0-or-later
/* An error of these requests is one of the way. A refusal by cmexecd is part of the result. */
#include "cmclconfd_remote.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <base/base_json.h>

/* TCP repeats a lost SYN after a second. */
#define CONNECT_NS	(2500 * BASE_NS_PER_MS)
#define TIMEOUT_MAX_S	3600
/* The others are left for the configuration. */
#define JOBS_MAX	(IPC_JOBS_MAX * 3 / 4)

static u64 timeout_of(const json_t *args)
{
	json_int_t seconds = base_json_int(args, "timeout_s");

	return (u64)(seconds > 0 && seconds < TIMEOUT_MAX_S ? seconds : TIMEOUT_MAX_S) *
	       BASE_NS_PER_S;
}

static void start(struct ipc_job *job)
{
	if (ipc_request_as(job->request))
		ipc_reply_error(job->request, EACCES, "this is not done on a user's behalf");
	else if (ipc_jobs_running(clconfd_of(job)->jobs) >= JOBS_MAX)
		ipc_reply_error(job->request, EBUSY, "too many requests at once; try again");
	else
		clconfd_job_start(job);
}

/* ---- on the node that does the work ---- */

static void run_take(struct ipc_job *job)
{
	const struct ipc_call call = {
		.op = base_json_text(job->args, "op"),
		.args = json_object_get(job->args, "args"),
		.timeout_ns = timeout_of(job->args),
	};
	json_auto_t *reply = NULL;
	int err = ipc_call_path(clconfd_run(clconfd_of(job), "cmexecd.sock"), &call, &reply);

	if (reply)
		job->result = utf8_pack("{s:O}", err ? "refusal" : "answer", reply);
	else if (err == -ENOENT || err == -ECONNREFUSED)
		ipc_job_fail(job, EPERM, "tocsin-cmexecd.socket is masked or stopped there, so it "
			     "takes no files and commands");
	else if (err == -ETIMEDOUT)
		ipc_job_fail(job, err, "cmexecd did not answer in time; a disk may hang");
	else
		ipc_job_fail(job, err, "cmexecd: %s", strerror(-err));
}

void clconfd_remote_take(struct ipc_request *request, json_t *args, void *arg)
{
	start(&(struct ipc_job){ .arg = arg, .request = request, .args = args, .run = run_take });
}

/* ---- on the node of the command ---- */

/* The address that worked last is tried first: a dead network costs its time only once. */
static void address_prefer(struct clconfd_call *call, const char *address)
{
	for (unsigned int i = 1; i < call->address_count; i++) {
		if (strcmp(call->address[i], address))
			continue;
		memcpy(call->address[i], call->address[0], NET_ADDRESS_TEXT_MAX);
		base_str_copy(call->address[0], NET_ADDRESS_TEXT_MAX, address);
		return;
	}
}

static void caller_add(const struct ipc_job *job, json_t *args)
{
	const char *self = clconfd_of(job)->options.node;
	uid_t login;

	json_object_set_new(args, "by", ipc_peer_login(ipc_request_peer(job->request), &login) ?
			    utf8_sprintf("root on %s (logged in as user %u)", self, login) :
			    utf8_sprintf("root on %s", self));
}

static void run_send(struct ipc_job *job)
{
	const char *name = base_json_text(job->args, "node");
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	const struct conf_node *node = conf ? conf_node_by_name(conf, name) : NULL;
	struct clconfd_call call;

	if (node)
		clconfd_call_init(&call, conf, node);
	if (!node) {
		ipc_job_fail(job, ENOENT, "it is not configured; tocsin status names the nodes");
		return;
	}
	address_prefer(&call, base_json_text(job->args, "address"));
	caller_add(job, json_object_get(job->args, "args"));
	call.op = "cmexecd";
	call.args = json_incref(job->args);
	call.connect_ns = CONNECT_NS;
	call.timeout_ns = timeout_of(job->args) + 5 * BASE_NS_PER_S;
	clconfd_call_run(clconfd_of(job), &call);
	if (call.error)
		ipc_job_fail(job, call.error, "%s", call.text);
	else
		job->result = json_incref(call.result);
	if (job->result && call.reached)
		json_object_set_new(job->result, "address", utf8_string(call.reached));
	clconfd_call_clear(&call);
}

void clconfd_remote_send(struct ipc_request *request, json_t *args, void *arg)
{
	start(&(struct ipc_job){ .arg = arg, .request = request, .args = args, .run = run_send });
}
