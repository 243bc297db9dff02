/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmtaped keeps track of the tape drives and libraries that the nodes share, and lets one
 * node at a time use each.
 *
 * A claim takes the cluster's hold, then reserves the device; a release goes backwards.
 * What this node has claimed is written down at the end of a claim and at the beginning of
 * a release.  A cmtaped that was killed finds the rest out from cmcld and the device
 * (cmtaped_settle.c).
 *
 * The event loop waits for nothing.  Each request is a job, a thread of its own, and has
 * its device for itself (taped_turn()).
 */
#ifndef CMTAPED_H
#define CMTAPED_H

#include <base/base_log.h>
#include <conf/conf.h>
#include <ipc/holder.h>
#include <storage/scsi_guard.h>
#include <storage/scsi_tape.h>
#include <ipc/worker.h>

#define TAPED_SOCKET	"cmtaped.sock"
#define TAPED_TEXT_MAX	512
#define TAPED_FOR_MAX	64

/**
 * struct taped_options - fixed from start to end, read by all threads
 * @etc, @run: directories instead of /etc/tocsin and /run/tocsin
 * @sys, @dev: mounts of the kernel's file systems
 * @node: name of this node
 * @pause_ns: between two attempts at a hold that is free in a moment
 * @look_ns: between two looks at all devices
 * @events: socket with the kernel's events, taped_events_open(); 0: none
 */
struct taped_options {
	const char *etc;
	const char *run;
	const char *sys;
	const char *dev;
	const char *node;
	u64 pause_ns;
	u64 look_ns;
	int events;
	const struct scsi_transport *transport;
};

struct taped_table;

struct taped {
	struct taped_options options;
	struct worker worker;
	struct taped_table *table;
	bool looking;			/* which need a look is being found out; loop only */
};

/* Serve until SIGTERM. Return: 0 or -errno, logged. */
int taped_run(const struct taped_options *options);

/**
 * taped_conf_read - read the installed configuration
 * @conf: for free(); NULL on failure
 * @key: of this node, for reservations; may be NULL
 * Return: 0; or -errno, and what to do in @text.
 */
int taped_conf_read(const struct taped *daemon, struct conf **conf, u64 *key,
		    char text[TAPED_TEXT_MAX]);

/* ---- cmtaped_ops.c, cmtaped_watch.c, cmtaped_status.c ---- */

extern const struct ipc_op taped_ops[];

/* Look at all devices now, and from then on. */
int taped_watch_start(struct taped *daemon);

/* In the loop: look at one device now. */
void taped_watch_look(struct taped *daemon, const char *serial);

/* A job: all devices, for people and other programs. None of them is asked. */
void taped_status(struct ipc_job *job);

/* ---- cmtaped_reset.c ---- */

/* Return: for options.events; a failure is logged. */
int taped_events_open(void);
int taped_reset_start(struct taped *daemon);

#endif
