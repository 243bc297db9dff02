// SPDX-License-Identifier: GPL-2.0-or-later
/* Sees the end of a migration's source QEMU, for which the paused guest waits. */
#include "cmservice_exit.h"
#include "cmservice.h"

#include <base/base_pidfd.h>

#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <unistd.h>

/* The flag of a thread that has left user space for good, in /proc/PID/stat. */
#define PF_EXITING	0x4
#define EXIT_POLL_NS	300000
#define EXIT_POLLS	300
#define LOG_PHRASE	": shutting down"
#define HANDOVER_MS	100

static bool is_exiting(const char *stat_path)
{
	unsigned int flags = 0;
	char *text;
	ssize_t length = base_file_read(stat_path, 4096, &text);
	bool parsed;

	if (length < 0)
		return length == -ENOENT || length == -ESRCH;
	parsed = sscanf(strrchr(text, ')') ?: "", ") %*c %*d %*d %*d %*d %*d %u", &flags) == 1;
	free(text);
	return parsed && flags & PF_EXITING;
}

static bool all_threads_exit(pid_t pid)
{
	char path[64];
	glob_t threads;
	size_t count = 0;
	bool all;

	base_str_print(path, sizeof(path), "/proc/%d/stat", pid);
	if (!is_exiting(path))
		return false;
	base_str_print(path, sizeof(path), "/proc/%d/task/*/stat", pid);
	if (glob(path, GLOB_NOSORT, NULL, &threads))
		return false;
	while (count < threads.gl_pathc && is_exiting(threads.gl_pathv[count]))
		count++;
	all = count == threads.gl_pathc;
	globfree(&threads);
	return all;
}

static void threads_schedule(pid_t pid, int policy)
{
	char pattern[64];
	glob_t threads;
	u64 thread;

	base_str_print(pattern, sizeof(pattern), "/proc/%d/task/*", pid);
	if (glob(pattern, GLOB_NOSORT, NULL, &threads))
		return;
	for (size_t i = 0; i < threads.gl_pathc; i++)
		if (!base_str_u64(strrchr(threads.gl_pathv[i], '/') + 1, 1, INT32_MAX, &thread))
			sched_setscheduler((pid_t)thread, policy, &(struct sched_param){ 0 });
	globfree(&threads);
}

static bool log_announces_end(int notices, int log)
{
	char text[4096];
	ssize_t length = read(notices, text, sizeof(text));

	while (length > 0 && (length = read(log, text, sizeof(text))) > 0)
		if (memmem(text, (size_t)length, LOG_PHRASE, strlen(LOG_PHRASE)))
			return true;
	return false;
}

/*
 * A pidfd reports an exit only after the kernel has freed the guest's memory.  So the threads are
 * polled for a moment when libvirt logs that it ends QEMU.  If that is missed, the pidfd remains.
 */
static void threads_await(pid_t pid, int pidfd, int notices, const char *path)
{
	const struct timespec interval = { .tv_nsec = EXIT_POLL_NS };
	struct pollfd fds[] = { { pidfd, POLLIN, 0 }, { notices, POLLIN, 0 } };
	int log = open(path, O_RDONLY | O_CLOEXEC), polls = 0;

	if (log >= 0 && lseek(log, 0, SEEK_END) >= 0)
		inotify_add_watch(notices, path, IN_MODIFY);
	while (!fds[0].revents && !all_threads_exit(pid)) {
		ppoll(fds, 2, polls-- > 0 ? &interval : NULL, NULL);
		if (fds[1].revents && log_announces_end(notices, log))
			polls = EXIT_POLLS;
	}
	if (log >= 0)
		close(log);
}

int service_exit_await(const char *pid, const char *log)
{
	int pidfd, notices;
	u64 number;

	if (base_str_u64(pid, 1, INT32_MAX, &number)) {
		fprintf(stderr, "cmservice: --await-exit: %s is not a process ID\n", pid);
		return 2;
	}
	pidfd = pidfd_open((pid_t)number, 0);
	if (pidfd < 0)
		return errno != ESRCH;
	notices = log ? inotify_init1(IN_CLOEXEC | IN_NONBLOCK) : -1;
	if (notices >= 0)
		threads_await((pid_t)number, pidfd, notices, log);
	else
		service_wait(pidfd, SERVICE_NEVER);
	/* The handover goes before the freeing of the memory, and before this process's end. */
	if (!service_wait(pidfd, 0))
		threads_schedule((pid_t)number, SCHED_IDLE);
	signal(SIGPIPE, SIG_IGN);
	dprintf(STDOUT_FILENO, "exited\n");
	poll(NULL, 0, HANDOVER_MS);
	if (!service_wait(pidfd, 0))
		threads_schedule((pid_t)number, SCHED_OTHER);
	if (notices >= 0)
		close(notices);
	close(pidfd);
	return 0;
}
