/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * After a crash systemd sends SIGTERM to the unit's other processes, and waits for them as long as
 * in a regular stop. The application is down meanwhile, so service_crash_timeout ends that wait.
 */
#ifndef CMSERVICE_CRASH_H
#define CMSERVICE_CRASH_H

#include "cmservice_bus.h"

/* Call it with each state of a unit that is not up. It kills the remains when their time is up. */
void service_crash_review(const struct service *service, const char *unit,
			  const struct unit_state *state);
/* Return: @until_ns, or sooner if a unit that was reviewed since the last call needs that. */
u64 service_crash_due_ns(u64 until_ns);

#endif
