// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules of package-manager.rst, Placement, judged by what really runs and not by records. */
#include <stdio.h>

#include "sim_world.h"

#define each_dependency(d, own) \
	for (const struct conf_dependency *d = (own)->placement.dependency; \
	     d < (own)->placement.dependency + (own)->placement.dependency_count; d++)

/* The nodes that have anything of the package, a bit each. */
static u32 nodes_of(const struct sim_world *world, u32 package)
{
	u32 mask = 0;

	for (u32 n = 0; n < world->params.nodes; n++)
		if (world->check.owner[n][package].incarnation &&
		    (check_can_act(world, n) || check_may_resume(world, n)))
			mask |= 1U << n;
	return mask;
}

static bool holds(const struct sim_world *world, const struct conf_dependency *d, u32 node)
{
	u32 mask = nodes_of(world, d->package);

	if (d->location == CONF_SAME_NODE)
		mask &= 1U << node;
	if (d->location == CONF_DIFFERENT_NODE)
		mask &= ~(1U << node);
	return d->down == !mask;
}

bool check_placement_outranks(const struct conf *conf, u32 package, u32 other)
{
	u16 own = conf->package[package].priority, its = conf->package[other].priority;

	return own && conf->package[other].type == CONF_FAILOVER && (!its || its > own);
}

/* Has @other a lower priority, and so has all that runs and needs it? @package needs none of it. */
static bool gives_way(const struct sim_world *world, u32 other, u32 package)
{
	const struct conf *conf = world->mix.conf;

	for (u32 p = 0; p < conf->package_count; p++)
		each_dependency(d, &conf->package[p])
			if (d->package == other && !d->down &&
			    (p == package || (nodes_of(world, p) && !gives_way(world, p, package))))
				return false;
	return check_placement_outranks(conf, package, other);
}

static bool fits(const struct sim_world *world, u32 node, u32 package, bool force)
{
	const struct conf *conf = world->mix.conf;
	u32 sum = 0;

	for (u32 p = 0; p < conf->package_count; p++)
		if (p == package ||
		    (nodes_of(world, p) >> node & 1 && !(force && gives_way(world, p, package))))
			sum += conf->package[p].placement.weight[0];
	return sum <= conf->cluster.node[node].placement.capacity[0];
}

static bool off_site(const struct conf *conf, u32 node, u32 package)
{
	const struct conf_package *own = &conf->package[package];

	return own->failover_policy == CONF_SITE_PREFERRED_MANUAL &&
	       conf->cluster.node[node].placement.site_number !=
	       conf->cluster.node[own->node[0].id - 1].placement.site_number;
}

/* A package on another node may have died unnoticed, so UP is judged on this node only. */
static const char *start_breaks(const struct sim_world *world, u32 node, u32 package)
{
	each_dependency(d, &world->mix.conf->package[package]) {
		bool here = world->check.owner[node][d->package].incarnation;

		if (d->down && !holds(world, d, node))
			return "packages that exclude each other never meet";
		if (!d->down && d->location == CONF_SAME_NODE &&
		    (!here || world->mix.busy[node][d->package]))
			return "a package starts after those that it needs";
		if (d->location == CONF_DIFFERENT_NODE && here &&
		    !sim_mix_is_multi(world, d->package))
			return "different_node is another node";
	}
	if (!fits(world, node, package, false))
		return "no capacity is exceeded";
	return off_site(world->mix.conf, node, package) ? "site_preferred_manual stays" : NULL;
}

/* Such a successor does not keep its predecessor from halting. */
static bool has_failed_stop(const struct sim_world *world, u32 package)
{
	for (u32 n = 0; n < world->params.nodes; n++)
		if (nodes_of(world, package) >> n & 1 &&
		    world->node[n].user.app.recovery.run[package].failures)
			return true;
	return false;
}

static const char *halt_breaks(const struct sim_world *world, u32 node, u32 package, u32 reach)
{
	for (u32 p = 0; p < world->params.packages; p++) {
		each_dependency(d, &world->mix.conf->package[p]) {
			if (d->package != package || d->down || has_failed_stop(world, p))
				continue;
			if (d->location == CONF_SAME_NODE ? nodes_of(world, p) >> node & 1 :
			    nodes_of(world, p) & reach && !sim_mix_is_multi(world, package))
				return "successors halt first";
		}
	}
	return NULL;
}

void check_placement_script(struct sim_world *world, u32 node, u32 package, bool start,
			    u32 reach)
{
	const char *broken = start ? start_breaks(world, node, package) :
			     halt_breaks(world, node, package, reach);

	if (broken && reach)
		check_fail(world, broken, "package %u %s on n%u", package,
			   start ? "starts" : "halts", node + 1);
	world->mix.busy[node][package] = true;
}

static bool could_run(const struct sim_world *world, u32 node, u32 package, bool force)
{
	const struct conf *conf = world->mix.conf;

	each_dependency(d, &conf->package[package])
		if (!holds(world, d, node) &&
		    !(force && d->down && gives_way(world, d->package, package)))
			return false;
	return !world->mix.unfit[node][package] && !sim_mix_ends_halted(world, package) &&
	       !off_site(conf, node, package) && fits(world, node, package, force);
}

static bool has_preference(const struct sim_world *world, u32 package, u32 other, bool away)
{
	const struct conf_package_placement *own = &world->mix.conf->package[package].placement;

	for (u32 i = 0; i < own->preference_count; i++)
		if (own->preference[i].package == other && own->preference[i].away == away)
			return true;
	return false;
}

/* With dependencies the verdicts for other packages may count, too. */
static bool is_ready(const struct sim_world *world, u32 node, u32 package)
{
	const struct conf *conf = world->mix.conf;

	for (u32 p = 0; p < conf->package_count; p++)
		each_dependency(d, &conf->package[p])
			if (!d->down && !(sim_mix_is_ready(world, node, p) &&
					  sim_mix_is_ready(world, node, d->package)))
				return false;
	return sim_mix_is_ready(world, node, package);
}

/* Is it beside one that it avoids, although nothing holds it and a node is free of all such? */
static bool lingers(const struct sim_world *world, u32 mask, u32 node, u32 package)
{
	const struct conf *conf = world->mix.conf;
	u32 avoided = 0, taken = 0;

	if (conf->package[package].failover_policy >= CONF_SITE_PREFERRED)
		return false;
	/* A failed migration puts the next one off for longer than a world lasts. */
	if (world->mix.seen[node][package].not_migrated)
		return false;
	for (u32 p = 0; p < conf->package_count; p++) {
		if (has_preference(world, package, p, false))
			return false;
		each_dependency(d, &conf->package[p])
			if (d->package == package && !d->down && nodes_of(world, p))
				return false;
		avoided |= has_preference(world, package, p, true) ? nodes_of(world, p) : 0;
		taken |= has_preference(world, p, package, true) ? nodes_of(world, p) : 0;
	}
	for (u32 n = 0; n < world->params.nodes && avoided >> node & 1; n++)
		if ((mask & ~avoided & ~taken) >> n & 1 && could_run(world, n, package, false) &&
		    is_ready(world, n, package))
			return true;
	return false;
}

const char *check_placement_rest(struct sim_world *world, u32 mask, char *text, size_t size)
{
	for (u32 p = 0; p < world->params.packages; p++) {
		u32 on = nodes_of(world, p);

		for (u32 n = 0; n < world->params.nodes; n++) {
			bool runs = on >> n & 1;

			if (!(mask >> n & 1) || (!runs && on && !sim_mix_is_multi(world, p)))
				continue;
			if (runs && world->mix.busy[n][p])
				return "a script is at work";
			if (runs && lingers(world, mask, n, p))
				return "a package stays beside one that it avoids";
			if (runs == could_run(world, n, p, !runs))
				continue;
			snprintf(text, size, "package %u %s on n%u", p,
				 runs ? "must not run" : could_run(world, n, p, false) ?
				 "is down but could run" : "is down for a lower one", n + 1);
			return text;
		}
	}
	return world->now_ns - world->mix.changed_ns < SIM_MIX_REST_NS ? "packages move" : NULL;
}
