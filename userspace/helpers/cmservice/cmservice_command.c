// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A service_cmd with a probe or limits. This process becomes the command, so that its exit
 * status and its signals are those of any other command. A grandchild goes on to probe.
 */
#include "cmservice.h"

#include <assist/assist_confine.h>
#include <base/child_start.h>

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#include <base/base_pidfd.h>

/* It returns only if it has failed. The probe is not confined, so that it can ask systemd. */
static bool command_become(struct service *service)
{
	const char *const argv[] = { "/bin/sh", "-c", service->cmd, NULL };
	int err = service->confined ? assist_confine(service->cgroup) : 0;

	if (!err)
		err = child_become(argv[0], argv, NULL);
	return service_fail(service, ASSIST_CAUSE_START, "the command cannot be started: %s",
			    strerror(-err));
}

static bool command_start(struct service *service)
{
	int status = -1;
	pid_t pid;

	if (!service_cgroup_limit(service))
		return false;
	service->pidfd = pidfd_open(getpid(), 0);
	pid = service->pidfd < 0 ? -1 : fork();
	if (!pid) {
		/* Out of reach of the command's wait() and kill(0). */
		setsid();
		pid = fork();
		if (pid)
			_exit(pid < 0);
		return true;
	}
	if (pid > 0 && waitpid(pid, &status, 0) == pid && !status)
		return command_become(service);
	return service_fail(service, ASSIST_CAUSE_START, "no process can be started");
}

/* cmsrvassistd sees the command's end by itself, so that is no failure to report. */
static bool command_watch(struct service *service, u64 until_ns)
{
	return service->probe && !service_wait(service->pidfd, until_ns);
}

static void command_abort(struct service *service)
{
	pidfd_send_signal(service->pidfd, SIGKILL, NULL, 0);
}

const struct service_type service_command = {
	.start = command_start, .watch = command_watch, .abort = command_abort,
	.stop = service_cgroup_end,
};
