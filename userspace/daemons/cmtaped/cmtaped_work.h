/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The work on one device, in a job's thread. */
#ifndef CMTAPED_WORK_H
#define CMTAPED_WORK_H

#include "cmtaped_table.h"

/**
 * struct taped_work - one device while its job has it
 * @job: hears progress and failure
 * @tape: its name and serial number; serial "": there is no turn to end
 * @former: what was remembered of it at the beginning
 * @device: as this node sees it, in @all; NULL: it does not
 */
struct taped_work {
	struct taped *daemon;
	struct ipc_job *job;
	u64 key;
	struct conf_tape tape;
	struct taped_entry former;
	struct scsi_tapes *all;
	const struct scsi_tape *device;
};

/* Purpose of a hold that ends by itself in a moment: others wait for it. */
#define TAPED_TIDYING	HOLD_FOR_TAPE_TIDYING

/* Return of all: 0 or -errno; then the job has its text. */

/**
 * taped_work_begin - have a device for oneself and see what there is
 * @name: or serial number; also of one that is claimed, but no longer configured
 * @wait: for its turn; else -EBUSY
 */
int taped_work_begin(struct taped_work *work, struct ipc_job *job, const char *name, bool wait);

/* Also after a failure of taped_work_begin(). */
void taped_work_end(struct taped_work *work);

/* The device as cmcld knows it. */
struct holder taped_holder(const struct taped_work *work);

/* ---- cmtaped_guard.c: the reservation of the device ---- */

/**
 * taped_guard_take - reserve it for this node, if it can be reserved
 * Only while the node has the hold.
 * @over_dead: a reservation that tells no owner is that of a node that died, or of an
 *	earlier cmtaped
 */
int taped_guard_take(struct taped_work *work, bool over_dead);

/* May the device, which is there, be sent a command? Not while a program may be using its tape. */
bool taped_guard_may_ask(const struct taped_work *work);

/* See whether it is still reserved, and reserve it again after a reset. */
int taped_guard_keep(struct taped_work *work);

/* Failures are logged: the next node removes what is left. */
void taped_guard_drop(struct taped_work *work);

/* The device is reserved by an earlier life of this node. */
bool taped_guard_is_left(struct taped_work *work);

/* ---- cmtaped_settle.c ---- */

/* Bring a device into a state that is whole, whatever was before, and keep it so. */
int taped_settle(struct taped_work *work);

#endif
