// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_election.h"

#include "cmservice_replica.h"

#include <stdlib.h>

/* The agent's own score.  A higher one is an administrator's choice. */
#define SCORE		"100"
#define NODE_LIST	"OCF_RESKEY_node_list"
#define NAME_SIZE	(CONF_NAME_MAX + 16)

static const struct replica_view *const view = &replica_view;

bool replica_election_applies(const struct service *service)
{
	return !strcmp(service->agent, "ocf:heartbeat:mariadb") && view->count > 1;
}

static void score_set(const struct service *service, u64 node, const char *score)
{
	char name[NAME_SIZE];

	base_str_print(name, sizeof(name), CONF_ATTR_SCORE "%s", service->name);
	replica_set(service, node, name, score, NULL);
}

static void enter(const struct service *service, u64 node)
{
	if (node && replica_score(service, node) == CONF_NO_SCORE)
		score_set(service, node, SCORE);
}

void replica_election_enter(const struct service *service)
{
	if (replica_election_applies(service))
		enter(service, view->self);
}

/* With an empty node_list the monitor finds no score, publishes its GTID, and elects nobody. */
void replica_election_publish(const struct service *service)
{
	char *nodes = replica_election_applies(service) ? strdup(getenv(NODE_LIST) ?: "") : NULL;
	struct service copy = *service;

	if (!nodes)
		return;
	setenv(NODE_LIST, "", 1);
	service_agent_call(&copy, "monitor", service->monitor_timeout_ns, 0);
	setenv(NODE_LIST, nodes, 1);
	free(nodes);
}

/* The sum of the sequence numbers in a list of DOMAIN-SERVER-SEQUENCE; 0: none is published. */
static u64 position(const struct service *service, u64 node)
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

bool replica_election_win(const struct service *service)
{
	u64 best = view->self;
	int known = 0;

	if (!replica_election_applies(service) ||
	    replica_score(service, view->self) > conf_score_read(SCORE))
		return true;
	if (!replica_refresh(service, 0))
		return false;
	for (u64 set = view->running; set; set &= set - 1) {
		known += position(service, set) > 0;
		if (position(service, set) > position(service, best))
			best = set & -set;
	}
	/* An acknowledged transaction is on two nodes, so one node may be missing. */
	if (known < view->count - 1) {
		service_log(service, "not promoted: only %d of %u replicas have told their "
			    "position", known, view->count);
	} else if (best != view->self) {
		service_log(service, "not promoted: the replica on %s has newer transactions",
			    replica_node(best));
		enter(service, best);
	} else {
		return true;
	}
	score_set(service, view->self, NULL);
	return false;
}
