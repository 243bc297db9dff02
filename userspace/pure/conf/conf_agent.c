// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_agent.h"
#include "conf_report.h"

/* @names: of types, each between blanks */
static bool is_among(const char *agent, const char *names)
{
	const char *provider = strchr(agent, ':');
	const char *type = provider ? strchr(provider + 1, ':') : NULL;
	char word[140];

	if (!type)
		return false;
	CONF_SAY(word, " ", type + 1, " ");
	return strstr(names, word);
}

static bool is_of(const char *agent, const char *provider)
{
	return !strncmp(agent, provider, strlen(provider));
}

/* Names that a site may have given to an agent of its own count only with their provider. */
bool conf_agent_needs_pacemaker(const char *agent)
{
	static const char anywhere[] =
		" ClusterMon HealthCPU HealthIOWait HealthSMART NodeUtilization SAPHana"
		" SAPHanaController SAPHanaFilesystem SAPHanaTopology SysInfo SystemHealth"
		" azure-events azure-events-az controld ethmonitor lxd-info machine-info"
		" mpathpersist openstack-cinder-volume openstack-floating-ip openstack-info"
		" openstack-virtual-ip ovndb-servers ovsmonitor pingd rabbitmq-cluster"
		" rabbitmq-server-ha sg_persist storage-mon ";

	return is_among(agent, anywhere) ||
	       (is_of(agent, "ocf:heartbeat:") && is_among(agent, " galera mariadb ")) ||
	       (is_of(agent, "ocf:pacemaker:") &&
		is_among(agent, " attribute ifspeed o2cb ping remote "));
}

bool conf_agent_needs_roles(const char *agent)
{
	return is_among(agent, " pgsqlms ");
}
