// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_kind.h"

static void work_seek(const struct unit_command *command, void *found)
{
	const char *program = basename(command->path);

	*(bool *)found |= strcmp(program, "true") && strcmp(program, "echo");
}

/* True also if systemd does not tell. */
static bool has_work(const char *unit, const char *commands)
{
	bool found = false;

	return service_bus_commands(unit, commands, work_seek, &found) < 0 || found;
}

static bool remains(const char *unit)
{
	return !strcmp(service_bus_property(unit, "RemainAfterExit"), "yes");
}

static bool is_oneshot(const char *unit)
{
	return !strcmp(service_bus_property(unit, "Type"), "oneshot");
}

static void command_seen(const struct unit_command *command, void *seen)
{
	*(bool *)seen = true;
}

bool service_unit_has_stop(const char *unit)
{
	bool seen = false;

	return service_bus_commands(unit, "ExecStop", command_seen, &seen) < 0 || seen;
}

bool service_unit_is_job(const char *unit)
{
	return is_oneshot(unit) && !strcmp(service_bus_property(unit, "RemainAfterExit"), "no");
}

bool service_unit_is_group(const char *unit)
{
	return unit_is(unit, ".target") ||
	       (unit_is(unit, ".service") && remains(unit) && !has_work(unit, "ExecStart") &&
		!has_work(unit, "ExecStop"));
}

bool service_unit_is_daemon(const char *unit)
{
	if (!unit_is(unit, ".service") || service_unit_is_group(unit))
		return false;
	return !is_oneshot(unit) || (remains(unit) && has_work(unit, "ExecStop"));
}

bool service_unit_outlasts(const char *unit)
{
	return unit_is(unit, ".service") && remains(unit) && service_unit_is_daemon(unit);
}

bool service_unit_is_basic(const char *unit)
{
	return !strncmp(unit, "tocsin-", strlen("tocsin-")) || unit_is(unit, ".slice") ||
	       unit_is(unit, ".device") || !strcmp(unit, "sysinit.target") ||
	       !strcmp(unit, "network-online.target") ||
	       (unit_is(unit, ".target") &&
		*service_bus_related(unit, "Documentation", "systemd.special"));
}

bool service_unit_pulls(const char *unit, json_t *units)
{
	/* systemd has Upholds= since version 249. */
	service_bus_list(unit, "Upholds", units);
	return service_bus_list(unit, "Requires", units) >= 0 &&
	       service_bus_list(unit, "BindsTo", units) >= 0 &&
	       service_bus_list(unit, "Wants", units) >= 0;
}
