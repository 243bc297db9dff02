// SPDX-License-Identifier: GPL-2.0-or-later
/* Coordinator half: what speaks against a move, before anything is halted for it. */
#include "pkg_move_check.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_ready.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>
#include <pkg/place/pkg_prefer.h>

/* @chosen: the administrator has named the node. */
struct check {
	struct pkg *pkg;
	struct pkg_party party;
	bool chosen;
	u16 about;
};

static struct pkg_obstacle obstacle(enum pkg_result result, u16 node, u16 other)
{
	return (struct pkg_obstacle){ result, node, other };
}

static enum pkg_result state_check(const struct check *c, u16 package)
{
	const struct pkg_record *r = pkg_move_record(c->pkg, package);

	if (r->detached)
		return PKG_E_DETACHED;
	if (r->state != PKG_RUNNING || c->pkg->slot[c->pkg->settings[package].slot].pending)
		return PKG_RESULTS;
	if (r->omit)
		return PKG_E_PARTIAL;
	/* The cluster would have to move it unasked: with the others, or back after them. */
	return r->maintenance && c->party.count > 1 ? PKG_E_MAINTENANCE : PKG_DONE;
}

/* Could the cluster by itself put @package on @node, other packages aside? */
static bool would_go(struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *r = pkg_move_record(pkg, package);

	return pkg_wanted(pkg, settings, r) && !pkg_place_off_site(pkg, settings, r, node) &&
	       pkg_place_check(pkg, settings->slot, settings, r, node) == PKG_DONE;
}

/* A package on @node that needs @package elsewhere, and cannot make way; or PKG_NOBODY. */
static u16 stranded(struct pkg *pkg, u16 package, u16 node)
{
	pkg_for_each_successor(edge, pkg, &pkg->settings[package]) {
		const struct pkg_settings *other = &pkg->settings[edge->from];
		bool stays = edge->location == CONF_DIFFERENT_NODE && !other->multi &&
			     pkg_move_record(pkg, edge->from)->owner == node;

		for (u16 i = 0; stays && i < other->node_count; i++)
			stays = other->node[i] == node ||
				!would_go(pkg, edge->from, other->node[i]);
		if (stays)
			return edge->from;
	}
	return PKG_NOBODY;
}

static struct pkg_obstacle member_check(struct check *c, u16 package, u16 node)
{
	struct pkg *pkg = c->pkg;
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *r = pkg_move_record(pkg, package);
	struct pkg_obstacle found = pkg_place_obstacle(pkg, settings->slot, settings, r, node);
	struct pkg_obstacle active = pkg_answers_check(pkg, package, node, NULL);
	u16 other = stranded(pkg, package, node);

	if (found.result != PKG_DONE)
		return found;
	if (pkg->hung[node])
		return obstacle(PKG_E_NODE_UNABLE, node, PKG_LACK_OWN_DISK);
	if (active.result != PKG_DONE)
		return active;
	pkg_for_each_edge(edge, settings)
		if (!pkg_bit_get(c->party.has, edge->to) && !pkg_depend_met(pkg, edge, node))
			return obstacle(edge->down ? PKG_E_EXCLUDED : PKG_E_DEPENDENCY, node,
					edge->to);
	if (!c->chosen && pkg_place_off_site(pkg, settings, r, node))
		return obstacle(PKG_E_SITE, node, PKG_NOBODY);
	return obstacle(other == PKG_NOBODY ? PKG_DONE : PKG_E_STRANDS, node, other);
}

/* The capacity that the party would exceed on the member @node, or PKG_NOBODY. */
static u16 exceeded(const struct check *c, u16 node)
{
	struct pkg_load load = { 0 };

	for (u16 i = 0; i < c->party.count; i++)
		pkg_load_add(c->pkg, &load, c->party.package[i], 1);
	for (u8 k = 0; k < c->pkg->capacity_count; k++)
		if (load.weight[k] &&
		    pkg_load_over(c->pkg, node, k,
				  pkg_capacity_used(c->pkg, node, k) + load.weight[k]))
			return k;
	return PKG_NOBODY;
}

/* Failback takes a package from its party only if the others have a lower priority. */
static bool outranks_party(const struct check *c, u16 package)
{
	for (u16 i = 0; i < c->party.count; i++)
		if (c->party.package[i] != package &&
		    c->pkg->settings[c->party.package[i]].rank <= c->pkg->settings[package].rank)
			return false;
	return true;
}

/* The node to which automatic failback would take it from @node at once; 0: none. */
static u16 bounces_to(const struct check *c, u16 package, u16 node)
{
	struct pkg *pkg = c->pkg;
	const struct pkg_settings *settings = &pkg->settings[package];

	if (!pkg_fails_back(settings) || !outranks_party(c, package))
		return 0;
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 better = settings->node[i];

		if (better == node && !settings->replicas)
			break;
		if (settings->replicas && pkg_primary_score(pkg, settings, better) <=
					  pkg_primary_score(pkg, settings, node))
			continue;
		if (settings->failover != CONF_CONFIGURED_NODE &&
		    pkg->node_settings[better].site != pkg->node_settings[node].site)
			continue;
		if (would_go(pkg, package, better) &&
		    !pkg_ready_cost(pkg, settings, (u16)pkg_node_position(pkg, better)) &&
		    pkg_depend_check(pkg, package, better).result == PKG_DONE)
			return better;
	}
	return 0;
}

/* The node to which prefer_away_from would take it from the member @node at once; 0: none. */
static u16 flees_to(const struct check *c, u16 package, u16 node)
{
	struct pkg *pkg = c->pkg;
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_load *from = &pkg->load[pkg_node_position(pkg, node)];
	u8 position[CONF_NODES_MAX];
	u16 count = pkg_place_order(pkg, settings, pkg->load, UINT64_MAX, position);

	pkg_for_each_successor(edge, pkg, settings)
		for (u16 i = 0; i < pkg->view.count; i++)
			if (pkg_bit_get(pkg->load[i].has, edge->from))
				return 0;
	for (u16 i = 0; i < count && &pkg->load[position[i]] != from; i++) {
		u16 better = pkg->view.member[position[i]].id;

		if (would_go(pkg, package, better) &&
		    pkg_depend_check(pkg, package, better).result == PKG_DONE)
			return pkg_prefer_leaves(pkg, settings, from, &pkg->load[position[i]]) ?
			       better : 0;
	}
	return 0;
}

static struct pkg_obstacle node_check(struct check *c, u16 node)
{
	u16 capacity;

	for (u16 i = 0; i < c->party.count; i++) {
		struct pkg_obstacle found = member_check(c, c->party.package[i], node);

		c->about = c->party.package[i];
		if (found.result != PKG_DONE)
			return found;
	}
	for (u16 i = 0; i < c->party.count; i++) {
		u16 better = bounces_to(c, c->party.package[i], node);

		c->about = c->party.package[i];
		if (!better && c->party.count == 1)
			better = flees_to(c, c->about, node);
		if (better)
			return obstacle(PKG_E_FAILBACK, better, PKG_NOBODY);
	}
	c->about = c->party.package[0];
	capacity = exceeded(c, node);
	return obstacle(capacity == PKG_NOBODY ? PKG_DONE : PKG_E_CAPACITY, node, capacity);
}

/* The first node by its failover_policy that passes; else the most telling obstacle. */
static struct pkg_obstacle node_choose(struct check *c, u16 package)
{
	struct pkg *pkg = c->pkg;
	const struct pkg_record *r = pkg_move_record(pkg, package);
	struct pkg_obstacle best = obstacle(PKG_E_NOWHERE, 0, PKG_NOBODY);
	u8 position[CONF_NODES_MAX];
	u16 count = pkg_place_order(pkg, &pkg->settings[package], pkg->load, UINT64_MAX, position);
	u16 about = package;

	for (u16 i = 0; i < count; i++) {
		u16 node = pkg->view.member[position[i]].id;
		struct pkg_obstacle found;

		if (node == r->owner)
			continue;
		if (pkg_place_wait(pkg, r, node))
			return obstacle(PKG_RESULTS, 0, PKG_NOBODY);
		found = node_check(c, node);
		if (found.result == PKG_DONE)
			return found;
		if (best.result == PKG_E_NOWHERE || found.result > best.result) {
			best = found;
			about = c->about;
		}
	}
	c->about = about;
	return best;
}

struct pkg_obstacle pkg_move_check(struct pkg *pkg, u16 package, u16 node, u16 *about)
{
	struct check c = { .pkg = pkg, .chosen = node != 0 };
	struct pkg_obstacle found;

	pkg_party_collect(pkg, package, false, &c.party);
	for (u16 i = 0; i < c.party.count; i++) {
		*about = c.party.package[i];
		found = obstacle(state_check(&c, *about), pkg_move_record(pkg, *about)->owner,
				 PKG_NOBODY);
		if (found.result != PKG_DONE)
			return found;
	}
	pkg_load_count(pkg);
	found = node ? node_check(&c, node) : node_choose(&c, package);
	*about = c.about;
	return found;
}
