// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reservations: persistent ones, exclusive access for registrants only, because reading a
 * tape moves it, too; of devices of before SPC-3 by RESERVE(6), for the one path that
 * programs use.  What knows neither is protected by the cluster's hold alone.
 *
 * A drive reports a reset, a new tape or a failed buffered write once, to whichever command comes
 * next.  That must be the command of the program that uses it, so a claimed drive gets none from
 * here, except right after a reset was reported.
 */
#include "cmtaped_work.h"

static struct scsi_guard guard_of(const struct taped_work *work)
{
	return (struct scsi_guard){
		.transport = work->daemon->options.transport,
		.dev = work->daemon->options.dev,
		.key = work->key,
		.type = SCSI_PR_EXCLUSIVE_REGISTRANTS,
	};
}

/* The path that RESERVE(6) is about. */
static struct scsi_device device_of(const struct taped_work *work, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/%s", work->daemon->options.dev,
		       work->device->sg.path[0].name);
	return (struct scsi_device){ work->daemon->options.transport, path };
}

/* Each state is logged once, however often it is found. */
static void note(struct taped_work *work, enum taped_guarded guarded, const char *text)
{
	if (!taped_table_guard(work->daemon->table, work->tape.serial, guarded, text) || !text[0])
		return;
	base_log(guarded == TAPED_GUARD_LOST ? BASE_LOG_CRITICAL :
		 guarded == TAPED_GUARD_FAULT ? BASE_LOG_ERROR : BASE_LOG_NOTICE,
		 "%s: reservation: %s", work->tape.name, text);
}

static const char *explain(int err)
{
	switch (-err) {
	case ENODEV:
		return "this node does not see it; see lsscsi";
	case ENXIO:
		return "it cannot be asked without the driver sg; modprobe sg";
	case EPERM:
	case EBADE:
		return "a host outside this cluster has reserved it; find that host with "
		       "sg_persist and lsscsi -g";
	case ETIMEDOUT:
		return "it does not answer; it may be rewinding";
	default:
		return strerror(-err);
	}
}

/* -EBUSY stands for the claim of somebody else. */
static int fail(struct taped_work *work, int err)
{
	err = err == -EBUSY ? -ETIMEDOUT : err;
	note(work, TAPED_GUARD_FAULT, explain(err));
	return ipc_job_fail(work->job, err, "%s: %s", work->tape.name, explain(err));
}

static int take_6(struct taped_work *work, bool over_dead)
{
	char path[BASE_PATH_MAX];
	const struct scsi_device device = device_of(work, path);
	int err = scsi_reserve(&device);

	if (err == -EBADE && over_dead) {
		base_log(BASE_LOG_NOTICE, "%s: resetting the device to clear the reservation of "
			 "its former holder", work->tape.name);
		err = scsi_reset(&device);
		if (!err)
			err = scsi_reserve(&device);
	}
	if (err && err != -EOPNOTSUPP)
		return fail(work, err);
	note(work, err ? TAPED_GUARD_UNABLE : TAPED_GUARD_HELD_6, err ?
	     "the device does not support reservations: hosts outside this cluster, and programs "
	     "that bypass cmtaped, can still use it" : "");
	return 0;
}

int taped_guard_take(struct taped_work *work, bool over_dead)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;
	int err;

	if (!work->device || !work->device->sg.path_count)
		return fail(work, work->device ? -ENXIO : -ENODEV);
	ipc_job_progress(work->job, "reserving %s", work->tape.name);
	err = scsi_guard_able(&guard, &work->device->sg, &state);
	/* -EBADE: reserved by RESERVE(6) */
	if (err == -EOPNOTSUPP || err == -EBADE)
		return take_6(work, over_dead);
	if (!err)
		err = scsi_guard_take(&guard, &work->device->sg, &state);
	if (err)
		return fail(work, err);
	note(work, TAPED_GUARD_HELD, "");
	return 0;
}

/* After a reset nobody has it, and the same command reserves it again. */
static int keep_6(struct taped_work *work)
{
	char path[BASE_PATH_MAX];
	const struct scsi_device device = device_of(work, path);
	const struct holder holder = taped_holder(work);
	enum holder_who who;
	json_t *holds;
	int err = scsi_reserve(&device);

	if (err)
		return err == -EBADE ? -EOWNERDEAD : err;
	/* This node may have been suspended since it looked who has the hold. */
	holds = holder_list(holder.run);
	who = holder_find(holds, &holder, NULL);
	json_decref(holds);
	if (who != HOLDER_SELF)
		scsi_release(&device);
	return 0;
}

static int keep(struct taped_work *work)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;
	int err = scsi_guard_look(&guard, &work->device->sg, &state);

	return err == -ENOKEY ? scsi_guard_mend(&guard, &work->device->sg, &state) : err;
}

bool taped_guard_may_ask(const struct taped_work *work)
{
	return !work->former.what_for[0] || work->former.reset ||
	       work->device->type != SCSI_TYPE_TAPE;
}

int taped_guard_keep(struct taped_work *work)
{
	int err;

	/* Switched off, perhaps. Claims of others fail as well. */
	if (!work->device || !work->device->sg.path_count) {
		if (!work->device)
			taped_table_reset(work->daemon->table, work->tape.serial, true);
		return 0;
	}
	if (!taped_guard_may_ask(work))
		return 0;
	if (work->former.guarded == TAPED_GUARD_HELD_6) {
		err = keep_6(work);
	} else {
		err = keep(work);
		if (!err)
			note(work, TAPED_GUARD_HELD, "");
	}
	/* It has answered. */
	if (!err || err == -EOWNERDEAD || err == -EOPNOTSUPP || err == -EBADE)
		taped_table_reset(work->daemon->table, work->tape.serial, false);
	if (err == -EOPNOTSUPP || err == -EBADE)
		return take_6(work, false);
	/* A drive that rewinds answers when it has done that. */
	if (!err || err == -ETIMEDOUT || err == -EBUSY)
		return 0;
	if (err != -EOWNERDEAD)
		return fail(work, err);
	note(work, TAPED_GUARD_LOST, "another host has reserved the device: programs of this node "
	     "can no longer use it");
	return ipc_job_fail(work->job, err, "%s is reserved by another host", work->tape.name);
}

void taped_guard_drop(struct taped_work *work)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;
	char path[BASE_PATH_MAX];
	int err = 0;

	if (work->device && work->device->sg.path_count) {
		const struct scsi_device device = device_of(work, path);

		err = scsi_guard_drop(&guard, &work->device->sg, &state);
		if (err == -EOPNOTSUPP)
			err = scsi_release(&device);
	}
	if (err && err != -EOPNOTSUPP)
		base_log(BASE_LOG_WARNING, "%s: its reservation could not be released: %s",
			 work->tape.name, strerror(-err));
	note(work, TAPED_GUARD_NONE, "");
}

bool taped_guard_is_left(struct taped_work *work)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;

	return !scsi_guard_able(&guard, &work->device->sg, &state) &&
	       state.reservation.type == guard.type && state.reservation.key == guard.key;
}
