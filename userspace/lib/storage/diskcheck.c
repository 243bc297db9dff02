// SPDX-License-Identifier: GPL-2.0-or-later
/* The processes of the checks. */
#include "diskcheck_private.h"

#include <base/base_utf8.h>
#include <base/base_libc.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <base/base_pidfd.h>

/* Results that nobody has renewed for so long are of disks that are no longer used. */
#define KEEP_NS		(7200 * BASE_NS_PER_S)
#define TEXT_FD		3

struct diskcheck *diskcheck_create(const char *sys, const char *dev)
{
	struct diskcheck *checks = malloc(sizeof(*checks));

	if (!checks)
		return NULL;
	*checks = (struct diskcheck){ sys, dev, epoll_create1(EPOLL_CLOEXEC), NULL };
	if (checks->epoll_fd >= 0)
		return checks;
	free(checks);
	return NULL;
}

int diskcheck_fd(const struct diskcheck *checks)
{
	return checks->epoll_fd;
}

/* Other children may still have a copy of the pidfd, so closing it does not end its events. */
static void job_close(const struct diskcheck *checks, struct diskcheck_job *job)
{
	epoll_ctl(checks->epoll_fd, EPOLL_CTL_DEL, job->pid_fd, NULL);
	close(job->pid_fd);
	close(job->text_fd);
	job->pid = 0;
}

void diskcheck_destroy(struct diskcheck *checks)
{
	diskcheck_cancel(checks, "");
	while (checks->jobs) {
		struct diskcheck_job *job = checks->jobs;

		checks->jobs = job->next;
		if (job->pid)
			job_close(checks, job);
		free(job);
	}
	close(checks->epoll_fd);
	free(checks);
}

static void text_take(struct diskcheck_job *job)
{
	char *why = job->result.why;
	ssize_t length = read(job->text_fd, why, DISKCHECK_WHY_MAX - 1);

	why[length < 0 ? 0 : length] = '\0';
	for (char *at = base_utf8_line(why); (at = strchr(at, '"')); )
		*at = '?';
}

static void job_reap(const struct diskcheck *checks, struct diskcheck_job *job)
{
	int status;
	pid_t pid = waitpid(job->pid, &status, WNOHANG);

	if (!pid)
		return;
	if (pid > 0 && WIFEXITED(status) && !job->cancelled) {
		job->result.code = WEXITSTATUS(status);
		job->result.state = job->result.code ? DISKCHECK_FAILED : DISKCHECK_OK;
		text_take(job);
	}
	job->ended_ns = job->cancelled ? 0 : base_clock_ns();
	job_close(checks, job);
}

void diskcheck_collect(struct diskcheck *checks)
{
	u64 now_ns = base_clock_ns();

	for (struct diskcheck_job **link = &checks->jobs, *job; (job = *link); ) {
		if (job->pid)
			job_reap(checks, job);
		if (job->pid || (job->ended_ns && job->ended_ns + KEEP_NS > now_ns)) {
			link = &job->next;
			continue;
		}
		*link = job->next;
		free(job);
	}
}

void diskcheck_cancel(struct diskcheck *checks, const char *prefix)
{
	for (struct diskcheck_job *job = checks->jobs; job; job = job->next) {
		if (strncmp(job->key, prefix, strlen(prefix)))
			continue;
		job->cancelled = true;
		job->ended_ns = 0;
		if (job->pid)
			kill(job->pid, SIGKILL);
	}
}

struct diskcheck_job *diskcheck_find(const struct diskcheck *checks, const char *key)
{
	struct diskcheck_job *job = checks->jobs;

	while (job && strcmp(job->key, key))
		job = job->next;
	return job;
}

static struct diskcheck_job *job_add(struct diskcheck *checks, const char *key)
{
	struct diskcheck_job *job = calloc(1, sizeof(*job) + strlen(key) + 1);

	if (!job)
		return NULL;
	memcpy(job->key, key, strlen(key));
	job->next = checks->jobs;
	checks->jobs = job;
	return job;
}

/* A process that hangs must not keep its parent's sockets, pipes and log open. */
static void child_prepare(pid_t parent, int fd)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_NAME, "cmdiskcheck");
	if (getppid() != parent || dup2(fd, TEXT_FD) < 0)
		raise(SIGKILL);
	close_range(0, TEXT_FD - 1, 0);
	close_range(TEXT_FD + 1, ~0U, 0);
}

static void job_start(struct diskcheck *checks, struct diskcheck_job *job,
		      int (*function)(const void *arg, int fd), const void *arg)
{
	struct epoll_event event = { .events = EPOLLIN };
	pid_t parent = getpid(), pid;
	int ends[2];

	job->result = (struct diskcheck_result){ .state = DISKCHECK_PENDING };
	job->cancelled = false;
	job->completed = 0;
	job->alive_ns = job->ended_ns = base_clock_ns();
	if (pipe2(ends, O_CLOEXEC | O_NONBLOCK))
		return;
	pid = fork();
	if (!pid) {
		child_prepare(parent, ends[1]);
		_exit(function(arg, TEXT_FD));
	}
	close(ends[1]);
	if (pid < 0) {
		close(ends[0]);
		return;
	}
	job->pid = pid;
	job->text_fd = ends[0];
	/* If this fails, the caller's next round collects the result. */
	job->pid_fd = pidfd_open(pid, 0);
	epoll_ctl(checks->epoll_fd, EPOLL_CTL_ADD, job->pid_fd, &event);
}

struct diskcheck_result diskcheck_call(const struct diskcheck_round *round, const char *key,
				       int (*function)(const void *arg, int fd), const void *arg)
{
	struct diskcheck_job *job = diskcheck_find(round->checks, key) ?:
				    job_add(round->checks, key);
	struct diskcheck_result result = { .state = DISKCHECK_PENDING };

	if (!job)
		return result;
	if (!job->pid && job->ended_ns < round->since_ns)
		job_start(round->checks, job, function, arg);
	if (!job->pid)
		return job->result;
	if (base_clock_ns() - job->alive_ns >= round->timeout_ns) {
		result.state = DISKCHECK_SILENT;
		base_str_print(result.why, sizeof(result.why), "has not answered for %.0f s",
			       (double)round->timeout_ns / BASE_NS_PER_S);
	}
	return result;
}
