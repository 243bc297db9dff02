// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_mariadb.h"

#include "cmservice_ask.h"
#include "cmservice_replica.h"

#include <stdlib.h>

#define NODE_LIST	"OCF_RESKEY_node_list"
#define OPTIONS		"OCF_RESKEY_additional_parameters"
#define NAME_SIZE	(CONF_NAME_MAX + 16)

/*
 * Runs an action.  With init_rpl_role=SLAVE, crash recovery drops the last commits, acknowledged or
 * not.  That is right once another node has been promoted, but not while this one has a score.
 */
int service_mariadb_exec(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	char options[2 * CONF_TEXT_MAX];

	if (strcmp(argv[1], "start") || !replica_view.self ||
	    replica_score(service, replica_view.self) < 0)
		return service_child_exec(argv, timeout_ns);
	base_str_print(options, sizeof(options), OPTIONS "=%s --init-rpl-role=MASTER",
		       getenv(OPTIONS) ?: "");
	return service_child_exec(ARGV("/usr/bin/env", options, argv[0], argv[1]), timeout_ns);
}

/* With an empty node_list the monitor finds no score, publishes its GTID, and elects nobody. */
void service_mariadb_publish(const struct service *service)
{
	char *nodes = strdup(getenv(NODE_LIST) ?: "");
	struct service copy = *service;

	if (!nodes)
		return;
	setenv(NODE_LIST, "", 1);
	service_agent_call(&copy, "monitor", service->monitor_timeout_ns, 0);
	setenv(NODE_LIST, nodes, 1);
	free(nodes);
}

/* The sum of the sequence numbers in a list of DOMAIN-SERVER-SEQUENCE; 0: none is published. */
u64 service_mariadb_position(const struct service *service, u64 node)
{
	char name[NAME_SIZE], *end;
	u64 sum = 0;

	base_str_print(name, sizeof(name), "%s-gtid", service->name);
	for (const char *at = replica_get(node, name); (at = strchr(at, '-')); at = end) {
		u64 number = strtoull(at + 1, &end, 10);

		sum += *end == '-' ? 0 : number;
	}
	return sum;
}
