// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The end of a unit's run, in a halt and before a restart (services.rst, How a run ends).
 *
 * systemd skips ExecStop when the start has failed or the main process has crashed, though the
 * unit's work may go on outside of its cgroup. So ExecStop runs here unless it was seen to run.
 */
#include "cmservice_output.h"
#include "cmservice_unit.h"

#include <assist/assist_tag.h>
#include <base/base_pause.h>

#include <signal.h>

/* After a crash systemd runs ExecStop before the halt begins. */
#define OUTPUT_BEFORE_NS	(5 * BASE_NS_PER_S)

static u64 stop_began_ns;

enum stop_result {
	STOP_SUCCEEDED,		/* or the unit has no ExecStop */
	STOP_NOT_SEEN,
	STOP_FAILED,
};

/*
 * What systemd knows of the commands of ExecStop. @why: of the one that failed
 * @may_fail: one has the prefix "-", so its failure would not show
 */
struct stop {
	enum stop_result result;
	char why[200];
	bool may_fail;
};

static void stop_take(const struct unit_command *command, void *arg)
{
	struct stop *stop = arg;

	stop->may_fail |= command->may_fail;
	if (stop->result == STOP_FAILED)
		return;
	if (!command->began_us)
		stop->result = STOP_NOT_SEEN;
	if (!unit_command_failed(command))
		return;
	stop->result = STOP_FAILED;
	base_str_print(stop->why, sizeof(stop->why), "ExecStop=%s: %s %d", command->path,
		       command->exited ? "exit" : "signal", command->status);
}

static bool stop_read(struct service *service, struct stop *stop)
{
	*stop = (struct stop){ STOP_SUCCEEDED };
	return service_bus_commands(service->unit, "ExecStop", stop_take, stop) >= 0 ||
	       service_bus_failed(service);
}

static bool stop_failed_set(struct service *service, bool failed)
{
	if (service->stop_failed == failed)
		return true;
	service->stop_failed = failed;
	if (service->head)
		return !service_unit_mark(service->unit, UNIT_STOP_FAILED, failed);
	return service_note_save(service);
}

static bool outlasts_processes(const struct service *service)
{
	return strcmp(service_bus_property(service->unit, "RemainAfterExit"), "no");
}

/* A forking unit, such as an init script, has failed to start its daemon. */
static bool has_failed_to_fork(const char *unit)
{
	struct unit_state state;

	return !strcmp(service_bus_property(unit, "Type"), "forking") &&
	       service_bus_state(unit, &state) >= 0 && state.active_since < state.inactive_until;
}

/* Is the unit's work something else than its processes? Then only ExecStop can end it. */
static bool has_no_daemon(const struct service *service)
{
	if (!outlasts_processes(service) || service_unit_marked(service->unit, UNIT_HAS_DAEMON))
		return false;
	return !has_failed_to_fork(service->unit) ||
	       service_unit_mark(service->unit, UNIT_HAS_DAEMON, true);
}

/* Were its processes the clients of a container that still ran? */
static bool had_container(const char *unit)
{
	return service_unit_marked(unit, UNIT_STOP_ASKED) &&
	       (service_container_started(unit) ||
		*service_bus_related(unit, "After", "docker.service"));
}

/* The stop that follows must not take a unit that is still dying for one that is up. */
void service_unit_kill(struct service *service)
{
	u64 end_ns = base_clock_ns() + (outlasts_processes(service) ? 0 : SERVICE_KILL_NS);
	struct unit_state before, state;

	service_bus_state(service->unit, &before);
	service_bus_call("KillUnit", "ssi", service->unit, "all", SIGKILL);
	while (base_clock_ns() < end_ns && service_bus_state(service->unit, &state) >= 0 &&
	       unit_is_up(&state) && state.active_since == before.active_since)
		service_bus_wait(&state, base_clock_ns() + UNIT_POLL_NS);
}

/* "systemctl start" cancels a stop job, even if the guard refuses the start. */
static bool stop_job_run(struct service *service, u64 timeout_ns, struct unit_state *state)
{
	u64 end_ns = base_clock_ns() + timeout_ns;

	while (service_unit_job(service, "StopUnit", timeout_ns, state)) {
		u64 now_ns = base_clock_ns();

		if (unit_is_down(state)) {
			/* One answer serves all questions about the end, for which clients wait. */
			service_bus_remember(true);
			return true;
		}
		if (now_ns >= end_ns)
			return service_unit_failed(service, ASSIST_CAUSE_STOP, state);
		timeout_ns = end_ns - now_ns;
	}
	return false;
}

static bool stop_or_kill(struct service *service, struct unit_state *state)
{
	bool stopped = stop_job_run(service, service->halt_ns, state);

	if (stopped && strcmp(service_bus_property(service->unit, "Result"), "timeout"))
		return true;
	service_log(service, "%s did not stop in time, and is killed", service->unit);
	service_kill_save(service);
	if (!stopped)
		service_unit_kill(service);
	return stopped || stop_job_run(service, SERVICE_KILL_NS, state);
}

/* Return: the unit is down, and @stop is set. */
static bool bring_down(struct service *service, struct unit_state *state, struct stop *stop)
{
	/* systemd skips ExecStop for a unit that is reloading, too. */
	bool was_active = !strcmp(state->active, "active");

	if (((!unit_is_down(state) || state->job) && !stop_or_kill(service, state)) ||
	    !stop_read(service, stop))
		return false;
	/* systemd unloads a unit that has stopped well, and with it the results of its commands. */
	if (was_active && !strcmp(state->active, "inactive"))
		stop->result = STOP_SUCCEEDED;
	return true;
}

static bool stop_only_start(struct service *service, struct unit_state *state)
{
	u64 end_ns = base_clock_ns() + SERVICE_KILL_NS;

	if (service_bus_call("StartUnit", "ss", service->unit, "ignore-dependencies") < 0)
		return service_bus_failed(service);
	while ((service_bus_state(service->unit, state) < 0 || state->job) &&
	       base_clock_ns() < end_ns)
		service_bus_wait(state, base_clock_ns() + UNIT_POLL_NS);
	return unit_is_up(state) || service_unit_failed(service, ASSIST_CAUSE_STOP, state);
}

/* Run ExecStop of a unit that is down. Return: as bring_down(). */
static bool stop_alone(struct service *service, struct unit_state *state, struct stop *stop)
{
	bool down = false;

	service_log(service, "ExecStop of %s was not seen to succeed; it runs now", service->unit);
	if (service_drop_in_load(service, true)) {
		bool started = stop_only_start(service, state);

		down = bring_down(service, state, stop);
		if (!started || stop->result == STOP_NOT_SEEN)
			*stop = (struct stop){ STOP_FAILED, .why = "ExecStop could not be run" };
	}
	return service_drop_in_load(service, false) && down;
}

/* An isolation blocks disks and networks while systemd's timeout runs on. */
static bool stop_repeat(struct service *service, struct unit_state *state, struct stop *stop)
{
	unsigned int isolations;

	do {
		isolations = service_isolations();
		if (!stop_alone(service, state, stop))
			return false;
	} while (stop->result != STOP_SUCCEEDED && isolations != service_isolations());
	return true;
}

/*
 * End the processes that a stopped unit keeps with KillMode=process, such as the daemon of an init
 * script that is still saving its data. Those of a unit that has crashed get no more time.
 */
static bool processes_end(struct service *service)
{
	const char *group = service_bus_property(service->unit, "ControlGroup");
	char cgroup[BASE_PATH_MAX];

	if (strlen(group) < 2)
		return true;
	base_str_print(cgroup, sizeof(cgroup), "%s%s", assist_cgroup_root(), group);
	if (service_unit_marked(service->unit, UNIT_STOP_ASKED) ||
	    !strcmp(service_bus_property(service->unit, "Result"), "success"))
		service_cgroup_term(cgroup, stop_began_ns + service->halt_ns);
	return service_cgroup_kill(service, cgroup);
}

/* A command as a probe may check something that outlasts the service, such as a file. */
static bool still_answers(const struct service *service)
{
	struct conf_probe probe;
	char why[120];

	return service->probe &&
	       !conf_probe_parse(service->probe, strlen(service->probe), &probe) &&
	       probe.type != CONF_PROBE_COMMAND && service_probe(service, why, sizeof(why));
}

/* @late: ExecStop ran after the unit's end. */
static bool is_gone(struct service *service, const struct stop *stop, bool late)
{
	enum service_sight container = service_container_look(service);
	char process[64];
	bool tagged;

	if (stop->result == STOP_SUCCEEDED)
		return container == SERVICE_GONE ||
		       (container == SERVICE_UNKNOWN && !late && !stop->may_fail);
	tagged = assist_tag_process(service_package(), service->name, process, sizeof(process));
	if (container != SERVICE_GONE || tagged || still_answers(service)) {
		service_unit_mark(service->unit, UNIT_STOP_AGAIN, true);
		service_output_log(service, service->unit);
		if (container != SERVICE_GONE)
			return service_fail(service, ASSIST_CAUSE_STOP, "%s", service->why);
		if (tagged)
			return service_fail(service, ASSIST_CAUSE_STOP, "%s, and %s of %s still "
					    "runs", stop->why, process, service->unit);
		return service_fail(service, ASSIST_CAUSE_STOP, "%s, and %s still answers",
				    stop->why, service->probe);
	}
	service_log(service, "%s; this is ignored, because nothing of %s is left", stop->why,
		    service->unit);
	return true;
}

void service_stop_begin(const struct service *service)
{
	service_stopping_tell(service);
	stop_began_ns = base_clock_ns();
	service_freeze_end(service);
	service_output_begin(OUTPUT_BEFORE_NS);
}

/* The unit has run, but neither systemd nor a copy has its definition. */
static bool stop_is_unknown(const struct service *service, const struct unit_state *state)
{
	return !unit_is_loaded(state) &&
	       (!unit_is_down(state) || service->stop_failed ||
		service_unit_marked(service->unit, service->head ? UNIT_STOP_ASKED : UNIT_DROP_IN));
}

bool service_unit_end(struct service *service)
{
	struct unit_state state;
	struct stop stop;
	bool repeated, late, unknown;

	service_bus_remember(false);
	service_unit_permit(service, false);
	if (base_purge_state() && service_unit_works_outside(service->unit))
		return service_fail(service, ASSIST_CAUSE_STOP, "%s has work outside its cgroup",
				    service->unit);
	if (service_bus_activity(service->unit, &state) < 0)
		return service_bus_failed(service);
	repeated = unit_is_down(&state) &&
		   (service->stop_failed || service_unit_marked(service->unit, UNIT_STOP_AGAIN));
	unknown = stop_is_unknown(service, &state);
	if (unit_is_up(&state))
		service_unit_mark(service->unit, UNIT_STOP_ASKED, true);
	/* The note outlasts an interrupted stop. */
	if (unknown || (strcmp(state.active, "inactive") && has_no_daemon(service)))
		stop_failed_set(service, true);
	if (!bring_down(service, &state, &stop))
		return false;
	if (service->cleaned)
		return processes_end(service);
	if (unknown)
		return processes_end(service) &&
		       service_fail(service, ASSIST_CAUSE_STOP, "%s is %s, so its ExecStop is not "
				    "known; unmask or restore the unit, and halt the package again",
				    service->unit, state.load);
	late = stop.result == STOP_NOT_SEEN ||
	       (stop.result != STOP_SUCCEEDED && (repeated || service_isolations()));
	if (late && !stop_repeat(service, &state, &stop))
		return false;
	if (stop.result == STOP_SUCCEEDED)
		stop_failed_set(service, false);
	else if (had_container(service->unit))
		stop_failed_set(service, true);
	if (!processes_end(service))
		return false;
	service_engine_project_stop(service);
	if (!service->stop_failed)
		return is_gone(service, &stop, late);
	service_output_log(service, service->unit);
	return service_fail(service, ASSIST_CAUSE_STOP, "the stop of %s failed: %s; see "
			    "journalctl -u %s", service->unit, stop.why, service->unit);
}

/* An inactive member has never started or has stopped well, unless it has a mark. */
bool service_member_end(struct service *service)
{
	struct unit_state state;

	service_bus_remember(true);
	if (service_bus_state(service->unit, &state) < 0)
		return service_bus_failed(service);
	if (strcmp(state.active, "inactive") || service->stop_failed ||
	    service_unit_marked(service->unit, UNIT_STOP_DUE)) {
		/* The member may become inactive now, and a repeated halt must not trust that. */
		service_unit_mark(service->unit, UNIT_STOP_DUE, true);
		return service_unit_end(service);
	}
	/* A job may name the container of another service, to which it sends a signal. */
	return processes_end(service) &&
	       (service->cleaned || service_unit_is_job(service->unit) ||
		service_container_look(service) != SERVICE_ACTIVE);
}
