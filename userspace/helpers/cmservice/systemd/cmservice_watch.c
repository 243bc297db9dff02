// SPDX-License-Identifier: GPL-2.0-or-later
/* Watch a unit that runs. A restart that was asked of systemd and ends well is no failure. */
#include "cmservice_crash.h"
#include "cmservice_daemon.h"
#include "cmservice_health.h"
#include "cmservice_jobs.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define WATCH_POLL_NS	(10 * BASE_NS_PER_S)
/* systemd calls a simple unit started before its program has read its settings. */
#define NEW_NS		(3 * BASE_NS_PER_S)
/* apt holds it through all its calls of dpkg; dpkg takes it if it is called by hand. */
#define DPKG_LOCK	"/var/lib/dpkg/lock-frontend"
#define DPKG_STATUS	"/var/lib/dpkg/status"

/* When the unit was last seen up. */
static struct unit_state running;
static struct daemon_watch processes;
static u64 started_ns;
/* Each change since the last look has left a signal, so the next look can wait for one. */
static bool is_current;

static bool upgrade_runs(void)
{
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	int fd = open(DPKG_LOCK, O_RDONLY | O_CLOEXEC);
	bool held = fd >= 0 && !fcntl(fd, F_GETLK, &lock) && lock.l_type != F_UNLCK;

	if (fd >= 0)
		close(fd);
	return held;
}

/* dpkg runs, or has run since the unit went down: a probe may have delayed this look. */
static bool dpkg_was_there(const struct unit_state *state)
{
	struct stat st;

	if (!access(DPKG_JOURNAL, F_OK) && upgrade_runs())
		return true;
	return state->left_us && !stat(DPKG_STATUS, &st) &&
	       (u64)st.st_mtim.tv_sec * 1000000 + (u64)st.st_mtim.tv_nsec / 1000 > state->left_us;
}

/*
 * Wait until the unit is up again. Maintainer scripts stop a unit before the unpack, and do not
 * start a disabled one afterwards: with @upgrade it is started here when apt has ended.
 */
static bool restart_await(struct service *service, struct unit_state *state, bool upgrade)
{
	u64 timeout_ns = service->halt_ns + service->start_ns;
	u64 end_ns = base_clock_ns() + timeout_ns;

	service_log(service, upgrade ? "%s was stopped during an upgrade; waiting for its end" :
		    "%s is being restarted outside the cluster", service->unit);
	is_current = false;
	while (base_clock_ns() < end_ns) {
		service_bus_wait(&running, base_clock_ns() + UNIT_POLL_NS);
		if (service_bus_state(service->unit, state) < 0)
			continue;
		service_crash_review(service, service->unit, state);
		if (state->job)
			continue;
		if (unit_is_up(state))
			return true;
		if (!upgrade || !strcmp(state->active, "failed"))
			return service_unit_failed(service, ASSIST_CAUSE_UNIT, state);
		if (upgrade_runs())
			continue;
		if (service_is_paused(service))
			return service_unit_failed(service, ASSIST_CAUSE_UNIT, state);
		upgrade = false;
		/* The unit's file may be new. */
		if (state->needs_reload)
			service_bus_call("Reload", "");
		service_bus_call("StartUnit", "ss", service->unit, "replace");
	}
	return service_fail(service, ASSIST_CAUSE_UNIT, "%s was not up again %g s after its %s",
			    service->unit, (double)timeout_ns / BASE_NS_PER_S,
			    upgrade ? "stop during an upgrade" : "restart began");
}

/* The unit is not up. @job_ended: since it was last seen up. Return: it is up again. */
static bool comes_back(struct service *service, struct unit_state *state, bool job_ended)
{
	/* A unit that ends by itself has no job. */
	bool asked = service_bus_wait(&running, 0) || job_ended || state->job;
	bool upgrade = asked && dpkg_was_there(state);

	if (!upgrade && (!state->job || service_bus_stopping(state)))
		return service_unit_failed(service, ASSIST_CAUSE_UNIT, state);
	service_unready_set(service, true);
	return restart_await(service, state, upgrade);
}

bool service_unit_upgrade_await(struct service *service, struct unit_state *state)
{
	return dpkg_was_there(state) && restart_await(service, state, true);
}

void service_unit_watch_begin(const struct unit_state *state)
{
	running = *state;
	started_ns = base_clock_ns();
}

bool service_unit_is_new(void)
{
	return !started_ns || base_clock_ns() < started_ns + NEW_NS;
}

/* The whole state is needed only for a unit that is not in the run that was last seen. */
static int state_read(const char *unit, struct unit_state *state)
{
	int err = service_bus_activity(unit, state);

	if (err < 0 || (unit_is_up(state) && state->active_since == running.active_since))
		return err;
	return service_bus_state(unit, state);
}

/* A systemd that does not answer says nothing about the unit. */
bool service_unit_watch(struct service *service, u64 until_ns)
{
	struct unit_state state;

	for (;;) {
		u64 due_ns = is_current ? base_clock_ns() + WATCH_POLL_NS : 0;
		enum health_verdict members;
		bool job_ended;

		due_ns = service_crash_due_ns(service_daemon_due_ns(due_ns));
		job_ended = service_bus_wait(&running, due_ns < until_ns ? due_ns : until_ns);
		is_current = true;
		if (state_read(service->unit, &state) < 0) {
			service_log(service, "its state is unknown: %s", service_bus_error());
		} else if (!unit_is_up(&state) && !comes_back(service, &state, job_ended)) {
			return false;
		} else if (state.active_since != running.active_since) {
			service_log(service, "%s is up again; this does not count as a failure",
				    service->unit);
			service->restarted_ns = base_clock_ns();
			running = state;
			job_ended = true;
			service_unready_set(service, true);
			until_ns = service->probe ? 0 : until_ns;
		}
		if (unit_is_up(&state) &&
		    !service_daemon_lives(service, service->unit, &state, &processes))
			return false;
		if (service->unready && !service->probe)
			service_unready_set(service, false);
		members = service_health_look(service, service->halt_ns + service->start_ns);
		if (members == HEALTH_FAILED)
			return false;
		if (members == HEALTH_COMING)
			service->restarted_ns = base_clock_ns();
		service_jobs_look(service);
		service_jobs_reload_look(service, &state, job_ended);
		if (base_clock_ns() >= until_ns)
			return true;
	}
}
