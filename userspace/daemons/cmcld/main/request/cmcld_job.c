// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_job.h"

#include <stdlib.h>

#include <base/base_option.h>

#include "cmcld_asked.h"
#include "cmcld_log.h"
#include "cmcld_job_state.h"
#include "cmcld_preview.h"

#define EFFECTS_SENT	16
#define REFUSED_NS	BASE_NS_PER_S

struct cmcld_jobs *cmcld_jobs_create(const struct cmcld_wires *wires,
				     struct cmcld_config *config,
				     struct cmcld_publisher *publisher,
				     const struct cmcld_job_op *ops)
{
	struct cmcld_jobs *jobs = calloc(1, sizeof(*jobs));

	if (!jobs)
		return NULL;
	jobs->wires = *wires;
	jobs->config = config;
	jobs->publisher = publisher;
	jobs->ops = ops;
	jobs->previews = cmcld_previews_create();
	if (jobs->previews)
		return jobs;
	free(jobs);
	return NULL;
}

void cmcld_jobs_destroy(struct cmcld_jobs *jobs)
{
	if (jobs)
		cmcld_previews_destroy(jobs->previews);
	free(jobs);
}

const char *cmcld_jobs_node(const struct cmcld_jobs *jobs, u16 id)
{
	const struct conf_node *node = conf_node_by_id(jobs->config->conf, id);

	return node ? node->name : "?";
}

/* ---- to the real-time thread ---- */

static int post(struct cmcld_jobs *jobs, u32 type, u64 tag, const void *data, size_t size)
{
	struct cmcld_block *block;

	if (size > cmcld_queue_block_size(jobs->wires.asks))
		return -EMSGSIZE;
	block = cmcld_queue_take_for(jobs->wires.asks, size);
	if (!block)
		return -EAGAIN;
	block->type = type;
	block->tag = tag;
	block->size = (u32)size;
	memcpy(block->data, data, size);
	cmcld_queue_send(jobs->wires.asks, block);
	return 0;
}

void cmcld_jobs_post_shutdown(struct cmcld_jobs *jobs)
{
	post(jobs, CMCLD_ASK_SHUTDOWN, 0, "", 0);
}

/* Takes over the reference. */
int cmcld_jobs_post_peer(struct cmcld_jobs *jobs, u16 peer, json_t *object)
{
	char *text = object ? json_dumps(object, JSON_COMPACT) : NULL;
	int err = text ? post(jobs, CMCLD_ASK_PEER, peer, text, strlen(text)) : -ENOMEM;

	free(text);
	json_decref(object);
	return err;
}

/* ---- life of a job ---- */

static struct cmcld_job *job_new(struct cmcld_jobs *jobs, const struct cmcld_job *origin)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++) {
		struct cmcld_job *job = &jobs->job[i];

		if (job->id)
			continue;
		*job = *origin;
		job->jobs = jobs;
		job->id = ++jobs->last_id;
		return job;
	}
	return NULL;
}

void cmcld_job_cancel(struct cmcld_job *job)
{
	post(job->jobs, CMCLD_ASK_CANCEL, job->id, "", 0);
}

/* The thread does not answer one that is cancelled; a preview is at its end soon anyway. */
static void on_cancel(void *arg)
{
	struct cmcld_job *job = arg;

	/* Only the answer tells whether the thread keeps a configuration. */
	if (job->waits != FOR_THREAD || job->preview || job->asked.conf)
		return;
	cmcld_job_cancel(job);
	cmcld_job_end(job, ECANCELED, "the caller has disconnected");
}

/* The answers about a failed migration and an online change quote the package. */
static const char *for_journal(const struct cmcld_job *job, int code, const char *text)
{
	if (code == EREMOTEIO)
		return "a migration has failed; see tocsin why";
	return !code && !strcmp(job->op, "amendpkg") ? "done" : text;
}

static void could_not_leave(int code, const char *text)
{
	if (code == ESHUTDOWN)
		cmcld_log(LOG_NOTICE, "This node has already left the cluster: %s", text);
	else
		cmcld_log(LOG_CRIT, "This node could not leave cleanly and stays a member: %s. "
			  "systemd waits for it. After fixing the cause, run tocsin stop -f %s. "
			  "To force it, which resets this node: systemctl kill -s KILL "
			  "tocsin-cmcld", text, base_host_name());
}

static json_t *result_json(const struct cmcld_job *job, const char *text)
{
	json_t *result = utf8_pack("{s:s}", "message", text);

	if (result && job->values)
		json_object_update(result, job->values);
	return result;
}

/* So many at a time fit into a message. */
static int send_effects(struct cmcld_jobs *jobs, const struct cmcld_job *origin)
{
	json_t *item, *effects = json_object_get(origin->values, "effects"), *some = json_array();
	size_t at;
	int err = 0;

	json_array_foreach(effects, at, item) {
		json_array_append(some, item);
		if (json_array_size(some) < EFFECTS_SENT && at + 1 < json_array_size(effects))
			continue;
		if (!err)
			err = cmcld_jobs_post_peer(jobs, origin->origin_peer,
					utf8_pack("{s:I, s:O}", "answer",
						  (json_int_t)origin->origin_id, "effects", some));
		json_array_clear(some);
	}
	json_decref(some);
	return err;
}

static void answer_peer(struct cmcld_jobs *jobs, const struct cmcld_job *origin, int code,
			const char *text)
{
	if (!code && send_effects(jobs, origin)) {
		code = EBUSY;
		text = "cmcld is too busy; try again";
	}
	cmcld_jobs_post_peer(jobs, origin->origin_peer,
		  utf8_pack("{s:I, s:i, s:s}", "answer", (json_int_t)origin->origin_id, "code",
			    code, "text", text));
}

static void answer(struct cmcld_jobs *jobs, const struct cmcld_job *origin, int code,
		   const char *text)
{
	if (origin->request && code)
		ipc_reply_error(origin->request, code, "%s", text);
	else if (origin->request)
		ipc_reply_result(origin->request, result_json(origin, text));
	else if (origin->origin_peer)
		answer_peer(jobs, origin, code, text);
	else if (code && !strcmp(origin->op, "reload"))
		cmcld_log(LOG_WARNING, "The installed configuration is not in use yet: %s", text);
	else if (code)
		could_not_leave(code, for_journal(origin, code, text));
}

void cmcld_job_end(struct cmcld_job *job, int code, const char *text)
{
	const struct cmcld_job gone = *job;

	job->id = 0;
	if (*gone.what && (gone.request || gone.origin_peer))
		cmcld_who_log(&gone.who, gone.op, gone.what, code, for_journal(&gone, code, text));
	else if (code && !gone.preview && (gone.request || gone.origin_peer))
		cmcld_log(LOG_WARNING, "Request \"%s\" failed: %s", gone.op,
			  for_journal(&gone, code, text));
	answer(gone.jobs, &gone, code, text);
	json_decref(gone.values);
}

void cmcld_job_preview_end(struct cmcld_job *job, int code, const char *text)
{
	(job->previewed ?: cmcld_job_end)(job, code, text);
}

void cmcld_job_value(struct cmcld_job *job, const char *name, json_t *value)
{
	if (!job->values)
		job->values = json_object();
	utf8_object_set_new(job->values, name, value);
}

void cmcld_job_progress(struct cmcld_job *job, const char *text)
{
	job->told_ns = base_clock_ns();
	if (job->request)
		ipc_reply_progress(job->request, utf8_string(text));
	else if (job->origin_peer)
		cmcld_jobs_post_peer(job->jobs, job->origin_peer,
			  utf8_pack("{s:I, s:s}", "answer", (json_int_t)job->origin_id,
				    "progress", text));
}

/* Anybody can have himself refused as often as he likes: the log tells it now and then. */
static void refused_log(struct cmcld_jobs *jobs, const struct cmcld_job *origin,
			const struct cmcld_asked *asked, int code, const char *error)
{
	u64 now_ns = base_clock_ns();

	if (!origin->who.root && jobs->refused_ns && now_ns - jobs->refused_ns < REFUSED_NS)
		return;
	jobs->refused_ns = now_ns;
	cmcld_who_log(&origin->who, asked->op->name, asked->what, code, error);
}

/* @origin: who asks, only those fields set. */
static void start(struct cmcld_jobs *jobs, const char *op, json_t *args,
		  const struct cmcld_job *origin)
{
	const struct cmcld_asker asker = {
		.conf = jobs->config->conf, .who = &origin->who, .peer = origin->origin_peer,
	};
	char error[CMCLD_ASKED_ERROR_MAX];
	struct cmcld_asked asked;
	struct cmcld_job *job;
	int code;

	code = cmcld_asked_read(&asked, jobs->ops, &asker, op, args, error);
	if (code) {
		if (*asked.what)
			refused_log(jobs, origin, &asked, code, error);
		answer(jobs, origin, code, error);
		return;
	}
	job = job_new(jobs, origin);
	if (!job) {
		answer(jobs, origin, EBUSY, "too many requests at a time; try again");
		return;
	}
	job->op = asked.op->name;
	job->preview = asked.preview;
	memcpy(job->what, asked.what, sizeof(job->what));
	if (job->request)
		ipc_request_on_cancel(job->request, on_cancel, job);
	asked.op->start(job, asked.args);
}

void cmcld_jobs_ask(struct cmcld_jobs *jobs, const struct cmcld_who *who, const char *op,
		    json_t *args, struct ipc_request *request)
{
	const struct cmcld_job origin = { .request = request, .who = *who, .op = op };

	start(jobs, op, args, &origin);
}

void cmcld_jobs_start(struct cmcld_jobs *jobs, const char *op, json_t *args,
		      struct ipc_request *request)
{
	struct cmcld_who self = { .root = true, .name = "root" };

	base_str_copy(self.host, sizeof(self.host), jobs->config->self->name);
	cmcld_jobs_ask(jobs, &self, op, args, request);
}

bool cmcld_jobs_idle(const struct cmcld_jobs *jobs)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++)
		if (jobs->job[i].id)
			return false;
	return true;
}

bool cmcld_job_is_own(const struct cmcld_job *job)
{
	return !job->request && !job->origin_peer;
}

bool cmcld_jobs_own(const struct cmcld_jobs *jobs)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++)
		if (jobs->job[i].id && cmcld_job_is_own(&jobs->job[i]) && !jobs->job[i].asked.conf)
			return true;
	return false;
}

/* ---- asking ---- */

static void settle(struct cmcld_job *job, int code, const char *text)
{
	cmcld_job_next_fn next = job->next;

	job->waits = FOR_NOBODY;
	next(job, code, text);
}

void cmcld_job_ask(struct cmcld_job *job, struct cmcld_request *request,
		   cmcld_job_next_fn next)
{
	request->id = job->id;
	job->waits = FOR_THREAD;
	job->next = next;
	job->asked = *request;
	job->asked_ns = base_clock_ns();
	if (cmcld_job_refuse_stalled(job))
		return;
	if (post(job->jobs, CMCLD_ASK_REQUEST, job->id, request, sizeof(*request)))
		settle(job, EBUSY, "cmcld is too busy; try again");
}

void cmcld_job_forward(struct cmcld_job *job, u16 node, const char *op, json_t *args,
		       cmcld_job_next_fn next)
{
	job->waits = FOR_PEER;
	job->waits_peer = node;
	job->next = next;
	job->asked_ns = base_clock_ns();
	if (cmcld_job_refuse_stalled(job)) {
		json_decref(args);
		return;
	}
	/* Without "as" it is root who asks. */
	if (cmcld_jobs_post_peer(job->jobs, node,
				 utf8_pack("{s:I, s:s, s:o, s:o*}", "ask", (json_int_t)job->id,
					   "op", op, "args", args, "as",
					   job->who.root ? NULL : cmcld_who_json(&job->who))))
		settle(job, EBUSY, "cmcld is too busy; try again");
}

static struct cmcld_job *job_find(struct cmcld_jobs *jobs, u64 id, enum waits waits, u16 peer)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++) {
		struct cmcld_job *job = &jobs->job[i];

		if (id && job->id == id && job->waits == waits &&
		    (waits != FOR_PEER || job->waits_peer == peer))
			return job;
	}
	return NULL;
}

void cmcld_jobs_reply(struct cmcld_jobs *jobs, const struct cmcld_reply *reply)
{
	struct cmcld_job *job = job_find(jobs, reply->id, FOR_THREAD, 0);

	if (!job)
		return;
	job->replied = *reply;
	if (reply->final)
		settle(job, reply->code, reply->text);
	else
		cmcld_job_progress(job, reply->text);
}

/* ---- other nodes ---- */

static void peer_asks(struct cmcld_jobs *jobs, u16 peer, json_t *object)
{
	const char *op = json_string_value(json_object_get(object, "op"));
	json_t *args = json_object_get(object, "args");
	const json_t *as = json_object_get(object, "as");
	struct cmcld_job origin = {
		.origin_peer = peer,
		.origin_id = (u64)json_integer_value(json_object_get(object, "ask")),
		.who = { .root = true, .name = "root" },
	};

	base_str_print(origin.who.host, sizeof(origin.who.host), "%s",
		       cmcld_jobs_node(jobs, peer));
	if (as)
		base_str_print(origin.who.through, sizeof(origin.who.through), "through node %s",
			       cmcld_jobs_node(jobs, peer));
	if (as && !cmcld_who_read(&origin.who, jobs->config->conf, as))
		answer(jobs, &origin, EPROTO, "a request for nobody");
	else if (op && json_is_object(args))
		start(jobs, op, args, &origin);
	else
		answer(jobs, &origin, EPROTO, "a request without op and args");
}

static void peer_answers(struct cmcld_jobs *jobs, u16 peer, json_t *object)
{
	u64 id = (u64)json_integer_value(json_object_get(object, "answer"));
	const char *progress = json_string_value(json_object_get(object, "progress"));
	const char *text = json_string_value(json_object_get(object, "text"));
	struct cmcld_job *job = job_find(jobs, id, FOR_PEER, peer);

	if (!job) {
		bool known = !json_integer_value(json_object_get(object, "code"));

		cmcld_jobs_step(jobs, id, peer, known ? text : NULL);
		return;
	}
	if (progress)
		cmcld_job_progress(job, progress);
	else if (json_object_get(object, "effects"))
		json_array_extend(json_object_get(job->values, "effects"),
				  json_object_get(object, "effects"));
	else
		settle(job, (int)json_integer_value(json_object_get(object, "code")),
		       text ? text : "");
}

void cmcld_jobs_peer(struct cmcld_jobs *jobs, u16 peer, const void *data, size_t size)
{
	json_t *object = json_loadb(data, size, JSON_REJECT_DUPLICATES, NULL);

	if (json_object_get(object, "ask"))
		peer_asks(jobs, peer, object);
	else if (json_object_get(object, "answer"))
		peer_answers(jobs, peer, object);
	else
		cmcld_log(LOG_WARNING, "Node %s sent a request that is not understood; "
			  "ignored", cmcld_jobs_node(jobs, peer));
	json_decref(object);
}

void cmcld_jobs_peer_lost(struct cmcld_jobs *jobs, u16 peer)
{
	char text[200];
	int i;

	base_str_print(text, sizeof(text), "the connection to node %s was lost before it answered; "
		       "see tocsin status for its state", cmcld_jobs_node(jobs, peer));
	for (i = 0; i < JOBS_MAX; i++) {
		struct cmcld_job *job = &jobs->job[i];

		if (job->id && job->waits == FOR_PEER && job->waits_peer == peer)
			settle(job, ECONNRESET, text);
	}
}

/* ---- for ops ---- */

struct cmcld_config *cmcld_job_config(const struct cmcld_job *job)
{
	return job->jobs->config;
}

const struct conf *cmcld_job_conf(const struct cmcld_job *job)
{
	return job->jobs->config->conf;
}

u16 cmcld_job_self(const struct cmcld_job *job)
{
	return job->jobs->config->self->id;
}

u16 cmcld_job_members(const struct cmcld_job *job, u16 ids[CONF_NODES_MAX])
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(job->jobs->publisher);
	u16 i, count = snapshot ? snapshot->view.count : 0;

	for (i = 0; i < count; i++)
		ids[i] = snapshot->view.member[i].id;
	cmcld_snapshot_put(job->jobs->publisher);
	return count;
}

const struct cmcld_request *cmcld_job_asked(const struct cmcld_job *job)
{
	return &job->asked;
}

const struct cmcld_reply *cmcld_job_replied(const struct cmcld_job *job)
{
	return &job->replied;
}

const struct cmcld_snapshot *cmcld_job_snapshot(const struct cmcld_job *job)
{
	return cmcld_snapshot_get(job->jobs->publisher);
}

void cmcld_job_snapshot_put(const struct cmcld_job *job)
{
	cmcld_snapshot_put(job->jobs->publisher);
}

bool cmcld_job_is_preview(const struct cmcld_job *job)
{
	return job->preview;
}

struct cmcld_previews *cmcld_job_previews(const struct cmcld_job *job)
{
	return job->jobs->previews;
}

const char *cmcld_job_op(const struct cmcld_job *job)
{
	return job->op;
}

u32 *cmcld_job_step(struct cmcld_job *job)
{
	return &job->step;
}
