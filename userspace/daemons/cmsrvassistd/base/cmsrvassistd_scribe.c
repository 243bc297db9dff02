// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_scribe.h"

#include <base/base.h>
#include <base/base_log.h>
#include <base/child_start.h>

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

/* A disk that is merely busy should not cost a start its output. */
#define PATIENCE_MS	3000

/* @log: that of its last task */
struct scribe {
	struct scribe *next;
	pid_t pid;
	int socket;
	char log[ASSIST_PATH_MAX + 1];
};

static struct {
	ssize_t result;
	char answer[ASSISTD_SCRIBE_ANSWER_MAX];
} reply;

/* @hanging: a list, with one for each directory that hangs */
static struct scribe *idle, *hanging;

/* ---- in the scribe; it ends when the daemon closes its socket ---- */

static int serve(const void *unused)
{
	struct assistd_scribe_task task;

	prctl(PR_SET_NAME, "cmscribe");
	while (recv(STDIN_FILENO, &task, sizeof(task), 0) == sizeof(task)) {
		reply.result = task.work(&task, reply.answer);
		send(STDIN_FILENO, &reply,
		     sizeof(reply.result) + (size_t)(reply.result > 0 ? reply.result : 0),
		     MSG_NOSIGNAL);
	}
	return 0;
}

/* ---- in the daemon ---- */

static struct scribe *scribe_start(void)
{
	struct child_setup setup = { .flags = CHILD_SIGNALS | CHILD_BOUND, .fd_count = 1 };
	struct scribe *scribe = calloc(1, sizeof(*scribe));
	int pair[2];

	if (!scribe || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair))
		goto err_free;
	setup.fd[STDIN_FILENO] = pair[1];
	scribe->pid = child_start(&setup, serve, NULL);
	scribe->socket = pair[0];
	close(pair[1]);
	if (scribe->pid > 0)
		return scribe;
	close(pair[0]);
err_free:
	free(scribe);
	return NULL;
}

/* Only for one that has answered or died, so that the wait is short. */
static void scribe_end(struct scribe *scribe)
{
	kill(scribe->pid, SIGKILL);
	child_wait(scribe->pid);
	close(scribe->socket);
	free(scribe);
}

static bool has_answered(const struct scribe *scribe, int wait_ms)
{
	struct pollfd answer = { .fd = scribe->socket, .events = POLLIN };
	int count;

	do
		count = poll(&answer, 1, wait_ms);
	while (count < 0 && errno == EINTR);
	return count > 0;
}

static bool is_beside(const char *log, const char *other)
{
	size_t length = (size_t)(strrchr(log, '/') - log) + 1;

	return !strncmp(log, other, length) && !strchr(other + length, '/');
}

static bool directory_hangs(const char *log)
{
	for (struct scribe **link = &hanging; *link; ) {
		struct scribe *scribe = *link;

		if (has_answered(scribe, 0)) {
			base_log(BASE_LOG_NOTICE, "log %s answers again", scribe->log);
			*link = scribe->next;
			scribe_end(scribe);
		} else if (is_beside(log, scribe->log)) {
			return true;
		} else {
			link = &scribe->next;
		}
	}
	return false;
}

static void idle_hangs(const char *log)
{
	base_log(BASE_LOG_ERROR, "log %s hangs; until it answers, the output of new scripts and "
		 "services to its directory is lost", log);
	base_str_print(idle->log, sizeof(idle->log), "%s", log);
	idle->next = hanging;
	hanging = idle;
	idle = NULL;
}

ssize_t assistd_scribe_call(const char *log, struct assistd_scribe_task *task, char *answer)
{
	core_assert(task->room <= sizeof(reply.answer) && log[0] == '/');
	base_str_print(task->log, sizeof(task->log), "%s", log);
	if (directory_hangs(log))
		return -ETIMEDOUT;
	idle = idle ?: scribe_start();
	if (idle && send(idle->socket, task, sizeof(*task), MSG_NOSIGNAL) > 0) {
		if (!has_answered(idle, PATIENCE_MS)) {
			idle_hangs(log);
			return -ETIMEDOUT;
		}
		if (recv(idle->socket, &reply, sizeof(reply), 0) > 0) {
			if (reply.result > 0)
				memcpy(answer, reply.answer, (size_t)reply.result);
			return reply.result;
		}
	}
	/* It was killed, or no new one can be started. That is no reason to lose a line. */
	if (idle)
		scribe_end(idle);
	idle = NULL;
	return task->work(task, answer);
}
