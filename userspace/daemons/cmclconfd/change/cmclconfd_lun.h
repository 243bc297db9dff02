/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lock LUN of a configuration that is checked or installed. From jobs only, but the request. */
#ifndef CMCLCONFD_LUN_H
#define CMCLCONFD_LUN_H

#include "cmclconfd_peer.h"

/* Adds to @faults of clconfd_verify(). */
void clconfd_lun_verify(const struct clconfd *daemon, const struct conf *conf, json_t *faults);

/* "lock-lun" {id?, stamp?} -> {identity, stamp} of this node's LUN. @stamp: write a new one. */
void clconfd_lun(struct ipc_request *request, json_t *args, void *arg);

/**
 * clconfd_lun_compare - see whether each node reads the others' fresh writes
 * @id: of the upload; NULL: @conf is the installed one
 * @away: the nodes to leave out, by their places in @conf
 * Return: {fault: why it is not shared or "", failed: a reason for each node}
 */
json_t *clconfd_lun_compare(const struct clconfd *daemon, const struct conf *conf, const char *id,
			    u64 away);
/* "check-lock-lun" {} -> the same */
void clconfd_lun_check(struct ipc_request *request, json_t *args, void *arg);

/**
 * clconfd_lun_prepare - format an empty lock LUN, and make sure that all nodes have the same
 * @id: of the upload
 * @formatted: set if it was empty
 * Return: false after failing @job.
 */
bool clconfd_lun_prepare(struct ipc_job *job, const struct conf *conf, const char *id, u64 away,
			 bool *formatted);

/* Empties it again, because the configuration will not be installed. */
void clconfd_lun_undo(const struct clconfd *daemon, const struct conf *conf);

#endif
