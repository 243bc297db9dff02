// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdio.h>

#include "sim_world.h"

#define STREAM		77
#define ADMIN_FIRST	1000

static void depend(struct conf *conf, u32 from, u32 to, enum conf_location location, bool down)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->dependency[own->dependency_count++] = (struct conf_dependency){
		.package = (u16)to, .location = (u8)location, .down = down };
}

/* Only what cmcheckconf accepts; @remote: the priorities allow any_node and different_node. */
static void tie(struct sim_rng *rng, struct conf *conf, u32 from, u32 to, bool remote)
{
	bool multi = conf->package[to].type != CONF_FAILOVER;
	u32 kind = sim_rng_below(rng, 9);

	if (conf->package[from].type != CONF_FAILOVER && !multi) {
		if (kind < 6 && remote)
			depend(conf, from, to, CONF_ANY_NODE, false);
		return;
	}
	if (kind < 2)
		depend(conf, from, to, CONF_SAME_NODE, false);
	if (conf->package[from].type != CONF_FAILOVER)
		return;
	if ((kind == 2 || kind == 3) && (remote || multi))
		depend(conf, from, to, kind == 2 ? CONF_ANY_NODE : CONF_DIFFERENT_NODE, false);
	if ((kind == 4 || kind == 5) && !multi) {
		depend(conf, from, to, kind == 4 ? CONF_SAME_NODE : CONF_ALL_NODES, true);
		depend(conf, to, from, kind == 4 ? CONF_SAME_NODE : CONF_ALL_NODES, true);
	}
}

/* Each package needs the one before it, mostly on any node. */
static void chain(struct sim_rng *rng, struct conf *conf, u32 from, bool remote)
{
	bool multi = conf->package[from].type != CONF_FAILOVER;
	bool after_multi = conf->package[from - 1].type != CONF_FAILOVER;
	bool local = multi ? after_multi : !sim_rng_below(rng, 4) || (!remote && !after_multi);

	if (local || remote || after_multi)
		depend(conf, from, from - 1, local ? CONF_SAME_NODE : CONF_ANY_NODE, false);
}

static bool is_tied(const struct conf *conf, u32 from, u32 to)
{
	const struct conf_package_placement *own = &conf->package[from].placement;

	for (u32 i = 0; i < own->dependency_count; i++)
		if (own->dependency[i].package == to &&
		    own->dependency[i].location != CONF_ANY_NODE)
			return true;
	return false;
}

/* In both directions, so that they form cycles. */
static void prefer(struct sim_rng *rng, struct conf *conf, u32 from, u32 to)
{
	struct conf_package *package = &conf->package[from];
	struct conf_package_placement *own = &package->placement;
	u32 kind = sim_rng_below(rng, 5);

	if (kind < 3 && from != to && package->type == CONF_FAILOVER && !package->failback_policy &&
	    !is_tied(conf, from, to) && !is_tied(conf, to, from))
		own->preference[own->preference_count++] = (struct conf_preference){
			.package = (u16)to, .away = kind != 0 };
}

bool sim_mix_has_tiers(const struct sim_params *params)
{
	return params->placement && params->recovery;
}

/* Packages 0 to 3 form a chain. One of them excludes package 4, and package 5 only takes room. */
static void tiers_configure(struct sim_rng *rng, const struct sim_params *params, struct conf *conf)
{
	u32 ranking = sim_rng_below(rng, 3);	/* equal, predecessors first, successors first */
	u32 rival = sim_rng_below(rng, 4);
	enum conf_location apart = sim_rng_below(rng, 4) ? CONF_SAME_NODE : CONF_ALL_NODES;

	for (u32 p = 0; p < params->packages; p++) {
		conf->package[p].placement.weight[0] = sim_rng_below(rng, 3);
		conf->package[p].priority = (u16)(p > 3 ? 5 + 40 * sim_rng_below(rng, 2) + p :
						  ranking == 2 ? 30 - p : ranking * (20 + p));
	}
	for (u32 p = 1; p < 4; p++)
		depend(conf, p, p - 1, ranking != 2 && sim_rng_below(rng, 2) ? CONF_ANY_NODE :
		       CONF_SAME_NODE, false);
	depend(conf, 4, rival, apart, true);
	depend(conf, rival, 4, apart, true);
}

/* Like UP dependencies these name earlier packages, so that there is no cycle. */
static void order(const struct sim_params *params, struct conf *conf)
{
	struct sim_rng rng;

	sim_rng_init(&rng, params->seed, STREAM - 1);
	for (u32 p = 0; p < params->packages; p++) {
		struct conf_package_placement *own = &conf->package[p].placement;

		for (u32 q = 0; q < p; q++)
			if (!sim_rng_below(&rng, 4))
				own->after[own->after_count++].package = (u16)q;
	}
}

void sim_mix_configure(const struct sim_params *params, struct conf *conf)
{
	struct sim_rng rng;
	bool chained = params->seed % 8 > (params->undisturbed ? 2 : 5);
	u32 multi, ranking;

	sim_rng_init(&rng, params->seed, STREAM);
	multi = sim_rng_below(&rng, 5) / 2;
	ranking = sim_rng_below(&rng, 3);	/* none, predecessors first, successors first */
	conf->cluster.node_count = (u16)params->nodes;
	conf->cluster.placement.capacities.count = 1;
	for (u32 n = 0; n < params->nodes; n++) {
		conf->cluster.node[n].id = (u16)(n + 1);
		conf->cluster.node[n].placement.site_number = (u8)(1 + n % 2);
		conf->cluster.node[n].placement.capacity[0] = 2 + sim_rng_below(&rng, 4);
	}
	order(params, conf);
	if (sim_mix_has_tiers(params)) {
		tiers_configure(&rng, params, conf);
		return;
	}
	for (u32 p = 0; p < params->packages; p++) {
		struct conf_package *package = &conf->package[p];

		package->placement.weight[0] = sim_rng_below(&rng, 3);
		if (p < multi || (p == 2 && params->seed % 5 == 3)) {
			package->type = CONF_MULTI_NODE;
		} else {
			package->priority = (u16)(ranking == 2 ? 10 - p : ranking * (p + 1));
			/* The scenario also sends packages to other sites. */
			package->failover_policy = sim_rng_below(&rng, params->undisturbed ? 3 : 4);
			package->failback_policy = !sim_rng_below(&rng, 3);
		}
		if (chained && p)
			chain(&rng, conf, p, ranking != 2);
		for (u32 q = 0; q < p && !chained; q++)
			tie(&rng, conf, p, q, ranking != 2);
	}
	for (u32 p = 0; p < params->packages && params->seed % 2; p++)
		for (u32 q = 0; q < params->packages; q++)
			prefer(&rng, conf, p, q);
}

bool sim_mix_is_multi(const struct sim_world *world, u32 package)
{
	return world->params.real_packages &&
	       world->mix.conf->package[package].type != CONF_FAILOVER;
}

bool sim_mix_ends_halted(const struct sim_world *world, u32 package)
{
	return world->params.seed % 7 == package && !sim_mix_has_tiers(&world->params) &&
	       !world->params.undisturbed;
}

void sim_mix_tally(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct sim_tally *tally = &world->mix.tally;

	tally->started |= action->type == PKG_START;
	if (action->type != PKG_HALT)
		return;
	tally->halts[node][action->package]++;
	tally->chose |= tally->started &&
			(action->why == PKG_WHY_FAILBACK || action->why == PKG_WHY_PREFERENCE);
}

static bool command(struct sim_world *world, u32 node, enum pkg_op op, u32 package, u32 where,
		    struct pkg_event *event)
{
	*event = (struct pkg_event){ PKG_ADMIN, .admin = {
		.id = ADMIN_FIRST + world->node[node].user.app.asked++, .op = op,
		.node = (u16)where } };
	snprintf(event->admin.package, sizeof(event->admin.package), "p%u", package);
	sim_trace(world, node, "command", "op %d, package %u, node %u", op, package, where);
	return true;
}

void sim_mix_moves(struct pkg_event *event, const struct pkg_moves *moves)
{
	event->admin.op = PKG_OP_MOVE;
	event->admin.node = 0;
	event->admin.moves = moves;
	snprintf(event->admin.package, sizeof(event->admin.package), "p%u", moves->item[0].id);
}

/* The move of @package takes some others along: to @where, or each to a node of its choice. */
static void moves_add(struct sim_world *world, struct sim_rng *rng, u32 package, u32 where,
		      struct pkg_event *event)
{
	static struct pkg_moves moves;

	moves.count = 0;
	for (u32 p = 0; p < world->params.packages; p++)
		if (p == package || (!sim_mix_is_multi(world, p) && sim_rng_below(rng, 3)))
			moves.item[moves.count++] =
				(struct pkg_move_item){ .id = p, .node = where };
	sim_mix_moves(event, &moves);
}

static bool mend(struct sim_world *world, u32 node, u32 package, const struct pkg_status *status,
		 struct pkg_event *event)
{
	if (status->status == PKG_STATUS_UNKNOWN)
		return false;
	if (sim_mix_ends_halted(world, package))
		return (status->auto_run || status->state == PKG_RUNNING) &&
		       command(world, node, PKG_OP_HALT, package, 0, event);
	for (u32 n = 0; n < world->params.nodes; n++)
		if (status->disabled[n / 8] >> n % 8 & 1)
			return command(world, node, PKG_OP_ENABLE, package, n + 1, event);
	return !status->auto_run && command(world, node, PKG_OP_ENABLE, package, 0, event);
}

static bool subnet_flip(struct sim_world *world, u32 node, u32 package, struct pkg_event *event)
{
	*event = (struct pkg_event){ PKG_NEED_CHANGE, .need = {
		(u16)package, PKG_NEED_SUBNET, world->mix.unfit[node][package] } };
	world->mix.unfit[node][package] = !event->need.met;
	sim_trace(world, node, "subnet", "of package %u is %s", package,
		  event->need.met ? "back" : "lost");
	return true;
}

bool sim_mix_event(struct sim_world *world, u32 node, const struct pkg *pkg,
		   struct pkg_event *event)
{
	static const enum pkg_op ops[] = {
		PKG_OP_RUN, PKG_OP_HALT, PKG_OP_MOVE, PKG_OP_DISABLE, PKG_OP_ENABLE, PKG_OP_ENABLE,
	};
	const struct sim_user *user = &world->node[node].user;
	struct pkg_status status;
	u32 package, kind, where;
	struct sim_rng rng;

	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + node);
	package = sim_rng_below(&rng, world->params.packages);
	if (!sim_user_view(world, node) || !pkg_admin_room(pkg) || user->leaving)
		return false;
	/* With tiers nobody helps: a command could hide that the cluster has given up. */
	if (world->nemesis.over && sim_mix_has_tiers(&world->params))
		return false;
	if (world->nemesis.over) {
		for (u16 n = 1; n <= world->params.nodes; n++)
			if (pkg_in_standby(pkg, n))
				return command(world, node, PKG_OP_RESUME, 0, n, event);
		pkg_status_get(pkg, (u16)package, &status);
		return mend(world, node, package, &status, event);
	}
	if (world->params.undisturbed)
		return false;
	world->mix.changed_ns = world->now_ns;
	kind = sim_rng_below(&rng, 25 * world->params.nodes);
	if (sim_mix_has_tiers(&world->params))
		return !kind && subnet_flip(world, node, package, event);
	where = sim_rng_below(&rng, 2) * (1 + sim_rng_below(&rng, world->params.nodes));
	if (where && (kind == 20 || (kind > 20 && kind < 24 && pkg_in_standby(pkg, (u16)where))))
		return command(world, node, kind == 20 ? PKG_OP_STANDBY : PKG_OP_RESUME, 0, where,
			       event);
	/* Nobody sends or takes it to another site, so any start there is wrong. */
	for (u32 p = 0; p < world->params.packages; p++)
		if (world->mix.conf->package[p].failover_policy == CONF_SITE_PREFERRED_MANUAL &&
		    (p == package || (kind < 6 && ops[kind] == PKG_OP_MOVE)))
			where = 0;
	if (kind < 6) {
		command(world, node, ops[kind], package, where, event);
		if (ops[kind] == PKG_OP_MOVE && sim_rng_below(&rng, 3))
			moves_add(world, &rng, package, where, event);
		return true;
	}
	if (kind == 11) {
		command(world, node, PKG_OP_MOVE, package,
			sim_mix_is_multi(world, package) ? where : 0, event);
		event->admin.manual.restart = true;
		return true;
	}
	return kind <= (world->mix.unfit[node][package] ? 10 : 6) &&
	       subnet_flip(world, node, package, event);
}

bool sim_mix_is_ready(const struct sim_world *world, u32 node, u32 package)
{
	return world->node[node].user.incarnation >> 2 * package & 3 ||
	       sim_mix_has_tiers(&world->params);
}
