// SPDX-License-Identifier: GPL-2.0-or-later
/* The requests of the socket. A drive is given by its name or serial number. */
#include "cmtaped_work.h"

static const char *argument(const struct ipc_job *job, const char *name)
{
	const char *text = json_string_value(json_object_get(job->args, name));

	return text ? text : "";
}

static enum holder_who holder_now(const struct taped_work *work)
{
	const struct holder holder = taped_holder(work);
	json_t *holds = holder_list(holder.run);
	enum holder_who who = holder_find(holds, &holder, NULL);

	json_decref(holds);
	return who;
}

/* ---- claim ---- */

/* What failed stays the answer. */
static void undo(struct taped_work *work)
{
	const struct holder holder = taped_holder(work);
	struct ipc_job *job = work->job;
	char text[IPC_JOB_TEXT_MAX];
	int error = job->error;

	memcpy(text, job->text, sizeof(text));
	taped_guard_drop(work);
	if (holder_release(&holder))
		base_log(BASE_LOG_ERROR, "%s", job->text);
	memcpy(job->text, text, sizeof(text));
	job->error = error;
}

static int take(struct taped_work *work, const char *what_for)
{
	const struct holder holder = taped_holder(work);
	bool again = holder_now(work) == HOLDER_SELF;
	char former[HOLDER_NODE_MAX];
	int err;

	if (!work->device)
		return ipc_job_fail(work->job, -ENODEV, "this node does not see %s (serial number "
				    "%s); see lsscsi", work->tape.name, work->tape.serial);
	err = holder_take(&holder, what_for, former);
	if (err)
		return err;
	/* A claim that is repeated may come in the middle of a backup. */
	if (former[0] || taped_guard_may_ask(work))
		err = taped_guard_take(work, again || former[0]);
	if (err && !work->former.what_for[0])
		undo(work);
	if (!err && taped_table_claim(work->daemon->table, work->tape.serial, what_for))
		base_log(BASE_LOG_WARNING, "%s: the claim could not be recorded; is %s full?",
			 work->tape.name, work->daemon->options.run);
	return err;
}

static json_t *taken(const struct taped_work *work)
{
	struct taped_entry now;
	char path[BASE_PATH_MAX];
	json_t *result;
	bool protected;

	taped_table_get(work->daemon->table, work->tape.serial, &now);
	protected = now.guarded != TAPED_GUARD_UNABLE;
	scsi_tape_path(work->device, work->daemon->options.dev, path);
	if (taped_table_link(work->daemon->table, work->tape.name, path))
		base_log(BASE_LOG_WARNING, "%s: no link could be made below %s/tape; is it full?",
			 work->tape.name, work->daemon->options.run);
	result = utf8_pack("{s:s++,s:s,s:b}", "message", work->tape.name,
			   " belongs to this node: ", path, "device", path, "protected", protected);
	if (!protected)
		json_object_set_new(result, "note", utf8_pack("s+", work->tape.name, ": the device "
							      "itself is not protected, because it "
							      "does not support reservations"));
	return result;
}

static void claim(struct ipc_job *job)
{
	const char *what_for = argument(job, "for");
	struct taped_work work;
	int err = taped_work_begin(&work, job, argument(job, "drive"), true);

	if (!err && work.former.what_for[0] && strcmp(work.former.what_for, what_for))
		err = ipc_job_fail(job, -EBUSY, "%s is claimed already, by this node for %s",
				   work.tape.name, work.former.what_for);
	if (!err)
		err = take(&work, what_for);
	if (!err)
		job->result = taken(&work);
	taped_work_end(&work);
}

/* ---- release ---- */

/* Is there anything to release? Otherwise 0 for clearing up, or an error. */
static int release_needed(struct taped_work *work, bool force, bool *needed)
{
	const char *what_for = argument(work->job, "for");
	const char *claimed = work->former.what_for;

	*needed = claimed[0] || holder_now(work) == HOLDER_SELF;
	if (*needed && what_for[0] && claimed[0] && strcmp(claimed, what_for)) {
		*needed = false;
		return force ? 0 : ipc_job_fail(work->job, -EPERM, "%s is claimed by this node "
						"for %s", work->tape.name, claimed);
	}
	if (*needed || force)
		return 0;
	return ipc_job_fail(work->job, -EALREADY, "%s is not claimed by this node",
			    work->tape.name);
}

static void release(struct ipc_job *job)
{
	bool force = json_is_true(json_object_get(job->args, "force")), needed = false;
	struct taped_work work;
	int err = taped_work_begin(&work, job, argument(job, "drive"), true);

	if (!err)
		err = release_needed(&work, force, &needed);
	if (!err && needed) {
		const struct holder holder = taped_holder(&work);

		taped_table_claim(work.daemon->table, work.tape.serial, "");
		taped_guard_drop(&work);
		err = holder_release(&holder);
	}
	if (!err)
		job->result = utf8_pack("{s:s+}", "message", work.tape.name,
					needed ? " is released" : " was not claimed");
	taped_work_end(&work);
}

/* ---- into threads ---- */

static void start(struct ipc_request *request, json_t *args, void *arg,
		  void (*run)(struct ipc_job *job))
{
	struct taped *daemon = arg;

	ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
		.request = request, .args = args, .arg = daemon, .run = run });
}

/* Return: the length of a text, or 0. */
static size_t text_length(const json_t *args, const char *name)
{
	const json_t *text = json_object_get(args, name);

	return json_is_string(text) ? json_string_length(text) : 0;
}

/* {drive, for} -> {message, device, protected, note?}. EBUSY: claimed for somebody else. */
static void op_claim(struct ipc_request *request, json_t *args, void *arg)
{
	size_t what_for = text_length(args, "for");

	if (!text_length(args, "drive") || !what_for || what_for >= TAPED_FOR_MAX)
		ipc_reply_error(request, EINVAL, "expected arguments: drive, and for: up to %d "
				"bytes", TAPED_FOR_MAX - 1);
	else
		start(request, args, arg, claim);
}

/* {drive, for?, force?} -> {message}. EALREADY: not claimed here; EPERM: for another user. */
static void op_release(struct ipc_request *request, json_t *args, void *arg)
{
	if (!text_length(args, "drive"))
		ipc_reply_error(request, EINVAL, "expected arguments: drive; for; force: true or "
				"false");
	else
		start(request, args, arg, release);
}

/* {} -> {drives, cmcld, hanging}, without access to a drive */
static void op_status(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, taped_status);
}

const struct ipc_op taped_ops[] = {
	{ "claim", IPC_ROLE_FULL_ADMIN, op_claim },
	{ "release", IPC_ROLE_FULL_ADMIN, op_release },
	{ "status", IPC_ROLE_MONITOR, op_status },
	{ }
};
