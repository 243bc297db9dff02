// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The container of a unit whose commands call docker or podman. The unit's processes are only
 * clients, so the container engine is asked whether the container still runs.
 */
#include "cmservice_unit.h"

#include <base/child.h>

#include <glob.h>
#include <stdlib.h>

#define ENGINE_NS	(20 * BASE_NS_PER_S)
#define NAMES_MAX	8

struct containers {
	char engine[BASE_PATH_MAX];
	char name[NAMES_MAX][128];
	unsigned int count;
};

static void name_add(struct containers *containers, const char *name)
{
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

static const char *first_listed(const struct containers *containers, char *list)
{
	for (const char *line; (line = strsep(&list, ",\n")); )
		for (unsigned int i = 0; *line && i < containers->count; i++)
			if (!strcmp(line, containers->name[i]))
				return containers->name[i];
	return NULL;
}

/* The cgroups of Docker and Podman, with their drivers systemd and cgroupfs. */
static bool any_container_exists(void)
{
	glob_t found = { 0 };
	int err = glob("/sys/fs/cgroup/{,*/,*/*/}{docker-*.scope,docker/*,libpod-*}/cgroup.procs",
		       GLOB_BRACE | GLOB_NOSORT, NULL, &found);

	globfree(&found);
	return err != GLOB_NOMATCH;
}

enum service_sight service_container_look(struct service *service)
{
	struct child_run run = { .timeout_ns = ENGINE_NS, .output_max = 1 << 20 };
	struct containers containers = { .count = 0 };
	const char *const argv[] = { containers.engine, "ps", "--format", "{{.Names}}", NULL };
	const char *name = NULL;
	int code;

	service_bus_commands(service->unit, "ExecStart", names_take, &containers);
	service_bus_commands(service->unit, "ExecStop", names_take, &containers);
	if (!containers.engine[0])
		return SERVICE_GONE;
	code = child_exec(&run, argv, NULL);
	if (!code)
		name = first_listed(&containers, run.output);
	free(run.output);
	if (name) {
		service_fail(service, ASSIST_CAUSE_START, "container %s still runs; stop it with "
			     "%s stop %s", name, containers.engine, name);
		return SERVICE_ACTIVE;
	}
	if (!code || !any_container_exists())
		return SERVICE_GONE;
	service_fail(service, ASSIST_CAUSE_START, "its container cannot be checked: %s ps: %s",
		     containers.engine, code < 0 ? strerror(-code) : run.said);
	return SERVICE_UNKNOWN;
}
