// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells cmsrvassistd which cgroups of units it has to freeze in an isolation. */
#include "cmservice_family.h"

#include <stdio.h>
#include <stdlib.h>

/* systemd would kill a frozen unit that has WatchdogSec, so that one runs on behind the gates. */
static bool may_freeze(const char *unit)
{
	u64 watchdog_us = service_bus_time(unit, "WatchdogUSec");

	return unit_is(unit, ".service") && (!watchdog_us || watchdog_us == UINT64_MAX);
}

/*
 * A member has no cgroup until it starts. a-b.slice lies in a.slice, and systemd puts "_" before
 * a name that the kernel might use.
 */
static void pattern_print(FILE *out, const char *unit)
{
	const char *slice = service_bus_property(unit, "Slice");
	char name[UNIT_NAME_SIZE];

	if (*slice != '-') {
		for (const char *at = slice; (at = strchr(at, '-')); at++)
			fprintf(out, "/{,_}%.*s.slice", (int)(at - slice), slice);
		fprintf(out, "/{,_}%s", slice);
	}
	fprintf(out, "/{,_}%s\n", unit_instance(unit, "*", name));
}

void service_freeze_note(const struct service *service, json_t *members)
{
	char path[BASE_PATH_MAX], *text = NULL;
	size_t length;
	FILE *out = open_memstream(&text, &length);

	if (!out)
		return;
	if (may_freeze(service->unit))
		fputs(service_bus_property(service->unit, "ControlGroup"), out);
	each_unit(members, name)
		if (may_freeze(name))
			pattern_print(out, name);
	base_str_print(path, sizeof(path), "%s" ASSIST_FREEZE_SUFFIX, service->note);
	if (!fclose(out))
		base_file_write(path, text, length, 0600);
	free(text);
}
