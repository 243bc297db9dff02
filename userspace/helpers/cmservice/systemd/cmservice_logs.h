/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the log files of an application have gained since its unit was started.  The files are found
 * by the unit's name: NAME.log, and those in the directory NAME.  For redis-server.service the
 * directory redis counts, too.  Both functions read from a disk, so call them in a child.
 */
#ifndef CMSERVICE_LOGS_H
#define CMSERVICE_LOGS_H

#include <base/base.h>

#include <limits.h>
#include <sys/types.h>

#define SERVICE_LOGS_MAX	64

/* @complete: a file that is not listed did not exist */
struct service_logs {
	char name[NAME_MAX + 1];
	bool complete;
	unsigned int count;
	struct service_log_mark {
		dev_t device;
		ino_t inode;
		off_t size;
	} mark[SERVICE_LOGS_MAX];
};

typedef void (*service_logs_visitor)(const char *path, const char *line, const void *arg);

/* Note where the logs of @unit below the directory @root end now. */
void service_logs_mark(struct service_logs *logs, const char *root, const char *unit);
/* Visit the last new lines of a few files.  No link is followed, neither symbolic nor hard. */
void service_logs_read(const struct service_logs *logs, const char *root,
		       service_logs_visitor visit, const void *arg);

#endif
