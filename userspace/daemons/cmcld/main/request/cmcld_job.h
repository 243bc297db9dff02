/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Jobs: what administrators asked for, in the main thread.  A job has an
 * origin (a local client, another node's cmcld, or this program itself), asks
 * the real-time thread or other nodes for one thing after the other, and ends
 * with one answer to its origin.
 */
#ifndef CMCLD_JOB_H
#define CMCLD_JOB_H

#include <base/jsontext.h>
#include <ipc/ipc.h>

#include "cmcld_arg.h"
#include "cmcld_config.h"
#include "cmcld_request.h"
#include "cmcld_snapshot.h"
#include "cmcld_who.h"

struct cmcld_jobs;
struct cmcld_job;
struct cmcld_previews;

/* What was asked for is done (@code 0) or failed (positive errno). */
typedef void (*cmcld_job_next_fn)(struct cmcld_job *job, int code, const char *text);

/**
 * struct cmcld_job_op - what may be asked for; see cmcld_ops.c
 * Who may ask for it locally says role_needed().
 * @remote: other nodes may ask for it, too; @peers_only: nobody else
 * @preview: it can say what it would do instead (cmcld_job_is_preview())
 * @arg: without these nothing is begun; others are for @start to look at
 * @start: do the first thing; @args are borrowed
 */
struct cmcld_job_op {
	const char *name;
	bool remote;
	bool peers_only;
	bool preview;
	struct cmcld_arg arg[CMCLD_ARGS_MAX];
	void (*start)(struct cmcld_job *job, json_t *args);
};

/* @ops: ended by an entry without a name. NULL: out of memory. */
struct cmcld_jobs *cmcld_jobs_create(const struct cmcld_wires *wires,
				     struct cmcld_config *config,
				     struct cmcld_publisher *publisher,
				     const struct cmcld_job_op *ops);
void cmcld_jobs_destroy(struct cmcld_jobs *jobs);

/* A local client asks, who is @who. */
void cmcld_jobs_ask(struct cmcld_jobs *jobs, const struct cmcld_who *who, const char *op,
		    json_t *args, struct ipc_request *request);
/* This program itself asks, or (@request) root. */
void cmcld_jobs_start(struct cmcld_jobs *jobs, const char *op, json_t *args,
		      struct ipc_request *request);

/* News from the real-time thread. */
void cmcld_jobs_reply(struct cmcld_jobs *jobs, const struct cmcld_reply *reply);
void cmcld_jobs_peer(struct cmcld_jobs *jobs, u16 peer, const void *data, size_t size);
void cmcld_jobs_peer_lost(struct cmcld_jobs *jobs, u16 peer);
/**
 * cmcld_jobs_tick - tell those who have waited for a second what they wait for
 * To be called about once a second while there are jobs.
 */
void cmcld_jobs_tick(struct cmcld_jobs *jobs, u64 now_ns);
/* No job is under way. */
bool cmcld_jobs_idle(const struct cmcld_jobs *jobs);
/* One is that this program itself asked for, other than a reload. */
bool cmcld_jobs_own(const struct cmcld_jobs *jobs);
/* Tells the real-time thread that the machine is going down. A full queue drops that. */
void cmcld_jobs_post_shutdown(struct cmcld_jobs *jobs);

/* For ops. */
struct cmcld_config *cmcld_job_config(const struct cmcld_job *job);
const struct conf *cmcld_job_conf(const struct cmcld_job *job);
u16 cmcld_job_self(const struct cmcld_job *job);
/* Members of the installed view into @ids; returns how many. */
u16 cmcld_job_members(const struct cmcld_job *job, u16 ids[CONF_NODES_MAX]);
/* Only what would happen is asked for: to be passed to cmcld_preview_start(). */
bool cmcld_job_is_preview(const struct cmcld_job *job);
struct cmcld_previews *cmcld_job_previews(const struct cmcld_job *job);
/* This program itself has asked for it. */
bool cmcld_job_is_own(const struct cmcld_job *job);
/* Name of the operation. */
const char *cmcld_job_op(const struct cmcld_job *job);
/* A number of the op's own, kept from step to step. */
u32 *cmcld_job_step(struct cmcld_job *job);

/* Ask the real-time thread; @next is called at the end. */
void cmcld_job_ask(struct cmcld_job *job, struct cmcld_request *request,
		   cmcld_job_next_fn next);
/*
 * Ask another node; takes over the reference to @args. The session carries {ask: N, op, args, as?},
 * and back any {answer: N, progress} or {answer: N, effects}, then {answer: N, code, text}.
 */
void cmcld_job_forward(struct cmcld_job *job, u16 node, const char *op, json_t *args,
		       cmcld_job_next_fn next);
void cmcld_job_progress(struct cmcld_job *job, const char *text);
/* A member that stands beside "message" in the result when the job succeeds; takes @value. */
void cmcld_job_value(struct cmcld_job *job, const char *name, json_t *value);
/* What the real-time thread was asked for last, and what it answered at the end. */
const struct cmcld_request *cmcld_job_asked(const struct cmcld_job *job);
const struct cmcld_reply *cmcld_job_replied(const struct cmcld_job *job);
/* Good until cmcld_job_snapshot_put(); may be NULL. */
const struct cmcld_snapshot *cmcld_job_snapshot(const struct cmcld_job *job);
void cmcld_job_snapshot_put(const struct cmcld_job *job);
/* The end of a preview: the answer, unless cmcld_guard_ask() has begun it. */
void cmcld_job_preview_end(struct cmcld_job *job, int code, const char *text);
/* The answer; the job is gone. Fits as a cmcld_job_next_fn. */
void cmcld_job_end(struct cmcld_job *job, int code, const char *text);

#endif
