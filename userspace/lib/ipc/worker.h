/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A daemon that carries out local requests, each in a job (ipc_job.h).  Its event loop waits
 * for nothing.
 */
#ifndef TOCSIN_WORKER_H
#define TOCSIN_WORKER_H

#include "ipc_job.h"

struct worker {
	sd_event *event;
	struct ipc_server *server;
	struct ipc_jobs *jobs;
};

/**
 * struct worker_config
 * @run, @socket: directory, which is made if need be, and name of the socket; anybody may
 *	connect
 * @ops: requests; their handlers get @arg
 * @begin: with the loop and the jobs there, before the first request; 0 or -errno
 */
struct worker_config {
	const char *run;
	const char *socket;
	const struct ipc_op *ops;
	int (*begin)(void *arg);
	void *arg;
};

/**
 * worker_run - serve until SIGTERM
 * Work under way is cut off at the end: the next daemon finds it.
 * @worker: filled in before @begin is called
 * Return: 0 or -errno, logged.
 */
int worker_run(struct worker *worker, const struct worker_config *config);

#endif
