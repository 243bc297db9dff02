/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Code for particular agents. An agent's row in conf_agent_table.c selects its hooks. */
#ifndef CMSERVICE_HOOKS_H
#define CMSERVICE_HOOKS_H

#include "cmservice.h"

/**
 * struct service_hooks - each member is optional
 * @exec: runs an action in the place of service_child_exec(); promote does not use it
 * @validate: prints further findings with service_finding()
 * @result: returns the corrected exit @code of an action other than the periodic monitor
 * @remains: may something still run after a failed stop, although the monitor finds nothing?
 * @publish: makes the agent publish the replication position of this node; required by @position
 * @position: returns the position that @node has published, or 0. With this hook, cmservice elects
 *	the primary (cmservice_election.h).
 * @helper: a script in OCF_ROOT/lib/tocsin that asks the server for its position. With this hook,
 *	cmservice keeps the scores (cmservice_current.h).
 * @follow_s: ends the notification after a promote, in which the agent would wait for its link to
 *	the new primary; the clients wait meanwhile
 */
struct service_hooks {
	service_runner *exec;
	void (*validate)(struct service *service);
	int (*result)(const struct service *service, const char *action, int code);
	bool (*remains)(struct service *service);
	void (*publish)(const struct service *service);
	u64 (*position)(const struct service *service, u64 node);
	const char *helper;
	unsigned int follow_s;
};

/* @service must have an agent. Return: never NULL. */
const struct service_hooks *service_hooks_of(const struct service *service);

#endif
