// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_events.h"
#include "cmclconfd_level.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_quotes.h"
#include "cmclconfd_role.h"
#include "cmclconfd_store.h"

#include <base/base_json.h>
#include <status/output.h>

#include <stdlib.h>

/* A node that does not answer must not keep those waiting who look for a fault. */
#define NODE_TIMEOUT_NS	(12 * BASE_NS_PER_S)
#define OPEN_TIMEOUT_NS	(3 * BASE_NS_PER_S)
/* Of all nodes together: what an answer has room for (IPC_ANSWER_MAX). */
#define EVENTS_MAX	12000

static bool may_ask(struct ipc_request *request, const struct clconfd *daemon,
		    const json_t *args)
{
	if (clconfd_events_all_lines(args) &&
	    ipc_request_peer(request)->role < IPC_ROLE_FULL_ADMIN) {
		ipc_reply_error(request, EACCES, "only root may read all lines of the log; "
				"events are open to everybody");
		return false;
	}
	if (!clconfd_jobs_room(daemon, request)) {
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
		return false;
	}
	return true;
}

static bool role_check(struct ipc_job *job, const struct conf *conf, const char *op)
{
	char why[CLCONFD_TEXT_MAX];
	json_t *args;

	if (!conf || clconfd_role_is_root(job->request))
		return true;
	args = clconfd_role_args(job->request, conf, clconfd_of(job)->options.node, op, job->args,
				 why);
	if (!args)
		ipc_job_fail(job, EACCES, "%s", why);
	json_decref(args);
	return args != NULL;
}

bool clconfd_events_may_look(struct ipc_job *job, const struct conf *conf)
{
	return role_check(job, conf, "events");
}

/* ---- this node ---- */

static void events_read(struct ipc_job *job)
{
	const struct clconfd *daemon = clconfd_of(job);
	const struct clconfd_options *options = &daemon->options;
	int err = clconfd_journal_read(options->journal, job->args, &job->result);

	if (err) {
		ipc_job_fail(job, err, "the journal of %s: %s", options->node, strerror(-err));
		return;
	}
	clconfd_quotes_restore(daemon, json_object_get(job->result, "events"));
	json_object_update_new(job->result, utf8_pack("{s:s,s:o}", "node", options->node, "levels",
						      clconfd_level_json(daemon)));
}

static void run_events(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));

	if (clconfd_events_may_look(job, conf))
		events_read(job);
	clconfd_role_redact(job, conf);
}

void clconfd_events(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = run_events,
	};

	if (may_ask(request, arg, args))
		clconfd_job_start(&job);
}

/* ---- all nodes ---- */

static bool is_wanted(const json_t *names, const char *node)
{
	return !json_array_size(names) || base_json_has(names, node);
}

/* Each node has a cursor of its own, and its share of what there is room for. */
static json_t *args_for(const json_t *args, const char *node, u16 nodes)
{
	json_int_t limit = json_integer_value(json_object_get(args, "limit"));
	json_t *own = json_copy((json_t *)args);
	json_t *after = json_object_get(json_object_get(args, "after"), node);

	if (limit <= 0 || limit > EVENTS_MAX / nodes)
		json_object_set_new(own, "limit", json_integer(EVENTS_MAX / nodes));
	json_object_del(own, "nodes");
	json_object_del(own, "after");
	if (after)
		json_object_set(own, "after", after);
	return own;
}

static json_t *answer_of(const struct clconfd_call *call)
{
	if (call->error)
		return utf8_pack("{s:s,s:s}", "name", call->node, "error", call->text);
	json_object_set_new(call->result, "name", utf8_string(call->node));
	return json_incref(call->result);
}

static void ask_all(struct ipc_job *job, const struct conf *conf, const char *op)
{
	const json_t *names = json_object_get(job->args, "nodes");
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	json_t *answers = json_array();
	unsigned int count = 0;

	for (u16 i = 0; calls && i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		if (!is_wanted(names, node->name))
			continue;
		clconfd_call_init(&calls[count], conf, node);
		calls[count].op = op;
		calls[count].args = args_for(job->args, node->name,
					     conf->cluster.node_count);
		json_object_set_new(calls[count].args, "quotes", json_true());
		calls[count].open_timeout_ns = OPEN_TIMEOUT_NS;
		calls[count++].timeout_ns = NODE_TIMEOUT_NS;
	}
	if (calls)
		clconfd_call_run_all(clconfd_of(job), calls, count);
	for (unsigned int i = 0; i < count; i++) {
		json_array_append_new(answers, answer_of(&calls[i]));
		clconfd_call_clear(&calls[i]);
	}
	job->result = utf8_pack("{s:o}", "nodes", answers);
	clconfd_role_redact(job, conf);
	free(calls);
}

static void run_all(struct ipc_job *job, const char *op)
{
	const char *package = base_json_text(job->args, "package");
	const char *reason;
	clconfd_conf_auto_t *conf = clconfd_conf_decode(job->data, job->size, &reason);

	if (!conf)
		ipc_job_fail(job, EINVAL, "%s: %s", clconfd_etc(clconfd_of(job), "cmclconfig"),
				 reason);
	else if (!role_check(job, conf, op))
		return;
	else if (!strcmp(op, "output") && !conf_package_by_name(conf, package))
		ipc_job_fail(job, ENOENT, "package %.100s is not configured; tocsin status names "
			     "the packages", package);
	else
		ask_all(job, conf, op);
}

static void run_all_events(struct ipc_job *job)
{
	run_all(job, "events");
}

static void run_all_output(struct ipc_job *job)
{
	run_all(job, "output");
}

static void start_all(struct clconfd *daemon, struct ipc_request *request, json_t *args,
		      void (*run)(struct ipc_job *job))
{
	struct ipc_job job = { .arg = daemon, .request = request, .args = args, .run = run };
	struct conf_binary_head head;
	const char *reason;
	ssize_t size;
	char *data;

	if (!may_ask(request, daemon, args))
		return;
	size = clconfd_store_current(daemon, &data, &head, &reason);
	if (size < 0) {
		ipc_reply_error(request, (int)-size, "%s: %s", clconfd_etc(daemon, "cmclconfig"),
				size == -ENOENT ? "no cluster is configured on this node; see "
				"tocsin help deploy" : reason);
		return;
	}
	job.data = (u8 *)data;
	job.size = (size_t)size;
	clconfd_job_start(&job);
}

void clconfd_events_all(struct ipc_request *request, json_t *args, void *arg)
{
	start_all(arg, request, args, run_all_events);
}

void clconfd_output_all(struct ipc_request *request, json_t *args, void *arg)
{
	start_all(arg, request, args, run_all_output);
}
