// SPDX-License-Identifier: GPL-2.0-or-later
/* What a unit needs of this node, and how it depends on Tocsin's own units. */
#include "cmservice_unit.h"

#include <pwd.h>
#include <stdio.h>
#include <unistd.h>

/* A program in another directory may come with the storage of this package, or of another one. */
static bool is_of_system(const char *path)
{
	static const char *const places[] = {
		"/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/", "/usr/lib/", "/usr/libexec/",
		"/usr/local/bin/", "/usr/local/sbin/",
	};
	char target;

	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		if (!strncmp(path, places[i], strlen(places[i])))
			return readlink(path, &target, 1) < 0;
	return false;
}

static void program_check(const struct unit_command *command, void *arg)
{
	struct service *service = arg;

	if (!command->may_fail && is_of_system(command->path) && access(command->path, X_OK))
		base_str_print(service->why, sizeof(service->why), "%s runs %s: %s; install it on "
			       "this node", service->unit, command->path, strerror(errno));
}

static void user_check(struct service *service)
{
	char user[256];

	base_str_print(user, sizeof(user), "%s", service_bus_property(service->unit, "User"));
	if (user[strspn(user, "0123456789")] && !getpwnam(user) &&
	    !strcmp(service_bus_property(service->unit, "DynamicUser"), "no"))
		base_str_print(service->why, sizeof(service->why), "%s has User=%s, but this node "
			       "has no such user; add it", service->unit, user);
}

bool service_unit_lacks(struct service *service)
{
	service->why[0] = 0;
	user_check(service);
	service_bus_commands(service->unit, "ExecStart", program_check, service);
	return service->why[0] && !*service_bus_property(service->unit, "RootDirectory") &&
	       !*service_bus_property(service->unit, "RootImage");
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
			service_hazard(false, "%s has %s=%s, so an upgrade or cmhaltnode -d may "
				       "stop it; remove that (see systemctl cat %s)", unit,
				       ties[i], other, unit);
	}
}

void service_unit_needs_validate(struct service *service, bool strict)
{
	relations_validate(service->unit, strict);
	if (service_unit_lacks(service))
		service_finding(strict, "%s", service->why);
}

/* ---- the files that the findings rest on ---- */

static void source_print(const char *path)
{
	printf("source %s\n", path);
}

static void program_print(const struct unit_command *command, void *arg)
{
	if (is_of_system(command->path))
		source_print(command->path);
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
	char guard[BASE_PATH_MAX];
	struct unit_state state;
	const char *user;

	/* Each reload writes the guard anew. */
	base_str_print(guard, sizeof(guard), UNIT_GUARD_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (head)
		source_print(guard);
	service_bus_state(unit, &state);
	/* Nothing tells where the link of an alias is. */
	source_print(!strcmp(state.id, unit) || unit_is(unit, "@.service") ? state.fragment : "");
	service_bus_list(unit, "DropInPaths", drop_ins);
	each_unit(drop_ins, path)
		if (strcmp(basename(path), UNIT_DROP_IN))
			source_print(path);
	service_bus_commands(unit, "ExecStart", program_print, NULL);
	user = service_bus_property(unit, "User");
	if (*user)
		source_print(is_local(user) ? "/etc/passwd" : "");
	fflush(stdout);
}
