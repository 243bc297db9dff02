/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Starting a process and executing a program. No other file calls exec or posix_spawn().
 *
 * The caller follows the process itself. child.h adds a timeout and collects the output.
 */
#ifndef TOCSIN_CHILD_START_H
#define TOCSIN_CHILD_START_H

#include "base.h"

/* Exit code of a child that could not be set up or executed, as in a shell. */
#define CHILD_CANNOT		127
/* In child_setup.fd: /dev/null, for reading. */
#define CHILD_DEV_NULL		(-1)
#define CHILD_FDS_MAX		4

/* Without any of these a child inherits what it would from fork(). */
enum child_flag {
	CHILD_SIGNALS	= 0x01,		/* no signal is caught, ignored or blocked */
	CHILD_GROUP	= 0x02,		/* it leads a process group when child_start() returns */
	CHILD_SESSION	= 0x04,		/* it starts a session; not with CHILD_GROUP */
	CHILD_BOUND	= 0x08,		/* it is killed when the calling thread ends */
	/*
	 * vfork(): the calling thread waits until the child executes a program or ends, and the
	 * function runs in the caller's memory. It implies CHILD_SIGNALS, because a handler
	 * would run there, too. Not with CHILD_CGROUP.
	 */
	CHILD_SHARED	= 0x10,
	/* It is created inside a cgroup, with clone3(). Only for a caller without threads. */
	CHILD_CGROUP	= 0x20,
};

/**
 * struct child_setup
 * @flags: enum child_flag, or-ed
 * @fd_count: 0: it inherits all descriptors; else it has only @fd_count
 * @fd: those that become its descriptors 0, 1, ..., in that order: @fd[i] must not be below i,
 *	unless it repeats an earlier entry that keeps its number
 * @cgroup_fd: with CHILD_CGROUP, the cgroup's directory
 * @pidfd: with CHILD_CGROUP, set to a pidfd of the child, which the caller closes
 */
struct child_setup {
	unsigned int flags;
	int fd_count;
	int fd[CHILD_FDS_MAX];
	int cgroup_fd;
	int *pidfd;
};

/**
 * child_start - call @function in a new process; its value is the exit code
 * If the setup fails, the process exits with CHILD_CANNOT. If the caller has threads, @function
 * may only make system calls.
 * Return: the process ID, or -errno.
 */
pid_t child_start(const struct child_setup *setup, int (*function)(const void *arg),
		  const void *arg);

/**
 * child_become - replace this process with a program
 * @file: without a slash it is searched in this process's PATH, not in that of @env. A script
 *	without "#!" is run by /bin/sh.
 * @env: NULL: the environment of this process
 * Return: only on failure, -errno.
 */
int child_become(const char *file, const char *const *argv, const char *const *env);

/* Return: the exit code in a status of waitpid(), or 128 + the signal. */
int child_code(int status);

/* Waits for the end of a child. Return: as child_code(), or -errno. */
int child_wait(pid_t pid);

#endif
