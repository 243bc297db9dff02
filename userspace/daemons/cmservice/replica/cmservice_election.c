// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_election.h"

#include "cmservice_hooks.h"
#include "cmservice_replica.h"

/* The agent's own score.  A higher one is an administrator's choice. */
#define SCORE		"100"
#define NAME_SIZE	(CONF_NAME_MAX + 16)

static const struct replica_view *const view = &replica_view;

bool replica_election_applies(const struct service *service)
{
	return service_hooks_of(service)->position && view->count > 1;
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

void replica_election_publish(const struct service *service)
{
	if (replica_election_applies(service))
		service_hooks_of(service)->publish(service);
}

static u64 position(const struct service *service, u64 node)
{
	return service_hooks_of(service)->position(service, node);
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
