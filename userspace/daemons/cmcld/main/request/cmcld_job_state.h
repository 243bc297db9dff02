/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside of jobs: cmcld_job.c, cmcld_job_wait.c and cmcld_guard.c. */
#ifndef CMCLD_JOB_STATE_H
#define CMCLD_JOB_STATE_H

#include "cmcld_job.h"

#define JOBS_MAX	128

/* Whom a job waits for. */
enum waits {
	FOR_NOBODY,
	FOR_THREAD,
	FOR_PEER,
};

struct cmcld_job {
	struct cmcld_jobs *jobs;
	u64 id;			/* 0: free */
	const char *op;
	bool preview;
	struct cmcld_who who;
	char what[CMCLD_WHAT_MAX];	/* for the log; "": it changes nothing */
	struct ipc_request *request;
	u16 origin_peer;	/* 0: not from another node */
	u64 origin_id;
	enum waits waits;
	u16 waits_peer;
	u32 step;
	cmcld_job_next_fn next;
	struct cmcld_request asked;	/* FOR_THREAD */
	struct cmcld_request wish;	/* to be asked after the preview, with @previewed */
	cmcld_job_next_fn previewed;
	cmcld_job_next_fn wish_next;
	u64 asked_ns;
	u64 told_ns;		/* when its origin last heard of it */
	u64 stalled_ns;		/* since when a lost session holds it up; 0: none does */
	u64 question;		/* to @question_peer: which step is it at? 0: none is open */
	u16 question_peer;
	struct cmcld_reply replied;	/* to @asked, the newest */
	json_t *values;		/* of the result, beside the message; NULL: none */
};

struct cmcld_jobs {
	struct cmcld_wires wires;
	struct cmcld_config *config;
	struct cmcld_publisher *publisher;
	const struct cmcld_job_op *ops;
	struct cmcld_previews *previews;
	u64 last_id;
	u64 refused_ns;		/* when a refusal was logged last; 0: never */
	struct cmcld_job job[JOBS_MAX];
};

/* JSON to another node's cmcld; takes over the reference. */
int cmcld_jobs_post_peer(struct cmcld_jobs *jobs, u16 peer, json_t *object);

/* Tell the real-time thread that nobody waits for the job's request any more. */
void cmcld_job_cancel(struct cmcld_job *job);
/* Return: true: a lost session would hold up what it is about to ask for, and it has ended. */
bool cmcld_job_refuse_stalled(struct cmcld_job *job);

/* The answer to a question of cmcld_job_wait.c. */
void cmcld_jobs_step(struct cmcld_jobs *jobs, u64 question, u16 peer, const char *step);

const char *cmcld_jobs_node(const struct cmcld_jobs *jobs, u16 id);

#endif
