// SPDX-License-Identifier: GPL-2.0-or-later
#include "child.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "child_left.h"

/* What SIGKILL needs on a machine under load. */
#define KILL_NS		(2 * BASE_NS_PER_S)

extern char **environ;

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

static int reap(pid_t pid)
{
	int status;

	while (waitpid(pid, &status, 0) < 0)
		if (errno != EINTR)
			return -errno;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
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
	code = reap(child->pid);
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

/* As the caller never was: no blocked or ignored signals, none of its sockets. */
static void prepare(const struct ends *ends, pid_t parent)
{
	struct sigaction plain = { .sa_handler = SIG_DFL };
	sigset_t none;
	int null;

	/* Nobody would read back what it did: it ends with the thread that waits for it. */
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() != parent)
		_exit(CHILD_CANNOT);
	setpgid(0, 0);
	for (int i = 1; i < NSIG; i++)
		sigaction(i, &plain, NULL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	null = open("/dev/null", O_RDONLY);
	if (null < 0 || dup2(null, STDIN_FILENO) < 0 || dup2(ends->err_fd, STDERR_FILENO) < 0 ||
	    dup2(ends->out_fd, STDOUT_FILENO) < 0 || close_range(3, ~0U, 0) < 0)
		_exit(CHILD_CANNOT);
}

static void become(const struct start *start)
{
	static const char cannot[] = "it cannot be executed: is it installed?";

	base_files_restore(0);
	execvpe(start->argv[0], (char *const *)start->argv,
		start->env ? (char *const *)start->env : environ);
	if (write(STDERR_FILENO, cannot, sizeof(cannot) - 1) < 0)
		_exit(CHILD_CANNOT);
}

/*
 * A program is started as posix_spawn() does it, with the caller's memory and its thread
 * stopped meanwhile, which has no way to end the child with that thread.  A function needs
 * a copy.
 */
static int copy(const struct start *start, const struct ends *ends, pid_t *pid)
{
	pid_t parent = getpid();
	sigset_t all, old;

	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &old);
	*pid = start->function ? fork() : vfork();
	if (*pid) {
		int err = *pid < 0 ? -errno : 0;

		pthread_sigmask(SIG_SETMASK, &old, NULL);
		return err;
	}
	prepare(ends, parent);
	if (start->function)
		_exit(start->function(start->arg, STDOUT_FILENO));
	become(start);
	_exit(CHILD_CANNOT);
}

static int run_it(struct child_run *run, const struct start *start)
{
	struct child child;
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
