// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that is a systemd unit. */
#include "cmservice_unit.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define DROP_IN_DIR	UNIT_RUN_DIR "/%s.d"
#define CMCLD		"tocsin-cmcld.service"

/* systemd runs ExecStop only for a unit that is up. With this it is, without starting anything. */
#define STOP_ONLY	"Type=oneshot\nRemainAfterExit=yes\nExecCondition=\nExecStartPre=\n" \
			"ExecStart=\nExecStart=/bin/true\nExecStartPost=\n"

static bool bus_failed(struct service *service)
{
	return service_fail(service, ASSIST_CAUSE_START, "%s", service_bus_error());
}

bool service_unit_failed(struct service *service, enum assist_cause cause,
			 const struct unit_state *state)
{
	return service_fail(service, cause, "%s is %s (result: %s); see journalctl -u %s",
			    service->unit, state->active,
			    service_bus_property(service->unit, "Result"), service->unit);
}

static bool state_failed(struct service *service, const struct unit_state *state)
{
	return service_unit_failed(service, ASSIST_CAUSE_START, state);
}

/* ---- the drop-in ---- */

/* Without it the run's drop-in lets the unit start only in maintenance mode. */
static int permit_set(const struct service *service, bool permitted)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), DROP_IN_DIR, service->unit);
	if (permitted)
		mkdir(path, 0755);
	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_PERMIT, service->unit);
	return permitted ? base_file_write(path, "", 0, 0644) : unlink(path);
}

/* systemd's own restarts would hide failures. Before= keeps the unit up in a shutdown until
 * cmcld has halted its package. */
static int drop_in_write(const struct service *service, bool stop_only)
{
	char path[BASE_PATH_MAX], text[1000], memory[48] = "", cpu[48] = "", guard[600], *old;
	bool same = false;

	base_str_print(guard, sizeof(guard), "AssertPathExists=|" DROP_IN_DIR "/" UNIT_PERMIT
		       "\nAssertPathExists=|" UNIT_UNGUARDED "/%s\n", service->unit,
		       getenv("SG_PACKAGE") ?: "-");
	if (service->memory_bytes)
		base_str_print(memory, sizeof(memory), "MemoryMax=%" PRIu64 "\n",
			       service->memory_bytes);
	if (service->cpu_percent)
		base_str_print(cpu, sizeof(cpu), "CPUQuota=%" PRIu64 "%%\n", service->cpu_percent);
	base_str_print(text, sizeof(text), "# Tocsin runs this unit.\n[Unit]\nBefore=" CMCLD
		       "\nStartLimitIntervalSec=0\n%s[Service]\nRestart=no\n%s%s%s",
		       stop_only ? "" : guard, memory, cpu, stop_only ? STOP_ONLY : "");
	base_str_print(path, sizeof(path), DROP_IN_DIR, service->unit);
	mkdir(path, 0755);
	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_DROP_IN, service->unit);
	if (base_file_read(path, sizeof(text), &old) >= 0) {
		same = !strcmp(old, text);
		free(old);
	}
	return same ? 0 : base_file_write(path, text, strlen(text), 0644);
}

/* systemd unloads an idle unit, so the slow reload is rarely needed. */
static void drop_in_remove(const struct service *service)
{
	struct unit_state state;
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_DROP_IN, service->unit);
	unlink(path);
	base_str_print(path, sizeof(path), DROP_IN_DIR, service->unit);
	rmdir(path);
	service_bus_call("ResetFailedUnit", "s", service->unit);
	if (service_bus_state(service->unit, &state) >= 0 && state.drop_in)
		service_bus_call("Reload", "");
}

/* ---- stop ---- */

static void unit_kill(struct service *service)
{
	service_bus_call("KillUnit", "ssi", service->unit, "all", SIGKILL);
}

/* While cmcld is being stopped, systemd would order our job behind cmcld's, which waits for us. */
static void job_hurry(const struct service *service, const char *method)
{
	struct unit_state cmcld;

	if (service_bus_state(CMCLD, &cmcld) >= 0 && !strcmp(cmcld.active, "deactivating"))
		service_bus_call(method, "ss", service->unit, "ignore-dependencies");
}

/* Queue a job and wait for its end. Return: false if it was refused or took too long. */
static bool job_run(struct service *service, const char *method, u64 timeout_ns,
		    struct unit_state *state)
{
	u64 begin_ns = base_clock_ns();

	if (service_bus_call(method, "ss", service->unit, "replace") < 0)
		return bus_failed(service);
	while (service_bus_state(service->unit, state) < 0 || state->job) {
		if (base_clock_ns() - begin_ns > timeout_ns)
			return service_fail(service, ASSIST_CAUSE_START, "%s: %s did not finish "
					    "within %g s", service->unit, method,
					    (double)timeout_ns / BASE_NS_PER_S);
		if (base_clock_ns() - begin_ns > UNIT_POLL_NS &&
		    (unit_is_up(state) || unit_is_down(state)))
			job_hurry(service, method);
		service_bus_wait(state, base_clock_ns() + UNIT_POLL_NS);
	}
	return true;
}

/* A stopped unit keeps processes with KillMode=process, or if they outlive SIGKILL. */
static bool remains_end(struct service *service)
{
	const char *group = service_bus_property(service->unit, "ControlGroup");
	char path[BASE_PATH_MAX];

	if (strlen(group) < 2)
		return true;
	base_str_print(path, sizeof(path), "/sys/fs/cgroup%s%s",
		       access("/sys/fs/cgroup/cgroup.controllers", F_OK) ? "/unified" : "", group);
	return service_cgroup_kill(service, path);
}

/* "systemctl start" cancels a stop job, even if the guard refuses the start. */
static bool stop_run(struct service *service, u64 timeout_ns, struct unit_state *state)
{
	u64 end_ns = base_clock_ns() + timeout_ns;

	while (job_run(service, "StopUnit", timeout_ns, state)) {
		u64 now_ns = base_clock_ns();

		if (unit_is_down(state))
			return true;
		if (now_ns >= end_ns)
			return state_failed(service, state);
		timeout_ns = end_ns - now_ns;
	}
	return false;
}

static bool bring_down(struct service *service, struct unit_state *state)
{
	if ((!unit_is_down(state) || state->job) && !stop_run(service, service->halt_ns, state)) {
		unit_kill(service);
		if (!stop_run(service, SERVICE_KILL_NS, state))
			return false;
	}
	return remains_end(service);
}

/* The stop command of a daemon that has crashed often fails, for want of anything to stop. */
static bool had_ended(const struct service *service, u64 before_us)
{
	u64 ended_us = service_bus_time(service->unit, "ExecMainExitTimestampMonotonic");

	return ended_us && ended_us <= before_us &&
	       !strcmp(service_bus_property(service->unit, "RemainAfterExit"), "no");
}

/*
 * Of a unit that is down. If its stop command has failed, its work may go on outside of its
 * cgroup. systemd forgets that at a reload, so the note records it.
 */
static bool stop_succeeded(struct service *service, const struct unit_state *state)
{
	char text[200];
	u64 began_us = 0;
	int failed = 0;

	if (!strcmp(state->active, "failed"))
		failed = service_bus_failure(service->unit, "ExecStop", &began_us, text,
					     sizeof(text));
	if (!failed || (failed > 0 && had_ended(service, began_us)))
		return true;
	service->stop_failed = true;
	service_note_save(service);
	return service_fail(service, ASSIST_CAUSE_START, "the stop of %s failed: %s; see "
			    "journalctl -u %s", service->unit,
			    failed < 0 ? service_bus_error() : text, service->unit);
}

/* Makes a unit whose stop has failed active, so that it can be stopped again. */
static bool stop_prepare(struct service *service, struct unit_state *state)
{
	u64 end_ns = base_clock_ns() + SERVICE_KILL_NS;

	service_log(service, "ExecStop of %s failed or was skipped; it runs now", service->unit);
	if (drop_in_write(service, true) || service_bus_call("Reload", "") < 0 ||
	    service_bus_call("StartUnit", "ss", service->unit, "ignore-dependencies") < 0)
		return bus_failed(service);
	while ((service_bus_state(service->unit, state) < 0 || state->job) &&
	       base_clock_ns() < end_ns)
		service_bus_wait(state, base_clock_ns() + UNIT_POLL_NS);
	return unit_is_up(state) || state_failed(service, state);
}

static bool stop_again(struct service *service, struct unit_state *state)
{
	bool stopped = stop_prepare(service, state) && bring_down(service, state) &&
		       stop_succeeded(service, state);

	drop_in_write(service, false);
	service_bus_call("Reload", "");
	return stopped;
}

/* systemd ends a start without ExecStop, though it may have begun work outside the cgroup. */
static bool stop_would_be_skipped(const struct service *service, const struct unit_state *state)
{
	return (!strcmp(state->active, "activating") || (unit_is_down(state) && state->job)) &&
	       !strcmp(service_bus_property(service->unit, "RemainAfterExit"), "yes");
}

static bool unit_stop(struct service *service)
{
	struct unit_state state;

	permit_set(service, false);
	if (service_bus_state(service->unit, &state) < 0)
		return bus_failed(service);
	if (stop_would_be_skipped(service, &state)) {
		service->stop_failed = true;
		service_note_save(service);
		if (!bring_down(service, &state))
			return false;
	}
	if (service->stop_failed && !service->cleaned && unit_is_down(&state)) {
		if (!stop_again(service, &state))
			return false;
	} else if (!bring_down(service, &state) ||
		   !(service->cleaned || stop_succeeded(service, &state))) {
		return false;
	}
	drop_in_remove(service);
	return service_cgroup_end(service);
}

/* ---- start ---- */

static bool unit_start(struct service *service)
{
	struct unit_state state;
	int err;

	/* In a restart the unit's last stop may have failed, and a failed start would hide that. */
	if (service_note_recall(service) && service_bus_state(service->unit, &state) >= 0 &&
	    bring_down(service, &state))
		stop_succeeded(service, &state);
	if (!service_note_save(service))
		return false;
	err = permit_set(service, true) ?: drop_in_write(service, false);
	if (err)
		return service_fail(service, ASSIST_CAUSE_START, DROP_IN_DIR ": %s", service->unit,
				    strerror(-err));
	if (service_bus_state(service->unit, &state) < 0 ||
	    ((!state.drop_in || state.needs_reload) && service_bus_call("Reload", "") < 0))
		return bus_failed(service);
	if (!bring_down(service, &state) ||
	    !job_run(service, "StartUnit", service->start_ns, &state))
		return false;
	service_unit_watch_begin(&state);
	if (!unit_is_up(&state))
		return state_failed(service, &state);
	if (!service->stop_failed)
		return true;
	service->stop_failed = false;
	return service_note_save(service);
}

/* The guard comes first, so that the answer stays true. */
static bool unit_is_active(struct service *service)
{
	struct unit_state state;

	if (service_bus_state(service->unit, &state) >= 0 && !state.guarded && !state.drop_in)
		service_guards_update();
	return service_bus_state(service->unit, &state) >= 0 && !unit_is_down(&state);
}

/* "enabled-runtime" passes: a generator's link cannot be disabled, and the guard makes it void. */
static void unit_validate(struct service *service)
{
	const char *unit = service->unit;
	struct unit_state state;

	if (service_bus_state(unit, &state) < 0)
		service_finding(true, "%s: %s", unit, service_bus_error());
	else if (strcmp(state.load, "loaded"))
		service_finding(true, "%s is %s; see systemctl status %s", unit, state.load, unit);
	else if (!strcmp(state.file, "enabled"))
		service_finding(true, "%s is enabled, but only its package may start it; run "
				"systemctl disable %s", unit, unit);
	else if (!strcmp(service_bus_property(unit, "Type"), "oneshot") &&
		 !strcmp(service_bus_property(unit, "RemainAfterExit"), "no"))
		service_finding(true, "%s has Type=oneshot without RemainAfterExit=yes: it is "
				"never active", unit);
	else if (unit_is_up(&state) && !state.drop_in)
		service_finding(false, "%s runs outside the cluster; run systemctl stop %s", unit,
				unit);
	else if (state.trigger[0])
		service_finding(false, "%s can start %s outside the cluster; disable it",
				state.trigger, unit);
}

const struct service_type service_unit = {
	.start = unit_start, .watch = service_unit_watch, .abort = unit_kill, .stop = unit_stop,
	.validate = unit_validate, .is_active = unit_is_active,
};
