// SPDX-License-Identifier: GPL-2.0-or-later
/* The leader of a change of the key: a step begins when all nodes have taken the one before. */
#include "cmclconfd_key.h"
#include "cmclconfd_role.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <unistd.h>

/* For heartbeats with the old key that are still on their way. */
#define IN_FLIGHT_S	1

/**
 * struct rekey - one run
 * @source: the node that names the new key, so that two leaders get the same one
 * @begun: a node has two keys
 */
struct rekey {
	struct ipc_job *job;
	const struct conf *conf;
	struct clconfd_call call[CONF_NODES_MAX];
	u16 source;
	bool begun;
	json_int_t id;
	char key[BASE_KEY_TEXT_MAX];
};

static bool passed(struct rekey *rekey, const struct clconfd_call *call)
{
	if (call->error && rekey->begun)
		ipc_job_fail(rekey->job, call->error, "the change of the key is not finished: node "
			     "%s: %s; run cmkeygen -r again to finish it", call->node, call->text);
	else if (call->error)
		ipc_job_fail(rekey->job, call->error, "nothing was changed: node %s: %s",
			     call->node, call->text);
	return !call->error;
}

static void request_make(struct rekey *rekey, struct clconfd_call *call, const char *step)
{
	clconfd_call_clear(call);
	call->op = "key";
	call->args = utf8_pack("{s:s,s:I,s:s*}", "step", step, "generation",
			       (json_int_t)rekey->conf->cluster.generation, "key",
			       *rekey->key ? rekey->key : NULL);
}

/* The files of all nodes, then their cmclds. */
static bool step_all(struct rekey *rekey, const char *step, const char *progress)
{
	u16 count = rekey->conf->cluster.node_count;

	ipc_job_progress(rekey->job, "%s", progress);
	for (u16 i = 0; i < count; i++)
		request_make(rekey, &rekey->call[i], step);
	clconfd_call_run_all(clconfd_of(rekey->job), rekey->call, count);
	for (u16 i = 0; i < count && !rekey->begun; i++) {
		rekey->begun = json_is_true(json_object_get(rekey->call[i].result, "changing"));
		if (rekey->begun)
			rekey->source = i;
	}
	for (u16 i = 0; i < count; i++) {
		struct clconfd_call *call = &rekey->call[i];

		if (json_is_true(json_object_get(call->result, "cmcld")))
			clconfd_running_ask(rekey->job, call, "rekey", json_object());
	}
	for (u16 i = 0; i < count; i++)
		if (!passed(rekey, &rekey->call[i]))
			return false;
	return true;
}

static bool draw(struct rekey *rekey)
{
	struct clconfd_call *call = &rekey->call[rekey->source];
	const char *key;

	rekey->begun = true;
	request_make(rekey, call, "draw");
	clconfd_call_run(clconfd_of(rekey->job), call);
	key = json_string_value(json_object_get(call->result, "key"));
	base_str_print(rekey->key, sizeof(rekey->key), "%s", key ? key : "");
	rekey->id = json_integer_value(json_object_get(call->result, "id"));
	return passed(rekey, call);
}

static void steps_run(struct rekey *rekey)
{
	char why[CLCONFD_TEXT_MAX];

	if (!step_all(rekey, "look", "asking the nodes") || !draw(rekey) ||
	    !step_all(rekey, "add", "distributing the new key") ||
	    !step_all(rekey, "use", "switching to the new key"))
		return;
	if (clconfd_running_qs(clconfd_of(rekey->job), rekey->conf, why)) {
		ipc_job_fail(rekey->job, EINPROGRESS, "all nodes use key %lld and still accept the "
			     "old one: %s; then run cmkeygen -r again to finish", rekey->id, why);
		return;
	}
	sleep(IN_FLIGHT_S);
	if (step_all(rekey, "drop", "removing the old key"))
		rekey->job->result = utf8_pack("{s:I,s:i}", "id", rekey->id, "nodes",
					       rekey->conf->cluster.node_count);
}

static void run(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	struct rekey *rekey = conf ? calloc(1, sizeof(*rekey)) : NULL;

	if (!rekey) {
		ipc_job_fail(job, conf ? ENOMEM : ENOENT, "%s", conf ? "out of memory" :
			     "no cluster is configured on this node; cmkeygen -f replaces its key");
		return;
	}
	rekey->job = job;
	rekey->conf = conf;
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		clconfd_call_init(&rekey->call[i], conf, &conf->cluster.node[i]);
	steps_run(rekey);
	clconfd_role_log(job->request, "change-key", job->error);
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		clconfd_call_clear(&rekey->call[i]);
	base_key_wipe(rekey->key, sizeof(rekey->key));
	free(rekey);
}

void clconfd_rekey(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .run = run };

	clconfd_job_start(&job);
}
