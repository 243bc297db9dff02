// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_resolve.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_install.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_store.h"
#include "cmclconfd_upload.h"

#include <stdlib.h>
#include <time.h>

#include <base/base_json.h>
#include <conf/conf_outcome.h>

#define LOOK_US		(2 * 1000000ULL)
/* A coordinator at work commits within seconds. */
#define PATIENCE_NS	(5 * BASE_NS_PER_S)

/* ---- what this node tells others ---- */

static bool is_installed(const struct clconfd *daemon, const char *sha256,
			 struct conf_binary_head *head)
{
	char own[CLCONFD_SHA256_HEX + 1];
	const char *reason;
	char *data;
	ssize_t size = clconfd_store_current(daemon, &data, head, &reason);

	if (size < 0)
		return false;
	clconfd_sha256(data, (size_t)size, own);
	free(data);
	return !strcmp(own, sha256);
}

void clconfd_resolve_outcome(struct ipc_request *request, json_t *args, void *arg)
{
	const char *id, *sha256, *state = "none";
	struct clconfd *daemon = arg;
	struct clconfd_staged staged;
	struct conf_binary_head head;

	if (!clconfd_args(request, args, "{s:s,s:s}", "id", &id, "sha256", &sha256))
		return;
	if (is_installed(daemon, sha256, &head))
		state = "committed";
	else if (!strcmp(daemon->active, id))
		state = "active";
	else if (!clconfd_store_staged(daemon, &staged, NULL, NULL) && !strcmp(staged.id, id))
		state = daemon->completing ? "active" : "staged";
	else	/* The asker may drop the change, so a late "prepare" must fail. */
		clconfd_upload_forget(daemon, id);
	ipc_reply_result(request, utf8_pack(
		"{s:s,s:I,s:o}", "state", state, "generation", (json_int_t)head.generation,
		"cluster_id", utf8_sprintf("%016llx", (unsigned long long)head.cluster_id)));
}

static int deputy_note(struct clconfd *daemon, const char *id, u64 deputy)
{
	struct clconfd_staged staged;
	size_t size;
	char *data;
	int err = clconfd_store_staged(daemon, &staged, &data, &size);

	if (err)
		return err;
	if (strcmp(staged.id, id) || !strcmp(staged.coordinator, daemon->options.node)) {
		err = -ENOENT;
	} else if (!(staged.deputies & deputy)) {
		staged.deputies |= deputy;
		err = clconfd_store_prepare(daemon, &staged, data, size);
	}
	daemon->deputy_came |= !err;
	free(data);
	return err;
}

void clconfd_resolve_deputy(struct ipc_request *request, json_t *args, void *arg)
{
	const char *id;
	int place, err;

	if (!clconfd_args(request, args, "{s:s,s:i}", "id", &id, "place", &place))
		return;
	err = place < 0 || place >= CONF_NODES_MAX ? -EINVAL : deputy_note(arg, id, 1ULL << place);
	if (err)
		ipc_reply_error(request, -err, "deputy: %s", err == -ENOENT ?
				"this change does not wait for a leader here" : strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

/* ---- what this node does ---- */

static enum conf_answer answer_of(const json_t *result, const struct conf_cluster *staged)
{
	if (base_json_is(result, "state", "committed"))
		return CONF_ANSWER_COMMITTED;
	if (base_json_is(result, "state", "active"))
		return CONF_ANSWER_ACTIVE;
	if (base_json_is(result, "state", "staged"))
		return CONF_ANSWER_STAGED;
	if (!base_json_is(result, "state", "none"))
		return CONF_ANSWER_SILENT;
	if (strtoull(base_json_text(result, "cluster_id"), NULL, 16) == staged->id &&
	    (u64)base_json_int(result, "generation") >= staged->generation)
		return CONF_ANSWER_SUPERSEDED;
	return CONF_ANSWER_NONE;
}

/* In the job: ask every node of the staged configuration. */
static enum conf_outcome ask_all(struct ipc_job *job, const struct conf *conf)
{
	u16 count = conf->cluster.node_count;
	struct clconfd_call *calls = calloc(count, sizeof(*calls));
	enum conf_answer answer[CONF_NODES_MAX] = { CONF_ANSWER_SILENT };
	struct conf_roles roles = {
		.deputies = (u64)base_json_int(job->args, "deputies"),
		.optional = (u64)base_json_int(job->args, "optional"),
	};

	if (!calls)
		return CONF_OUTCOME_WAIT;
	for (u16 i = 0; i < count; i++) {
		clconfd_call_init(&calls[i], conf, &conf->cluster.node[i]);
		calls[i].op = "outcome";
		calls[i].args = json_deep_copy(job->args);
		calls[i].timeout_ns = 5 * BASE_NS_PER_S;
		if (base_json_is(job->args, "coordinator", calls[i].node))
			roles.leader = 1ULL << i;
	}
	clconfd_call_run_all(clconfd_of(job), calls, count);
	for (u16 i = 0; i < count; i++) {
		answer[i] = answer_of(calls[i].result, &conf->cluster);
		clconfd_call_clear(&calls[i]);
	}
	free(calls);
	return conf_outcome_decide(&roles, answer, count);
}

static void run_resolve(struct ipc_job *job)
{
	const char *reason;
	clconfd_conf_auto_t *conf = clconfd_conf_decode(job->data, job->size, &reason);

	job->result = json_integer(conf ? ask_all(job, conf) : CONF_OUTCOME_WAIT);
}

static void act(struct clconfd *daemon, const struct clconfd_staged *staged,
		enum conf_outcome decision)
{
	int err = 0;

	if (decision == CONF_OUTCOME_INSTALL)
		err = clconfd_store_commit(daemon, NULL);
	else if (decision == CONF_OUTCOME_DROP)
		err = clconfd_store_abort(daemon);
	if (decision == CONF_OUTCOME_DROP && !err)
		base_log(BASE_LOG_NOTICE, "configuration generation %llu was not installed "
			 "by node %s: dropped", (unsigned long long)staged->generation,
			 staged->coordinator);
	if (err)
		base_log(BASE_LOG_ERROR, "%s: %s; make room or repair the file system",
			 daemon->options.etc, strerror(-err));
}

/* Starts a job with the staged change. Return: the job runs. */
static bool job_start(struct clconfd *daemon, void (*run)(struct ipc_job *job),
		      void (*done)(struct ipc_job *job))
{
	struct ipc_job job = { .arg = daemon, .run = run, .done = done };
	struct clconfd_staged staged;
	json_auto_t *args = NULL;
	char *data;

	if (clconfd_store_staged(daemon, &staged, &data, &job.size))
		return false;
	args = utf8_pack("{s:s,s:s,s:s,s:I,s:I,s:b}", "id", staged.id, "sha256", staged.sha256,
			 "coordinator", staged.coordinator, "optional", (json_int_t)staged.optional,
			 "deputies", (json_int_t)staged.deputies, "members_suffice", 1);
	job.args = args;
	job.data = (u8 *)data;
	return !clconfd_job_start(&job);
}

static void done_complete(struct ipc_job *job)
{
	clconfd_of(job)->completing = false;
}

/* Back in the loop: the staged one may have been committed meanwhile, or have got a deputy. */
static void done_resolve(struct ipc_job *job)
{
	enum conf_outcome decision = (enum conf_outcome)json_integer_value(job->result);
	struct clconfd *daemon = clconfd_of(job);
	struct clconfd_staged staged;

	daemon->resolving = false;
	if (clconfd_store_staged(daemon, &staged, NULL, NULL) ||
	    !base_json_is(job->args, "id", staged.id) || daemon->deputy_came)
		return;
	if (decision == CONF_OUTCOME_COMPLETE && clconfd_cmcld_runs(daemon))
		daemon->completing = job_start(daemon, clconfd_install_complete, done_complete);
	else
		act(daemon, &staged, decision);
}

/* The change was coordinated here, and whoever did it is gone. */
static void resolve_own(struct clconfd *daemon, const struct clconfd_staged *staged)
{
	struct conf_binary_head head;
	bool committed = is_installed(daemon, staged->sha256, &head);

	act(daemon, staged, committed ? CONF_OUTCOME_INSTALL : CONF_OUTCOME_DROP);
}

void clconfd_resolve_now(struct clconfd *daemon)
{
	struct clconfd_staged staged;
	int err;

	if (daemon->resolving || daemon->completing)
		return;
	err = clconfd_store_staged(daemon, &staged, NULL, NULL);
	if (err == -EINVAL) {
		base_log(BASE_LOG_ERROR, "%s is damaged: removed; if cmcld then reports an old "
			 "generation, make that change again",
			 clconfd_etc(daemon, "cmclconfig.staged"));
		clconfd_store_abort(daemon);
	}
	if (err)
		return;
	if (!strcmp(staged.coordinator, daemon->options.node)) {
		if (strcmp(daemon->active, staged.id))
			resolve_own(daemon, &staged);
		return;
	}
	daemon->deputy_came = false;
	daemon->resolving = job_start(daemon, run_resolve, done_resolve);
}

static int on_look(sd_event_source *source, uint64_t usec, void *arg)
{
	struct clconfd *daemon = arg;

	if (!daemon->prepared_ns || base_clock_ns() - daemon->prepared_ns > PATIENCE_NS)
		clconfd_resolve_now(daemon);
	sd_event_source_set_time_relative(source, LOOK_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int clconfd_resolve_start(struct clconfd *daemon)
{
	return sd_event_add_time_relative(daemon->event, NULL, CLOCK_BOOTTIME, 0, 0, on_look,
					  daemon);
}
