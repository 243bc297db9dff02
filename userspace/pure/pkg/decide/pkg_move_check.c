// SPDX-License-Identifier: GPL-2.0-or-later
/* Coordinator half: what speaks against a move, before anything is halted for it. */
#include "pkg_move_check.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/pkg_ready.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>
#include <pkg/place/pkg_prefer.h>

/**
 * struct check - one party is checked at a time, as if the others had moved
 * @moving: the packages of all parties
 * @to: the node of each of them; 0: it is still to be chosen
 * @chosen: the administrator has named the party's node
 */
struct check {
	struct pkg *pkg;
	struct pkg_party party;
	u8 moving[(CONF_PACKAGES_MAX + 7) / 8];
	u16 to[CONF_PACKAGES_MAX];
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
static u16 stranded(const struct check *c, u16 package, u16 node)
{
	struct pkg *pkg = c->pkg;

	pkg_for_each_successor(edge, pkg, &pkg->settings[package]) {
		const struct pkg_settings *other = &pkg->settings[edge->from];
		bool moves = pkg_bit_get(c->moving, edge->from);
		u16 place = moves ? c->to[edge->from] : pkg_move_record(pkg, edge->from)->owner;
		bool stays = edge->location == CONF_DIFFERENT_NODE && !other->multi &&
			     place == node;

		for (u16 i = 0; stays && !moves && i < other->node_count; i++)
			stays = other->node[i] == node ||
				!would_go(pkg, edge->from, other->node[i]);
		if (stays)
			return edge->from;
	}
	return PKG_NOBODY;
}

/* A guest that migrates is on both nodes for a while, so it makes no room for another package. */
static bool makes_room(const struct pkg *pkg, u16 package)
{
	return !pkg_migrate_possible(pkg, pkg->settings[package].slot);
}

static bool will_be_met(const struct check *c, const struct pkg_edge *edge, u16 node)
{
	if (pkg_bit_get(c->party.has, edge->to))
		return true;
	if (!pkg_bit_get(c->moving, edge->to))
		return pkg_depend_met(c->pkg, edge, node);
	if (edge->down && !makes_room(c->pkg, edge->to) && !pkg_depend_met(c->pkg, edge, node))
		return false;
	return edge->location == CONF_ANY_NODE || c->to[edge->to] != node;
}

static struct pkg_obstacle member_check(struct check *c, u16 package, u16 node)
{
	struct pkg *pkg = c->pkg;
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *r = pkg_move_record(pkg, package);
	struct pkg_obstacle found = pkg_place_obstacle(pkg, settings->slot, settings, r, node);
	struct pkg_obstacle active = pkg_answers_check(pkg, package, node, NULL);
	u16 other = stranded(c, package, node);

	if (found.result != PKG_DONE)
		return found;
	if (pkg->hung[node])
		return obstacle(PKG_E_NODE_UNABLE, node, PKG_LACK_OWN_DISK);
	if (active.result != PKG_DONE)
		return active;
	pkg_for_each_edge(edge, settings)
		if (!will_be_met(c, edge, node))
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

static void party_take(struct check *c, u16 package)
{
	memset(c->party.has, 0, sizeof(c->party.has));
	pkg_party_collect(c->pkg, package, false, &c->party);
}

/* Adds the party to the load of @node, or with @sign -1 takes it off. */
static void party_load(struct check *c, u16 node, int sign)
{
	int position = pkg_node_position(c->pkg, node);

	for (u16 i = 0; i < c->party.count && position >= 0; i++)
		if (pkg_bit_get(c->pkg->load[position].has, c->party.package[i]) != (sign > 0))
			pkg_load_add(c->pkg, &c->pkg->load[position], c->party.package[i], sign);
}

static struct pkg_obstacle party_leave(struct check *c, const struct pkg_move_item *item)
{
	u16 owner = pkg_move_record(c->pkg, item->id)->owner;
	enum pkg_result result = PKG_DONE;

	party_take(c, item->id);
	for (u16 i = 0; i < c->party.count && result == PKG_DONE; i++) {
		c->about = c->party.package[i];
		result = state_check(c, c->about);
		pkg_bit_set(c->moving, c->about, true);
		c->to[c->about] = item->node;
	}
	if (makes_room(c->pkg, item->id))
		party_load(c, owner, -1);
	return obstacle(result, pkg_move_record(c->pkg, c->about)->owner, PKG_NOBODY);
}

static struct pkg_obstacle party_arrive(struct check *c, struct pkg_move_item *item)
{
	u16 owner = pkg_move_record(c->pkg, item->id)->owner;
	struct pkg_obstacle found;

	party_take(c, item->id);
	c->chosen = item->node;
	party_load(c, owner, 1);
	found = item->node ? node_check(c, item->node) : node_choose(c, item->id);
	if (found.result != PKG_DONE)
		return found;
	item->node = found.node;
	for (u16 i = 0; i < c->party.count; i++)
		c->to[c->party.package[i]] = item->node;
	if (makes_room(c->pkg, item->id))
		party_load(c, owner, -1);
	party_load(c, item->node, 1);
	return found;
}

struct pkg_obstacle pkg_move_check(struct pkg *pkg, struct pkg_moves *moves, u16 *about)
{
	struct pkg_obstacle found = obstacle(PKG_DONE, 0, PKG_NOBODY);
	bool leads[PKG_MOVES_MAX] = { false };
	struct check c = { .pkg = pkg };

	pkg_load_count(pkg);
	for (u8 i = 0; i < moves->count && found.result == PKG_DONE; i++) {
		leads[i] = !pkg_bit_get(c.moving, moves->item[i].id);
		if (leads[i])
			found = party_leave(&c, &moves->item[i]);
		else
			moves->item[i].node = 0;
	}
	for (u8 i = 0; i < moves->count && found.result == PKG_DONE; i++)
		if (leads[i])
			found = party_arrive(&c, &moves->item[i]);
	pkg_load_count(pkg);
	*about = c.about;
	return found;
}
