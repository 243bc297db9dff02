// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_lun.h"
#include "cmclconfd_store.h"
#include "cmclconfd_upload.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <lock/lock.h>

static bool is_installed(const struct clconfd *daemon, const struct lock_place *place)
{
	struct conf *old = clconfd_store_conf(daemon);
	struct lock_place had;
	bool is = old && lock_place_find(&had, old, daemon->options.node) &&
		  had.cluster == place->cluster && !strcmp(had.path, place->path);

	free(old);
	return is;
}

static void fault_print(const struct lock_place *place, const struct lock_reply *reply,
			bool installed, char text[CLCONFD_TEXT_MAX])
{
	char advice[CLCONFD_TEXT_MAX];

	lock_advice(place, reply->error, installed, advice, sizeof(advice));
	base_str_print(text, CLCONFD_TEXT_MAX, "CLUSTER_LOCK_LUN %s: %s; %s", place->path,
		       reply->why, advice);
}

/* A LUN that has failed must not keep the configuration from being changed. */
void clconfd_lun_verify(const struct clconfd *daemon, const struct conf *conf, json_t *faults)
{
	char text[CLCONFD_TEXT_MAX];
	struct lock_place place;
	struct lock_reply reply;
	bool installed;

	if (!lock_place_find(&place, conf, daemon->options.node) ||
	    !lock_ask(&place, LOCK_EXAMINE, NULL, &reply))
		return;
	installed = is_installed(daemon, &place);
	if (reply.error == -ENOMEDIUM && !installed)
		return;
	fault_print(&place, &reply, installed, text);
	json_array_append_new(faults, json_pack("{s:s,s:o}", "severity", installed ? "warning" :
						"error", "text", clconfd_text(text)));
}

static void run_identity(struct ipc_job *job)
{
	struct conf *conf = malloc(sizeof(*conf));
	const char *reason = "out of memory";
	struct lock_place place;
	struct lock_reply reply;

	if (!conf || conf_decode(conf, job->data, job->size, &reason))
		ipc_job_fail(job, EINVAL, "the configuration that arrived: %s", reason);
	else if (!lock_place_find(&place, conf, clconfd_of(job)->options.node))
		ipc_job_fail(job, EINVAL, "the configuration has no lock LUN for it");
	else if (lock_ask(&place, LOCK_EXAMINE, NULL, &reply) && reply.error != -ENOMEDIUM)
		ipc_job_fail(job, EIO, "CLUSTER_LOCK_LUN %s: %s", place.path, reply.why);
	else
		job->result = json_pack("{s:I}", "identity", (json_int_t)reply.identity);
	free(conf);
}

void clconfd_lun(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .run = run_identity };
	const char *id;

	if (clconfd_args(request, args, "{s:s}", "id", &id) && clconfd_upload_take_copy(&job, id))
		clconfd_job_start(&job);
}

static bool all_have(struct ipc_job *job, const struct conf *conf, const char *id,
		     struct clconfd_call *call, u64 identity)
{
	u16 count = conf->cluster.node_count;

	for (u16 i = 0; i < count; i++) {
		clconfd_call_clear(&call[i]);
		call[i].op = "lock-lun";
		call[i].args = json_pack("{s:s}", "id", id);
	}
	clconfd_call_run_all(clconfd_of(job), call, count);
	for (u16 i = 0; i < count; i++) {
		if (call[i].error)
			return !ipc_job_fail(job, EIO, "nothing was changed: node %s: %s",
					     call[i].node, call[i].text);
		if ((u64)base_json_int(call[i].result, "identity") != identity)
			return !ipc_job_fail(job, EXDEV, "nothing was changed: %s of node %s is "
					     "not the same LUN as that of node %s; correct "
					     "CLUSTER_LOCK_LUN",
					     conf_text(conf, conf->cluster.node[i].lock_lun),
					     call[i].node, clconfd_of(job)->options.node);
	}
	return true;
}

bool clconfd_lun_prepare(struct ipc_job *job, const struct conf *conf, const char *id,
			 struct clconfd_call *call, bool *formatted)
{
	char text[CLCONFD_TEXT_MAX];
	struct lock_place place;
	struct lock_reply reply;
	bool installed;

	if (!lock_place_find(&place, conf, clconfd_of(job)->options.node))
		return true;
	ipc_job_progress(job, "checking the lock LUN on %u nodes", conf->cluster.node_count);
	installed = is_installed(clconfd_of(job), &place);
	*formatted = lock_ask(&place, LOCK_EXAMINE, NULL, &reply) == -ENOMEDIUM;
	if (*formatted)
		lock_ask(&place, LOCK_FORMAT, NULL, &reply);
	if (reply.error) {
		fault_print(&place, &reply, installed, text);
		return !ipc_job_fail(job, EIO, "nothing was changed: %s", text);
	}
	return all_have(job, conf, id, call, reply.identity);
}

void clconfd_lun_undo(const struct clconfd *daemon, const struct conf *conf)
{
	struct lock_place place;
	struct lock_reply reply;

	if (lock_place_find(&place, conf, daemon->options.node))
		lock_ask(&place, LOCK_ERASE, NULL, &reply);
}
