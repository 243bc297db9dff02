// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_agent.h"
#include "conf_report.h"

bool conf_agent_needs_pacemaker(const char *agent)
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
	CONF_SAY(word, " ", agent + strlen(provider), " ");
	return strstr(names, word);
}
