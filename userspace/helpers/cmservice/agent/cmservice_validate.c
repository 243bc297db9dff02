// SPDX-License-Identifier: GPL-2.0-or-later
/* For cmcheckconf: compare an agent's parameters with its meta-data, and call validate-all. */
#include "cmservice_account.h"
#include "cmservice_hooks.h"

#include "ocf.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <conf/conf_agent.h>

/* OCF 1.1: at the first level validate-all checks only that the parameters are consistent. */
#define LEVEL_PARAMETERS	0
#define LEVEL_HOST		10

static bool is_listed(const char *xml, const char *name, size_t length)
{
	struct ocf_parameter parameter;

	while (ocf_parameter_next(&xml, &parameter)) {
		if (strlen(parameter.name) == length && !memcmp(parameter.name, name, length))
			return true;
		/* Meta-data have no other way to describe a family of parameters. */
		if (!strcmp(parameter.name, "env_NAME") && !strncmp(name, "env_", strlen("env_")) &&
		    strcspn(name, "-.=") == length)
			return true;
	}
	return false;
}

/* Return: are all required parameters given? */
static bool check_parameters(const struct service *service, const char *xml)
{
	struct ocf_parameter parameter;
	char variable[sizeof(RESKEY) + sizeof(parameter.name)];
	bool complete = true;

	for (char **entry = environ; *entry; entry++) {
		const char *name;

		if (strncmp(*entry, RESKEY, strlen(RESKEY)))
			continue;
		name = *entry + strlen(RESKEY);
		if (strncmp(name, "CRM_meta_", 9) && strncmp(name, "crm_feature_set=", 16) &&
		    !is_listed(xml, name, strcspn(name, "=")))
			service_finding(false, "%s has no parameter %.*s", service->agent,
					(int)strcspn(name, "="), name);
	}
	while (ocf_parameter_next(&xml, &parameter)) {
		base_str_print(variable, sizeof(variable), RESKEY "%s", parameter.name);
		if (!parameter.required || parameter.has_default || getenv(variable))
			continue;
		service_finding(true, "%s requires a line ocf_param %s=VALUE", service->agent,
				parameter.name);
		complete = false;
	}
	return complete;
}

/*
 * cmclconfd's sandbox is read-only, so "no permission" means nothing. The package's storage and
 * addresses are not there either. Return: false if there is a finding.
 */
static bool validate_at(struct service *service, u64 level)
{
	char *output;
	int code;

	service->check_level = level;
	code = service_agent_ask(service, "validate-all", &output);
	free(output);
	if (!code || code == OCF_ERR_UNIMPLEMENTED || code == OCF_ERR_PERM)
		return true;
	service_finding(code == OCF_ERR_CONFIGURED && !service->has_storage && level != LEVEL_HOST,
			"%s%s", service->why, service->has_storage ?
			" (harmless if that is there when the service starts)" : "");
	return false;
}

/* Agents get a state directory that they can write. */
static void validate_all(struct service *service)
{
	char state[] = "/tmp/cmservice-XXXXXX";

	if (mkdtemp(state))
		setenv("HA_RSCTMP", state, 1);
	if (validate_at(service, LEVEL_PARAMETERS))
		validate_at(service, LEVEL_HOST);
	rmdir(state);
}

/* Return: false if it cannot work as a replica here. */
static bool check_roles(struct service *service, const char *xml)
{
	const char *node = getenv("SG_NODE") ?: "";
	struct utsname host;

	if (!ocf_action_timeout_ms(xml, "promote", 0) || !ocf_action_timeout_ms(xml, "demote", 0)) {
		service_finding(true, "%s has no actions promote and demote; remove ocf_promotable",
				service->agent);
		return false;
	}
	service->notify_ns = ocf_action_timeout_ms(xml, "notify", 0) * BASE_NS_PER_MS;
	if (service->notify_ns && !uname(&host) && strcmp(host.nodename, node))
		service_finding(true, "%s needs the node's name as its host name; run hostnamectl "
				"set-hostname %s", service->agent, node);
	return true;
}

void service_agent_validate(struct service *service)
{
	const struct service_hooks *hooks = service_hooks_of(service);
	char *xml = NULL;

	if (conf_agent_has(service->agent, CONF_AGENT_NEEDS_PACEMAKER))
		service_finding(true, "%s works only with Pacemaker", service->agent);
	else if (conf_agent_has(service->agent, CONF_AGENT_NEEDS_ROLES) && !service->promotable)
		service_finding(true, "%s works only with ocf_promotable yes; see tocsin help "
				"ocf_promotable", service->agent);
	else if (service_agent_describe(service, &xml))
		service_finding(true, "%s; install the agent (resource-agents)", service->why);
	else if (!xml || !strstr(xml, "<resource-agent"))
		service_finding(true, "%s meta-data does not describe an agent", service->agent);
	else if ((!service->promotable || check_roles(service, xml)) &&
		 check_parameters(service, xml))
		validate_all(service);
	if (hooks->validate)
		hooks->validate(service);
	service_agent_accounts_print(service, xml);
	free(xml);
}

/* Many agents also call optional details unique, so required parameters go first. */
int service_agent_unique_print(const char *agent)
{
	struct service service = { .name = "meta-data", .agent = agent };
	struct ocf_parameter parameter;
	bool required = false;
	char *xml;
	int code = service_agent_ask(&service, "meta-data", &xml);

	for (const char *at = xml; ocf_parameter_next(&at, &parameter); )
		required |= parameter.unique && parameter.required;
	for (const char *at = xml; ocf_parameter_next(&at, &parameter); )
		if (parameter.grouped || (parameter.unique && parameter.required == required))
			printf("%s ", parameter.name);
	free(xml);
	return code != 0;
}
