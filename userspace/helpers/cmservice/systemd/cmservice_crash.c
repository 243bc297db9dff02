// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crash.h"

#include <signal.h>
#include <time.h>

static u64 due_ns = SERVICE_NEVER;

/* In these states no stop command runs, whose death would fail the halt. */
static bool awaits_processes(const struct unit_state *state)
{
	return !strcmp(state->sub, "stop-sigterm") || !strcmp(state->sub, "final-sigterm");
}

/* In a stop that somebody has asked for, the main process ends only after the stop has begun. */
static bool has_crashed(const char *unit, const struct unit_state *state)
{
	u64 ended_us = service_bus_number(unit, "ExecMainExitTimestampMonotonic");
	bool was_up = state->active_since >= state->inactive_until;

	return ended_us > state->inactive_until &&
	       ended_us <= (was_up ? state->active_until : state->changed_us) &&
	       !strcmp(service_bus_property(unit, "RemainAfterExit"), "no");
}

/* systemd's times are those of CLOCK_MONOTONIC. */
static u64 age_ns(u64 time_us)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (u64)now.tv_sec * BASE_NS_PER_S + (u64)now.tv_nsec - time_us * 1000;
}

void service_crash_review(const struct service *service, const char *unit,
			  const struct unit_state *state)
{
	struct unit_state whole;
	u64 waited_ns;

	if (!awaits_processes(state) || service_bus_state(unit, &whole) < 0 ||
	    !awaits_processes(&whole) || !has_crashed(unit, &whole))
		return;
	waited_ns = age_ns(whole.changed_us);
	if (waited_ns < service->crash_ns) {
		u64 end_ns = base_clock_ns() + service->crash_ns - waited_ns;

		due_ns = end_ns < due_ns ? end_ns : due_ns;
		return;
	}
	service_log(service, "the main process of %s has ended; its other processes are killed "
		    "after %g s (service_crash_timeout)", unit,
		    (double)service->crash_ns / BASE_NS_PER_S);
	service_bus_call("KillUnit", "ssi", unit, "all", SIGKILL);
}

u64 service_crash_due_ns(u64 until_ns)
{
	u64 earliest_ns = due_ns < until_ns ? due_ns : until_ns;

	due_ns = SERVICE_NEVER;
	return earliest_ns;
}
