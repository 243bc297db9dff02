// SPDX-License-Identifier: GPL-2.0-or-later
/* Builds a cluster from the facts, and makes its plan without each member in turn. */
#include "pkg_depend.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_failover.h>
#include <pkg/pkg_ready.h>

#define ALIVE	1	/* the incarnation of each member */

/* @sure: by package, where the plan has it on a ready node, with all that it needs */
struct trial {
	struct pkg *work;
	const struct pkg_failover_facts *facts;
	u64 lost;
	u64 sure[CONF_PACKAGES_MAX];
};

static struct pkg_failover_answer say(enum pkg_failover verdict, u16 node, u16 other)
{
	return (struct pkg_failover_answer){ verdict, node, other };
}

/* ---- the cluster ---- */

/* As in a preview, the coordinator is no node.  All waits are over. */
static void members_assume(struct pkg *work, const struct pkg_failover_members *members)
{
	work->self = 0;
	work->now_ns = UINT64_MAX / 2;
	work->view.epoch = 1;
	work->view.count = members->count;
	for (u16 i = 0; i < members->count; i++) {
		u16 node = members->id[i];

		work->view.member[i] = (struct core_member){ .id = node, .incarnation = ALIVE };
		work->node[node].incarnation = ALIVE;
		work->node[node].able = true;
		/* So no failback or preference moves a package. */
		memset(work->node[node].unchecked, 0xff, sizeof(work->node[node].unchecked));
		pkg_bit_set(work->cluster.standby, (u16)(node - 1), members->standby >> i & 1);
	}
}

/* @node: that of an instance, or 0.  Return: the record. */
static struct pkg_record *slot_add(struct pkg *work, u16 package, u16 node,
				   const struct pkg_failover_facts *facts)
{
	struct pkg_settings *settings = &work->settings[package];
	u16 n = work->slot_count++;

	core_assert(n < PKG_SLOTS);
	*(node ? &settings->instance[node] : &settings->slot) = n;
	work->slot[n].known = true;
	work->slot[n].index = package;
	work->slot[n].record = (struct pkg_record){
		.instance = node, .home = node ?: facts->home, .run = 1,
		.auto_run = node || facts->auto_run, .maintenance = facts->maintenance,
	};
	return &work->slot[n].record;
}

static void owner_set(struct pkg_record *r, u16 node, enum pkg_state state, bool detached)
{
	r->state = state;
	r->owner = node;
	r->incarnation = ALIVE;
	r->detached = detached;
}

static void package_assume(struct pkg *work, u16 package, const struct pkg_failover_facts *facts)
{
	struct pkg_settings *settings = &work->settings[package];
	struct pkg_record *r = slot_add(work, package, 0, facts);

	if (facts->detached && !settings->multi)
		owner_set(r, facts->home, PKG_RUNNING, true);
	for (u16 k = 0; settings->promotable && k < settings->node_count; k++)
		settings->replica[k].score = 0;
	for (u16 i = 0; i < work->view.count; i++) {
		const u16 node = work->view.member[i].id;
		const u64 here = 1ULL << i;

		if (settings->multi && !pkg_place_listed(settings, node))
			continue;
		if (settings->multi)
			r = slot_add(work, package, node, facts);
		if ((facts->on | facts->stuck) & here)
			owner_set(r, node, facts->on & here ? PKG_RUNNING : PKG_HALT_FAILED,
				  facts->detached);
		if (facts->disabled & here)
			pkg_bit_set(r->disabled, (u16)(node - 1), true);
		if (facts->failed & here)
			r->failed_on |= pkg_ready_bit(node);
		if ((facts->unable | facts->unpromotable) & here)
			pkg_bit_set(work->node[node].unfit, settings->slot, true);
		if (facts->unready & here)
			pkg_bit_set(work->node[node].unready, settings->slot, true);
	}
}

/* ---- one member is lost ---- */

/* A member with another incarnation has lost its packages, and has not said that it takes any. */
static void trial_make(struct trial *t, u16 position)
{
	struct pkg *work = t->work;

	t->lost = 1ULL << position;
	work->view.member[position].incarnation = ALIVE + 1;
	pkg_plan_make(work);
	for (u16 i = 0; i < work->settings_count; i++) {
		u16 package = work->by_depth[i];
		const struct pkg_failover_facts *facts = &t->facts[package];
		const struct pkg_goal *goal = &work->plan.goal[package];
		u64 sure = goal->at & ~(t->lost | facts->unready | facts->failed);

		pkg_for_each_edge(edge, &work->settings[package])
			if (!edge->down)
				sure &= pkg_plan_allows(work, edge, t->sure[edge->to]) |
					goal->pinned;
		t->sure[package] = sure;
	}
}

/* Could the package be on @here, a single member, if other packages played no part? */
static bool is_welcome(const struct trial *t, u16 package, u64 here)
{
	const struct pkg_failover_facts *facts = &t->facts[package];

	return (pkg_plan_may(t->work, package) | facts->on) & here &
	       ~(facts->unready | facts->failed);
}

/* Return: a dependency that would not be met on @here; or NULL. */
static const struct pkg_edge *need_find(const struct trial *t, u16 package, u64 here)
{
	pkg_for_each_edge(edge, &t->work->settings[package])
		if (!edge->down && !(pkg_plan_allows(t->work, edge, t->sure[edge->to]) & here))
			return edge;
	return NULL;
}

/* Is the replica all that the primary lacks on the member at @position? */
static bool awaits_replica(const struct trial *t, u16 package, u16 position)
{
	const struct pkg_settings *settings = &t->work->settings[package];
	const struct pkg_failover_facts *facts = &t->facts[package];
	const u64 here = 1ULL << position;

	return facts->unpromotable & here &
	       ~(facts->disabled | facts->unable | facts->unready | facts->failed) &&
	       !pkg_in_standby(t->work, t->work->view.member[position].id) &&
	       is_welcome(t, (u16)(settings->replicas - 1), here);
}

/* What keeps the package off the member at @position. */
static struct pkg_failover_answer obstacle_on(const struct trial *t, u16 package, u16 position)
{
	struct pkg *work = t->work;
	const u16 node = work->view.member[position].id;
	const u64 here = 1ULL << position;
	const struct pkg_edge *need = need_find(t, package, here);

	if (awaits_replica(t, package, position))
		return say(PKG_FAILOVER_REPLICA, node, 0);
	if (!(pkg_plan_may(work, package) & here))
		return say(PKG_FAILOVER_NO_NODE, 0, 0);
	if (t->facts[package].unready & here)
		return say(PKG_FAILOVER_CHECK, node, 0);
	if (t->facts[package].failed & here)
		return say(PKG_FAILOVER_START, node, 0);
	if (need)
		return say(PKG_FAILOVER_DEPENDENCY, t->sure[need->to] ? node : 0, need->to);
	pkg_for_each_edge(edge, &work->settings[package]) {
		const struct pkg_goal *other = &work->plan.goal[edge->to];

		if (edge->down && (other->at | other->stuck) &
				  (edge->location == CONF_SAME_NODE ? here : UINT64_MAX))
			return say(PKG_FAILOVER_EXCLUSION, node, edge->to);
	}
	for (u8 c = 0; c < work->capacity_count; c++) {
		u32 weight = pkg_weight(work, package, c);

		if (weight &&
		    pkg_load_over(work, node, c, work->plan.load[position].weight[c] + weight))
			return say(PKG_FAILOVER_CAPACITY, node, c);
	}
	return say(PKG_FAILOVER_NO_NODE, 0, 0);
}

static struct pkg_failover_answer closest_obstacle(const struct trial *t, u16 package)
{
	const struct pkg_settings *settings = &t->work->settings[package];
	struct pkg_failover_answer best = say(PKG_FAILOVER_NO_NODE, 0, 0), found;

	for (u16 i = 0; i < settings->node_count; i++) {
		int position = pkg_node_position(t->work, settings->node[i]);

		if (position < 0 || t->lost >> position & 1)
			continue;
		found = obstacle_on(t, package, (u16)position);
		if (found.verdict > best.verdict)
			best = found;
	}
	return best;
}

/* The loss of a package's own node says more than that of another. */
static void trial_read(const struct trial *t, u16 node, struct pkg_failover_answer *answer)
{
	for (u16 i = 0; i < t->work->settings_count; i++) {
		if (!t->facts[i].on || t->sure[i])
			continue;
		if (t->facts[i].on & t->lost)
			answer[i] = closest_obstacle(t, i);
		else if (answer[i].verdict == PKG_FAILOVER_READY)
			answer[i] = say(PKG_FAILOVER_OTHER_NODE, node, 0);
	}
}

void pkg_failover_find(struct pkg *work, const struct conf *conf,
		       const struct pkg_failover_members *members,
		       const struct pkg_failover_facts *facts, struct pkg_failover_answer *answer)
{
	struct trial t = { .work = work, .facts = facts };
	u64 used = 0;

	pkg_init(work, 1, ALIVE, 1);
	pkg_configure(work, conf);
	members_assume(work, members);
	for (u16 i = 0; i < conf->package_count; i++) {
		package_assume(work, i, &facts[i]);
		answer[i] = say(facts[i].on ? PKG_FAILOVER_READY : PKG_FAILOVER_IDLE, 0, 0);
		used |= facts[i].on;
	}
	for (; used; used &= used - 1) {
		u16 position = pkg_set_first(used);

		trial_make(&t, position);
		trial_read(&t, members->id[position], answer);
		work->view.member[position].incarnation = ALIVE;
	}
}

const char *pkg_failover_name(enum pkg_failover verdict)
{
	static const char *const name[PKG_FAILOVERS] = {
		[PKG_FAILOVER_READY] = "ready",
		[PKG_FAILOVER_OTHER_NODE] = "other_node",
		[PKG_FAILOVER_NO_NODE] = "no_node",
		[PKG_FAILOVER_DEPENDENCY] = "dependency",
		[PKG_FAILOVER_EXCLUSION] = "exclusion",
		[PKG_FAILOVER_CAPACITY] = "capacity",
		[PKG_FAILOVER_CHECK] = "check",
		[PKG_FAILOVER_START] = "start",
		[PKG_FAILOVER_REPLICA] = "replica",
	};

	return name[verdict];
}
