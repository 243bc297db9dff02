/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Requests of a local server that take their time: each is carried out in a thread of its
 * own, and answered from the server's loop.  While it runs, its client hears every ten
 * seconds what it waits for.
 */
#ifndef TOCSIN_IPC_JOB_H
#define TOCSIN_IPC_JOB_H

#include "ipc.h"

#define IPC_JOB_TEXT_MAX	768
#define IPC_JOBS_MAX		64

struct ipc_jobs;

/**
 * struct ipc_job - one piece of work
 * @jobs, @request: set by ipc_job_start(); no request: work of the daemon's own
 * @args: the job's own copy, an object
 * @arg: the daemon's
 * @data, @size: bytes handed over at the start, freed at the end; NULL: none
 * @run: in the thread; sets @result, or calls ipc_job_fail()
 * @done: in the loop, before the answer; may be NULL
 */
struct ipc_job {
	struct ipc_jobs *jobs;
	struct ipc_request *request;
	json_t *args;
	void *arg;
	u8 *data;
	size_t size;
	void (*run)(struct ipc_job *job);
	void (*done)(struct ipc_job *job);
	json_t *result;
	int error;
	char text[IPC_JOB_TEXT_MAX];
	/* Its own. */
	struct ipc_job *next;
	char waits[IPC_JOB_TEXT_MAX];
};

/* Return: 0 or -errno. There is no end: jobs last as long as the process. */
int ipc_jobs_create(sd_event *event, struct ipc_jobs **jobs);

/* In the loop. */
unsigned int ipc_jobs_running(const struct ipc_jobs *jobs);

/**
 * ipc_job_start - begin a copy of @template; in the loop
 * Of it args, arg, data, request, run and done are used; args are copied, data and request
 * taken over in any case: on failure the request has got its error.
 * Return: 0; -EBUSY: too many run; -ENOMEM.
 */
int ipc_job_start(struct ipc_jobs *jobs, const struct ipc_job *template);

/* From the thread: what the client is told now, and again until the next one. */
void ipc_job_progress(struct ipc_job *job, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* From the thread. Return: @error, negative. */
int ipc_job_fail(struct ipc_job *job, int error, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

#endif
