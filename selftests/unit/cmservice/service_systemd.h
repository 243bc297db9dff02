/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A stand-in for cmservice_bus.c. Each unit is a JSON object with systemd's properties, and jobs
 * end at once. "stop_exit" is the exit code of ExecStop, "stops" counts its runs, "stop_seen" is
 * the code that systemd remembers, and a unit with "skipped" has a Condition that is false.
 */
#ifndef SERVICE_SYSTEMD_H
#define SERVICE_SYSTEMD_H

#include "cmservice_family.h"

#include <base/base_json.h>

#include <stdlib.h>

#define STOP_BEGAN_US	1000
#define TEXT_COPY(to, text)	base_str_print(to, sizeof(to), "%s", text)

static json_t *systemd;

static json_t *unit_of(const char *unit)
{
	return json_object_get(systemd, unit);
}

static void text_set(const char *unit, const char *name, const char *value)
{
	json_object_set_new(unit_of(unit), name, json_string(value));
}

static void number_set(const char *unit, const char *name, json_int_t value)
{
	json_object_set_new(unit_of(unit), name, json_integer(value));
}

static void job_start(const char *unit, bool alone)
{
	json_auto_t *pulled = json_object();

	if (json_object_get(unit_of(unit), "LoadState") || base_json_flag(unit_of(unit), "skipped"))
		return;
	text_set(unit, "ActiveState", "active");
	json_object_del(unit_of(unit), "stop_seen");
	if (!alone)
		service_unit_pulls(unit, pulled);
	each_unit(pulled, name)
		job_start(name, false);
}

static void job_stop(const char *unit)
{
	json_int_t code = base_json_int(unit_of(unit), "stop_exit");

	number_set(unit, "stops", base_json_int(unit_of(unit), "stops") + 1);
	text_set(unit, "ActiveState", code ? "failed" : "inactive");
	if (code)
		number_set(unit, "stop_seen", code);
}

int service_bus_call(const char *method, const char *types, ...)
{
	const char *unit;
	va_list args;

	va_start(args, types);
	unit = *types ? va_arg(args, const char *) : "";
	if (!strcmp(method, "StartUnit"))
		job_start(unit, strcmp(va_arg(args, const char *), "replace"));
	va_end(args);
	if (!strcmp(method, "StopUnit"))
		job_stop(unit);
	if (!strcmp(method, "ResetFailedUnit") &&
	    base_json_is(unit_of(unit), "ActiveState", "failed")) {
		text_set(unit, "ActiveState", "inactive");
		json_object_del(unit_of(unit), "stop_seen");
	}
	return 0;
}

int service_bus_state(const char *unit, struct unit_state *state)
{
	const json_t *own = unit_of(unit);

	*state = (struct unit_state){
		.active_since = service_bus_number(unit, "active_since"),
		.active_until = service_bus_number(unit, "active_until"),
		.inactive_until = service_bus_number(unit, "inactive_until"),
		.changed_us = service_bus_number(unit, "active_until"),
		.checked_us = 1, .condition_met = !base_json_flag(own, "skipped"),
		.drop_in = service_unit_marked(unit, UNIT_DROP_IN),
	};
	TEXT_COPY(state->id, unit);
	TEXT_COPY(state->load, base_json_text_or(own, "LoadState", own ? "loaded" : "not-found"));
	TEXT_COPY(state->active, base_json_text_or(own, "ActiveState", "inactive"));
	TEXT_COPY(state->sub, base_json_text(own, "SubState"));
	TEXT_COPY(state->fragment, base_json_text(own, "FragmentPath"));
	return 0;
}

int service_bus_activity(const char *unit, struct unit_state *state)
{
	return service_bus_state(unit, state);
}

bool service_bus_has_unloaded(const char *unit)
{
	return !strcmp(base_json_text_or(unit_of(unit), "ActiveState", "inactive"), "inactive");
}

const char *service_bus_property(const char *unit, const char *name)
{
	bool flag = !strcmp(name, "RemainAfterExit") && unit_is(unit, ".service");

	return base_json_text_or(unit_of(unit), name, flag ? "no" : "");
}

const char *service_bus_related(const char *unit, const char *name, const char *part)
{
	if (!strcmp(name, "DropInPaths") && service_unit_marked(unit, UNIT_DROP_IN))
		return UNIT_RUN_DIR "/any.service.d/" UNIT_DROP_IN;
	return strstr(base_json_text(unit_of(unit), name), part) ?: "";
}

/* A list is a text with blanks. */
int service_bus_list(const char *unit, const char *name, json_t *set)
{
	char *text = strdup(strcmp(name, "Names") ? base_json_text(unit_of(unit), name) : unit);

	for (char *rest = text, *word; (word = strsep(&rest, " ")) && *word; )
		json_object_set_new(set, word, json_false());
	free(text);
	return 0;
}

json_t *service_bus_value(const char *unit, const char *name)
{
	return json_incref(json_object_get(unit_of(unit), name));
}

u64 service_bus_number(const char *unit, const char *name)
{
	return (u64)base_json_int(unit_of(unit), name);
}

int service_bus_commands(const char *unit, const char *name, unit_command_visitor visit, void *arg)
{
	int seen = strcmp(name, "ExecStop") ? 0 : (int)service_bus_number(unit, "stop_seen");
	const struct unit_command command = {
		.path = base_json_text(unit_of(unit), name), .argv = (char *[]){ NULL },
		.began_us = seen ? STOP_BEGAN_US : 0, .exited = true, .status = seen,
	};

	if (*command.path)
		visit(&command, arg);
	return 0;
}

int service_bus_loaded(const char *pattern, json_t *set)
{
	return 0;
}

bool service_bus_stopping(const struct unit_state *state)
{
	return false;
}

bool service_bus_wait(const struct unit_state *state, u64 until_ns)
{
	return false;
}

void service_bus_remember(bool on)
{
}

void service_bus_follow(const char *unit)
{
}

void service_bus_wake_on(int epoll)
{
}

const char *service_bus_error(void)
{
	return "";
}

#endif
