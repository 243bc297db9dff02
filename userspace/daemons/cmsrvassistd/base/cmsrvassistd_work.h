/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For the processes of jobs (cmsrvassistd_job.h). */
#ifndef CMSRVASSISTD_WORK_H
#define CMSRVASSISTD_WORK_H

#include "cmsrvassistd_job.h"

/* One line: into the package's log, and to whoever waits for the package. */
void assistd_work_say(int fd, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Run a command, looked for in ASSIST_PATH, with the package's log for its output. Return:
 * its exit code, 128 + signal, or 127. */
int assistd_work_command(char *const *argv);
void assistd_work_pause(void);
/* Has a file system, or another exclusive user, got this block device? */
bool assistd_work_claimed(const char *device);

/* A block device's requests: completed of all kinds, completed writes, and not completed. */
struct assistd_requests {
	u64 completed;
	u64 written;
	u64 pending;
};

/* @directory: the device's, in sysfs. All 0 if it is gone. */
struct assistd_requests assistd_work_requests(const char *directory);
/* Ask a daemon by its socket until it answers; it may be starting. Return: assistd_exit. */
int assistd_work_ask(const char *path, const char *op, json_t *args, const char *about, int fd);

#endif
