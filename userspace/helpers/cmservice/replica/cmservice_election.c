// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_election.h"

#include "cmservice_current.h"
#include "cmservice_hooks.h"
#include "cmservice_replica.h"

static const struct replica_view *const view = &replica_view;

bool replica_election_applies(const struct service *service)
{
	return service_hooks_of(service)->position && view->count > 1;
}

static bool is_kept(const struct service *service)
{
	char name[REPLICA_SCORE_NAME_SIZE];

	replica_score_name(service, name);
	return replica_current_keeps(name);
}

static void score_set(const struct service *service, u64 node, bool eligible)
{
	char name[REPLICA_SCORE_NAME_SIZE], score[16];

	replica_score_name(service, name);
	base_str_print(score, sizeof(score), "%d", REPLICA_CURRENT_SCORE);
	if (is_kept(service))
		replica_current_set(service, node, eligible);
	else
		replica_set(service, node, name, eligible ? score : NULL, NULL);
}

void replica_election_enter(const struct service *service)
{
	if (replica_election_applies(service) && view->self && !is_kept(service) &&
	    replica_score(service, view->self) == CONF_NO_SCORE)
		score_set(service, view->self, true);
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

/* The transactions of any other node may be those of a primary that was replaced. */
static bool is_rival(const struct service *service, u64 node)
{
	return replica_score(service, node) >= 0 || replica_current_is_peer(node);
}

bool replica_election_win(const struct service *service)
{
	u64 best = view->self;
	int known = 0;

	if (!replica_election_applies(service) ||
	    replica_score(service, view->self) != REPLICA_CURRENT_SCORE)
		return true;
	if (!replica_refresh(service, 0))
		return false;
	for (u64 set = view->running; set; set &= set - 1) {
		known += position(service, set) > 0;
		if (is_rival(service, set) && position(service, set) > position(service, best))
			best = set & -set;
	}
	/* An acknowledged transaction is on two nodes, so one node may be missing. */
	if (known < view->count - 1) {
		service_log(service, "not promoted: only %d of %u replicas have told their "
			    "position", known, view->count);
	} else if (best != view->self) {
		service_log(service, "not promoted: the replica on %s has newer transactions",
			    replica_node(best));
		if (replica_score(service, best) < 0)
			score_set(service, best, true);
	} else {
		return true;
	}
	score_set(service, view->self, false);
	return false;
}
