// SPDX-License-Identifier: GPL-2.0-or-later
/* Quotes only separate words here, so a command is also found inside of sh -c "...". */
#include <conf/conf_agent.h>
#include <conf/conf_container.h>
#include <conf/conf_hazard.h>
#include <conf/conf_service.h>
#include <conf/keyword/conf_placing.h>

#define BLANKS		" \t\"'\\=()"
#define ENDS		";&|\n"
#define WORD_SIZE	128

/* Return: false at the end of a command. */
static bool word_next(const char **text, char word[WORD_SIZE])
{
	const char *at = *text + strspn(*text, BLANKS);
	size_t length = strcspn(at, BLANKS ENDS), kept = length < WORD_SIZE ? length : 0;

	memcpy(word, at, kept);
	word[kept] = '\0';
	*text = at + length;
	return length;
}

static const char *policy_read(const char **text)
{
	static const char *const policies[] = { "always", "unless-stopped", "on-failure" };
	const char *policy = NULL;
	char word[WORD_SIZE];

	while (word_next(text, word)) {
		if (strcmp(word, "--restart") || !word_next(text, word))
			continue;
		word[strcspn(word, ":")] = '\0';
		policy = NULL;
		for (size_t i = 0; i < sizeof(policies) / sizeof(policies[0]); i++)
			if (!strcmp(word, policies[i]))
				policy = policies[i];
	}
	return policy;
}

/* No shell reads an agent's options, so a ; in them ends nothing. */
const char *conf_container_policy(const char *options)
{
	const char *policy = NULL;

	for (; *options && !policy; options += strspn(options, ENDS))
		policy = policy_read(&options);
	return policy;
}

static const char *engine_of(const char *program)
{
	const char *slash = strrchr(program, '/'), *name = slash ? slash + 1 : program;

	if (!strcmp(name, "docker") || !strcmp(name, "docker-compose"))
		return "docker";
	return !strcmp(name, "podman") || !strcmp(name, "podman-compose") ? "podman" : NULL;
}

/* Global options may stand before the verb. */
static enum conf_container_verb verb_read(const char **text)
{
	char word[WORD_SIZE];

	while (word_next(text, word) && strcmp(word, "exec")) {
		if (!strcmp(word, "create"))
			return CONF_CONTAINER_CREATE;
		if (!strcmp(word, "run"))
			return CONF_CONTAINER_RUN;
		if (!strcmp(word, "start"))
			return CONF_CONTAINER_START;
		if (!strcmp(word, "up"))
			return CONF_CONTAINER_COMPOSE;
	}
	return CONF_CONTAINER_NONE;
}

bool conf_container_command_next(const char **text, struct conf_container_command *command)
{
	unsigned int words = 0;
	char word[WORD_SIZE];

	for (; **text; *text += strspn(*text, ENDS)) {
		*command = (struct conf_container_command){ 0 };
		for (; !command->engine && word_next(text, word); words++)
			command->engine = engine_of(word);
		command->leading = words == 1;
		command->verb = verb_read(text);
		for (const char *rest = *text; word_next(&rest, word); )
			CONF_SAY(command->last, word);
		command->policy = policy_read(text);
		if (command->verb)
			return true;
	}
	return false;
}

/* ---- the checks; each returns true if it has set @error ---- */

static bool command_check(const struct conf *conf, const struct conf_package *package, u8 service,
			  struct conf_error *error)
{
	const char *text = conf_text(conf, package->service[service].cmd);
	struct conf_container_command command;

	while (conf_container_command_next(&text, &command)) {
		if (command.verb == CONF_CONTAINER_CREATE)
			continue;
		*error = conf_placing_error(package, package->service[service].place,
					    "service_cmd");
		/* A wrapper or a script may stop the container, but not after a power failure. */
		if (!command.policy && (!command.leading || package->halt_script ||
					conf_item_next(conf, package, NULL, "external_script")))
			error->severity = CONF_WARNING;
		CONF_SAY(error->allowed, "a halt kills only the ", command.engine, " client, so "
			 "the container can run on two nodes", command.policy ?
			 ", and its restart policy starts it at boot" : "");
		CONF_SAY(error->remedy, "write the package with tocsin make --container IMAGE");
		return true;
	}
	return false;
}

static bool policy_check(const struct conf *conf, const struct conf_package *package, u8 service,
			 struct conf_error *error)
{
	const struct conf_item *agent = conf_service_next(conf, package, service, NULL,
							  "ocf_agent");
	const char *engine = agent ? conf_agent_find(conf_text(conf, agent->value)).engine : NULL;
	const char *policy;

	if (!engine)
		return false;
	policy = conf_container_policy(conf_service_param(conf, package, service, "run_opts"));
	if (!policy)
		return false;
	*error = conf_placing_error(package, agent->place, "ocf_param run_opts");
	CONF_SAY(error->found, "--restart ", policy);
	CONF_SAY(error->allowed, "with a restart policy ", engine, " can start the container at "
		 "boot, while another node runs it");
	CONF_SAY(error->remedy, "remove --restart, and use service_restart");
	return true;
}

void conf_check_containers(const struct conf *conf, const struct conf *old,
			   struct conf_report *report)
{
	for (u16 p = 0; p < conf->package_count; p++) {
		const struct conf_package *package = &conf->package[p];
		struct conf_error error;

		for (u8 i = 0; i < package->service_count; i++) {
			if (!policy_check(conf, package, i, &error) &&
			    !command_check(conf, package, i, &error))
				continue;
			if (package->type != CONF_FAILOVER)
				error.severity = CONF_WARNING;
			else if (error.severity == CONF_ERROR)
				error.severity = conf_hazard_severity(conf, old, package->name);
			conf_report_add(report, &error);
		}
	}
}
