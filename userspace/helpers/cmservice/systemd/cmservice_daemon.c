// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_daemon.h"
#include "cmservice_output.h"
#include "cmservice_unit.h"

#include <assist/assist_tag.h>
#include <base/base_pidfd.h>

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

/* A process that lasts so long after the start is a daemon, whatever it looks like. */
#define HELPER_NS	(15 * BASE_NS_PER_S)
/* A daemon may detach itself late, so until then it is looked at, at doubling intervals. */
#define LOOK_MIN_NS	(10 * BASE_NS_PER_MS)
#define LOOK_MAX_NS	(1 * BASE_NS_PER_S)
#define PROCESSES_MAX	(1 << 20)

/* It has the descriptors of all units that this process watches; 0: not made yet. */
static int epoll;
static u64 due_ns = SERVICE_NEVER;

/* ---- reports of the kernel ---- */

/* If this fails, the next periodic look finds the change. */
static void report_add(int fd, u32 events)
{
	if (epoll <= 0 && (epoll = epoll_create1(EPOLL_CLOEXEC)) > 0)
		service_bus_wake_on(epoll);
	epoll_ctl(epoll, EPOLL_CTL_ADD, fd,
		  &(struct epoll_event){ .events = events | EPOLLONESHOT });
}

static void report_remove(int *fd)
{
	if (*fd > 0) {
		epoll_ctl(epoll, EPOLL_CTL_DEL, *fd, NULL);
		close(*fd);
	}
	*fd = 0;
}

/*
 * The file is opened anew, because systemd removes an empty cgroup, and makes it again for a
 * reload. Return: false only if the cgroup was seen to have no process.
 */
static bool is_populated(struct daemon_watch *watch)
{
	char path[BASE_PATH_MAX], text[128] = "";

	report_remove(&watch->events);
	base_str_print(path, sizeof(path), "%s/cgroup.events", watch->cgroup);
	watch->events = open(path, O_RDONLY | O_CLOEXEC);
	if (watch->events < 0 || read(watch->events, text, sizeof(text) - 1) < 0)
		return errno != ENOENT && errno != ENODEV;
	if (strstr(text, "populated 0"))
		return false;
	report_add(watch->events, EPOLLPRI);
	return true;
}

static bool has_ended(int pidfd)
{
	return poll(&(struct pollfd){ .fd = pidfd, .events = POLLIN }, 1, 0) == 1;
}

/* Workers may keep the cgroup populated after the end of the main process. */
static void main_follow(const char *unit, struct daemon_watch *watch)
{
	pid_t pid = (pid_t)service_bus_number(unit, "MainPID");

	report_remove(&watch->main);
	watch->main = pid > 0 ? pidfd_open(pid, 0) : -1;
	if (watch->main > 0 && !has_ended(watch->main))
		report_add(watch->main, EPOLLIN);
}

/*
 * systemd takes this unit down when its processes end, but it may learn of that after this process
 * does. So the unit is looked at until systemd has, or until it names another main process.
 */
static void end_await(const char *unit, struct daemon_watch *watch)
{
	if (is_populated(watch) && watch->main && (watch->main < 0 || !has_ended(watch->main))) {
		watch->pause_ns = 0;
		return;
	}
	main_follow(unit, watch);
	if (watch->pause_ns < LOOK_MAX_NS)
		watch->pause_ns = 2 * watch->pause_ns + LOOK_MIN_NS;
	service_daemon_look_in(watch->pause_ns);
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
	u64 age_ns = base_clock_ns() - watch->since_ns;

	if (watch->is_daemon)
		return;
	watch->is_daemon = age_ns >= HELPER_NS ||
			   !strcmp(service_bus_property(unit, "Type"), "forking") ||
			   any_has_detached(unit, watch);
	if (watch->is_daemon)
		service_unit_mark(unit, UNIT_HAS_DAEMON, true);
	else
		service_daemon_look_in(age_ns < LOOK_MAX_NS ? age_ns + LOOK_MIN_NS : LOOK_MAX_NS);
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
	const char *name;

	service_daemon_forget(watch);
	*watch = (struct daemon_watch){
		.active_since = state->active_since, .since_ns = base_clock_ns(),
	};
	if (!unit_is(unit, ".service"))
		return;
	watch->remains = !strcmp(service_bus_property(unit, "RemainAfterExit"), "yes");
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
	if (!watch->remains) {
		end_await(unit, watch);
		return true;
	}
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

void service_daemon_look_in(u64 pause_ns)
{
	u64 next_ns = base_clock_ns() + pause_ns;

	if (next_ns < due_ns)
		due_ns = next_ns;
}

u64 service_daemon_due_ns(u64 until_ns)
{
	u64 earliest_ns = due_ns < until_ns ? due_ns : until_ns;

	due_ns = SERVICE_NEVER;
	return earliest_ns;
}

void service_daemon_forget(struct daemon_watch *watch)
{
	report_remove(&watch->events);
	report_remove(&watch->main);
	watch->cgroup[0] = 0;
}
