// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ontime.h"

#include <base/base.h>

/* The peers report a node after half of MEMBER_TIMEOUT; a quarter is half way there. */
#define LATE_DIVISOR	4
/* With a MEMBER_TIMEOUT of 1 s or more. */
#define WHILE_NS	(2 * BASE_NS_PER_S)
#define WHILE_NS_MAX	(10 * BASE_NS_PER_S)

static u64 lower(u64 a, u64 b)
{
	return a < b ? a : b;
}

void cmcld_ontime_init(struct cmcld_ontime *ontime, const struct conf_cluster *cluster,
		       u64 now_ns)
{
	u64 lease_ns = lower(cluster->member_timeout_ns, cluster->safety_timeout_ns);

	*ontime = (struct cmcld_ontime){
		.limit_ns = lease_ns / LATE_DIVISOR,
		.while_ns = WHILE_NS,
		.since_ns = now_ns,
	};
	/* Pauses that are too long for a short timeout come more often. */
	if (cluster->member_timeout_ns < BASE_NS_PER_S)
		ontime->while_ns = lower(WHILE_NS_MAX, WHILE_NS * BASE_NS_PER_MS /
					 (cluster->member_timeout_ns / 1000));
}

/* The module counts in classes: those that lie beyond the limit as a whole. */
static u64 beats_late(const struct nl_stats *stats, u64 limit_ns)
{
	u64 from_ns = 0, count = 0;
	unsigned int i;

	for (i = 0; i < stats->late_count; i++) {
		if (from_ns >= limit_ns)
			count += stats->late[i].count;
		from_ns = stats->late[i].below_ns;
	}
	return count;
}

static void late(struct cmcld_ontime *ontime, u64 now_ns, enum cmcld_late what)
{
	ontime->since_ns = now_ns;
	ontime->what = what;
}

bool cmcld_ontime_look(struct cmcld_ontime *ontime, u64 now_ns, u64 late_ns,
		       const struct nl_stats *stats)
{
	u64 beats = stats ? beats_late(stats, ontime->limit_ns) : ontime->beats_late;

	if (late_ns > ontime->limit_ns)
		late(ontime, now_ns, CMCLD_LATE_CMCLD);
	if (ontime->counted && beats != ontime->beats_late)
		late(ontime, now_ns, CMCLD_LATE_HEARTBEAT);
	ontime->counted |= stats != NULL;
	ontime->beats_late = beats;
	return now_ns - ontime->since_ns >= ontime->while_ns;
}
