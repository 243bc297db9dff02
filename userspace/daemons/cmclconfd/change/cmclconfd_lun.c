// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_lun.h"
#include "cmclconfd_store.h"
#include "cmclconfd_upload.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/base_json.h>
#include <lock/lock.h>

#define STAMP_TRIES	6
#define STAMP_PAUSE_US	200000

static bool is_installed(const struct clconfd *daemon, const struct lock_place *place)
{
	clconfd_conf_auto_t *old = clconfd_conf_installed(daemon);
	struct lock_place had;
	bool is = old && lock_place_find(&had, old, daemon->options.node) &&
		  had.cluster == place->cluster && !strcmp(had.path, place->path);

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
	json_array_append_new(faults, utf8_pack("{s:s,s:o}", "severity", installed ? "warning" :
						"error", "text", utf8_string(text)));
}

static void look(struct ipc_job *job, const struct conf *conf)
{
	enum lock_op op = base_json_flag(job->args, "stamp") ? LOCK_STAMP : LOCK_EXAMINE;
	struct lock_place place;
	struct lock_reply reply;

	if (!conf || !lock_place_find(&place, conf, clconfd_of(job)->options.node))
		ipc_job_fail(job, EINVAL, "the configuration has no lock LUN for it");
	else if (lock_ask(&place, op, NULL, &reply) && reply.error != -ENOMEDIUM)
		ipc_job_fail(job, EIO, "CLUSTER_LOCK_LUN %s: %s", place.path, reply.why);
	else
		job->result = utf8_pack("{s:I,s:I}", "identity", (json_int_t)reply.identity,
					"stamp", (json_int_t)reply.stamp);
}

static void run_look(struct ipc_job *job)
{
	const char *reason = "";
	clconfd_conf_auto_t *conf = job->data ? clconfd_conf_decode(job->data, job->size, &reason) :
						clconfd_conf_installed(clconfd_of(job));

	if (job->data && !conf)
		ipc_job_fail(job, EINVAL, "the configuration that arrived: %s", reason);
	else
		look(job, conf);
}

void clconfd_lun(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_look };
	const char *id = NULL;

	if (clconfd_args(request, args, "{s?s}", "id", &id) &&
	    (!id || clconfd_upload_take_copy(&job, id)))
		clconfd_job_start(&job);
}

/* ---- do all nodes have the same LUN? ---- */

/**
 * struct comparison
 * @id: of the upload; NULL: @conf is installed
 * @call: to each node; one that has failed is not asked again
 * @fault: why two nodes do not share the LUN; "": none was found
 */
struct comparison {
	const struct clconfd *daemon;
	const struct conf *conf;
	const char *id;
	struct clconfd_call call[LUN_NODE_ID_MAX];
	char fault[CLCONFD_TEXT_MAX];
};

/* Return: the node has answered. */
static bool ask(struct comparison *all, u16 node, bool stamp)
{
	struct clconfd_call *call = &all->call[node];

	if (call->error)
		return false;
	clconfd_call_clear(call);
	call->op = "lock-lun";
	call->args = utf8_pack("{s:s*,s:b}", "id", all->id, "stamp", stamp);
	clconfd_call_run(all->daemon, call);
	return !call->error;
}

static json_int_t found(const struct comparison *all, u16 node, const char *what)
{
	return base_json_int(all->call[node].result, what);
}

static void differ(struct comparison *all, u16 reader, u16 writer, const char *rest)
{
	base_str_print(all->fault, sizeof(all->fault),
		       "%s of node %s is not the same LUN as that of node %s%s",
		       conf_text(all->conf, all->conf->cluster.node[reader].lock_lun),
		       all->call[reader].node, all->call[writer].node, rest);
}

/* Return: false if another check has replaced the stamp meanwhile. */
static bool stamp_follow(struct comparison *all, u16 writer)
{
	json_int_t stamp;

	if (!ask(all, writer, true))
		return true;
	stamp = found(all, writer, "stamp");
	for (u16 i = 0; i < all->conf->cluster.node_count && !*all->fault; i++) {
		if (i == writer || !ask(all, i, false))
			continue;
		if (found(all, i, "identity") != found(all, writer, "identity")) {
			differ(all, i, writer, "; correct CLUSTER_LOCK_LUN");
		} else if (stamp && found(all, i, "stamp") != stamp) {
			if (!ask(all, writer, false) || found(all, writer, "stamp") != stamp)
				return false;
			differ(all, i, writer, ": a fresh write does not arrive, so one is a copy; "
			       "give all nodes the same LUN");
		}
	}
	return true;
}

static void node_compare(struct comparison *all, u16 writer)
{
	for (int tries = 1; tries <= STAMP_TRIES; tries++) {
		if (stamp_follow(all, writer))
			return;
		usleep((useconds_t)(base_random_u64() % STAMP_PAUSE_US) * tries);
	}
	all->call[writer].error = -EAGAIN;
	base_str_print(all->call[writer].text, CLCONFD_TEXT_MAX,
		       "other checks of the lock LUN are running; try again");
}

/* Each node in turn writes a random stamp, and the others read it. */
json_t *clconfd_lun_compare(const struct clconfd *daemon, const struct conf *conf, const char *id,
			    u64 away)
{
	struct comparison all = { .daemon = daemon, .conf = conf, .id = id };
	json_t *failed = json_object();
	struct clconfd_call *calls[LUN_NODE_ID_MAX];
	u16 count = conf->cluster.node_count;

	if (!conf_has_lock_lun(conf) || count > LUN_NODE_ID_MAX)
		count = 0;
	for (u16 i = 0; i < count; i++) {
		calls[i] = &all.call[i];
		clconfd_call_init(calls[i], conf, &conf->cluster.node[i]);
		calls[i]->op = "ping";
		calls[i]->error = away >> i & 1 ? -EHOSTDOWN : 0;
	}
	/* All have just taken an upload; without one a node may be dead. */
	if (!id && count)
		clconfd_call_poll(daemon, calls, count);
	for (u16 i = 0; i < count && !*all.fault; i++)
		node_compare(&all, i);
	for (u16 i = 0; i < count; i++) {
		if (away >> i & 1)
			continue;
		if (calls[i]->error)
			utf8_object_set_new(failed, calls[i]->node, utf8_string(calls[i]->text));
		clconfd_call_clear(calls[i]);
	}
	return utf8_pack("{s:o,s:o}", "fault", utf8_string(all.fault), "failed", failed);
}

static void run_compare(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));

	if (conf)
		job->result = clconfd_lun_compare(clconfd_of(job), conf, NULL, 0);
	else
		ipc_job_fail(job, ENOENT, "no configuration is installed");
}

void clconfd_lun_check(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .run = run_compare };

	clconfd_job_start(&job);
}

static bool all_share(struct ipc_job *job, const struct conf *conf, const char *id, u64 away)
{
	json_t *result = clconfd_lun_compare(clconfd_of(job), conf, id, away);
	void *failed = json_object_iter(json_object_get(result, "failed"));
	const char *fault = base_json_text(result, "fault");
	bool shared = !failed && !*fault;

	if (*fault)
		ipc_job_fail(job, EXDEV, "nothing was changed: %s", fault);
	else if (failed)
		ipc_job_fail(job, EIO, "nothing was changed: node %s: %s",
			     json_object_iter_key(failed),
			     json_string_value(json_object_iter_value(failed)));
	json_decref(result);
	return shared;
}

bool clconfd_lun_prepare(struct ipc_job *job, const struct conf *conf, const char *id, u64 away,
			 bool *formatted)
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
	return all_share(job, conf, id, away);
}

void clconfd_lun_undo(const struct clconfd *daemon, const struct conf *conf)
{
	struct lock_place place;
	struct lock_reply reply;

	if (lock_place_find(&place, conf, daemon->options.node))
		lock_ask(&place, LOCK_ERASE, NULL, &reply);
}
