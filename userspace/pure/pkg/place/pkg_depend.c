// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the records of other packages allow now: dependencies, exclusions, capacities.
 * A package counts as UP only while it is running, but it excludes others and has its
 * weight for as long as it has an owner.
 */
#include "pkg_depend.h"
#include "pkg_after.h"
#include "pkg_answers.h"
#include "pkg_place.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

u32 pkg_weight(const struct pkg *pkg, u16 package, u8 capacity)
{
	return pkg_in_maintenance(pkg, package) ? 0 : pkg->settings[package].weight[capacity];
}

void pkg_load_add(const struct pkg *pkg, struct pkg_load *load, u16 package, int sign)
{
	load->count = (u16)(load->count + sign);
	pkg_bit_set(load->has, package, sign > 0);
	for (u8 c = 0; c < pkg->capacity_count; c++)
		load->weight[c] += (u64)((s64)sign * pkg_weight(pkg, package, c));
}

void pkg_load_count(struct pkg *pkg)
{
	u8 position[CORE_NODE_ID_MAX + 1] = { 0 };	/* from 1 */

	memset(pkg->load, 0, pkg->view.count * sizeof(pkg->load[0]));
	for (u16 i = 0; i < pkg->view.count; i++)
		position[pkg->view.member[i].id] = (u8)(i + 1);
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);
		const u8 at[] = { position[r->owner], position[pkg_receiver(r)] };

		for (u8 i = 0; i < 2 && pkg->slot[n].index != PKG_NOBODY; i++)
			if (at[i])
				pkg_load_add(pkg, &pkg->load[at[i] - 1], pkg->slot[n].index, 1);
	}
}

u64 pkg_capacity_used(const struct pkg *pkg, u16 node, u8 capacity)
{
	int position = pkg_node_position(pkg, node);

	return position < 0 ? 0 : pkg->load[position].weight[capacity];
}

bool pkg_load_over(const struct pkg *pkg, u16 node, u8 capacity, u64 weight)
{
	u32 limit = pkg->node_settings[node].capacity[capacity];

	return limit != CONF_NO_AMOUNT && weight > limit;
}

static bool satisfies(const struct pkg *pkg, const struct pkg_record *r,
		      const struct pkg_edge *edge, u16 node)
{
	if (r->migration == PKG_MIGRATION_HANDOVER && edge->location == CONF_ANY_NODE)
		return true;
	if (r->state != PKG_RUNNING || r->omit ||
	    (pkg_node_incarnation(pkg, r->owner) != r->incarnation && !r->detached))
		return false;
	if (edge->location == CONF_SAME_NODE)
		return r->owner == node;
	return edge->location == CONF_ANY_NODE || r->owner != node;
}

static bool up_met(const struct pkg *pkg, const struct pkg_edge *edge, u16 node)
{
	const struct pkg_settings *other = &pkg->settings[edge->to];

	if (!other->multi || edge->location == CONF_SAME_NODE)
		return satisfies(pkg, pkg_record_on(pkg, other, node), edge, node);
	for (u16 i = 0; i < other->node_count; i++)
		if (satisfies(pkg, pkg_record_on(pkg, other, other->node[i]), edge, node))
			return true;
	return false;
}

u16 pkg_depend_missing(const struct pkg *pkg, u16 package, u16 node)
{
	pkg_for_each_edge(edge, &pkg->settings[package])
		if (!edge->down && !up_met(pkg, edge, node))
			return edge->to;
	return PKG_NOBODY;
}

static bool holds_up(const struct pkg *pkg, const struct pkg_record *r,
		     const struct pkg_edge *edge, u16 node)
{
	if (!r->owner || r->state == PKG_HALT_FAILED || r->recovery > PKG_RECOVERY_REPEAT ||
	    r->detached || (r->maintenance && r->state != PKG_HALTING))
		return false;
	return edge->location == CONF_SAME_NODE ? r->owner == node : !up_met(pkg, edge, r->owner);
}

u16 pkg_depend_successor(const struct pkg *pkg, u16 package, u16 node)
{
	pkg_for_each_successor(edge, pkg, &pkg->settings[package]) {
		const struct pkg_settings *other = &pkg->settings[edge->from];
		bool everywhere = other->multi && edge->location != CONF_SAME_NODE;

		if (holds_up(pkg, pkg_record_on(pkg, other, node), edge, node))
			return edge->from;
		for (u16 i = 0; everywhere && i < other->node_count; i++)
			if (holds_up(pkg, pkg_record_on(pkg, other, other->node[i]), edge, node))
				return edge->from;
	}
	return pkg_after_follower(pkg, package, node);
}

static bool excludes(const struct pkg *pkg, const struct pkg_edge *edge, u16 node)
{
	const struct pkg_record *r = pkg_record_on(pkg, &pkg->settings[edge->to], node);

	if (edge->location != CONF_SAME_NODE)
		return r->owner != 0;
	return r->owner == node || (node && pkg_receiver(r) == node);
}

bool pkg_depend_met(const struct pkg *pkg, const struct pkg_edge *edge, u16 node)
{
	return edge->down ? !excludes(pkg, edge, node) : up_met(pkg, edge, node);
}

/* After a change of package_type it must not start beside a run of the former type. */
static bool runs_as_other_type(const struct pkg *pkg, const struct pkg_settings *settings)
{
	if (!settings->multi)
		return settings->instance_count;
	return settings->slot != PKG_NOBODY && pkg_slot_latest(&pkg->slot[settings->slot])->owner;
}

static struct pkg_obstacle other_type_obstacle(const struct pkg *pkg,
					       const struct pkg_settings *settings)
{
	u16 left = pkg_slot_left(pkg, settings, 0);

	if (left == PKG_NOBODY || pkg->slot[left].record.state != PKG_HALT_FAILED)
		return (struct pkg_obstacle){ PKG_E_RUNNING, 0, PKG_NOBODY };
	return (struct pkg_obstacle){ PKG_E_HALT_FAILED, pkg->slot[left].record.owner, PKG_NOBODY };
}

struct pkg_obstacle pkg_depend_check(const struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_obstacle active = pkg_answers_check(pkg, package, node, NULL);
	u16 missing = pkg_depend_missing(pkg, package, node);
	u16 rival = pkg_primary_rival(pkg, settings, node);
	int position;

	if (active.result != PKG_DONE)
		return active;
	if (missing != PKG_NOBODY)
		return (struct pkg_obstacle){ PKG_E_DEPENDENCY, node, missing };
	if (rival)
		return (struct pkg_obstacle){ PKG_E_PROMOTED, rival, PKG_NOBODY };
	if (runs_as_other_type(pkg, settings))
		return other_type_obstacle(pkg, settings);
	pkg_for_each_edge(edge, settings)
		if (edge->down && excludes(pkg, edge, node))
			return (struct pkg_obstacle){ PKG_E_EXCLUDED, node, edge->to };
	position = pkg_node_position(pkg, node);
	core_assert(position >= 0);
	for (u8 c = 0; c < pkg->capacity_count; c++) {
		u32 weight = pkg_weight(pkg, package, c);

		if (weight && pkg_record_on(pkg, settings, node)->owner != node &&
		    pkg_load_over(pkg, node, c, pkg->load[position].weight[c] + weight))
			return (struct pkg_obstacle){ PKG_E_CAPACITY, node, c };
	}
	return (struct pkg_obstacle){ PKG_DONE, node, PKG_NOBODY };
}

struct pkg_obstacle pkg_start_check(struct pkg *pkg, u16 slot, const struct pkg_record *record,
				    u16 node)
{
	u16 package = pkg->slot[slot].index;
	struct pkg_obstacle found = pkg_place_obstacle(pkg, slot, &pkg->settings[package], record,
						       node);

	return found.result == PKG_DONE ? pkg_depend_check(pkg, package, node) : found;
}

struct pkg_obstacle pkg_start_choose(struct pkg *pkg, u16 slot, const struct pkg_record *record)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, slot);
	struct pkg_obstacle best = { PKG_E_NODE_UNABLE, 0, PKG_LACK_MEMBER };
	u8 position[CONF_NODES_MAX];
	u16 count = pkg_place_order(pkg, settings, pkg->load, UINT64_MAX, position);

	for (u16 i = 0; i < count; i++) {
		u16 node = pkg->view.member[position[i]].id;
		struct pkg_obstacle found = pkg_start_check(pkg, slot, record, node);

		if (pkg_place_wait(pkg, record, node))
			return (struct pkg_obstacle){ PKG_E_NODE_UNABLE, node, PKG_LACK_UNHEARD };
		if (found.result == PKG_DONE && pkg_place_off_site(pkg, settings, record, node))
			found.result = PKG_E_SITE;
		if (found.result == PKG_DONE)
			return found;
		if (found.result >= PKG_E_DEPENDENCY && found.result > best.result)
			best = found;
		if (found.result == PKG_E_SWITCHING)
			found = (struct pkg_obstacle){ PKG_E_NODE_UNABLE, node,
						       PKG_LACK_SWITCHING };
		if (found.result == PKG_E_NODE_UNABLE && !best.node)
			best = found;
	}
	return best;
}
