/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests to systemd (org.freedesktop.systemd1(5)). All return a negative errno on failure. */
#ifndef CMSERVICE_BUS_H
#define CMSERVICE_BUS_H

#include "cmservice.h"

#include <assist/assist_unit.h>
#include <base/jsontext.h>

#define UNIT_NAME_SIZE	256

/* A set of units is a JSON object with their names as keys. */
#define each_unit(set, name) \
	for (const char *name = json_object_iter_key(json_object_iter(set)); name; \
	     name = json_object_iter_key(json_object_iter_next(set, json_object_key_to_iter(name))))

/**
 * struct unit_state - properties of the interface Unit
 * @id: its own name, which differs from an alias
 * @job: id of its queued job; 0: none
 * @fragment: the path of its file
 * @active_since, @active_until, @changed_us: monotonic times of its states, in microseconds
 * @inactive_until: when its last start began, likewise
 * @checked_us, @condition_met: the last test of its conditions
 * @left_us: when it last left the state active, by the wall clock
 * @drop_in, @guarded: systemd has loaded the UNIT_DROP_IN of a run; that of the generator
 * @trigger: a socket, timer or path unit that starts it; "": none
 */
struct unit_state {
	char id[256];
	char load[32];
	char active[32];
	char sub[32];
	char file[32];
	char fragment[BASE_PATH_MAX];
	char trigger[256];
	u32 job;
	u64 active_since, active_until, inactive_until, changed_us, checked_us;
	u64 left_us;
	bool drop_in;
	bool guarded;
	bool needs_reload;
	bool condition_met;
};

static inline bool unit_is(const char *unit, const char *suffix)
{
	return strlen(unit) > strlen(suffix) &&
	       !strcmp(unit + strlen(unit) - strlen(suffix), suffix);
}

/* Return: this instance of @unit if that is a template, or else @unit. */
static inline const char *unit_instance(const char *unit, const char *instance,
					char name[UNIT_NAME_SIZE])
{
	if (!unit_is(unit, "@.service"))
		return unit;
	base_str_print(name, UNIT_NAME_SIZE, "%.*s@%s.service", (int)strcspn(unit, "@"), unit,
		       instance);
	return name;
}

static inline bool unit_is_run_file(const char *path)
{
	return !strncmp(path, UNIT_RUN_DIR "/", sizeof(UNIT_RUN_DIR));
}

static inline bool unit_is_loaded(const struct unit_state *state)
{
	return !strcmp(state->load, "loaded");
}

static inline bool unit_is_up(const struct unit_state *state)
{
	return !strcmp(state->active, "active") || !strcmp(state->active, "reloading") ||
	       !strcmp(state->active, "refreshing");
}

static inline bool unit_is_down(const struct unit_state *state)
{
	return !strcmp(state->active, "inactive") || !strcmp(state->active, "failed");
}

/**
 * struct unit_command - one Exec line, and its run since the unit's last start
 * @began_us: 0: it has not run, or systemd has forgotten that at a reload or unload
 * @status: the exit code if @exited, else the signal
 */
struct unit_command {
	const char *path;
	char *const *argv;
	u64 began_us;
	bool may_fail, exited;
	int status;
	pid_t pid;
};

typedef void (*unit_command_visitor)(const struct unit_command *command, void *arg);

static inline bool unit_command_failed(const struct unit_command *command)
{
	return command->began_us && !command->may_fail && (!command->exited || command->status);
}

/*
 * systemd loads an idle unit, and all that it names, anew for each request. With @on it is asked
 * once about each unit, until this is turned off or a method is called that changes something.
 */
void service_bus_remember(bool on);
/* Call a method of the manager; again if the connection is lost. */
int service_bus_call(const char *method, const char *types, ...);
int service_bus_state(const char *unit, struct unit_state *state);
/*
 * Only @id, @load, @active, @sub, @job and, if the unit is up, @active_since; never remembered.
 * This is much cheaper, because for the whole state systemd searches all directories of units.
 */
int service_bus_activity(const char *unit, struct unit_state *state);
/* Is the unit not in systemd's memory? Unlike the other requests, this does not load it. */
bool service_bus_has_unloaded(const char *unit);
/* A string, or a boolean as "yes" or "no", of the interface of its type; "" on failure. */
const char *service_bus_property(const char *unit, const char *name);
/* Any property of the interface Service, as a new value; a structure is a list. NULL: failure. */
json_t *service_bus_value(const char *unit, const char *name);
/* Of a list of the interface Unit, such as After, an entry that contains @part; "": none. */
const char *service_bus_related(const char *unit, const char *name, const char *part);
/* Add all of such a list to @set. */
int service_bus_list(const char *unit, const char *name, json_t *set);
/* Add the loaded units whose names match @pattern to @set. */
int service_bus_loaded(const char *pattern, json_t *set);
/* A count, or a time in microseconds, of the interface Service; 0: none, or failure. */
u64 service_bus_number(const char *unit, const char *name);
/* Visit the commands of a list such as ExecStop. @visit must make no request to systemd. */
int service_bus_commands(const char *unit, const char *name, unit_command_visitor visit, void *arg);
/* Is the queued job of this unit a plain stop? */
bool service_bus_stopping(const struct unit_state *state);
/*
 * Return when the unit may have changed, at the latest at @until_ns.
 * True: a job for it has ended, or may have ended while the unit was not followed.
 */
bool service_bus_wait(const struct unit_state *state, u64 until_ns);
/* From now on that wait also ends when this unit changes. */
void service_bus_follow(const char *unit);
/* And at each event of this epoll descriptor, which it consumes. There can be only one. */
void service_bus_wake_on(int epoll);
/* The text of the last failure. */
const char *service_bus_error(void);

#endif
