// SPDX-License-Identifier: GPL-2.0-or-later
/* What a unit needs of this node, and how it depends on Tocsin's own units. */
#include "cmservice_program.h"
#include "cmservice_unit.h"

#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define ADMIN_DIR	"/etc/systemd/system"

static void program_check(const struct unit_command *command, void *arg)
{
	struct service *service = arg;

	if (!command->may_fail && service_program_is_of_system(command->path) &&
	    access(command->path, X_OK))
		base_str_print(service->why, sizeof(service->why), "%s runs %s: %s; install it on "
			       "this node", service->unit, command->path, strerror(errno));
}

static void account_check(struct service *service, bool is_user)
{
	const char *key = is_user ? "User" : "Group";
	char name[256];

	base_str_print(name, sizeof(name), "%s", service_bus_property(service->unit, key));
	if (name[strspn(name, "0123456789")] && (is_user ? !getpwnam(name) : !getgrnam(name)) &&
	    !strcmp(service_bus_property(service->unit, "DynamicUser"), "no"))
		base_str_print(service->why, sizeof(service->why), "%s has %s=%s, but this node "
			       "has no such %s; add it", service->unit, key, name,
			       is_user ? "user" : "group");
}

static bool has_own_root(const char *unit)
{
	return *service_bus_property(unit, "RootDirectory") ||
	       *service_bus_property(unit, "RootImage");
}

bool service_unit_lacks(struct service *service)
{
	service->why[0] = 0;
	account_check(service, false);
	account_check(service, true);
	service_bus_commands(service->unit, "ExecStart", program_check, service);
	return service->why[0] && !has_own_root(service->unit);
}

static void relations_validate(const char *unit, bool strict)
{
	static const char *const ties[] = { "Requires", "Requisite", "BindsTo", "PartOf" };

	if (*service_bus_related(unit, "After", UNIT_LEAVE))
		service_finding(strict, "%s has After=" UNIT_LEAVE ", which makes an ordering "
				"cycle at a shutdown; remove that (see systemctl cat %s)", unit,
				unit);
	for (size_t i = 0; i < sizeof(ties) / sizeof(ties[0]); i++) {
		const char *other = service_bus_related(unit, ties[i], "tocsin-cm");

		if (*other)
			service_hazard(false, "%s has %s=%s, so an upgrade or tocsin stop -d may "
				       "stop it; remove that (see systemctl cat %s)", unit,
				       ties[i], other, unit);
	}
}

/* systemd keeps a loaded unit as it is, until the reload that a start may need. */
static void file_validate(const char *unit, bool strict)
{
	char path[BASE_PATH_MAX], real[PATH_MAX];
	struct unit_state state;

	if (service_bus_state(unit, &state) < 0)
		return;
	base_str_print(path, sizeof(path), ADMIN_DIR "/%s", state.id);
	if (realpath(path, real) && !strcmp(real, "/dev/null"))
		service_finding(strict, "%s is masked; run systemctl unmask %s", unit, state.id);
	else if (state.needs_reload && *state.fragment && access(state.fragment, F_OK))
		service_finding(strict, "%s has lost its file %s; restore that, or run systemctl "
				"daemon-reload if it has another", unit, state.fragment);
}

void service_unit_needs_validate(struct service *service, bool strict)
{
	relations_validate(service->unit, strict);
	file_validate(service->unit, strict);
	if (service_unit_lacks(service))
		service_finding(strict, "%s", service->why);
	else if (!has_own_root(service->unit))
		service_libraries_validate(service->unit, strict);
}

/* ---- the files that the findings rest on ---- */

void service_source_print(const char *path)
{
	printf("source %s\n", path);
}

static void program_print(const struct unit_command *command, void *arg)
{
	if (service_program_is_of_system(command->path))
		service_source_print(command->path);
}

static bool is_local(const char *user)
{
	FILE *file = fopen("/etc/passwd", "re");
	const struct passwd *entry;

	if (!file)
		return false;
	while ((entry = fgetpwent(file)) && strcmp(entry->pw_name, user))
		continue;
	fclose(file);
	return entry;
}

void service_unit_sources_print(const char *unit, bool head)
{
	json_auto_t *drop_ins = json_object();
	char guard[BASE_PATH_MAX], own[BASE_PATH_MAX];
	struct unit_state state;
	const char *user;

	/* Each reload writes the guard anew. */
	base_str_print(guard, sizeof(guard), UNIT_GUARD_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (head)
		service_source_print(guard);
	service_bus_state(unit, &state);
	/* Nothing tells where the link of an alias is. */
	service_source_print(!strcmp(state.id, unit) || unit_is(unit, "@.service") ?
			     state.fragment : "");
	/* A mask or a drop-in that is new changes one of these directories. */
	service_source_print(ADMIN_DIR);
	base_str_print(own, sizeof(own), ADMIN_DIR "/%s.d", unit);
	if (!access(own, F_OK))
		service_source_print(own);
	service_bus_list(unit, "DropInPaths", drop_ins);
	each_unit(drop_ins, path)
		if (strcmp(basename(path), UNIT_DROP_IN))
			service_source_print(path);
	service_bus_commands(unit, "ExecStart", program_print, NULL);
	user = service_bus_property(unit, "User");
	if (*user)
		service_source_print(is_local(user) ? "/etc/passwd" : "");
	if (*service_bus_property(unit, "Group"))
		service_source_print("/etc/group");
	fflush(stdout);
}
