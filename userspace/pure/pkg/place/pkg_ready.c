// SPDX-License-Identifier: GPL-2.0-or-later
/* Which nodes are ready for a package: each node's own verdict, and the coordinator's sets. */
#include "pkg_place.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_ready.h>

/* The cluster has halted the package for a failback or a preference, and not started it yet. */
static bool is_moving_by_choice(const struct pkg_record *record)
{
	return (record->state == PKG_HALTING || record->state == PKG_HALTED) &&
	       (record->why == PKG_WHY_FAILBACK || record->why == PKG_WHY_PREFERENCE) &&
	       !record->stayed_down;
}

/* ---- node half ---- */

void pkg_ready_expect(struct pkg *pkg)
{
	pkg->needs_agreement = true;
}

bool pkg_ready_set(struct pkg *pkg, u16 package, bool ready)
{
	struct pkg_readiness *own = &pkg->settings[package].local.readiness;
	bool news = own->lacks == ready;

	own->lacks = !ready;
	pkg->tell_status |= news;
	return news;
}

static bool agreement_change(struct pkg *pkg, struct pkg_readiness *own, bool agreed)
{
	bool news = own->agreed != agreed;

	own->agreed = agreed;
	pkg->tell_status |= news;
	return news;
}

bool pkg_ready_agree(struct pkg *pkg, u16 package, u16 owner, u64 valid_ns)
{
	struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_readiness *own = &settings->local.readiness;
	const struct pkg_record *record;

	if (settings->slot == PKG_NOBODY)
		return false;
	record = &pkg->slot[settings->slot].record;
	if (record->state != PKG_RUNNING)
		return false;
	own->agreed_run = record->run;
	own->agreed_until_ns = pkg->now_ns + valid_ns;
	return agreement_change(pkg, own, valid_ns && record->owner == owner);
}

/*
 * A halt may last longer than an agreement. So the agreements that have led to a move stay until
 * the package starts, and the node that it leaves remains a good one to go back to.
 */
void pkg_ready_settle(struct pkg *pkg)
{
	for (u16 i = 0; pkg->needs_agreement && i < pkg->settings_count; i++) {
		struct pkg_settings *settings = &pkg->settings[i];
		struct pkg_readiness *own = &settings->local.readiness;
		const struct pkg_record *record;

		if (settings->slot == PKG_NOBODY)
			continue;
		record = &pkg->slot[settings->slot].record;
		if (is_moving_by_choice(record))
			agreement_change(pkg, own, own->agreed || record->owner == pkg->self);
		else if (record->state != PKG_RUNNING || record->run != own->agreed_run ||
			 pkg->now_ns >= own->agreed_until_ns)
			agreement_change(pkg, own, false);
	}
}

/* A refusal disables no node. Without this, two nodes that refuse would keep it from a third. */
void pkg_ready_started(struct pkg *pkg, u16 package, enum pkg_outcome outcome)
{
	struct pkg_settings *settings = &pkg->settings[package];
	bool refused = outcome == PKG_UNABLE && !settings->replicas;

	settings->local.readiness.refused_until_ns = refused ? pkg->now_ns + PKG_UNREADY_NS : 0;
	pkg->tell_status |= refused;
}

void pkg_ready_fill(const struct pkg *pkg, struct pkg_node_status *status)
{
	/* A node that joins sends its first status before it knows the slots. */
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg->settings[i].slot == PKG_NOBODY && pkg_ready_matters(&pkg->settings[i]))
			memset(status->unchecked, 0xff, sizeof(status->unchecked));
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[i];
		const struct pkg_readiness *own = &settings->local.readiness;

		if (settings->slot == PKG_NOBODY)
			continue;
		pkg_bit_set(status->unready, settings->slot,
			    own->lacks || pkg->now_ns < own->refused_until_ns);
		pkg_bit_set(status->unchecked, settings->slot,
			    pkg->needs_agreement && pkg_ready_matters(settings) && !own->agreed);
	}
}

/* ---- coordinator half ---- */

/* It has something to lose by a move. The plan counts a start as ended when that is proposed. */
static bool serves(const struct pkg *pkg, u16 n)
{
	return n < pkg->slot_count && (pkg->slot[n].record.state == PKG_RUNNING ||
				       pkg_slot_latest(&pkg->slot[n])->state == PKG_RUNNING);
}

bool pkg_ready_differs(const struct pkg *pkg, const struct pkg_node_status *before,
		       const struct pkg_node_status *now)
{
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg_bit_get(before->unchecked, n) != pkg_bit_get(now->unchecked, n) &&
		    serves(pkg, n))
			return true;
	return memcmp(before, now, offsetof(struct pkg_node_status, unchecked));
}

/* Return: false if the member at @position is ready for all packages. */
static bool member_read(struct pkg *pkg, u16 position)
{
	static const u8 none[PKG_SLOT_BYTES];
	const struct pkg_node_status *status = &pkg->node[pkg->view.member[position].id];

	if (status->incarnation != pkg->view.member[position].incarnation ||
	    (!memcmp(status->unready, none, sizeof(none)) &&
	     !memcmp(status->unchecked, none, sizeof(none))))
		return false;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_goal *goal = &pkg->plan.goal[i];
		u16 n = pkg->settings[i].slot;

		if (n == PKG_NOBODY || goal->now >> position & 1)
			continue;
		goal->unready |= (u64)pkg_bit_get(status->unready, n) << position;
		if (serves(pkg, n))
			goal->unchecked |= (u64)pkg_bit_get(status->unchecked, n) << position;
		if (is_moving_by_choice(pkg_slot_latest(&pkg->slot[n])))
			goal->passed_over |= (u64)pkg_bit_get(status->unchecked, n) << position;
		goal->party_unready = goal->unready;
	}
	return true;
}

/* Has it lost its node, or is it leaving that after a fault? */
static bool fails_over(const struct pkg_record *record, const struct pkg_goal *goal)
{
	const enum pkg_reason why = record->why;

	return !goal->now &&
	       (record->state == PKG_RUNNING || why == PKG_WHY_NODE_LOST ||
		why == PKG_WHY_SERVICE || why == PKG_WHY_SUBNET || why == PKG_WHY_RESOURCE ||
		why == PKG_WHY_DEPENDENCY || why == PKG_WHY_DISKS || why == PKG_WHY_STORAGE);
}

/*
 * A failover tries a node on which the last start has failed after the ready ones.  Commands,
 * retries and failbacks do not, because they are how a start succeeds there again.
 * Return: false if there is no such node.
 */
static bool failures_read(struct pkg *pkg, u16 package)
{
	const struct pkg_record *record = pkg_record_on(pkg, &pkg->settings[package], 0);
	struct pkg_goal *goal = &pkg->plan.goal[package];

	if (!record->failed_on || !fails_over(record, goal))
		return false;
	for (u16 i = 0; i < pkg->view.count; i++)
		if (record->failed_on & pkg_ready_bit(pkg->view.member[i].id))
			goal->party_unready |= 1ULL << i;
	return true;
}

/* Along its same_node dependencies: to the packages that it needs if @down, else from them. */
static void spread(struct pkg *pkg, u16 package, bool down)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_goal *goal = pkg->plan.goal;

	if (down && !pkg_wanted(pkg, settings, pkg_record_on(pkg, settings, 0)))
		return;
	pkg_for_each_edge(edge, settings) {
		u16 from = down ? package : edge->to, to = down ? edge->to : package;

		if (!edge->down && edge->location == CONF_SAME_NODE && !pkg->settings[to].multi)
			goal[to].party_unready |= goal[from].party_unready & ~goal[to].now;
	}
}

/* A start may succeed on a disk that is read-only, but hardly on one that hangs. */
static void disk_read(struct pkg *pkg, u16 position)
{
	u16 node = pkg->view.member[position].id;

	for (u16 i = 0; pkg->voteless[node] && i < pkg->settings_count; i++) {
		struct pkg_goal *goal = &pkg->plan.goal[i];
		u64 here = 1ULL << position & ~goal->now;

		goal->party_unready |= here;
		if (pkg->hung[node])
			goal->unready |= here;
	}
}

void pkg_ready_plan(struct pkg *pkg)
{
	bool any = false;

	for (u16 i = 0; i < pkg->view.count; i++)
		any |= member_read(pkg, i);
	for (u16 i = 0; i < pkg->settings_count; i++)
		any |= failures_read(pkg, i);
	for (u16 i = pkg->settings_count; any && i--; )
		spread(pkg, pkg->by_depth[i], true);
	for (u16 i = 0; any && i < pkg->settings_count; i++)
		spread(pkg, pkg->by_depth[i], false);
	for (u16 i = 0; i < pkg->view.count; i++)
		disk_read(pkg, i);
}

u8 pkg_ready_cost(const struct pkg *pkg, const struct pkg_settings *settings, u16 position)
{
	const struct pkg_goal *goal = &pkg->plan.goal[settings - pkg->settings];

	if (!pkg_is_coordinator(pkg) && !pkg->shared.planning)
		return 0;
	return (u8)((goal->unready >> position & 1) +
		    ((goal->party_unready | goal->passed_over) >> position & 1));
}

/* A node compares its files only while the package runs elsewhere and is allowed to come. */
static bool compares(const struct pkg *pkg, const struct pkg_record *record, u16 node)
{
	return record->state == PKG_RUNNING && record->owner != node && record->auto_run &&
	       !pkg_bit_get(record->disabled, (u16)(node - 1)) && !pkg_in_standby(pkg, node);
}

void pkg_ready_assume(struct pkg *pkg)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *record = &pkg->slot[n].record;

		for (u16 i = 0; i < pkg->view.count && !is_moving_by_choice(record); i++)
			if (!compares(pkg, record, pkg->view.member[i].id))
				pkg_bit_set(pkg->node[pkg->view.member[i].id].unchecked, n, false);
	}
}
