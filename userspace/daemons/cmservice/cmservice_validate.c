// SPDX-License-Identifier: GPL-2.0-or-later
/* For cmcheckconf: compare an agent's parameters with its meta-data, and call validate-all. */
#include "cmservice.h"

#include <tocsin/ocf.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define ACTION_NS	(25 * BASE_NS_PER_S)
#define META_DATA_MAX	(1 << 20)
#define RESKEY		"OCF_RESKEY_"

/* These read or write Pacemaker's cluster state, and decide wrongly without it. */
static bool needs_pacemaker(const char *agent)
{
	static const char names[] =
		" ClusterMon NodeUtilization SysInfo azure-events azure-events-az ethmonitor galera"
		" lxd-info machine-info mariadb mpathpersist openstack-cinder-volume"
		" openstack-floating-ip openstack-info openstack-virtual-ip ovsmonitor pingd"
		" rabbitmq-cluster rabbitmq-server-ha sg_persist storage-mon ";
	static const char provider[] = "ocf:heartbeat:";
	char word[140];

	if (strncmp(agent, provider, strlen(provider)))
		return false;
	base_str_print(word, sizeof(word), " %s ", agent + strlen(provider));
	return strstr(names, word);
}

static bool capture(int target)
{
	int fd = memfd_create("agent", MFD_CLOEXEC);
	bool good = fd >= 0 && dup2(fd, target) >= 0;

	if (fd >= 0)
		close(fd);
	return good;
}

/* Call an action; its standard output goes to @output, which the caller frees. */
static int call(struct service *service, const char *action, char **output)
{
	int saved = fcntl(1, F_DUPFD_CLOEXEC, 3), code;

	if (saved < 0 || !capture(1) || !capture(2))
		exit(1);
	code = service_agent_call(service, action, ACTION_NS, 0);
	if (base_file_read("/proc/self/fd/1", META_DATA_MAX, output) < 0)
		*output = NULL;
	dup2(saved, 1);
	close(saved);
	return code;
}

static bool is_listed(const char *xml, const char *name, size_t length)
{
	struct ocf_parameter parameter;

	while (ocf_parameter_next(&xml, &parameter))
		if (strlen(parameter.name) == length && !memcmp(parameter.name, name, length))
			return true;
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
		if (strncmp(name, "CRM_meta_", 9) && !is_listed(xml, name, strcspn(name, "=")))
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
 * cmclconfd's sandbox is read-only and cannot change users, so "no permission" means nothing,
 * and agents get a state directory in /tmp. The package's storage is not there either.
 */
static void validate_all(struct service *service)
{
	char state[] = "/tmp/cmservice-XXXXXX", *output;
	int code;

	if (mkdtemp(state))
		setenv("HA_RSCTMP", state, 1);
	code = call(service, "validate-all", &output);
	free(output);
	rmdir(state);
	if (code && code != OCF_ERR_UNIMPLEMENTED && code != OCF_ERR_PERM)
		service_finding(code == OCF_ERR_CONFIGURED && !service->has_storage, "%s%s",
				service->why, service->has_storage ?
				" (harmless if that is on the package's storage)" : "");
}

void service_agent_validate(struct service *service)
{
	char *xml = NULL;

	if (needs_pacemaker(service->agent))
		service_finding(true, "%s works only with Pacemaker; see SERVICES", service->agent);
	else if (call(service, "meta-data", &xml))
		service_finding(true, "%s; install the agent (resource-agents)", service->why);
	else if (!xml || !strstr(xml, "<resource-agent"))
		service_finding(true, "%s meta-data does not describe an agent", service->agent);
	else if (check_parameters(service, xml))
		validate_all(service);
	free(xml);
}
