// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A service that failed is started again only when all its processes are gone, those
 * that hang in the kernel included: two runs of one service may harm its data.
 */
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_service.h"

#include <base/base_log.h>

#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

/* So long for what was killed to be gone; then the start has failed. */
#define PATIENCE_US	(10ULL * 1000000)

struct assistd_again {
	u32 restarts;
	int fd;
	sd_event_source *empty;
	sd_event_source *patience;
};

static bool wanted(const struct assistd_package *package)
{
	return package->phase == ASSISTD_UP || package->phase == ASSISTD_STARTING;
}

sd_event_source *assistd_again_timer(const struct assistd_process *process)
{
	return process->again ? process->again->patience : NULL;
}

void assistd_again_end(struct assistd_process *process)
{
	struct assistd_again *again = process->again;

	if (!again)
		return;
	process->again = NULL;
	sd_event_source_disable_unref(again->empty);
	sd_event_source_disable_unref(again->patience);
	if (again->fd >= 0)
		close(again->fd);
	free(again);
}

static void start(struct assistd_process *process, u32 restarts)
{
	struct assistd_package *package = process->package;
	char path[ASSISTD_PATH_MAX];

	assistd_service_path(package, process->service, path, sizeof(path));
	assist_cgroup_remove(path);
	package->restarts[process->service] = restarts;
	if (assistd_service_start(package, process->service))
		assistd_service_exit_send(package, process->service, -1);
}

static int emptied(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_process *process = data;
	u32 restarts = process->again->restarts;

	if (!assistd_cgroup_emptied(fd))
		return 0;
	assistd_again_end(process);
	if (wanted(process->package))
		start(process, restarts);
	return 0;
}

static int patience_over(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_process *process = data;
	struct assistd_package *package = process->package;

	assistd_again_end(process);
	if (!wanted(package))
		return 0;
	base_log(BASE_LOG_ERROR, "package %s: service %s is not started again: processes of its "
		 "last run were killed and do not exit (see systemctl status tocsin-cmsrvassistd)",
		 package->def.name,
		 package->service_def[process->service].name);
	assistd_service_exit_send(package, process->service, -1);
	return 0;
}

static int wait_begin(struct assistd_process *process, const char *path, u32 restarts)
{
	sd_event *event = process->package->assistd->event;
	struct assistd_again *again = calloc(1, sizeof(*again));
	int err;

	if (!again)
		return -ENOMEM;
	process->again = again;
	again->restarts = restarts;
	again->fd = assistd_cgroup_watch(path);
	if (again->fd < 0)
		return again->fd;
	err = sd_event_add_io(event, &again->empty, again->fd, EPOLLPRI, emptied, process);
	if (err >= 0)
		err = sd_event_add_time_relative(event, &again->patience, CLOCK_BOOTTIME,
						 PATIENCE_US, 1000, patience_over, process);
	return err < 0 ? err : 0;
}

void assistd_again_begin(struct assistd_process *process, u32 restarts)
{
	/* cmservice can end the former cgroup only from another one. */
	bool spared = restarts != process->package->restarts[process->service] &&
		      assistd_helper_stops_first(process->package, process->service);
	char path[ASSISTD_PATH_MAX];
	int err = 0;

	assistd_service_path(process->package, process->service, path, sizeof(path));
	if (!spared && !assistd_cgroup_empty(path)) {
		assistd_cgroup_kill(path);
		err = wait_begin(process, path, restarts);
		/* It may have become empty between the look and the watch. */
		if (!err && !assistd_cgroup_empty(path))
			return;
	}
	assistd_again_end(process);
	if (!err || assistd_cgroup_empty(path))
		start(process, restarts);
	else
		assistd_service_exit_send(process->package, process->service, -1);
}

void assistd_service_again(struct assistd *assistd, const struct assist_message *message)
{
	u16 service = message->head.service;
	const char *name = message->package.name;

	for (struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (p->run != message->head.run ||
		    (name ? strcmp(name, p->def.name) != 0 : p->slot != message->head.slot))
			continue;
		if (!wanted(p) || service >= p->service_count || p->service[service].pid ||
		    assistd_amend_has(p, service))
			return;
		p->service_def[service].asked = (u32)message->head.number;
		if (p->service[service].again)
			p->service[service].again->restarts = (u32)message->head.number;
		else
			assistd_again_begin(&p->service[service], (u32)message->head.number);
		return;
	}
}
