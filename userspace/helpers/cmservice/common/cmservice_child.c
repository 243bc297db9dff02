// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Actions and probes, one at a time. Unlike base/child.h this does not read their output:
 * a daemon that an agent starts inherits it, and must be able to write to the log for ever.
 */
#include "cmservice.h"

#include <assist/assist_progress.h>
#include <base/child_start.h>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <base/base_pidfd.h>

static volatile sig_atomic_t child, yielded;
static int cgroup_fd = -1;
static pid_t guarded;

static void terminate(int number)
{
	if (child > 0) {
		kill(-child, SIGKILL);
		waitpid(child, NULL, 0);
	}
	_exit(128 + number);
}

void service_child_init(void)
{
	signal(SIGTERM, terminate);
}

static void yield(int number)
{
	int saved = errno;

	if (child > 0 && !kill(-child, SIGPWR))
		yielded = true;
	errno = saved;
}

bool service_child_yield(bool on)
{
	bool before = yielded;

	yielded = false;
	signal(SIGWINCH, on ? yield : SIG_DFL);
	return before;
}

static bool poll_until(struct pollfd *ready, nfds_t count, u64 until_ns)
{
	for (;;) {
		u64 now_ns = base_clock_ns();
		u64 ms = until_ns > now_ns ? (until_ns - now_ns) / BASE_NS_PER_MS + 1 : 0;

		if (poll(ready, count, ms < INT32_MAX ? (int)ms : INT32_MAX) > 0)
			return true;
		if (!ms)
			return false;
	}
}

bool service_wait_either(int fd, int other, u64 until_ns)
{
	struct pollfd ready[] = { { fd, POLLIN, 0 }, { other, POLLIN, 0 } };

	return poll_until(ready, 2, until_ns);
}

bool service_wait_writable(int fd, u64 until_ns)
{
	return poll_until(&(struct pollfd){ fd, POLLOUT, 0 }, 1, until_ns);
}

bool service_wait(int fd, u64 until_ns)
{
	return service_wait_either(fd, -1, until_ns);
}

struct call {
	int (*function)(const void *arg);
	const void *arg;
};

static void term_mask(int how)
{
	sigset_t term;

	sigemptyset(&term);
	sigaddset(&term, SIGTERM);
	sigprocmask(how, &term, NULL);
}

static int call_run(const void *arg)
{
	const struct call *call = arg;

	term_mask(SIG_UNBLOCK);
	return call->function(call->arg);
}

/* SIGTERM is blocked until terminate() knows the child. Return: its ID, or -errno. */
static pid_t begin(int (*function)(const void *arg), const void *arg)
{
	int pidfd = -1;
	const struct child_setup setup = {
		.flags = CHILD_GROUP | (cgroup_fd < 0 ? 0 : CHILD_CGROUP),
		.cgroup_fd = cgroup_fd, .pidfd = &pidfd,
	};
	pid_t pid;

	/* Those that outlived SIGKILL for a while. */
	while (waitpid(-1, NULL, WNOHANG) > 0)
		;
	term_mask(SIG_BLOCK);
	pid = child_start(&setup, call_run, &(struct call){ function, arg });
	child = pid;
	term_mask(SIG_UNBLOCK);
	if (pidfd >= 0)
		close(pidfd);
	return pid;
}

static bool ends_in_time(int pidfd, u64 timeout_ns, const char *progress)
{
	u64 left_ns = timeout_ns;

	while (!service_wait(pidfd, timeout_ns ? base_clock_ns() + left_ns : SERVICE_NEVER)) {
		left_ns = progress ? assist_progress_left_ns(progress, timeout_ns) : 0;
		if (!left_ns)
			return false;
	}
	return true;
}

int service_child_finish(pid_t pid, u64 timeout_ns, const char *progress)
{
	int status = 0, err = 0, pidfd;

	if (pid < 0)
		return pid;
	child = pid;
	pidfd = pidfd_open(pid, 0);
	if (pidfd < 0)
		err = -errno;
	else if (!ends_in_time(pidfd, timeout_ns, progress))
		err = -ETIMEDOUT;
	if (err) {
		kill(-pid, SIGKILL);
		service_wait(pidfd, base_clock_ns() + BASE_NS_PER_S);
	}
	child = 0;
	waitpid(pid, &status, err ? WNOHANG : 0);
	if (pidfd >= 0)
		close(pidfd);
	return err ?: child_code(status);
}

int service_child_call(int (*function)(const void *arg), const void *arg, u64 timeout_ns)
{
	return service_child_finish(begin(function, arg), timeout_ns, NULL);
}

static int execute(const void *arg)
{
	const char *const *argv = arg;
	int err = child_become(argv[0], argv, NULL);

	dprintf(2, "%s cannot be executed: %s\n", argv[0], strerror(-err));
	return CHILD_CANNOT;
}

static void group_kill(int number)
{
	kill(0, SIGKILL);
}

/* Outside this process's cgroup the program would outlive it.  A guard in between ends it. */
static int guard(const void *arg)
{
	signal(SIGTERM, group_kill);
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (getppid() != guarded)
		return CHILD_CANNOT;
	return child_wait(child_start(&(struct child_setup){ 0 }, execute, arg));
}

int service_child_enter(const char *cgroup)
{
	if (cgroup_fd >= 0)
		close(cgroup_fd);
	guarded = getpid();
	cgroup_fd = cgroup ? open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
	return cgroup && cgroup_fd < 0 ? -errno : 0;
}

bool service_child_has_cgroup(void)
{
	return cgroup_fd >= 0;
}

struct program {
	const char *const *argv;
	const int *channel;
};

static int program_run(const void *arg)
{
	const struct program *program = arg;
	const int *ends = program->channel;

	if (ends && (close(ends[0]) || dup2(ends[1], ASSIST_HELPER_FD) < 0))
		return CHILD_CANNOT;
	return cgroup_fd < 0 ? execute(program->argv) : guard(program->argv);
}

pid_t service_child_spawn(const char *const *argv, const int *channel)
{
	return begin(program_run, &(struct program){ argv, channel });
}

int service_child_exec(const char *const *argv, u64 timeout_ns)
{
	return service_child_finish(service_child_spawn(argv, NULL), timeout_ns, NULL);
}
