// SPDX-License-Identifier: GPL-2.0-or-later
/* Starts the child, and asks it once. */
#include "lock_private.h"

#include <poll.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <base/child_start.h>

#define CHILD_NAME	"cmdisklockd"
#define PATIENCE_S	10

void lock_main(int argc, char **argv)
{
	if (argc != 1 || strcmp(argv[0], CHILD_NAME))
		return;
	prctl(PR_SET_NAME, CHILD_NAME);
	/* cmcld's child has its priority, and must also work when memory is short. */
	if (sched_getscheduler(0) != SCHED_OTHER)
		mlockall(MCL_CURRENT | MCL_FUTURE);
	exit(lock_serve(STDIN_FILENO));
}

static int become(const void *arg)
{
	child_become("/proc/self/exe", (const char *const[]){ CHILD_NAME, NULL }, NULL);
	return CHILD_CANNOT;
}

/* Nobody could wait for a child whose I/O hangs, so it is a grandchild, which init collects. */
static int detach(const void *arg)
{
	return child_start(&(struct child_setup){ .flags = CHILD_SHARED }, become, NULL) < 0;
}

int lock_child_start(void)
{
	struct child_setup setup = { .flags = CHILD_SHARED, .fd_count = 3 };
	int pair[2], err;
	pid_t pid;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair))
		return -errno;
	setup.fd[0] = pair[1];
	setup.fd[1] = setup.fd[2] = CHILD_DEV_NULL;
	pid = child_start(&setup, detach, NULL);
	err = pid < 0 ? pid : child_wait(pid) > 0 ? -EAGAIN : 0;
	close(pair[1]);
	if (err)
		close(pair[0]);
	return err ?: pair[0];
}

static void exchange(int fd, const struct lock_request *request, struct lock_reply *reply)
{
	struct pollfd wait = { .fd = fd, .events = POLLIN };
	int ready = 0;

	if (send(fd, request, sizeof(*request), MSG_NOSIGNAL) > 0)
		while ((ready = poll(&wait, 1, PATIENCE_S * 1000)) < 0 && errno == EINTR)
			continue;
	if (ready <= 0 || recv(fd, reply, sizeof(*reply), 0) != sizeof(*reply))
		lock_fail(reply, -ETIMEDOUT, "it has not answered within %d s", PATIENCE_S);
}

int lock_ask(const struct lock_place *place, enum lock_op op, const struct member_message *request,
	     struct lock_reply *reply)
{
	struct lock_request *asked = calloc(1, sizeof(*asked));
	int fd;

	memset(reply, 0, sizeof(*reply));
	if (!asked)
		return lock_fail(reply, -EAGAIN, "out of memory");
	fd = lock_child_start();
	if (fd < 0) {
		free(asked);
		return lock_fail(reply, -EAGAIN, "no process can be started: %s", strerror(-fd));
	}
	asked->place = *place;
	asked->op = op;
	if (request)
		asked->message = *request;
	exchange(fd, asked, reply);
	close(fd);
	free(asked);
	return reply->error;
}

void lock_advice(const struct lock_place *place, int error, bool installed, char *text,
		 size_t size)
{
	if (error != -ENOMEDIUM && error != -EXDEV && error != -EBADMSG)
		base_str_print(text, size, "see tocsin help lock_lun_down");
	else if (installed)
		base_str_print(text, size, "if it is the right device, run cmdisklock%s reset",
			       error == -EXDEV ? " -f" : "");
	else
		base_str_print(text, size, "if nothing needs what is on it, empty it with: dd "
			       "if=/dev/zero of=%s bs=%d count=%d oflag=direct", place->path,
			       LUN_BLOCK, LUN_BYTES / LUN_BLOCK);
}
