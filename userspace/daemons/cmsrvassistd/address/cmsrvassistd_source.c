// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The programs that choose the source belong to the package's cgroups. So they go on working while
 * this daemon restarts, and the next one replaces them. Nothing else on the node is changed.
 */
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_senders.h"
#include "cmsrvassistd_tell.h"

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <base/base_log.h>
#include <ip/source_program.h>

/* Routes change in bursts, and each update reads all of them. */
#define ROUTES_DELAY_US	50000
#define ROUTES_RETRY_US	(10ULL * 1000000)
#define ACCURACY_US	1000

/*
 * @choice: none while the start is only prepared
 * @names: see assistd_senders_names(); @err: the first error of the present attempt
 */
struct assistd_source {
	struct source_choice choice[SOURCE_FAMILIES];
	char *names;
	int err;
};

/* ---- the programs and their copy of the routes, which exist while a package needs them ---- */

static struct {
	struct source_map map;
	struct source_programs programs;
	sd_event_source *news, *timer;
	unsigned int users;
} routes = { .map.fd = -1 };

static void routes_update_in(u64 delay_us)
{
	sd_event_source_set_time_relative(routes.timer, delay_us);
	sd_event_source_set_enabled(routes.timer, SD_EVENT_ONESHOT);
}

static int routes_due(sd_event_source *source, u64 usec, void *data)
{
	int err = source_map_update(&routes.map);

	if (err && err != -EINTR)
		base_log(BASE_LOG_WARNING, "ip_source cannot follow a change of the routes, will "
			 "retry: %s", strerror(-err));
	if (err)
		routes_update_in(err == -EINTR ? ROUTES_DELAY_US : ROUTES_RETRY_US);
	return 0;
}

static int routes_changed(sd_event_source *source, int fd, uint32_t events, void *data)
{
	int enabled = SD_EVENT_OFF;
	char byte;

	while (recv(fd, &byte, 1, 0) >= 0 || errno == ENOBUFS)
		;
	sd_event_source_get_enabled(routes.timer, &enabled);
	if (enabled == SD_EVENT_OFF)
		routes_update_in(ROUTES_DELAY_US);
	return 0;
}

/* IPv4 routes vanish without news of their own when their link or address goes. */
static int routes_subscribe(struct assistd *assistd)
{
	struct sockaddr_nl groups = { .nl_family = AF_NETLINK,
				      .nl_groups = RTMGRP_IPV4_ROUTE | RTMGRP_IPV6_ROUTE |
						   RTMGRP_IPV4_IFADDR | RTMGRP_LINK };
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE), err;

	if (fd < 0)
		return -errno;
	err = bind(fd, (struct sockaddr *)&groups, sizeof(groups)) ? -errno :
	      sd_event_add_io(assistd->event, &routes.news, fd, EPOLLIN, routes_changed, NULL);
	if (err < 0) {
		close(fd);
		return err;
	}
	sd_event_source_set_io_fd_own(routes.news, true);
	err = sd_event_add_time_relative(assistd->event, &routes.timer, CLOCK_BOOTTIME,
					 ROUTES_DELAY_US, ACCURACY_US, routes_due, NULL);
	return err < 0 ? err : 0;
}

static void routes_close(void)
{
	routes.news = sd_event_source_disable_unref(routes.news);
	routes.timer = sd_event_source_disable_unref(routes.timer);
	source_map_close(&routes.map);
}

static void routes_release(void)
{
	if (--routes.users)
		return;
	source_programs_close(&routes.programs);
	routes_close();
	assistd_senders_unwatch();
}

/* An interrupted list is read again by the timer. */
static int routes_acquire(struct assistd *assistd)
{
	int err = 0;

	if (!routes.users) {
		err = routes_subscribe(assistd) ?: source_map_update(&routes.map);
		if (!err || err == -EINTR)
			err = source_programs_load(&routes.programs, &routes.map);
	}
	if (err)
		routes_close();
	else
		routes.users++;
	return err;
}

/* ---- a package ---- */

static bool is_wanted(const struct assistd_package *package)
{
	return !strcmp(assist_setting(&package->def, "ip_source") ?: "", "yes");
}

/* Is the address with this @index the source for its family? */
static bool is_source(const struct assistd_package *package, u16 index)
{
	for (u16 i = 0; i < index; i++)
		if (package->relocatable[i].family == package->relocatable[index].family)
			return false;
	return !package->address[index].noted && is_wanted(package);
}

static bool is_made(const struct source_choice choice[SOURCE_FAMILIES])
{
	return choice[0].link || choice[1].link;
}

static void result_tell(struct assistd_package *package, int err)
{
	for (u16 i = 0; i < package->address_count; i++) {
		package->address[i].source_error = is_source(package, i) ? -err : 0;
		assistd_address_tell_if_present(package, i);
	}
}

/* A cgroup that has gone meanwhile has no processes. */
static bool cgroup_attach(const char *cgroup, void *arg)
{
	struct assistd_source *source = arg;
	int err = source_programs_attach(&routes.programs, source->choice, cgroup);

	if (err != -ENOENT && !source->err)
		source->err = err;
	return true;
}

static bool cgroup_detach(const char *cgroup, void *arg)
{
	source_programs_attach(NULL, NULL, cgroup);
	return true;
}

static void unit_created(struct assistd *assistd, const char *cgroup)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (!p->source || !assistd_senders_include(p->source->names, cgroup))
			continue;
		cgroup_attach(cgroup, p->source);
		result_tell(p, p->source->err);
	}
}

void assistd_source_extend(struct assistd_package *package)
{
	struct assistd_source *source = package->source;

	if (!source || !is_made(source->choice))
		return;
	free(source->names);
	source->names = assistd_senders_names(package);
	source->err = source->names ? assistd_senders_watch(package->assistd, unit_created) : 0;
	assistd_senders_visit(package, cgroup_attach, source);
	result_tell(package, source->err);
}

void assistd_source_forget(struct assistd_package *package)
{
	if (!package->source)
		return;
	free(package->source->names);
	free(package->source);
	package->source = NULL;
	routes_release();
}

static int source_open(struct assistd_package *package)
{
	struct assistd_source *source;
	int err;

	if (package->source)
		return 0;
	source = calloc(1, sizeof(*source));
	err = source ? routes_acquire(package->assistd) : -ENOMEM;
	if (err)
		free(source);
	else
		package->source = source;
	return err;
}

void assistd_source_prepare(struct assistd_package *package)
{
	if (package->address_count && is_wanted(package))
		source_open(package);
}

void assistd_source_unprepare(struct assistd_package *package)
{
	if (package->source && !is_made(package->source->choice))
		assistd_source_forget(package);
}

/* Return: at least one of the sources is on an interface. Nothing could be sent from the others. */
static bool choice_make(const struct assistd_package *package,
			struct source_choice choice[SOURCE_FAMILIES])
{
	memset(choice, 0, SOURCE_FAMILIES * sizeof(*choice));
	for (u16 i = 0; i < package->address_count; i++) {
		struct source_choice *of_family = &choice[package->relocatable[i].family == 6];

		if (!package->address[i].link || !is_source(package, i))
			continue;
		of_family->address = package->relocatable[i];
		of_family->link = package->address[i].link;
	}
	return is_made(choice);
}

void assistd_source_follow(struct assistd_package *package)
{
	struct source_choice choice[SOURCE_FAMILIES];
	char path[ASSISTD_PATH_MAX];
	bool has_source;
	int err;

	if (!is_wanted(package) && !package->source)
		return;
	has_source = choice_make(package, choice);
	if (package->source && !memcmp(choice, package->source->choice, sizeof(choice)))
		return;
	err = has_source ? source_open(package) : 0;
	if (err || !has_source) {
		assistd_senders_visit(package, cgroup_detach, NULL);
		assistd_source_forget(package);
		result_tell(package, err);
		return;
	}
	memcpy(package->source->choice, choice, sizeof(choice));
	/* The package may have had no process yet. */
	assistd_cgroup_path(package, NULL, path, sizeof(path));
	mkdir(path, 0755);
	assistd_source_extend(package);
}
