// SPDX-License-Identifier: GPL-2.0-or-later
/* Where a package may run, and where it should. */
#include "pkg_place.h"
#include "pkg_prefer.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/node/pkg_lack.h>
#include <pkg/pkg_ready.h>

/* Has this very incarnation said anything of itself yet? */
static bool heard(const struct pkg *pkg, u16 node)
{
	return pkg->node[node].incarnation == pkg_node_incarnation(pkg, node);
}

/* Other members than the coordinator hear only from nodes that have been unable: pkg_yield.c. */
static enum pkg_lack reported_lack(const struct pkg *pkg, u16 slot, u16 node, bool shared)
{
	if (heard(pkg, node))
		return pkg_lack_read(&pkg->node[node], slot);
	return shared ? PKG_LACK_NOTHING : PKG_LACK_UNHEARD;
}

static enum pkg_lack lack_of(const struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
			     u16 node, enum pkg_lack reported)
{
	if (reported != PKG_LACK_NOTHING)
		return reported;
	if (pkg_data_waits(pkg, settings, node))
		return PKG_LACK_DATA;
	if (pkg->evacuation.by[node])
		return PKG_LACK_EVACUATION;
	if (slot != PKG_NOBODY && pkg->slot[slot].avoid == node &&
	    pkg->now_ns < pkg->slot[slot].avoid_until_ns)
		return PKG_LACK_REFUSED;
	return PKG_LACK_NOTHING;
}

static struct pkg_obstacle obstacle_of(const struct pkg *pkg, const struct pkg_settings *settings,
				       const struct pkg_record *record, u16 node,
				       enum pkg_lack lack)
{
	if (!pkg_node_member(pkg, node))
		return (struct pkg_obstacle){ PKG_E_NODE_DOWN, node, PKG_NOBODY };
	if (pkg_bit_get(record->disabled, (u16)(node - 1)))
		return (struct pkg_obstacle){ PKG_E_SWITCHING, node, PKG_NOBODY };
	if (pkg_drain_bars(pkg, settings, node))
		return (struct pkg_obstacle){ PKG_E_STANDBY, node, PKG_NOBODY };
	if (pkg_data_code(settings, node))
		return pkg_data_obstacle(settings, node);
	if (lack != PKG_LACK_NOTHING)
		return (struct pkg_obstacle){ PKG_E_NODE_UNABLE, node, lack };
	return (struct pkg_obstacle){ pkg_primary_check(pkg, settings, node), node, PKG_NOBODY };
}

static u16 needs_slot(const struct pkg_settings *settings, const struct pkg_record *record)
{
	return record->maintenance ? PKG_NOBODY : settings->slot;
}

struct pkg_obstacle pkg_place_seen(const struct pkg *pkg, u16 slot,
				   const struct pkg_settings *settings,
				   const struct pkg_record *record, u16 node)
{
	u16 needs = needs_slot(settings, record);
	bool shared = !pkg_is_coordinator(pkg);
	enum pkg_lack lack = reported_lack(pkg, needs, node, shared);

	if (shared && node == pkg->self)
		lack = pkg->shared.status.incarnation ? pkg_lack_read(&pkg->shared.status, needs) :
		       PKG_LACK_NOTHING;
	return obstacle_of(pkg, settings, record, node, lack_of(pkg, slot, settings, node, lack));
}

static struct pkg_obstacle able(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
				const struct pkg_record *record, u16 node)
{
	enum pkg_lack lack = reported_lack(pkg, needs_slot(settings, record), node,
					   pkg->shared.planning);
	struct pkg_obstacle found = obstacle_of(pkg, settings, record, node,
						lack_of(pkg, slot, settings, node, lack));

	if (found.result == PKG_E_NODE_UNABLE && found.other == PKG_LACK_DATA)
		pkg_wake(pkg, settings->data.second_ns);
	if (found.result == PKG_E_NODE_UNABLE && found.other == PKG_LACK_REFUSED)
		pkg_wake(pkg, pkg->slot[slot].avoid_until_ns);
	return found;
}

enum pkg_result pkg_place_able(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
			       const struct pkg_record *record, u16 node)
{
	return pkg_node_member(pkg, node) ? able(pkg, slot, settings, record, node).result :
	       PKG_E_NODE_DOWN;
}

struct pkg_obstacle pkg_place_obstacle(struct pkg *pkg, u16 slot,
				       const struct pkg_settings *settings,
				       const struct pkg_record *record, u16 node)
{
	if (!pkg_place_listed(settings, node))
		return (struct pkg_obstacle){ PKG_E_NODE, node, PKG_NOBODY };
	return able(pkg, slot, settings, record, node);
}

/* PKG_DONE: the node may run it now. Otherwise why not. */
enum pkg_result pkg_place_check(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
				const struct pkg_record *record, u16 node)
{
	return pkg_place_obstacle(pkg, slot, settings, record, node).result;
}

/*
 * A node that just came with this view may need a moment until it says that it
 * is able; a worse one is not taken in its stead meanwhile.
 */
bool pkg_place_wait(struct pkg *pkg, const struct pkg_record *record, u16 node)
{
	u64 until = pkg->view_ns + PKG_STATUS_WAIT_NS;

	if (!pkg_node_member(pkg, node) || pkg_bit_get(record->disabled, (u16)(node - 1)))
		return false;
	if (pkg->now_ns >= until || (heard(pkg, node) && pkg->node[node].able))
		return false;
	if ((heard(pkg, node) && pkg->node[node].leaving) || pkg_in_standby(pkg, node))
		return false;
	pkg_wake(pkg, until);
	return true;
}

bool pkg_wanted(const struct pkg *pkg, const struct pkg_settings *settings,
		const struct pkg_record *record)
{
	if (pkg_trial_moves(pkg, record))
		return true;
	if (record->maintenance || record->detached)
		return false;
	if (record->owed)
		return true;
	if (!settings->multi || !record->auto_run)
		return record->auto_run;
	if (settings->slot == PKG_NOBODY)
		return settings->auto_run;
	return pkg_slot_latest(&pkg->slot[settings->slot])->auto_run;
}

/* A package's site is that of its last start, at first that of its first node. */
static bool in_site(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_record *record, u16 node)
{
	u16 home = record->owner ? record->owner : record->home;

	if (!home)
		home = settings->node[0];
	return pkg->node_settings[node].site == pkg->node_settings[home].site;
}

bool pkg_place_off_site(const struct pkg *pkg, const struct pkg_settings *settings,
			const struct pkg_record *record, u16 node)
{
	return settings->failover == CONF_SITE_PREFERRED_MANUAL &&
	       !in_site(pkg, settings, record, node);
}

/* CONF_NO_SCORE would overflow a cost, so it counts as just below the lowest score. */
static s64 bounded_score(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	s32 score = pkg_primary_score(pkg, settings, node);

	return score < -CONF_SCORE_MAX ? -CONF_SCORE_MAX - 1 : score;
}

u16 pkg_place_order(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_load *load, u64 set, u8 position[CONF_NODES_MAX])
{
	const struct pkg_record *record = pkg_record_on(pkg, settings, 0);
	s64 cost[CORE_VIEW_MEMBERS_MAX] = { 0 };
	u16 count = 0;

	for (u16 i = 0; i < settings->node_count; i++) {
		int own = pkg_node_position(pkg, settings->node[i]);
		u16 at = count;

		if (own < 0 || !(set >> own & 1))
			continue;
		/* Of equal scores that of the present or last primary wins. */
		if (settings->replicas)
			cost[own] = -3 * bounded_score(pkg, settings, settings->node[i]) -
				    pkg_primary_claim(pkg, settings, settings->node[i]);
		else if (settings->failover == CONF_MIN_PACKAGE_NODE)
			cost[own] = load[own].count;
		else if (settings->failover != CONF_CONFIGURED_NODE)
			cost[own] = !in_site(pkg, settings, record, settings->node[i]);
		/* Preferences count more than the number of packages, and less than the rest. */
		if (settings->failover != CONF_MIN_PACKAGE_NODE)
			cost[own] *= 1LL << 32;
		cost[own] += (s64)pkg_prefer_cost(pkg, settings, &load[own]) <<
			     (settings->replicas ? 0 : 16);
		/* A replica that lacks something still starts, and serves the other clients. */
		if (settings->replicas)
			cost[own] += pkg_primary_lack_count(pkg, settings, settings->node[i]) << 16;
		/* Readiness counts most, but never more than the score: that stands for data. */
		cost[own] += (s64)pkg_ready_cost(pkg, settings, (u16)own) <<
			     (settings->replicas ? 24 : 40);
		for (; at && cost[position[at - 1]] > cost[own]; at--)
			position[at] = position[at - 1];
		position[at] = (u8)own;
		count++;
	}
	return count;
}
