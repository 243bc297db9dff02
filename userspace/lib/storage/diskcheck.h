/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * diskcheck: checks of storage that may hang, each in a process of its own.  No call waits.
 *
 * A check has a key.  While a process runs for a key, no second one is started, so a dead disk
 * costs one process.  The caller repeats its calls until they give a result: when diskcheck_fd()
 * is readable, and from time to time for the deadline.
 *
 * Context: a program with one thread; checks run in a copy of it.
 */
#ifndef TOCSIN_DISKCHECK_H
#define TOCSIN_DISKCHECK_H

#include <base/base.h>

#define DISKCHECK_WHY_MAX	160

/* From the best to the worst. */
enum diskcheck_state {
	DISKCHECK_OK,
	DISKCHECK_PENDING,	/* no result yet */
	DISKCHECK_SILENT,	/* none within the timeout */
	DISKCHECK_FAILED,
};

/* @code: exit code of the check, not 0 if it FAILED; @why: what it wrote, in printable ASCII */
struct diskcheck_result {
	enum diskcheck_state state;
	int code;
	char why[DISKCHECK_WHY_MAX];
};

struct diskcheck;

/*
 * A result counts for a round if its check ended at @since_ns or later.
 * @latency_ms: NULL, or raised to the latency of each disk that is checked
 * @gate_ms: with @latency_ms, the same for disks whose writes the gate waits for; at least 1 then
 */
struct diskcheck_round {
	struct diskcheck *checks;
	u64 since_ns;
	u64 timeout_ns;
	u32 *latency_ms, *gate_ms;
};

/* @sys, @dev: "/sys" and "/dev"; they are not copied.  Return: NULL with errno. */
struct diskcheck *diskcheck_create(const char *sys, const char *dev);
void diskcheck_destroy(struct diskcheck *checks);

/* Readable when a check has ended; diskcheck_collect() takes the results. */
int diskcheck_fd(const struct diskcheck *checks);
void diskcheck_collect(struct diskcheck *checks);

/* Kills the checks whose keys begin with @prefix, and drops their results. */
void diskcheck_cancel(struct diskcheck *checks, const char *prefix);

/**
 * diskcheck_call - the result of a check; starts it if the round has none
 * @function: runs in the new process, may write a text to @fd, and returns the exit code
 * A check that cannot be started, or is killed, stays PENDING until the next round.
 */
struct diskcheck_result diskcheck_call(const struct diskcheck_round *round, const char *key,
				       int (*function)(const void *arg, int fd), const void *arg);

/**
 * diskcheck_device - can the disks of a block device be read?
 * Volumes of LVM, LUKS and MD are never opened; the disks below them are read directly.  A mirror
 * or RAID needs one leg that answers.  A disk that completes other requests is not silent, nor
 * is a multipath map with a path that answers.  @why names the disk.
 */
struct diskcheck_result diskcheck_device(const struct diskcheck_round *round, dev_t device);

#endif
