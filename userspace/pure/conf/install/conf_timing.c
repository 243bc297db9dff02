// SPDX-License-Identifier: GPL-2.0-or-later
/* Changes of MEMBER_TIMEOUT, HEARTBEAT_INTERVAL and TOC_MARGIN (membership.rst, rule 12). */
#include <conf/conf_step.h>

static u64 longer(u64 a, u64 b)
{
	return a > b ? a : b;
}

struct conf_timing conf_timing_get(const struct conf *conf)
{
	const struct conf_cluster *cluster = &conf->cluster;

	return (struct conf_timing){
		.interval_ns = cluster->interval_ns,
		.timeout_ns = cluster->member_timeout_ns,
		.wait_ns = longer(cluster->member_timeout_ns, cluster->wait_timeout_ns),
		.margin_ns = cluster->toc_margin_ns,
		.wait_margin_ns = longer(cluster->toc_margin_ns, cluster->wait_margin_ns),
	};
}

u64 conf_takeover_margin_ns(const struct conf *conf)
{
	return conf_timing_get(conf).wait_margin_ns + conf->cluster.io_extension_ns;
}

void conf_timing_set(struct conf *conf, struct conf_timing timing)
{
	conf->cluster.interval_ns = timing.interval_ns;
	conf->cluster.member_timeout_ns = timing.timeout_ns;
	conf->cluster.wait_timeout_ns = timing.wait_ns > timing.timeout_ns ? timing.wait_ns : 0;
	conf->cluster.toc_margin_ns = timing.margin_ns;
	conf->cluster.wait_margin_ns = timing.wait_margin_ns > timing.margin_ns ?
				       timing.wait_margin_ns : 0;
}

bool conf_timing_same(struct conf_timing a, struct conf_timing b)
{
	return a.interval_ns == b.interval_ns && a.timeout_ns == b.timeout_ns &&
	       a.wait_ns == b.wait_ns && a.margin_ns == b.margin_ns &&
	       a.wait_margin_ns == b.wait_margin_ns;
}

/* Does a node wait long enough, and send often enough, for a peer with this timeout? */
static bool serves(struct conf_timing node, u64 timeout_ns)
{
	return node.wait_ns >= timeout_ns &&
	       node.interval_ns * CORE_INTERVALS_PER_TIMEOUT_MIN <= timeout_ns;
}

bool conf_timing_compatible(struct conf_timing a, struct conf_timing b)
{
	return serves(a, b.timeout_ns) && serves(b, a.timeout_ns) &&
	       a.wait_margin_ns >= b.margin_ns && b.wait_margin_ns >= a.margin_ns;
}

struct conf_timing conf_timing_next(struct conf_timing from, struct conf_timing goal)
{
	struct conf_timing next = goal;

	next.wait_ns = longer(from.timeout_ns, goal.timeout_ns);
	if (!serves(from, next.timeout_ns))
		next.timeout_ns = from.timeout_ns;
	if (!serves(next, from.timeout_ns))
		next.interval_ns = from.interval_ns;
	next.wait_margin_ns = longer(from.margin_ns, goal.margin_ns);
	if (from.wait_margin_ns < next.margin_ns)
		next.margin_ns = from.margin_ns;
	return next;
}
