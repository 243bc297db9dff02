// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The container of a unit whose commands call docker or podman. The unit's processes are only
 * clients, so the container engine is asked whether the container still runs.
 */
#include "cmservice_unit.h"

#define NAMES_MAX	8

struct containers {
	char engine[BASE_PATH_MAX];
	char name[NAMES_MAX][128];
	unsigned int count;
};

static void name_add(struct containers *containers, const char *name)
{
	for (unsigned int i = 0; i < containers->count; i++)
		if (!strcmp(containers->name[i], name))
			return;
	if (containers->count < NAMES_MAX)
		base_str_print(containers->name[containers->count++], sizeof(containers->name[0]),
			       "%s", name);
}

/* "run --name NAME ...", "start ... NAME", "stop ... NAME" and the like. */
static void names_take(const struct unit_command *command, void *arg)
{
	const char *program = basename(command->path);
	struct containers *containers = arg;
	bool runs = false;

	if (strcmp(program, "docker") && strcmp(program, "podman"))
		return;
	base_str_print(containers->engine, sizeof(containers->engine), "%s", command->path);
	for (char *const *word = command->argv; *word; word++) {
		if (!strcmp(*word, "--name") && word[1])
			return name_add(containers, word[1]);
		if (!strncmp(*word, "--name=", strlen("--name=")))
			return name_add(containers, *word + strlen("--name="));
		runs |= !strcmp(*word, "run") || !strcmp(*word, "exec") ||
			!strcmp(*word, "compose");
		if (!word[1] && !runs)
			name_add(containers, *word);
	}
}

bool service_container_started(const char *unit)
{
	struct containers containers = { .count = 0 };

	service_bus_commands(unit, "ExecStart", names_take, &containers);
	return containers.engine[0];
}

static void names_find(const char *unit, struct containers *containers)
{
	service_bus_commands(unit, "ExecStart", names_take, containers);
	service_bus_commands(unit, "ExecStop", names_take, containers);
}

bool service_container_restarts(const char *unit)
{
	struct containers containers = { .count = 0 };

	names_find(unit, &containers);
	for (unsigned int i = 0; i < containers.count; i++)
		if (service_engine_policy(containers.engine, containers.name[i]))
			return true;
	return false;
}

/* Without a name only an engine that does not answer is a finding. */
enum service_sight service_container_look(struct service *service)
{
	struct containers containers = { .count = 0 };
	enum service_sight found = service_engine_project_look(service);
	unsigned int i = 0;

	if (found != SERVICE_GONE)
		return found;
	names_find(service->unit, &containers);
	if (!containers.engine[0])
		return SERVICE_GONE;
	do
		found = service_engine_look(service, containers.engine, containers.name[i]);
	while (found == SERVICE_GONE && ++i < containers.count);
	return found;
}
