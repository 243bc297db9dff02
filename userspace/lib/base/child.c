// SPDX-License-Identifier: GPL-2.0-or-later
#include "child.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "child_left.h"
#include "base_pidfd.h"

/* What SIGKILL needs on a machine under load. */
#define KILL_NS		(2 * BASE_NS_PER_S)

/* The parent's ends of two pipes, and the process. */
struct child {
	pid_t pid;
	int pid_fd;
	int out_fd;
	int err_fd;
};

/* The child's ends. */
struct ends {
	int out_fd;
	int err_fd;
};

static int pipes_make(struct child *child, struct ends *ends)
{
	int out[2], err[2];

	if (pipe2(out, O_CLOEXEC) < 0)
		return -errno;
	if (pipe2(err, O_CLOEXEC) < 0) {
		int error = -errno;

		close(out[0]);
		close(out[1]);
		return error;
	}
	fcntl(out[0], F_SETFL, O_NONBLOCK);
	fcntl(err[0], F_SETFL, O_NONBLOCK);
	child->out_fd = out[0];
	child->err_fd = err[0];
	ends->out_fd = out[1];
	ends->err_fd = err[1];
	return 0;
}

/* ---- what it writes ---- */

static int out_take(struct child_run *run, int fd)
{
	char piece[4096];
	ssize_t got;

	while ((got = read(fd, piece, sizeof(piece))) > 0) {
		size_t room = run->output_max - run->output_size;
		char *more;

		if ((size_t)got > room && !run->joined)
			return -EFBIG;
		if ((size_t)got > room)
			got = (ssize_t)room;
		more = realloc(run->output, run->output_size + (size_t)got + 1);
		if (!more)
			return -ENOMEM;
		run->output = more;
		memcpy(more + run->output_size, piece, (size_t)got);
		run->output_size += (size_t)got;
		more[run->output_size] = '\0';
	}
	return 0;
}

/* Keeps the beginning; lines are joined. */
static void said_take(struct child_run *run, int fd)
{
	size_t used = strlen(run->said);
	char piece[256];
	ssize_t got;

	while ((got = read(fd, piece, sizeof(piece))) > 0) {
		for (ssize_t i = 0; i < got && used < CHILD_SAID_MAX - 1; i++) {
			bool space = (unsigned char)piece[i] <= ' ';

			if (space && (!used || run->said[used - 1] == ' '))
				continue;
			run->said[used++] = space ? ' ' : piece[i];
		}
	}
	run->said[used] = '\0';
}

/* ---- following it ---- */

static int until_ms(u64 end_ns)
{
	u64 now_ns = base_clock_ns();

	if (now_ns >= end_ns)
		return 0;
	if (end_ns - now_ns > 60 * BASE_NS_PER_S)
		return 60000;
	return (int)((end_ns - now_ns) / BASE_NS_PER_MS) + 1;
}

/* Return: 0: it has ended; -ETIMEDOUT; -EFBIG; -ENOMEM. */
static int follow(struct child_run *run, const struct child *child, u64 end_ns)
{
	struct pollfd fds[3] = {
		{ .fd = child->pid_fd, .events = POLLIN },
		{ .fd = child->out_fd, .events = POLLIN },
		{ .fd = child->err_fd, .events = POLLIN },
	};
	int err = 0;

	for (;;) {
		int ready = poll(fds, 3, until_ms(end_ns));

		if (ready < 0 && errno != EINTR)
			return -errno;
		if (fds[1].revents)
			err = out_take(run, child->out_fd);
		if (fds[2].revents)
			said_take(run, child->err_fd);
		if (err || fds[0].revents)
			return err;
		/* Closed before its end. */
		for (int i = 1; i < 3; i++)
			if (fds[i].revents & POLLHUP)
				fds[i].fd = -1;
		if (!ready && !until_ms(end_ns))
			return -ETIMEDOUT;
	}
}

static int end(struct child_run *run, struct child *child)
{
	int err = follow(run, child, base_clock_ns() + run->timeout_ns);
	struct pollfd ended = { .fd = child->pid_fd, .events = POLLIN };
	int code;

	if (err) {
		/* What it has started itself, too. */
		kill(-child->pid, SIGKILL);
		kill(child->pid, SIGKILL);
		if (poll(&ended, 1, (int)(KILL_NS / BASE_NS_PER_MS)) <= 0) {
			child_left_add(child->pid, run->what);
			return err;
		}
	}
	code = child_wait(child->pid);
	said_take(run, child->err_fd);
	if (!err)
		err = out_take(run, child->out_fd);
	return err ? err : code;
}

/* Either of the two ways to start it. */
struct start {
	const char *const *argv;
	const char *const *env;
	int (*function)(void *arg, int fd);
	void *arg;
};

/* In the child. */
static int work(const void *arg)
{
	static const char cannot[] = "it cannot be executed: is it installed?";
	const struct start *start = arg;

	if (start->function)
		return start->function(start->arg, STDOUT_FILENO);
	base_files_restore(0);
	child_become(start->argv[0], start->argv, start->env);
	if (write(STDERR_FILENO, cannot, sizeof(cannot) - 1) < 0)
		_exit(CHILD_CANNOT);
	return CHILD_CANNOT;
}

/*
 * The child ends with the thread that waits for it, because nobody else would read its result.
 * A program needs no copy of the caller's memory; a function does.
 */
static int copy(const struct start *start, const struct ends *ends, pid_t *pid)
{
	const struct child_setup setup = {
		.flags = CHILD_SIGNALS | CHILD_GROUP | CHILD_BOUND |
			 (start->function ? 0 : CHILD_SHARED),
		.fd_count = 3, .fd = { CHILD_DEV_NULL, ends->out_fd, ends->err_fd },
	};

	*pid = child_start(&setup, work, start);
	return *pid < 0 ? *pid : 0;
}

static int run_it(struct child_run *run, const struct start *start)
{
	struct child child = { 0 };
	struct ends ends = { -1, -1 };
	int code;

	run->output = NULL;
	run->output_size = 0;
	run->said[0] = '\0';
	if (child_left_has(run->what))
		return -EBUSY;
	code = pipes_make(&child, &ends);
	if (code)
		return code;
	code = copy(start, &(struct ends){ ends.out_fd, run->joined ? ends.out_fd : ends.err_fd },
		    &child.pid);
	close(ends.out_fd);
	close(ends.err_fd);
	if (code)
		goto err_close;
	child.pid_fd = pidfd_open(child.pid, 0);
	if (child.pid_fd < 0) {
		code = -errno;
		kill(child.pid, SIGKILL);
		child_left_add(child.pid, NULL);
		goto err_close;
	}
	code = end(run, &child);
	base_str_trim(run->said);
	close(child.pid_fd);
err_close:
	close(child.out_fd);
	close(child.err_fd);
	return code;
}

int child_exec(struct child_run *run, const char *const *argv, const char *const *env)
{
	return run_it(run, &(struct start){ .argv = argv, .env = env });
}

int child_call(struct child_run *run, int (*function)(void *arg, int fd), void *arg)
{
	return run_it(run, &(struct start){ .function = function, .arg = arg });
}
