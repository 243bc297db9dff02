/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The scribe is a process that touches the logs on behalf of the daemon. If a log's disk hangs, the
 * scribe hangs with it, and the daemon goes on without the logs of that directory.
 */
#ifndef CMSRVASSISTD_SCRIBE_H
#define CMSRVASSISTD_SCRIBE_H

#include <assist/assist.h>

#include <sys/types.h>
#include <time.h>

#define ASSISTD_SCRIBE_ANSWER_MAX	(32 * 1024)

/**
 * struct assistd_scribe_task
 * @work: runs in the scribe, which knows nothing but the task. It returns how many bytes it has put
 *	into @answer, or -errno.
 * @log: the file that the work is for
 * @room: of the answer, at most ASSISTD_SCRIBE_ANSWER_MAX
 * @since, @text: for @work
 */
struct assistd_scribe_task {
	ssize_t (*work)(const struct assistd_scribe_task *task, char *answer);
	char log[ASSIST_PATH_MAX + 1];
	size_t room;
	time_t since;
	char text[CONF_TEXT_MAX];
};

/**
 * assistd_scribe_call - have @task done for @log, and wait a few seconds for that
 * Return: that of the work; -ETIMEDOUT: it hangs, or earlier work in this directory still does.
 */
ssize_t assistd_scribe_call(const char *log, struct assistd_scribe_task *task, char *answer);

#endif
