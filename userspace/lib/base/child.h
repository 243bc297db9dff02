/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * child: work that may hang in the kernel, each piece in a process of its own.
 *
 * A process that waits for a dead disk survives SIGKILL.  It is given up then: its
 * caller goes on, and it is reaped whenever it ends.  Until then nothing new is begun
 * for the same thing, which would only hang beside it.  All end with this program.
 *
 * Context: any thread that may wait; several at a time.
 */
#ifndef TOCSIN_CHILD_H
#define TOCSIN_CHILD_H

#include "child_start.h"

#define CHILD_SAID_MAX		512
#define CHILD_WHAT_MAX		128
/* Processes given up that have not ended; then nothing is begun any more. */
#define CHILD_LEFT_MAX		64

/**
 * struct child_run - one process
 * @what: for whom it works (a device, a volume group); "" or NULL: nobody special
 * @timeout_ns: then it is killed, and given up if that does not help
 * @output_max: longest output taken, bytes; more of it is -EFBIG
 * @joined: its standard error belongs to the output, too, and of more than fits the beginning
 *	is kept
 * @output: set to what it wrote to its standard output, allocated, with a NUL at its
 *	end; the caller frees it in any case
 * @said: the beginning of what it wrote to its standard error, in one line
 */
struct child_run {
	const char *what;
	u64 timeout_ns;
	size_t output_max;
	bool joined;
	char *output;
	size_t output_size;
	char said[CHILD_SAID_MAX];
};

/**
 * child_exec - run a program; no shell, standard input is /dev/null
 * @argv, @env: ended by NULL; argv[0] is searched in this program's PATH; env NULL: the
 *	environment of this program
 * Return: its exit code, CHILD_CANNOT: it cannot be executed; 128 + signal; -ETIMEDOUT: killed or
 * given up; -EBUSY: one before it for the same thing hangs still, or too many do; -errno:
 * it did not start.
 */
int child_exec(struct child_run *run, const char *const *argv, const char *const *env);

/**
 * child_call - run a function of this program
 * It is called in a copy of a process with threads: it may make system calls, and write
 * to @fd what becomes the output, and nothing else; no allocation, no log.  Its value is
 * the exit code.
 * Return: as child_exec().
 */
int child_call(struct child_run *run, int (*function)(void *arg, int fd), void *arg);

/* Reap those that have ended at last. Return: how many hang still. */
unsigned int child_left(void);

#endif
