// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_history.h"
#include "cmclconfd_archive.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_role.h"
#include "cmclconfd_store.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>
#include <base/base_json.h>
#include <ipc/ipc_bytes.h>
#include <status/history.h>

/* More wait only while the disk hangs. They are left out, and fetched later. */
#define NOTES_MAX	16
#define DISK_WAIT_S	5

struct note {
	json_t *origin;
	char *data;
	size_t size;
};

/* @notes_lock is never held across I/O, because the loop takes it. */
static pthread_mutex_t notes_lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_mutex_t disk_lock = PTHREAD_MUTEX_INITIALIZER;
static struct note notes[NOTES_MAX];
static unsigned int note_count;
/* Of the loop: the writer runs; it is to run again; it is to ask the other nodes. */
static bool writing, due, missed;

/* ---- in jobs ---- */

json_t *clconfd_history_origin(const struct ipc_job *job)
{
	const json_t *told = json_object_get(job->args, "origin");
	json_t *origin = json_is_object(told) ? json_deep_copy(told) : json_object();
	char user[64];

	if (clconfd_role_person(job->request, user, sizeof(user)) ||
	    !*base_json_text(origin, "user"))
		json_object_set_new(origin, "user", utf8_string(user));
	json_object_set_new(origin, "node", utf8_string(clconfd_of(job)->options.node));
	json_object_set_new(origin, "time", json_integer(time(NULL)));
	return origin;
}

static bool note_take(struct note *note)
{
	bool any;

	pthread_mutex_lock(&notes_lock);
	any = note_count;
	if (any) {
		*note = notes[0];
		memmove(notes, notes + 1, --note_count * sizeof(*notes));
	}
	pthread_mutex_unlock(&notes_lock);
	return any;
}

static int keep(const struct clconfd *daemon, const json_t *origin, const char *data, size_t size)
{
	int err = clconfd_archive_put(daemon, origin, data, size);

	if (err)
		base_log(BASE_LOG_WARNING, "a configuration was not added to this node's history: "
			 "%s", strerror(-err));
	return err;
}

/* Takes disk_lock and writes the notes. Return: false: the job has failed, without the lock. */
static bool disk_enter(struct ipc_job *job, struct conf_binary_head *installed)
{
	const struct clconfd *daemon = clconfd_of(job);
	struct timespec until;
	const char *reason;
	struct note note;

	if (clconfd_store_current(daemon, NULL, installed, &reason) < 0)
		return !ipc_job_fail(job, ENOENT, "this node has no usable configuration");
	clock_gettime(CLOCK_MONOTONIC, &until);
	until.tv_sec += DISK_WAIT_S;
	if (pthread_mutex_clocklock(&disk_lock, CLOCK_MONOTONIC, &until))
		return !ipc_job_fail(job, EBUSY, "the history of this node waits for its disk; "
				     "run the command on another node");
	while (note_take(&note)) {
		keep(daemon, note.origin, note.data, note.size);
		clconfd_archive_prune(daemon, installed);
		json_decref(note.origin);
		free(note.data);
	}
	return true;
}

static void run_list(struct ipc_job *job)
{
	struct conf_binary_head head;
	json_t *list;

	if (!disk_enter(job, &head))
		return;
	list = clconfd_archive_list(clconfd_of(job), &head);
	pthread_mutex_unlock(&disk_lock);
	job->result = utf8_pack("{s:o,s:o}", "history", list, "cluster_id",
				utf8_sprintf("%016llx", (unsigned long long)head.cluster_id));
}

static void run_get(struct ipc_job *job)
{
	json_int_t generation = base_json_int(job->args, "generation");
	struct conf_binary_head head;
	json_t *origin, *bytes = NULL;

	if (!disk_enter(job, &head))
		return;
	origin = clconfd_archive_get(clconfd_of(job), head.cluster_id, (u64)generation, &bytes);
	pthread_mutex_unlock(&disk_lock);
	if (origin)
		job->result = utf8_pack("{s:o,s:o}", "origin", origin, "data", bytes);
	else
		ipc_job_fail(job, ENOENT, "generation %lld is not in the history; tocsin undo "
			     "--list lists those that are", generation);
}

/* 0: nothing; 1: the configuration; 2: also who made it. */
static int worth(const json_t *origin)
{
	return !!origin + !!json_object_get(origin, "time");
}

static bool fetch_one(struct ipc_job *job, struct clconfd_call *call, json_int_t generation)
{
	struct conf_binary_head head;
	size_t size;
	char *data;
	bool good;

	clconfd_call_clear(call);
	call->op = "history-get";
	call->args = utf8_pack("{s:I}", "generation", generation);
	clconfd_call_run(clconfd_of(job), call);
	data = ipc_bytes_read(json_object_get(call->result, "data"), &size);
	good = data && disk_enter(job, &head);
	if (good) {
		int err = keep(clconfd_of(job), json_object_get(call->result, "origin"), data,
			       size);

		pthread_mutex_unlock(&disk_lock);
		if (err)
			ipc_job_fail(job, err, "the history of this node is incomplete and cannot "
				     "be written: %s; run the command on %s", strerror(-err),
				     call->node);
	}
	free(data);
	return good && !job->error;
}

/* @call: has the answer to "history-list"; @have: the best origin of each, by generation */
static void fetch_from(struct ipc_job *job, struct clconfd_call *call, const struct conf *conf,
		       json_t *have)
{
	json_auto_t *list = json_incref(json_object_get(call->result, "history"));
	bool own = !strcmp(call->node, clconfd_of(job)->options.node);
	json_t *origin;
	size_t i;

	if (strtoull(base_json_text(call->result, "cluster_id"), NULL, 16) != conf->cluster.id)
		return;
	json_array_foreach(list, i, origin) {
		json_int_t generation = base_json_int(origin, "generation");
		char key[24];

		base_str_print(key, sizeof(key), "%lld", generation);
		if (!clconfd_archive_covers(conf->cluster.generation, (u64)generation) ||
		    worth(json_object_get(have, key)) >= worth(origin))
			continue;
		if (!own && !fetch_one(job, call, generation))
			return;
		utf8_object_set(have, key, origin);
	}
}

static void fetch_missing(struct ipc_job *job)
{
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	struct clconfd_call *asked[CONF_NODES_MAX] = { NULL };
	const struct clconfd *daemon = clconfd_of(job);
	clconfd_conf_auto_t *conf = clconfd_conf_installed(daemon);
	unsigned int count = calls && conf ? conf->cluster.node_count : 0;
	json_auto_t *have = json_object();

	for (unsigned int i = 0; i < count; i++) {
		clconfd_call_init(&calls[i], conf, &conf->cluster.node[i]);
		calls[i].op = "history-list";
		asked[i] = &calls[i];
	}
	clconfd_call_poll(daemon, asked, count);
	for (unsigned int i = 0; i < count; i++)
		if (!strcmp(calls[i].node, daemon->options.node))
			fetch_from(job, &calls[i], conf, have);
	for (unsigned int i = 0; i < count; i++) {
		if (!job->error)
			fetch_from(job, &calls[i], conf, have);
		clconfd_call_clear(&calls[i]);
	}
	free(calls);
}

static void run_history(struct ipc_job *job)
{
	fetch_missing(job);
	if (!job->error)
		run_list(job);
}

static void run_writer(struct ipc_job *job)
{
	struct conf_binary_head head;

	if (disk_enter(job, &head))
		pthread_mutex_unlock(&disk_lock);
}

/* ---- in the loop ---- */

static void writer_start(struct clconfd *daemon);

static void done_writer(struct ipc_job *job)
{
	writing = false;
	writer_start(clconfd_of(job));
}

static void writer_start(struct clconfd *daemon)
{
	struct ipc_job job = {
		.arg = daemon, .run = due ? run_writer : fetch_missing, .done = done_writer,
	};

	if (writing || (!due && !missed) || clconfd_job_start(&job))
		return;
	writing = true;
	missed &= due;
	due = false;
}

/* Return: the installed generation; 0: none. */
static u64 note_installed(struct clconfd *daemon, const json_t *origin)
{
	struct conf_binary_head head;
	const char *reason;
	char *data;
	ssize_t size = clconfd_store_current(daemon, &data, &head, &reason);

	if (size < 0)
		return 0;
	pthread_mutex_lock(&notes_lock);
	if (note_count < NOTES_MAX)
		notes[note_count++] = (struct note){
			json_deep_copy(origin) ?: json_object(), data, (size_t)size };
	else
		free(data);
	pthread_mutex_unlock(&notes_lock);
	return head.generation;
}

static void changes_log(unsigned long long generation, const json_t *told)
{
	json_auto_t *origin = json_deep_copy(told);
	const json_t *line;
	size_t i;

	history_redact(origin);
	json_array_foreach(json_object_get(origin, "changes"), i, line)
		base_log(BASE_LOG_NOTICE, "configuration generation %llu, by %s on %s: %s%s",
			 generation, base_json_text(origin, "user"), base_json_text(origin, "node"),
			 base_json_flag(origin, "step") ? "a step towards: " : "",
			 json_string_value(line) ?: "");
	if (base_json_int(origin, "more"))
		base_log(BASE_LOG_NOTICE, "configuration generation %llu has more changes; tocsin "
			 "undo --list %llu shows all", generation, generation);
}

int clconfd_history_install(struct clconfd *daemon, const void *data, size_t size,
			    const json_t *origin)
{
	/* STORED: a release without a history may have installed the former one. */
	u64 former = note_installed(daemon, NULL), generation;
	int err = base_file_write(clconfd_etc(daemon, "cmclconfig"), data, size, 0600);

	if (!err) {
		clconfd_store_guards_request(daemon);
		generation = note_installed(daemon, origin);
		changes_log(generation, origin);
		missed |= !origin || generation != former + 1;
	}
	due = true;
	writer_start(daemon);
	return err;
}

void clconfd_history(struct ipc_request *request, json_t *args, void *arg)
{
	note_installed(arg, NULL);
	clconfd_job_start(&(struct ipc_job){ .arg = arg, .request = request, .run = run_history });
}

void clconfd_history_list(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){ .arg = arg, .request = request, .run = run_list });
}

void clconfd_history_get(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_get };

	clconfd_job_start(&job);
}
