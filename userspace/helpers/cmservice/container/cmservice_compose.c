// SPDX-License-Identifier: GPL-2.0-or-later
/* Docker finds a project's containers by their labels, also when Compose itself cannot. */
#include "cmservice_ask.h"
#include "cmservice_bus.h"
#include "cmservice_compose.h"

#include <stdlib.h>

#include <conf/conf_agent.h>

#define FILE_MAX	(1 << 20)
#define LABEL		"com.docker.compose."
#define DEFAULT_FILES	4

static const char *const default_files[DEFAULT_FILES] = {
	"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
};

struct search {
	struct compose *compose;
	bool found;
};

static void up_take(const struct unit_command *command, void *arg)
{
	struct conf_compose_options options;
	struct search *search = arg;
	struct compose *compose = search->compose;

	if (!conf_compose_up_read(command->argv, &options))
		return;
	base_str_print(compose->file, sizeof(compose->file), "%s", options.file ?: "");
	base_str_print(compose->name, sizeof(compose->name), "%s", options.name ?: "");
	search->found = true;
}

/* Variables such as COMPOSE_PROJECT_NAME and DOCKER_HOST choose other containers. */
static bool may_redirect(const char *unit)
{
	char *text = output_of(ARGV("systemctl", "show", "-p", "Environment,EnvironmentFiles", "--",
				    unit));
	bool may = !text || strstr(text, "COMPOSE_") || strstr(text, "DOCKER_") ||
		   strstr(text, "EnvironmentFiles=/");

	free(text);
	return may;
}

/* Return, here and below: the directory in which Compose runs; NULL: no known project. */
static const char *unit_read(const char *unit, struct compose *compose)
{
	struct search search = { compose, false };

	service_bus_commands(unit, "ExecStart", up_take, &search);
	if (!search.found || may_redirect(unit))
		return NULL;
	return strchr(service_bus_property(unit, "WorkingDirectory"), '/') ?: "/";
}

static const char *agent_read(const char *agent, struct compose *compose)
{
	if (conf_agent_find(agent).hooks != CONF_HOOKS_COMPOSE ||
	    strstr(getenv("OCF_RESKEY_binpath") ?: "", "podman"))
		return NULL;
	base_str_print(compose->file, sizeof(compose->file), "%s",
		       getenv("OCF_RESKEY_ymlfile") ?: "docker-compose.yml");
	return getenv("OCF_RESKEY_dirpath");
}

/* A project's directory is that of its file. */
static void directory_set(struct compose *compose, const char *current)
{
	char *directory = compose->directory, *end;
	const char *file = compose->file + (strncmp(compose->file, "./", 2) ? 0 : 2);

	base_str_print(directory, BASE_PATH_MAX, "%.*s/%s", *file == '/' ? 0 : BASE_PATH_MAX / 2,
		       current, file + (*file == '/'));
	end = strrchr(directory, '/');
	base_str_print(compose->file, sizeof(compose->file), "%s", end + 1);
	while (end > directory && *end == '/')
		*end-- = '\0';
}

static char *text_of(struct compose *compose, const char *file)
{
	char *text;

	base_str_print(compose->path, sizeof(compose->path), "%s/%s", compose->directory, file);
	if (base_file_read(compose->path, FILE_MAX, &text) >= 0)
		return text;
	compose->path[0] = '\0';
	return NULL;
}

static void files_read(struct compose *compose)
{
	char *env = text_of(compose, ".env");
	char *yaml = *compose->file ? text_of(compose, compose->file) : NULL;

	for (size_t i = 0; !*compose->file && !yaml && i < DEFAULT_FILES; i++)
		yaml = text_of(compose, default_files[i]);
	conf_compose_name(*compose->name ? compose->name : NULL, env ?: "", yaml ?: "",
			  compose->directory, compose->name);
	compose->policy = conf_compose_policy(yaml ?: "");
	free(env);
	free(yaml);
}

bool service_compose_find(const struct service *service, struct compose *compose)
{
	const char *current;

	*compose = (struct compose){ .policy = NULL };
	current = service->unit ? unit_read(service->unit, compose) :
				  agent_read(service->agent ?: "", compose);
	if (!current)
		return false;
	directory_set(compose, current);
	files_read(compose);
	return true;
}

static bool has_file(const struct compose *compose, const char *file)
{
	for (size_t i = 0; !*compose->file && i < DEFAULT_FILES; i++)
		if (!strcmp(file, default_files[i]))
			return true;
	return !strcmp(file, compose->file);
}

static bool has_directory(const struct compose *compose, const char *directory)
{
	char *own = realpath(compose->directory, NULL), *other = realpath(directory, NULL);
	bool same = !strcmp(own ?: compose->directory, other ?: directory);

	free(own);
	free(other);
	return same;
}

/* Files in different places often have the same project name, such as "docker". */
enum service_sight service_compose_look(struct compose *compose)
{
	static const char format[] = "{{.Names}};{{.Label \"" LABEL "project.working_dir\"}};"
				     "{{.Label \"" LABEL "project.config_files\"}}";
	static const char no_jobs[] = "label=" LABEL "oneoff=False";
	char project[2 * CONF_COMPOSE_NAME_SIZE], *text;

	base_str_print(project, sizeof(project), "label=" LABEL "project=%s", compose->name);
	text = output_of(ARGV("docker", "ps", "--filter", project, "--filter", no_jobs, "--format",
			      format));
	compose->running[0] = '\0';
	if (!text)
		return SERVICE_UNKNOWN;
	for (char *rest = text, *line; !*compose->running && (line = strsep(&rest, "\n")); ) {
		const char *name = strsep(&line, ";");
		const char *directory = strsep(&line, ";");
		const char *file = strsep(&line, ",");

		if (file && has_file(compose, basename(file)) && has_directory(compose, directory))
			base_str_print(compose->running, sizeof(compose->running), "%s", name);
	}
	free(text);
	return *compose->running ? SERVICE_ACTIVE : SERVICE_GONE;
}
