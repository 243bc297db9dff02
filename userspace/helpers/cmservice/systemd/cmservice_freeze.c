// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells cmsrvassistd which cgroups of units it has to freeze in an isolation. */
#include "cmservice_family.h"

#include <assist/assist_outside.h>
#include <base/base_pause.h>

#include <stdio.h>
#include <stdlib.h>

#define NOTE_MAX	(1 << 20)
/* Two clocks are not read at the same moment. */
#define JITTER_NS	(200 * (s64)BASE_NS_PER_MS)

static unsigned int isolations;
static s64 paused_ns;

/* systemd would kill a frozen unit that has WatchdogSec, so that one runs on behind the gates. */
static bool may_freeze(const char *unit)
{
	u64 watchdog_us = service_bus_number(unit, "WatchdogUSec");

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

bool service_unit_works_outside(const char *unit)
{
	return service_unit_outlasts(unit) ||
	       (unit_is(unit, ".service") && service_container_started(unit));
}

static void outside_note(const struct service *service, json_t *members)
{
	bool outside = service_unit_works_outside(service->unit);

	each_unit(members, name)
		outside = outside || service_unit_works_outside(name);
	assist_outside_set(service_package(), service->note, outside);
}

void service_freeze_note(const struct service *service, json_t *members)
{
	char path[BASE_PATH_MAX], *text = NULL;
	size_t length;
	FILE *out = open_memstream(&text, &length);

	outside_note(service, members);
	if (!out)
		return;
	if (may_freeze(service->unit))
		fprintf(out, "%s\n", service_bus_property(service->unit, "ControlGroup"));
	each_unit(members, name)
		if (may_freeze(name))
			pattern_print(out, name);
	base_str_print(path, sizeof(path), "%s" ASSIST_FREEZE_SUFFIX, service->note);
	if (!fclose(out))
		base_file_write(path, text, length, 0600);
	free(text);
}

unsigned int service_isolations(void)
{
	s64 before_ns = paused_ns;

	paused_ns = (s64)(base_clock_machine_ns() - base_pause_clock_ns());
	isolations += paused_ns > before_ns + JITTER_NS;
	return isolations;
}

/* The patterns stay in the file: a unit that is being frozen just now must be thawed later. */
void service_freeze_end(const struct service *service)
{
	char path[BASE_PATH_MAX], *patterns, *text;

	service_isolations();
	isolations = base_pause_recovers();
	base_str_print(path, sizeof(path), "%s" ASSIST_FREEZE_SUFFIX, service->note);
	if (base_file_read(path, NOTE_MAX, &patterns) < 0)
		return;
	if (*patterns != ASSIST_THAW_ONLY &&
	    asprintf(&text, "%c\n%s", ASSIST_THAW_ONLY, patterns) > 0) {
		base_file_write(path, text, strlen(text), 0600);
		free(text);
	}
	free(patterns);
}
