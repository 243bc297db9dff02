// SPDX-License-Identifier: GPL-2.0-or-later
/* The drop-in that a unit has from its start until its stop has succeeded. */
#include "cmservice_copy.h"

#include <assist/assist_tag.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define DROP_IN_DIR	UNIT_RUN_DIR "/%s.d"

/* systemd runs ExecStop only for a unit that is up. With this it is, without starting anything. */
#define STOP_MARK	"tocsin-stop-only"
#define STOP_ONLY	"Type=oneshot\nRemainAfterExit=yes\nExecCondition=\nExecStartPre=\n" \
			"ExecStart=\nExecStart=-/bin/true " STOP_MARK "\nExecStartPost=\n" \
			"RestartForceExitStatus=\nExitType=main\n"
#define NO_CONDITIONS	"ConditionPathExists=\nAssertPathExists=\n"

int service_unit_mark(const char *unit, const char *mark, bool set)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), DROP_IN_DIR, unit);
	if (set)
		mkdir(path, 0755);
	base_str_print(path, sizeof(path), DROP_IN_DIR "/%s", unit, mark);
	return set ? base_file_write(path, "", 0, 0644) : unlink(path);
}

bool service_unit_marked(const char *unit, const char *mark)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), DROP_IN_DIR "/%s", unit, mark);
	return !access(path, F_OK);
}

static void run_marks_remove(const char *unit)
{
	service_unit_mark(unit, UNIT_STOP_ASKED, false);
	service_unit_mark(unit, UNIT_STOP_AGAIN, false);
	service_unit_mark(unit, UNIT_HAS_DAEMON, false);
}

/* Without it the run's drop-in lets the unit start only in maintenance mode. */
int service_unit_permit(const struct service *service, bool permitted)
{
	if (permitted)
		run_marks_remove(service->unit);
	return service_unit_mark(service->unit, UNIT_PERMIT, permitted);
}

/*
 * systemd keeps each failed connection of a socket, and a halt would have to examine them all.
 * That is needed only if their work may go on outside their cgroups.
 */
static bool may_forget_failures(const struct service *service)
{
	return unit_is(service->unit, "@.service") && !service_container_started(service->unit) &&
	       !service_unit_has_stop(service->unit);
}

/*
 * Before= keeps the unit up in a shutdown until cmcld has halted its package. It does not name
 * cmcld, after which the unit may be ordered. The members of a target or a service stop in one
 * transaction, and so in their order.
 */
static void unit_section_print(FILE *out, const struct service *service, bool stop_only)
{
	fprintf(out, UNIT_RUNS_FOR "%s %s\n[Unit]\nBefore=" UNIT_LEAVE "\n", service_package(),
		service->head ?: service->unit);
	if (!service->head || stop_only)
		fputs("StartLimitIntervalSec=0\n", out);
	else if (unit_is(service->head, ".target") || unit_is(service->head, ".service"))
		fprintf(out, "StopPropagatedFrom=%s\n", service->head);
	if (service->head ? stop_only : conf_unit_is_head(service->unit))
		fputs("StopWhenUnneeded=no\n", out);
	if (may_forget_failures(service))
		fputs("CollectMode=inactive-or-failed\n", out);
	if (stop_only)
		fputs(NO_CONDITIONS, out);
	else
		fprintf(out, "AssertPathExists=|" DROP_IN_DIR "/" UNIT_PERMIT "\nAssertPathExists=|"
			UNIT_UNGUARDED "/%s\nWants=" UNIT_LEAVE "\n", service->unit,
			service_package());
}

/* systemd's own restarts would hide failures. The members of a family keep them. */
static void service_section_print(FILE *out, const struct service *service, bool stop_only)
{
	char tag[ASSIST_TAG_MAX];

	assist_tag_print(tag, service_package(), service->name);
	fprintf(out, "[Service]\n%sEnvironment=" ASSIST_TAG_VARIABLE "=%s\n",
		!service->head || stop_only ? "Restart=no\n" : "", tag);
	if (service->memory_bytes)
		fprintf(out, "MemoryMax=%" PRIu64 "\n", service->memory_bytes);
	if (service->cpu_percent)
		fprintf(out, "CPUQuota=%" PRIu64 "%%\n", service->cpu_percent);
	if (stop_only)
		fputs(STOP_ONLY, out);
}

int service_drop_in_write(const struct service *service, bool stop_only)
{
	char path[BASE_PATH_MAX], text[UNIT_TEXT_MAX] = "", *old;
	FILE *out = fmemopen(text, sizeof(text), "w");
	bool same = false;

	if (!out)
		return -ENOMEM;
	unit_section_print(out, service, stop_only);
	if (unit_is(service->unit, ".service"))
		service_section_print(out, service, stop_only);
	if (unit_is(service->unit, ".timer"))
		fputs("[Timer]\nRemainAfterElapse=yes\n", out);
	/* A client may connect before the package has come to the socket's service. */
	if (unit_is(service->unit, ".socket") && service->starts_named)
		fputs("[Socket]\nTriggerLimitBurst=0\n", out);
	fclose(out);
	base_str_print(path, sizeof(path), DROP_IN_DIR, service->unit);
	mkdir(path, 0755);
	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_DROP_IN, service->unit);
	if (base_file_read(path, sizeof(text), &old) >= 0) {
		same = !strcmp(old, text);
		free(old);
	}
	return same ? 0 : base_file_write(path, text, strlen(text), 0644);
}

const char *service_drop_in_owner(const char *unit)
{
	static char name[CONF_NAME_MAX + 1];
	char path[BASE_PATH_MAX], tag[ASSIST_TAG_MAX], *text;
	const char *at;

	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_DROP_IN, unit);
	if (base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return NULL;
	assist_tag_print(tag, service_package(), NULL);
	at = strstr(text, tag);
	at = at ? at + strlen(tag) : "";
	base_str_print(name, sizeof(name), "%.*s", (int)strcspn(at, "\n"), at);
	free(text);
	return *name ? name : NULL;
}

static void mark_seek(const struct unit_command *command, void *found)
{
	*(bool *)found |= command->argv[0] && command->argv[1] &&
			  !strcmp(command->argv[1], STOP_MARK);
}

/* systemd unloads an idle unit unless it is failed, so the slow reload is rarely needed. */
int service_drop_in_refresh(const char *unit, bool stop_only)
{
	struct unit_state state;
	bool marked = false;
	int err;

	service_bus_call("ResetFailedUnit", "s", unit);
	err = service_bus_state(unit, &state);
	if (err >= 0 && unit_is(unit, ".service"))
		err = service_bus_commands(unit, "ExecStart", mark_seek, &marked);
	if (err < 0 || (state.drop_in && !state.needs_reload && marked == stop_only))
		return err;
	return service_bus_call("Reload", "");
}

bool service_drop_in_is_loaded(const char *unit)
{
	service_bus_remember(false);
	return unit_is_run_file(service_bus_related(unit, "DropInPaths", "/" UNIT_DROP_IN));
}

bool service_drop_in_load(struct service *service, bool stop_only)
{
	int err = service_drop_in_write(service, stop_only);

	if (err)
		return service_fail(service, ASSIST_CAUSE_START, DROP_IN_DIR ": %s", service->unit,
				    strerror(-err));
	return service_drop_in_refresh(service->unit, stop_only) >= 0 ||
	       service_bus_failed(service);
}

static void files_remove(const char *unit)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), DROP_IN_DIR "/" UNIT_DROP_IN, unit);
	unlink(path);
	service_copy_remove(unit);
	run_marks_remove(unit);
	base_str_print(path, sizeof(path), DROP_IN_DIR, unit);
	rmdir(path);
}

void service_drop_in_unlink(const char *unit)
{
	files_remove(unit);
	service_bus_call("ResetFailedUnit", "s", unit);
}

void service_drop_in_remove(const char *unit)
{
	files_remove(unit);
	if (service_bus_has_unloaded(unit))
		return;
	service_bus_call("ResetFailedUnit", "s", unit);
	if (service_drop_in_is_loaded(unit))
		service_bus_call("Reload", "");
}
