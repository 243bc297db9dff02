// SPDX-License-Identifier: GPL-2.0-or-later
/* Processes that are created ahead of a start, and wait for their step. */
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_process.h"

#include <base/base.h>
#include <ipc/descriptor.h>

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>
#include <base/base_pidfd.h>

/* From the closing of a dying process's files to its end, at most. */
#define EXIT_MS		1000

struct assistd_parked {
	struct assistd_process process;	/* must be first */
	struct assistd_parked *next;
	int gate;			/* -1: it was killed */
	char cgroup[ASSISTD_PATH_MAX];
};

static void parked_free(struct assistd_parked *parked)
{
	struct assistd_parked **link = &parked->process.package->parked;

	while (*link != parked)
		link = &(*link)->next;
	*link = parked->next;
	if (parked->gate >= 0)
		close(parked->gate);
	free(parked);
}

/* rmdir() fails for a cgroup that a start uses by now. */
static void parked_ended(struct assistd_process *process, int status)
{
	struct assistd_parked *parked = (struct assistd_parked *)process;

	rmdir(parked->cgroup);
	*strrchr(parked->cgroup, '/') = 0;
	if (process->package->phase == ASSISTD_IDLE)
		rmdir(parked->cgroup);
	parked_free(parked);
}

static int parked_spawn(struct assistd_parked *parked, char *const *argv, char *const *envp,
			bool reads)
{
	int ends[2], err;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
		return -errno;
	parked->gate = ends[0];
	err = (reads ? assistd_process_spawn_with : assistd_process_park)(
		&parked->process, parked->cgroup, argv, envp, ends[1]);
	close(ends[1]);
	return err;
}

void assistd_parked_add(struct assistd_package *package, const char *cgroup, char *const *argv,
			char **envp, bool reads, bool confined)
{
	struct assistd_parked *parked = calloc(1, sizeof(*parked));

	if (!parked) {
		assist_environment_free(envp);
		return;
	}
	parked->process = (struct assistd_process){
		.package = package, .service = PKG_NOBODY, .pidfd = -1, .ended = parked_ended,
		.confined = confined };
	parked->gate = -1;
	base_str_print(parked->cgroup, sizeof(parked->cgroup), "%s", cgroup);
	parked->next = package->parked;
	package->parked = parked;
	if (!envp || parked_spawn(parked, argv, envp, reads)) {
		assistd_process_forget(&parked->process);
		parked_ended(&parked->process, -1);
	}
	assist_environment_free(envp);
}

static void parked_kill(struct assistd_parked *parked)
{
	if (parked->gate < 0)
		return;
	pidfd_send_signal(parked->process.pidfd, SIGKILL, NULL, 0);
	close(parked->gate);
	parked->gate = -1;
}

bool assistd_parked_release(struct assistd_process *process, const char *cgroup, int fd)
{
	struct assistd_parked *parked = process->package->parked;

	while (parked && (parked->gate < 0 || strcmp(parked->cgroup, cgroup)))
		parked = parked->next;
	if (!parked || process->package->phase != ASSISTD_STARTING)
		return false;
	assistd_footprint_enter(process, cgroup);
	if (fd >= 0 ? descriptor_send(parked->gate, fd) :
	    send(parked->gate, "\n", 1, MSG_DONTWAIT | MSG_NOSIGNAL) != 1) {
		/* It has died just now, and its replacement needs the cgroup. */
		parked_kill(parked);
		poll(&(struct pollfd){ .fd = parked->process.pidfd, .events = POLLIN }, 1, EXIT_MS);
		return false;
	}
	sd_event_source_disable_unref(parked->process.source);
	process->pid = parked->process.pid;
	process->pidfd = parked->process.pidfd;
	process->child = true;
	parked_free(parked);
	return true;
}

void assistd_parked_end(struct assistd_package *package)
{
	for (struct assistd_parked *parked = package->parked; parked; parked = parked->next)
		parked_kill(parked);
}
