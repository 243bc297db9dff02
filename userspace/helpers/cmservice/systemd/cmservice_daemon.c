// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_daemon.h"
#include "cmservice_output.h"
#include "cmservice_unit.h"

#include <assist/assist_tag.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

/* A process that lasts so long after the start is a daemon, whatever it looks like. */
#define HELPER_NS	(15 * BASE_NS_PER_S)
/* A daemon may detach itself late, so until then it is looked at, at doubling intervals. */
#define LOOK_MIN_NS	(10 * BASE_NS_PER_MS)
#define LOOK_MAX_NS	(1 * BASE_NS_PER_S)
#define PROCESSES_MAX	(1 << 20)

/* It has the cgroup.events of all units that this process watches; 0: not made yet. */
static int epoll;
static u64 due_ns = SERVICE_NEVER;

/* ---- the cgroup ---- */

static void events_close(struct daemon_watch *watch)
{
	if (watch->events > 0) {
		epoll_ctl(epoll, EPOLL_CTL_DEL, watch->events, NULL);
		close(watch->events);
	}
	watch->events = 0;
}

/*
 * The file is opened anew, because systemd removes an empty cgroup, and makes it again for a
 * reload. Return: false only if the cgroup was seen to have no process.
 */
static bool is_populated(struct daemon_watch *watch)
{
	char path[BASE_PATH_MAX], text[128] = "";

	events_close(watch);
	base_str_print(path, sizeof(path), "%s/cgroup.events", watch->cgroup);
	watch->events = open(path, O_RDONLY | O_CLOEXEC);
	if (watch->events < 0 || read(watch->events, text, sizeof(text) - 1) < 0)
		return errno != ENOENT && errno != ENODEV;
	if (strstr(text, "populated 0"))
		return false;
	if (epoll <= 0 && (epoll = epoll_create1(EPOLL_CLOEXEC)) > 0)
		service_bus_wake_on(epoll);
	/* If this fails, the next periodic look finds the cgroup empty. */
	epoll_ctl(epoll, EPOLL_CTL_ADD, watch->events,
		  &(struct epoll_event){ .events = EPOLLPRI | EPOLLONESHOT });
	return true;
}

/* ---- daemon or helper ---- */

static void session_add(const struct unit_command *command, void *sessions)
{
	json_array_append_new(sessions, json_integer(command->pid));
}

static bool has_session(const json_t *sessions, pid_t session)
{
	for (size_t i = 0; i < json_array_size(sessions); i++)
		if (json_integer_value(json_array_get(sessions, i)) == session)
			return true;
	return false;
}

/* systemd gives each command a session. A daemon leaves it, and "helper &" in a script does not. */
static bool any_has_detached(const char *unit, const struct daemon_watch *watch)
{
	static const char *const lists[] = { "ExecStart", "ExecStartPost" };
	json_auto_t *sessions = json_array();
	char path[BASE_PATH_MAX], *text, *end;
	bool detached = false;

	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		if (service_bus_commands(unit, lists[i], session_add, sessions) < 0)
			return false;
	base_str_print(path, sizeof(path), "%s/cgroup.procs", watch->cgroup);
	/* After a reload systemd may have forgotten the process of a command. */
	if (has_session(sessions, 0) || base_file_read(path, PROCESSES_MAX, &text) < 0)
		return false;
	for (const char *at = text; !detached && *at; at = end + !!*end) {
		pid_t pid = (pid_t)strtol(at, &end, 10), session = pid > 0 ? getsid(pid) : -1;

		detached = session > 0 && !has_session(sessions, session);
	}
	free(text);
	return detached;
}

static void daemon_recognize(const char *unit, struct daemon_watch *watch)
{
	u64 now_ns = base_clock_ns(), age_ns = now_ns - watch->since_ns;
	u64 next_ns = now_ns + (age_ns < LOOK_MAX_NS ? age_ns + LOOK_MIN_NS : LOOK_MAX_NS);

	if (watch->is_daemon)
		return;
	watch->is_daemon = age_ns >= HELPER_NS ||
			   !strcmp(service_bus_property(unit, "Type"), "forking") ||
			   any_has_detached(unit, watch);
	if (watch->is_daemon)
		service_unit_mark(unit, UNIT_HAS_DAEMON, true);
	else if (next_ns < due_ns)
		due_ns = next_ns;
}

/* ---- its end ---- */

static bool works_elsewhere(const struct service *service)
{
	char why[120];

	return service->probe && service_probe(service, why, sizeof(why));
}

/* A restart or a reload may have begun since the caller has read the state. */
static bool is_at_rest(const char *unit, struct daemon_watch *watch)
{
	struct unit_state state;

	return service_bus_activity(unit, &state) >= 0 && !strcmp(state.active, "active") &&
	       !state.job && state.active_since == watch->active_since && !is_populated(watch);
}

static void run_begin(const char *unit, const struct unit_state *state, struct daemon_watch *watch)
{
	const char *name = "";

	service_daemon_forget(watch);
	*watch = (struct daemon_watch){
		.active_since = state->active_since, .since_ns = base_clock_ns(),
	};
	if (unit_is(unit, ".service") &&
	    !strcmp(service_bus_property(unit, "RemainAfterExit"), "yes"))
		name = service_bus_property(unit, "ControlGroup");
	if (strlen(name) > 1)
		base_str_print(watch->cgroup, sizeof(watch->cgroup), "%s%s", assist_cgroup_root(),
			       name);
}

bool service_daemon_lives(struct service *service, const char *unit, const struct unit_state *state,
			  struct daemon_watch *watch)
{
	if (!watch->since_ns || state->active_since != watch->active_since)
		run_begin(unit, state, watch);
	if (!watch->cgroup[0])
		return true;
	if (is_populated(watch)) {
		/* The command of a reload has a session of its own, too. */
		if (!strcmp(state->active, "active"))
			daemon_recognize(unit, watch);
		return true;
	}
	if (watch->is_daemon && !is_at_rest(unit, watch))
		return true;
	service_daemon_forget(watch);
	if (!watch->is_daemon)
		return true;
	if (works_elsewhere(service)) {
		service_log(service, "%s has no process left, but the service still works", unit);
		service_unit_mark(unit, UNIT_HAS_DAEMON, false);
		return true;
	}
	if (service_unit_is_new())
		service_output_log(service, unit);
	return service_fail(service, ASSIST_CAUSE_UNIT, "the last process of %s has ended; see "
			    "journalctl -u %s", unit, unit);
}

u64 service_daemon_due_ns(u64 until_ns)
{
	u64 earliest_ns = due_ns < until_ns ? due_ns : until_ns;

	due_ns = SERVICE_NEVER;
	return earliest_ns;
}

void service_daemon_forget(struct daemon_watch *watch)
{
	events_close(watch);
	watch->cgroup[0] = 0;
}
