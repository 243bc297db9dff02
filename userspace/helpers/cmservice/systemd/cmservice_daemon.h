/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The kernel reports when the cgroup of a unit becomes empty, or its main process ends. systemd's
 * signals cannot be relied on for that: it holds them back while one of its clients does not read.
 * And a unit with RemainAfterExit=yes, such as an init script, stays active when its daemon dies.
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
 * @main: a pidfd of the main process; 0: not asked for yet; -1: there is none
 * @pause_ns: until the next look, while systemd has not noticed an end
 * @remains: the unit has RemainAfterExit=yes
 * @is_daemon: the processes are no mere helpers of the start
 */
struct daemon_watch {
	u64 active_since, since_ns;
	char cgroup[BASE_PATH_MAX];
	int events, main;
	u64 pause_ns;
	bool remains, is_daemon;
};

/* Call it with each state of a unit that is up. False, after service_fail(): its daemon is gone. */
bool service_daemon_lives(struct service *service, const char *unit, const struct unit_state *state,
			  struct daemon_watch *watch);
/* Ask for the next look after this time at the latest. */
void service_daemon_look_in(u64 pause_ns);
/* Return: @until_ns, or sooner if a unit that was looked at since the last call needs that. */
u64 service_daemon_due_ns(u64 until_ns);
void service_daemon_forget(struct daemon_watch *watch);

#endif
