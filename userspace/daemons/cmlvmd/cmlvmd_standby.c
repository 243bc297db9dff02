// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * While this node is a member, it keeps the DRBD resources of its packages up and connected,
 * whether the packages run here or not.  Each look starts from what there is.
 */
#include "cmlvmd_drbd.h"

#include <base/base_json.h>

/* Looks are two pauses apart. */
#define LOOK_PAUSES	2
/* The handler has had its chance. */
#define FROZEN_LOOKS	3
/* Between two attempts at something that has failed. */
#define REST_LOOKS	5

/* Of a resource: looks since it froze, looks until the next attempt. */
struct memory {
	json_int_t frozen;
	json_int_t rest;
};

/*
 * After cmdrbd --go-on both disks have writes that the other lacks, and DRBD drops the connection.
 * The mark says which side gives way.  DRBD ignores the option in any other case.
 */
static int connection_begin(struct lvmd_work *work, const struct drbd_state *state,
			    const char *mark)
{
	bool stale = mark[0] && !lvmd_mark_is_own(work, mark) && !state->primary;

	return lvmd_drbd_adm(work, "connect", stale ? "--discard-my-data" : NULL);
}

/* A disk that has failed while the peer is connected stays detached. */
static int bring_up(struct lvmd_work *work, struct drbd_state *state, const char *mark,
		    struct memory *memory)
{
	int err;

	if (!state->alone || memory->rest > 0)
		return 0;
	if (state->disk <= DRBD_DISKLESS && !state->primary)
		err = lvmd_drbd_adm(work, "adjust", NULL);
	else
		err = connection_begin(work, state, mark);
	memory->rest = err ? REST_LOOKS : 2;
	return err ?: lvmd_drbd_read(work, state);
}

/* No handshake may be under way while requests end that the peer has not got. */
static int thaw(struct lvmd_work *work)
{
	base_log(BASE_LOG_WARNING, "DRBD resource %s: its fence-peer handler has failed; the mark "
		 "is set now, and writes go on", lvmd_drbd_name(work));
	return lvmd_drbd_adm(work, "disconnect", "--force") ?:
	       lvmd_drbd_adm(work, "resume-io", NULL) ?: lvmd_drbd_adm(work, "connect", NULL);
}

/* DRBD calls no handler if the peer takes its leave, or loses its disk. */
static int mark_keep(struct lvmd_work *work, const struct drbd_state *state, const char *mark,
		     const struct memory *memory)
{
	bool own = lvmd_mark_is_own(work, mark);

	if (drbd_peer_is_current(state))
		return own ? lvmd_mark_clear(work, mark) : 0;
	if (!state->primary || state->disk != DRBD_UP_TO_DATE || (mark[0] && !own))
		return 0;
	if (state->frozen ? memory->frozen < FROZEN_LOOKS : own)
		return 0;
	if (lvmd_held_by(work) != HOLDER_SELF)
		return 0;
	return lvmd_mark_set(work, mark) ?: state->frozen ? thaw(work) : 0;
}

static int look_at(struct lvmd_work *work, struct memory *memory)
{
	char mark[LVMD_MARK_MAX];
	struct drbd_state state;
	int err;

	/* This node is no member, or the cluster does not know its attributes yet. */
	if (lvmd_mark_get(work, mark))
		return 0;
	memory->rest -= memory->rest > 0;
	err = lvmd_drbd_read(work, &state) ?: bring_up(work, &state, mark, memory);
	memory->frozen = state.frozen ? memory->frozen + 1 : 0;
	return lvmd_mark_disk(work, state.disk) ?: mark_keep(work, &state, mark, memory) ?: err;
}

/* @kept: its struct memory, and the failure that was last logged */
static json_t *look_remembering(struct ipc_job *job, const char *resource, const json_t *kept)
{
	struct memory memory = { base_json_int(kept, "frozen"), base_json_int(kept, "rest") };
	const char *said = base_json_text(kept, "said");
	struct lvmd_work work;
	int err = lvmd_drbd_begin(&work, job, resource, false) ?: look_at(&work, &memory);

	if (err && err != -EAGAIN && strcmp(job->text, said))
		base_log(BASE_LOG_ERROR, "%s", job->text);
	if (err || !memory.rest)
		said = err ? job->text : "";
	lvmd_work_end(&work);
	return utf8_pack("{s:I,s:I,s:s}", "frozen", memory.frozen, "rest", memory.rest,
			 "said", said);
}

/* Its arguments are the result of the look before. */
static void look(struct ipc_job *job)
{
	json_auto_t *names = lvmd_drbd_configured(job->arg);
	json_t *result = json_object();
	const json_t *name;
	size_t i;

	json_array_foreach(names, i, name) {
		const char *resource = json_string_value(name);

		utf8_object_set_new(result, resource, look_remembering(job, resource,
				    json_object_get(job->args, resource)));
	}
	job->error = 0;
	job->result = result;
}

/* ---- in the loop ---- */

static void looked(struct ipc_job *job)
{
	struct lvmd *daemon = job->arg;

	json_decref(daemon->standby_memory);
	daemon->standby_memory = json_incref(job->result);
	daemon->standby_looks = false;
}

static int on_time(sd_event_source *source, uint64_t usec, void *arg)
{
	struct lvmd *daemon = arg;
	u64 ns = LOOK_PAUSES * daemon->options.pause_ns;

	if (!daemon->standby_looks)
		daemon->standby_looks = !ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
			.args = daemon->standby_memory, .arg = daemon, .run = look,
			.done = looked });
	sd_event_source_set_time_relative(source, ns / BASE_NS_PER_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int lvmd_standby_start(struct lvmd *daemon)
{
	return sd_event_add_time_relative(daemon->worker.event, NULL, CLOCK_BOOTTIME, 0, 0, on_time,
					  daemon);
}
