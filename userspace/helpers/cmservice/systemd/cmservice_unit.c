// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that is a systemd unit without members. */
#include "cmservice_copy.h"
#include "cmservice_crash.h"
#include "cmservice_family.h"
#include "cmservice_output.h"

#include <inttypes.h>
#include <unistd.h>

/* systemd.exec(5): with these exit codes systemd could not execute the program. */
#define EXEC_FAILED_FIRST	200
#define EXEC_FAILED_LAST	245

bool service_bus_failed(struct service *service)
{
	return service_fail(service, ASSIST_CAUSE_START, "%s", service_bus_error());
}

bool service_unit_failed(struct service *service, enum assist_cause cause,
			 const struct unit_state *state)
{
	if (service_output_is_of_start(service, state))
		service_output_log(service, service->unit);
	if (unit_is(service->unit, ".target"))
		return service_fail(service, cause, "%s is %s; see systemctl list-dependencies %s",
				    service->unit, state->active, service->unit);
	return service_fail(service, cause, "%s is %s (result: %s); see journalctl -u %s",
			    service->unit, state->active,
			    service_bus_property(service->unit, "Result"), service->unit);
}

bool service_unit_is_guarded(const char *unit)
{
	struct unit_state state;

	return service_bus_state(unit, &state) < 0 || state.guarded || state.drop_in;
}

/* ---- jobs ---- */

static bool is_stopping(const char *unit)
{
	struct unit_state state;

	return service_bus_activity(unit, &state) >= 0 && !strcmp(state.active, "deactivating");
}

bool service_cmcld_stops(void)
{
	return is_stopping(UNIT_LEAVE) || is_stopping(UNIT_CMCLD);
}

bool service_unit_job(struct service *service, const char *method, u64 timeout_ns,
		      struct unit_state *state)
{
	u64 begin_ns;

	service_bus_follow(service->unit);
	if (service_bus_call(method, "ss", service->unit, "replace") < 0)
		return service_bus_failed(service);
	/* The call may have waited for the watcher, and that time is not the unit's. */
	begin_ns = base_clock_ns();
	while (service_bus_activity(service->unit, state) < 0 || state->job) {
		service->unit_began |= !unit_is_down(state);
		service_crash_review(service, service->unit, state);
		if (base_clock_ns() - begin_ns > timeout_ns) {
			service_output_log(service, service->unit);
			return service_fail(service, ASSIST_CAUSE_START, "%s: %s did not finish "
					    "within %g s", service->unit, method,
					    (double)timeout_ns / BASE_NS_PER_S);
		}
		if (base_clock_ns() - begin_ns > UNIT_POLL_NS &&
		    (unit_is_up(state) || unit_is_down(state)) && service_cmcld_stops())
			service_bus_call(method, "ss", service->unit, "ignore-dependencies");
		service_bus_wait(state, base_clock_ns() + UNIT_POLL_NS);
	}
	return true;
}

/* ---- timeouts ---- */

/* A oneshot unit has no start timeout unless it sets one, so that is no request for more time. */
static u64 own_time_ns(const struct service *service, bool start)
{
	u64 us = service_bus_number(service->unit, start ? "TimeoutStartUSec" : "TimeoutStopUSec");

	if (us < UINT64_MAX / 1000)
		return us * 1000;
	if (start && !strcmp(service_bus_property(service->unit, "Type"), "oneshot"))
		return 0;
	return CONF_UNIT_ENDLESS_S * BASE_NS_PER_S;
}

/* The package's timeout (0: none) must leave time to kill the unit, and for the other steps. */
static void extend(u64 *timeout_ns, u64 own_ns, u64 package_ns)
{
	const u64 spare_ns = CONF_SCRIPT_SPARE_S * BASE_NS_PER_S;

	if (package_ns && own_ns + spare_ns > package_ns)
		own_ns = package_ns > spare_ns ? package_ns - spare_ns : 0;
	if (own_ns > *timeout_ns)
		*timeout_ns = own_ns;
}

static void unit_timeouts(struct service *service)
{
	if (!service->start_given)
		extend(&service->start_ns, own_time_ns(service, true), service->package_run_ns);
	if (!service->halt_given)
		extend(&service->halt_ns, own_time_ns(service, false), service->package_halt_ns);
}

void service_unit_timeout_validate(const struct service *service, bool start)
{
	u64 own_s = own_time_ns(service, start) / BASE_NS_PER_S;
	u64 allowed_s = (start ? service->start_ns : service->halt_ns) / BASE_NS_PER_S;
	const char *limit = start ? "run_script_timeout" : "halt_script_timeout";

	if (own_s <= allowed_s || own_s <= (start ? CONF_SERVICE_START_S : CONF_SERVICE_STOP_S))
		return;
	if (start ? service->start_given : service->halt_given)
		limit = start ? "service_start_timeout" : "service_halt_timeout";
	service_finding(false, "%s may need %" PRIu64 " s to %s, but is killed after %" PRIu64
			" s at most; raise or remove %s", service->unit, own_s,
			start ? "start" : "stop", allowed_s, limit);
}

/* ---- start ---- */

/* @executed: a program of ExecStart has run; @refused: the start ended before that could happen */
struct attempt {
	bool executed, refused;
};

static void pre_take(const struct unit_command *command, void *arg)
{
	((struct attempt *)arg)->refused |= unit_command_failed(command);
}

static void start_take(const struct unit_command *command, void *arg)
{
	struct attempt *attempt = arg;

	if (command->exited && command->status >= EXEC_FAILED_FIRST &&
	    command->status <= EXEC_FAILED_LAST)
		attempt->refused = true;
	else if (command->began_us)
		attempt->executed = true;
}

void service_unit_refusal_reset(const char *unit)
{
	struct attempt attempt = { false };

	attempt.refused = !strcmp(service_bus_property(unit, "Result"), "resources");
	service_bus_commands(unit, "ExecStartPre", pre_take, &attempt);
	service_bus_commands(unit, "ExecStart", start_take, &attempt);
	if (attempt.refused && !attempt.executed)
		service_bus_call("ResetFailedUnit", "s", unit);
}

/*
 * A unit that this node cannot start must not block the package by a stop that cannot work either.
 * If no command has run, as after a failed dependency, it needs no stop. If ExecStart has not run,
 * the unit becomes inactive: then ExecStop runs, and may fail.
 */
static void refusal_undo(struct service *service, const struct unit_state *state)
{
	if (!service->unit_began && !state->job && !strcmp(state->active, "inactive")) {
		json_auto_t *own = utf8_pack("{s:b}", service->unit, false);
		json_auto_t *wanted = service_pulled_wanted(own);
		struct service copy = *service;

		service_unit_permit(service, false);
		service_drop_in_remove(service->unit);
		if (service_pulled_end(&copy, own, wanted))
			unlink(service->note);
		return;
	}
	service_unit_refusal_reset(service->unit);
}

/* systemd would call a simple unit started, and its ExecStop could not work either. */
bool service_unit_may_start(struct service *service)
{
	struct unit_state state;

	if (service_bus_state(service->unit, &state) < 0)
		return service_bus_failed(service);
	if (!unit_is_down(&state) || state.job)
		return true;
	/* The unit's file may have come since systemd last looked for it. */
	if (!unit_is_loaded(&state) && service_bus_call("Reload", "") >= 0 &&
	    service_bus_state(service->unit, &state) >= 0 && !unit_is_loaded(&state))
		return service_fail(service, ASSIST_CAUSE_START, "%s is %s; see systemctl status "
				    "%s", service->unit, state.load, service->unit);
	return !service_unit_lacks(service) ||
	       service_fail(service, ASSIST_CAUSE_START, "%s", service->why);
}

static bool run_end(struct service *service)
{
	bool gone;

	service_stop_begin(service);
	if (service_copy_load(service, service->unit))
		unit_timeouts(service);
	gone = service_unit_end(service);
	service_copy_unload(service->unit);
	return gone;
}

/*
 * The usual start, in which the unit is idle and has no drop-in yet. If systemd has the drop-in
 * afterwards, it has just loaded the unit anew, and needs neither a reset nor a reload.
 */
static bool idle_prepare(const struct service *service, const struct unit_state *state)
{
	if (strcmp(state->active, "inactive") || state->job || state->drop_in ||
	    state->needs_reload || service_unit_marked(service->unit, UNIT_DROP_IN) ||
	    service_drop_in_write(service, false))
		return false;
	service_copy_save(service, service->unit);
	return service_drop_in_is_loaded(service->unit);
}

static bool unit_start(struct service *service)
{
	bool again = service_note_recall(service);
	struct unit_state state;
	int err;

	if (service_bus_state(service->unit, &state) < 0)
		return service_bus_failed(service);
	/* The last run has failed, or the unit was started outside the cluster. */
	if (!service_note_save(service) ||
	    ((again || !unit_is_down(&state) || state.job) && !run_end(service)))
		return false;
	err = service_unit_permit(service, true);
	if (err)
		return service_fail(service, ASSIST_CAUSE_START, UNIT_RUN_DIR ": %s",
				    strerror(-err));
	if (again || !idle_prepare(service, &state)) {
		if (!service_drop_in_load(service, false))
			return false;
		service_copy_save(service, service->unit);
	}
	service_output_start(service->unit);
	service->unit_began = false;
	if (service_unit_job(service, "StartUnit", service->start_ns, &state) &&
	    (unit_is_up(&state) || service_unit_failed(service, ASSIST_CAUSE_START, &state))) {
		service_unit_watch_begin(&state);
		service_freeze_note(service, NULL);
		return true;
	}
	refusal_undo(service, &state);
	return false;
}

static bool unit_stop(struct service *service)
{
	if (!run_end(service))
		return false;
	service_drop_in_remove(service->unit);
	return service_cgroup_end(service);
}

static bool unit_remains(struct service *service)
{
	struct unit_state state;
	bool copied, remains;

	if (service_bus_state(service->unit, &state) >= 0 && !unit_is_down(&state)) {
		service_log(service, "%s is still %s", service->unit, state.active);
		return true;
	}
	copied = service_copy_load(service, service->unit);
	remains = service_container_look(service) != SERVICE_GONE;
	if (copied)
		service_copy_unload(service->unit);
	return remains;
}

static void unit_validate(struct service *service)
{
	const char *unit = service->unit;
	struct unit_state state;

	if (service_bus_state(unit, &state) < 0)
		service_finding(true, "%s: %s", unit, service_bus_error());
	else if (strcmp(state.load, "loaded"))
		service_finding(true, "%s is %s; see systemctl status %s", unit, state.load, unit);
	else if (service_unit_is_job(unit))
		service_finding(true, "%s has Type=oneshot without RemainAfterExit=yes: it is "
				"never active", unit);
	if (!strcmp(state.load, "loaded"))
		service_unit_needs_validate(service, true);
	unit_timeouts(service);
	service_unit_timeout_validate(service, true);
	service_unit_timeout_validate(service, false);
}

const struct service_type service_unit = {
	.start = unit_start, .watch = service_unit_watch, .abort = service_unit_kill,
	.stop = unit_stop, .validate = unit_validate,
	.remains = unit_remains, .timeouts = unit_timeouts,
};
