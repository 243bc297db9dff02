/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * DRBD resources (package-manager.rst, Which DRBD disk is current).  The layer "drbd:NAME" is up
 * while the resource is Primary.  The mark names the only node that has all writes.
 */
#ifndef CMLVMD_DRBD_H
#define CMLVMD_DRBD_H

#include "cmlvmd_work.h"

#include <conf/conf_drbd.h>
#include <storage/drbd.h>

#define LVMD_DRBD_HOLD		"drbd-"
#define LVMD_MARK_MAX		176

/* ---- cmlvmd_drbd.c ---- */

/* Begins work on the resource args.resource, or on @resource; @claim: wait for its turn. */
int lvmd_drbd_begin(struct lvmd_work *work, struct ipc_job *job, const char *resource, bool claim);
const char *lvmd_drbd_name(const struct lvmd_work *work);

/* These leave their text in the job when they fail. */
int lvmd_drbd_read(struct lvmd_work *work, struct drbd_state *state);
int lvmd_drbd_adm(struct lvmd_work *work, const char *command, const char *option);

/* The requests. */
void lvmd_drbd_fence(struct ipc_job *job);
void lvmd_drbd_go_on(struct ipc_job *job);

/* ---- cmlvmd_mark.c; failures leave their text in the job ---- */

/* @mark: "": it is not set. -EAGAIN: the cluster cannot tell now. */
int lvmd_mark_get(struct lvmd_work *work, char mark[LVMD_MARK_MAX]);
bool lvmd_mark_is_own(const struct lvmd_work *work, const char *mark);

/* Make it name this node, if it is still @mark; also if it does so already. */
int lvmd_mark_set(struct lvmd_work *work, const char *mark);

/* Remove @mark, which is this node's, if the peer has all writes. */
int lvmd_mark_clear(struct lvmd_work *work, const char *mark);

/* Tell the cluster the state of this node's disk, unless it knows. */
int lvmd_mark_disk(struct lvmd_work *work, enum drbd_disk disk);

/* ---- cmlvmd_standby.c ---- */

/* Keep the resources of this node's packages up and connected, and their attributes true. */
int lvmd_standby_start(struct lvmd *daemon);

/* The names of those resources, in a new array; cmlvmd_node.c. */
json_t *lvmd_drbd_configured(const struct lvmd *daemon);

#endif
