/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef DISKCHECK_PRIVATE_H
#define DISKCHECK_PRIVATE_H

#include "diskcheck.h"
#include "latency.h"

/**
 * struct diskcheck_job - the check of one key
 * @pid: 0: it does not run, and @result is of @ended_ns
 * @alive_ns: when it began, or its disk last completed a request; @completed: their number then
 */
struct diskcheck_job {
	struct diskcheck_job *next;
	pid_t pid;
	int pid_fd;
	int text_fd;
	bool cancelled;
	u64 alive_ns;
	u64 completed;
	u64 ended_ns;
	struct latency latency;
	struct diskcheck_result result;
	char key[];
};

struct diskcheck {
	const char *sys;
	const char *dev;
	int epoll_fd;
	struct diskcheck_job *jobs;
};

/* Return: the job of @key or NULL. */
struct diskcheck_job *diskcheck_find(const struct diskcheck *checks, const char *key);

#endif
