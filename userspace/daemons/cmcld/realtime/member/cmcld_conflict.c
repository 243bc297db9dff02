// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_conflict.h"

#include <inttypes.h>

#include "cmcld_member.h"

/* The members get this time to take over a newer generation by themselves. */
#define CATCH_UP_NS	(3 * BASE_NS_PER_S)

static struct member_conflict conflict_find(const struct cmcld *cmcld, u16 id)
{
	struct member_conflict conflict = member_conflict_find(cmcld_member_library(cmcld), id);

	if (conflict.cause == MEMBER_CONFLICT_NEWER &&
	    base_clock_ns() < conflict.since_ns + CATCH_UP_NS)
		conflict.cause = MEMBER_CONFLICT_NONE;
	return conflict;
}

void cmcld_conflict_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++)
		snapshot->node[i].conflict = conflict_find(cmcld, cluster->node[i].id);
}

bool cmcld_conflict_waits(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	struct member_conflict conflict = conflict_find(cmcld, cmcld->self);
	const char *with = cmcld_node_name(cmcld, conflict.with);

	if (!conflict.cause)
		return false;
	if (conflict.cause == MEMBER_CONFLICT_ERA)
		base_str_print(wait->what, sizeof(wait->what), "a restart of the cluster: %s is a "
			       "member, and has missed a cmruncl --powered-off", with);
	else if (conflict.cause == MEMBER_CONFLICT_NEWER)
		base_str_print(wait->what, sizeof(wait->what), "the members to use generation %"
			       PRIu64 " of the configuration: %s uses %" PRIu64,
			       conflict.generation, with, conflict.their_generation);
	else
		base_str_print(wait->what, sizeof(wait->what), "a choice between two "
			       "configurations: generation %" PRIu64 " has another content on %s",
			       conflict.generation, with);
	base_str_print(wait->remedy, sizeof(wait->remedy), "tocsin status -v shows the command");
	return true;
}
