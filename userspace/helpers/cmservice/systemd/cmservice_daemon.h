/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A unit with RemainAfterExit=yes, such as an init script, stays active when its daemon dies. So
 * its cgroup is watched. The kernel reports when that becomes empty, and systemd is not involved.
 */
#ifndef CMSERVICE_DAEMON_H
#define CMSERVICE_DAEMON_H

#include "cmservice_bus.h"

/**
 * struct daemon_watch - the processes of one unit; it begins with all members 0
 * @active_since: the unit's run that this is about
 * @since_ns: when that run was first seen
 * @cgroup: its directory; "": the unit is not watched
 * @events: the open file cgroup.events, or 0
 * @is_daemon: the processes are no mere helpers of the start
 */
struct daemon_watch {
	u64 active_since, since_ns;
	char cgroup[BASE_PATH_MAX];
	int events;
	bool is_daemon;
};

/* Call it with each state of a unit that is up. False, after service_fail(): its daemon is gone. */
bool service_daemon_lives(struct service *service, const char *unit, const struct unit_state *state,
			  struct daemon_watch *watch);
/* Return: @until_ns, or sooner if a unit that was looked at since the last call needs that. */
u64 service_daemon_due_ns(u64 until_ns);
void service_daemon_forget(struct daemon_watch *watch);

#endif
