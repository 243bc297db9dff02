// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_catchup.h"
#include "cmclconfd_handover.h"
#include "cmclconfd_history.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <unistd.h>

/* ---- in the job ---- */

static unsigned int sources(const struct ipc_job *job, const struct conf *own,
			    struct clconfd_call *calls)
{
	const json_t *from = json_object_get(job->args, "from");
	unsigned int count = 0;

	if (from)
		return !clconfd_call_read(calls, from);
	for (u16 i = 0; own && i < own->cluster.node_count; i++)
		if (strcmp(own->cluster.node[i].name, clconfd_of(job)->options.node))
			clconfd_call_init(&calls[count++], own, &own->cluster.node[i]);
	return count;
}

/* By its answer to "ping"; 0: it has none, or none of @own's cluster. */
static u64 generation_of(const struct clconfd_call *call, const struct conf *own)
{
	json_int_t generation;
	const char *id;

	if (json_unpack(call->result, "{s:s,s:I}", "cluster_id", &id, "generation", &generation) ||
	    (own && strtoull(id, NULL, 16) != own->cluster.id))
		return 0;
	return (u64)generation;
}

/* The node with the newest generation of this cluster above @own's; NULL: none answers. */
static struct clconfd_call *newest(const struct ipc_job *job, const struct conf *own,
				   struct clconfd_call *calls, unsigned int count)
{
	u64 most = own ? own->cluster.generation : 0;
	struct clconfd_call *asked[CONF_NODES_MAX], *best = NULL;

	for (unsigned int i = 0; i < count; i++) {
		calls[i].op = "ping";
		calls[i].change = json_string_value(json_object_get(job->args, "id"));
		asked[i] = &calls[i];
	}
	clconfd_call_poll(clconfd_of(job), asked, count);
	for (unsigned int i = 0; i < count; i++) {
		if (generation_of(&calls[i], own) <= most)
			continue;
		most = generation_of(&calls[i], own);
		best = &calls[i];
	}
	return best;
}

/* Appends one piece to the job's data. Return: the bytes still missing, or -errno. */
static ssize_t piece_fetch(struct ipc_job *job, struct clconfd_call *call)
{
	json_int_t size;
	const char *hex;
	size_t bytes;

	clconfd_call_clear(call);
	call->op = "get";
	call->args = utf8_pack("{s:I}", "offset", (json_int_t)job->size);
	clconfd_call_run(clconfd_of(job), call);
	if (call->error)
		return call->error;
	base_str_print(call->text, sizeof(call->text), "its answer is malformed");
	if (json_unpack(call->result, "{s:I,s:s}", "size", &size, "data", &hex))
		return -EBADMSG;
	bytes = strlen(hex) / 2;
	if (!bytes || size > CONF_BINARY_MAX || (json_int_t)(job->size + bytes) > size ||
	    base_hex_read(hex, job->data + job->size, bytes))
		return -EBADMSG;
	job->size += bytes;
	return (ssize_t)size - (ssize_t)job->size;
}

/* A new installation was never checked against the configuration. */
static void fit_check(struct ipc_job *job, const struct conf *conf)
{
	json_t *faults = clconfd_verify(clconfd_of(job), conf, NULL, CLCONFD_PROGRAMS), *fault;
	size_t i;

	json_array_foreach(faults, i, fault)
		if (!job->error &&
		    !strcmp(json_string_value(json_object_get(fault, "severity")), "error"))
			ipc_job_fail(job, ESTALE, "it cannot work with the configuration: %s",
				     json_string_value(json_object_get(fault, "text")));
	json_decref(faults);
}

/* The checksum also finds a file that was replaced between two pieces. */
static void fetch(struct ipc_job *job, struct clconfd_call *call, bool first)
{
	clconfd_conf_auto_t *conf = NULL;
	const char *reason = "out of memory";
	ssize_t missing = -ENOMEM;

	job->data = malloc(CONF_BINARY_MAX);
	if (job->data) {
		reason = call->text;
		while ((missing = piece_fetch(job, call)) > 0)
			;
	}
	if (!missing)
		conf = clconfd_conf_decode(job->data, job->size, &reason);
	if (!conf)
		ipc_job_fail(job, ESTALE, "the newer configuration of node %s cannot be fetched: "
			     "%s", call->node, reason);
	else if (!conf_node_by_name(conf, clconfd_of(job)->options.node))
		json_object_set_new(job->result, "removed", json_true());
	else if (first)
		fit_check(job, conf);
	json_object_set_new(job->result, "from", utf8_string(call->node));
}

/* Members do not ask: they may have formed while only nodes with an older one were up. */
static void spread(const struct ipc_job *job, const struct conf *own, struct clconfd_call *calls,
		   unsigned int count)
{
	const struct conf_node *self = conf_node_by_name(own, clconfd_of(job)->options.node);
	struct clconfd_call here;

	for (unsigned int i = 0; self && i < count; i++) {
		u64 generation = generation_of(&calls[i], own);

		if (!generation || generation >= own->cluster.generation)
			continue;
		clconfd_call_init(&here, own, self);
		clconfd_call_clear(&calls[i]);
		calls[i].op = "catch-up";
		calls[i].args = utf8_pack("{s:o}", "from", clconfd_call_node(&here));
		clconfd_call_run(clconfd_of(job), &calls[i]);
	}
}

static void findings_report(struct ipc_job *job, const struct conf *own,
			    const struct clconfd_call *best, const struct clconfd_call *calls,
			    unsigned int count)
{
	json_t *silent = json_array();

	for (unsigned int i = 0; i < count; i++)
		if (calls[i].error)
			json_array_append_new(silent, utf8_string(calls[i].node));
	json_object_set_new(job->result, "silent", silent);
	if (best)
		json_object_set_new(job->result, "newer", utf8_pack(
			"{s:s, s:I}", "node", best->node,
			"generation", (json_int_t)generation_of(best, own)));
}

static void run_catchup(struct ipc_job *job)
{
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls)), *best;
	clconfd_conf_auto_t *own = clconfd_conf_installed(clconfd_of(job));
	unsigned int count = calls ? sources(job, own, calls) : 0;

	job->result = utf8_pack("{s:b}", "removed", 0);
	best = newest(job, own, calls, count);
	if (json_is_true(json_object_get(job->args, "epoch")))
		json_object_set_new(job->result, "epoch", json_integer(
			(json_int_t)clconfd_handover_epoch(job, calls, count)));
	if (json_is_true(json_object_get(job->args, "check")))
		findings_report(job, own, best, calls, count);
	else if (best)
		fetch(job, best, !own);
	else if (own && json_is_true(json_object_get(job->args, "spread")))
		spread(job, own, calls, count);
	for (unsigned int i = 0; i < count; i++)
		clconfd_call_clear(&calls[i]);
	free(calls);
}

/* A cmcld that is no member finds the new generation itself, and starts again. */
static void run_reload(struct ipc_job *job)
{
	struct clconfd_call call = { 0 };

	base_str_copy(call.node, sizeof(call.node), clconfd_of(job)->options.node);
	if (clconfd_running_member(job, &call) &&
	    clconfd_running_ask(job, &call, "reload", json_object()))
		base_log(BASE_LOG_WARNING, "cmcld did not load the fetched configuration: %s",
			 call.text);
	clconfd_call_clear(&call);
}

/* ---- back in the loop ---- */

/* Its disk may name a view of itself alone, which must not count if it is added again. */
static int retire(struct clconfd *daemon)
{
	if (unlink(daemon->options.disk) < 0 && errno != ENOENT)
		return -errno;
	return clconfd_store_retire(daemon);
}

/* An unfinished change ends by its own rules; and one may have ended since the job began. */
static int take(struct ipc_job *job)
{
	struct clconfd *daemon = clconfd_of(job);
	struct conf_binary_head own, fetched;
	struct clconfd_staged staged;
	const char *reason;
	int err;

	if (conf_binary_head(&fetched, job->data, job->size, &reason))
		return -EBADMSG;
	if (clconfd_store_staged(daemon, &staged, NULL, NULL) != -ENOENT ||
	    (clconfd_store_current(daemon, NULL, &own, &reason) >= 0 &&
	     (own.cluster_id != fetched.cluster_id || own.generation >= fetched.generation))) {
		json_object_del(job->result, "from");
		json_object_set_new(job->result, "removed", json_false());
		return 0;
	}
	if (json_is_true(json_object_get(job->result, "removed")))
		return json_is_true(json_object_get(job->args, "retire")) ? retire(daemon) : 0;
	err = clconfd_history_install(daemon, job->data, job->size, NULL);
	if (err)
		return err;
	base_log(BASE_LOG_NOTICE, "configuration generation %llu fetched from %s",
		 (unsigned long long)fetched.generation,
		 json_string_value(json_object_get(job->result, "from")));
	clconfd_job_start(&(struct ipc_job){ .arg = daemon, .run = run_reload });
	return 0;
}

static void done_catchup(struct ipc_job *job)
{
	struct conf_binary_head head;
	const char *reason;
	int err = job->data && !job->error ? take(job) : 0;

	if (err)
		ipc_job_fail(job, ESTALE, "the newer configuration cannot be installed in %s: %s",
			     clconfd_of(job)->options.etc, strerror(-err));
	clconfd_store_current(clconfd_of(job), NULL, &head, &reason);
	json_object_set_new(job->result, "generation", json_integer((json_int_t)head.generation));
}

void clconfd_catchup(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args,
		.run = run_catchup, .done = done_catchup,
	};

	clconfd_job_start(&job);
}
