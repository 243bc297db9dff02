// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks the agents docker, podman and docker-compose against their engines; see containers.rst.
 *
 * The podman agent takes a container for stopped whenever "podman exec" fails, and its stop then
 * succeeds without stopping anything. Both agents report a missing image as a wrong parameter,
 * which would keep the package down on all nodes. The stop of docker-compose succeeds even if
 * Compose has failed.
 */
#include "cmservice_ask.h"
#include "cmservice_compose.h"
#include "cmservice_unit.h"

#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include <conf/conf_agent.h>
#include <conf/conf_container.h>

/* The agents keep this much of the stop's timeout for the kill, and wait at least as long. */
#define KILL_S		10

static const char *parameter(const char *variable)
{
	const char *value = getenv(variable);

	return value && *value ? value : NULL;
}

static const char *name_of(const struct service *service, const char *engine)
{
	const char *former = strcmp(engine, "docker") ? NULL : parameter("OCF_RESKEY_container");

	return former ?: parameter("OCF_RESKEY_name") ?: service->name;
}

/* Only a list tells a missing container from an engine that fails. */
static enum service_sight look(const char *engine, const char *name)
{
	char *text = output_of(ARGV(engine, "ps", "--all", "--format", "{{.Names}}"));
	enum service_sight found = text ? SERVICE_GONE : SERVICE_UNKNOWN;
	bool listed = false;

	for (char *rest = text; rest; )
		listed |= !strcmp(strsep(&rest, ",\n"), name) && *name;
	free(text);
	if (!listed)
		return found;
	text = output_of(ARGV(engine, "container", "inspect", "--format", "{{.State.Pid}}", name));
	found = !text ? SERVICE_UNKNOWN :
		strcmp(base_str_trim(text), "0") ? SERVICE_ACTIVE : SERVICE_GONE;
	free(text);
	return found;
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

static enum service_sight explain(struct service *service, enum service_sight found,
				  const char *engine, const char *name)
{
	if (found == SERVICE_ACTIVE)
		service_fail(service, ASSIST_CAUSE_STOP, "container %s still runs; stop it with "
			     "%s stop %s", name, engine, name);
	else if (found == SERVICE_GONE || !any_container_exists())
		return SERVICE_GONE;
	else
		service_fail(service, ASSIST_CAUSE_STOP, "containers run on this node, and %s ps "
			     "does not say which; start the engine", engine);
	return found;
}

enum service_sight service_engine_look(struct service *service, const char *engine,
				       const char *name)
{
	return explain(service, look(engine, name), engine, name);
}

enum service_sight service_engine_project_look(struct service *service)
{
	struct compose compose;

	if (!service_compose_find(service, &compose))
		return SERVICE_GONE;
	return explain(service, service_compose_look(&compose), "docker", compose.running);
}

bool service_engine_project_remains(struct service *service)
{
	return service_engine_project_look(service) != SERVICE_GONE;
}

bool service_engine_remains(struct service *service)
{
	const char *engine = conf_agent_find(service->agent).engine;

	return service_engine_look(service, engine, name_of(service, engine)) != SERVICE_GONE;
}

static int stop_verify(const struct service *service, const char *engine, const char *name)
{
	u64 halt_s = service->halt_ns / BASE_NS_PER_S;
	u64 grace_s = halt_s > 2 * KILL_S ? halt_s - KILL_S : KILL_S;
	enum service_sight found = look(engine, name);
	char grace[24];

	if (found == SERVICE_ACTIVE) {
		service_log(service, "its agent left container %s running; stopping it", name);
		base_str_print(grace, sizeof(grace), "%" PRIu64, grace_s);
		free(output_of(ARGV(engine, "unpause", name)));
		service_child_exec(ARGV("/usr/bin/env", engine, "stop", "-t", grace, name),
				   (grace_s + KILL_S) * BASE_NS_PER_S);
		found = look(engine, name);
	}
	if (found == SERVICE_GONE)
		return OCF_SUCCESS;
	service_log(service, "%s does not confirm that container %s has stopped", engine, name);
	return OCF_ERR_GENERIC;
}

/* Each container gets its own stop_grace_period, the newest first. */
bool service_engine_project_stop(const struct service *service)
{
	u64 end_ns = base_clock_ns() + service->halt_ns;
	char last[CONF_COMPOSE_NAME_SIZE] = "";
	enum service_sight found;
	struct compose compose;

	if (!service_compose_find(service, &compose))
		return true;
	while ((found = service_compose_look(&compose)) == SERVICE_ACTIVE &&
	       strcmp(last, compose.running) && base_clock_ns() < end_ns) {
		base_str_print(last, sizeof(last), "%s", compose.running);
		service_log(service, "Compose left container %s running; stopping it", last);
		service_child_exec(ARGV("/usr/bin/env", "docker", "stop", last), service->halt_ns);
	}
	if (found == SERVICE_GONE || (found == SERVICE_UNKNOWN && !any_container_exists()))
		return true;
	service_log(service, "docker does not confirm that the containers of %s have stopped",
		    compose.directory);
	return false;
}

/* An engine that does not answer refuses a start before anything has begun. */
static int probe_verify(const struct service *service, const char *engine,
			enum service_sight found, int code)
{
	if (found != SERVICE_UNKNOWN)
		return found == SERVICE_ACTIVE ? OCF_SUCCESS : code;
	service_log(service, "%s does not answer; see %s ps", engine, engine);
	return OCF_ERR_INSTALLED;
}

int service_engine_project_result(const struct service *service, const char *action, int code)
{
	struct compose compose;

	if (!strcmp(action, "stop") && !code)
		return service_engine_project_stop(service) ? OCF_SUCCESS : OCF_ERR_GENERIC;
	if (!strcmp(action, "monitor") && code && service_compose_find(service, &compose))
		return probe_verify(service, "docker", service_compose_look(&compose), code);
	return code;
}

int service_engine_result(const struct service *service, const char *action, int code)
{
	const char *engine = conf_agent_find(service->agent).engine;

	if (!strcmp(action, "stop") && !code)
		return stop_verify(service, engine, name_of(service, engine));
	if (!strcmp(action, "monitor") && code)
		return probe_verify(service, engine, look(engine, name_of(service, engine)), code);
	if (!strcmp(action, "start") && code == OCF_ERR_GENERIC && !strcmp(engine, "podman") &&
	    look(engine, name_of(service, engine)) == SERVICE_ACTIVE)
		service_log(service, "the container runs, but %s fails in it; set ocf_param "
			    "monitor_cmd to a command that the image has",
			    parameter("OCF_RESKEY_monitor_cmd") ?: "/bin/true");
	if (code != OCF_ERR_CONFIGURED || !parameter("OCF_RESKEY_image"))
		return code;
	/* Podman cannot open its storage in the read-only sandbox of cmclconfd. */
	if (!strcmp(action, "validate-all") && !strcmp(engine, "podman") &&
	    look(engine, name_of(service, engine)) == SERVICE_UNKNOWN)
		return OCF_ERR_PERM;
	return strcmp(action, "start") ? code : OCF_ERR_INSTALLED;
}

/* ---- restart policies that the package file does not show ---- */

const char *service_engine_policy(const char *engine, const char *name)
{
	char *text = output_of(ARGV(engine, "container", "inspect", "--format",
				    "--restart {{.HostConfig.RestartPolicy.Name}}", "--", name));
	const char *policy = conf_container_policy(text ?: "");

	free(text);
	return policy;
}

static void command_print(const struct unit_command *command, void *out)
{
	for (char *const *word = command->argv; *word; word++)
		fprintf(out, "%s%c", *word, word[1] ? ' ' : '\n');
}

/* Return: a new text with a line for each command of the unit's start, or NULL. */
static char *start_text(const char *unit)
{
	static const char *const lists[] = { "ExecStartPre", "ExecStart", "ExecStartPost" };
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		service_bus_commands(unit, lists[i], command_print, out);
	fclose(out);
	return text;
}

static void existing_check(const char *engine, const char *name)
{
	const char *policy = service_engine_policy(engine, name);

	if (policy)
		service_hazard(true, "container %s has the restart policy %s, which can start it "
			       "at boot while another node runs it; run %s update --restart=no %s",
			       name, policy, engine, name);
}

static void unit_check(const char *unit, bool file_read)
{
	char *text = start_text(unit);
	struct conf_container_command command;
	const char *rest = text ?: "";

	while (conf_container_command_next(&rest, &command)) {
		if (command.policy)
			service_hazard(true, "%s sets the restart policy %s, which can start the "
				       "container at boot while another node runs it; remove "
				       "--restart", unit, command.policy);
		else if (command.verb == CONF_CONTAINER_START)
			existing_check(command.engine, command.last);
		else if (command.verb == CONF_CONTAINER_COMPOSE && !file_read)
			service_finding(false, "%s uses a Compose file, which is not checked; a "
					"restart policy in it can start a container at boot while "
					"another node runs it", unit);
	}
	free(text);
}

void service_engine_validate(const struct service *service)
{
	const char *engine = conf_agent_find(service->agent ?: "").engine;
	struct compose compose;
	bool file_read = service_compose_find(service, &compose) && *compose.path;

	if (file_read && compose.policy)
		service_hazard(true, "%s has the restart policy %s, which can start a container "
			       "at boot while another node runs it; remove the lines with "
			       "restart:", compose.path, compose.policy);
	if (service->unit)
		unit_check(service->unit, file_read);
	else if (engine)
		existing_check(engine, name_of(service, engine));
}

/* A command does not say which containers its Compose file has, so those of all files count. */
static bool composed_restarts(const char *engine)
{
	char *text = output_of(ARGV(engine, "ps", "--quiet", "--filter",
				    "label=com.docker.compose.project"));
	bool restarts = false;

	for (char *rest = text; rest && *rest && !restarts; )
		restarts = service_engine_policy(engine, strsep(&rest, "\n"));
	free(text);
	return restarts;
}

static bool unit_restarts(const char *unit)
{
	struct conf_container_command command;
	char *text = start_text(unit);
	const char *rest = text ?: "";
	bool restarts = false;

	while (!restarts && conf_container_command_next(&rest, &command)) {
		if (command.verb == CONF_CONTAINER_COMPOSE)
			restarts = composed_restarts(command.engine);
		else if (command.verb == CONF_CONTAINER_START)
			restarts = service_engine_policy(command.engine, command.last);
		else
			restarts = command.policy;
	}
	free(text);
	return restarts;
}

bool service_engine_restarts(const struct service *service)
{
	const char *engine = conf_agent_find(service->agent ?: "").engine;
	struct compose compose;

	if (service->unit)
		return unit_restarts(service->unit) || service_container_restarts(service->unit);
	if (service_compose_find(service, &compose))
		return composed_restarts("docker");
	return engine && (conf_container_policy(parameter("OCF_RESKEY_run_opts") ?: "") ||
			  service_engine_policy(engine, name_of(service, engine)));
}
