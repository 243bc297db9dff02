// SPDX-License-Identifier: GPL-2.0-or-later
/* Coordinator half: takes a move to its end, on the target or back where it began. */
#include "pkg_decide.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_place.h>

const struct pkg_record *pkg_move_record(const struct pkg *pkg, u16 package)
{
	return pkg_record_on(pkg, &pkg->settings[package], 0);
}

static bool is_up(const struct pkg *pkg, const struct pkg_record *r)
{
	return (r->state == PKG_STARTING || r->state == PKG_RUNNING) &&
	       (r->detached || pkg_node_incarnation(pkg, r->owner) == r->incarnation);
}

static void party_add(const struct pkg *pkg, struct pkg_party *party, u16 package, bool remote)
{
	const struct pkg_record *r = pkg_move_record(pkg, package);

	if (pkg->settings[package].multi || pkg_bit_get(party->has, package) ||
	    !(is_up(pkg, r) || r->move || (remote && r->target)))
		return;
	pkg_bit_set(party->has, package, true);
	party->package[party->count++] = package;
}

void pkg_party_collect(const struct pkg *pkg, u16 package, bool remote, struct pkg_party *party)
{
	party->count = 1;
	party->package[0] = package;
	pkg_bit_set(party->has, package, true);
	for (u16 i = 0; i < party->count; i++) {
		const struct pkg_settings *settings = &pkg->settings[party->package[i]];

		pkg_for_each_edge(edge, settings)
			if (!edge->down && edge->location == CONF_SAME_NODE)
				party_add(pkg, party, edge->to, remote);
		pkg_for_each_successor(edge, pkg, settings)
			if (remote || edge->location == CONF_SAME_NODE)
				party_add(pkg, party, edge->from, remote);
	}
}

void pkg_move_send(struct pkg_record *next, enum pkg_move move, u16 node,
		   enum pkg_halt_reason reason)
{
	if (next->state == PKG_STARTING || next->state == PKG_RUNNING) {
		next->home = next->owner;
		pkg_record_halt(next, PKG_WHY_ADMIN, reason);
	}
	next->move = move;
	next->target = node;
}

void pkg_move_cancel(struct pkg_record *next)
{
	next->move = PKG_MOVE_NONE;
	next->target = 0;
	next->restart = false;
}

void pkg_move_advance(const struct pkg_record *before, struct pkg_record *next)
{
	if (next->move == PKG_MOVE_OUT && before->state == PKG_STARTING && !next->target &&
	    (next->state == PKG_HALTING || next->state == PKG_HALTED))
		pkg_move_send(next, PKG_MOVE_BACK, before->home, PKG_HALT_FAILURE);
	if (!next->target && next->state != PKG_STARTING)
		next->move = PKG_MOVE_NONE;
	next->restart &= !next->move && (next->target || next->state == PKG_STARTING);
}

/* The record that says where the party goes. If one package goes back, all do. */
static const struct pkg_record *party_guide(const struct pkg *pkg, const struct pkg_party *party)
{
	const struct pkg_record *guide = pkg_move_record(pkg, party->package[0]);

	for (u16 i = 1; i < party->count && guide->move != PKG_MOVE_BACK; i++)
		if (pkg_move_record(pkg, party->package[i])->move == PKG_MOVE_BACK)
			guide = pkg_move_record(pkg, party->package[i]);
	return guide;
}

/* A package that runs is not halted to go back to a node that cannot take the party. */
static bool may_return(struct pkg *pkg, const struct pkg_party *party, u16 node)
{
	for (u16 i = 0; i < party->count; i++) {
		const struct pkg_settings *settings = &pkg->settings[party->package[i]];
		const struct pkg_record *r = pkg_move_record(pkg, party->package[i]);

		if (pkg_place_check(pkg, settings->slot, settings, r, node) != PKG_DONE &&
		    !pkg_place_wait(pkg, r, node))
			return false;
	}
	return true;
}

static bool party_follow(struct pkg *pkg, const struct pkg_party *party)
{
	const struct pkg_record *guide = party_guide(pkg, party);
	const enum pkg_move move = guide->move;
	const u16 node = guide->target ? guide->target : guide->owner;
	bool halts = move == PKG_MOVE_OUT || may_return(pkg, party, node), complete = true;

	for (u16 i = 0; i < party->count; i++) {
		const struct pkg_record *r = pkg_move_record(pkg, party->package[i]);
		u16 n = pkg->settings[party->package[i]].slot;
		struct pkg_record next;

		if (r->target && r->move ? r->move == move :
		    r->owner == node || !halts || !is_up(pkg, r) || r->maintenance || r->detached)
			continue;
		if (!pkg_may_propose(pkg, n)) {
			complete = false;
			continue;
		}
		next = *r;
		pkg_move_send(&next, move, node, PKG_HALT_AUTOMATIC);
		pkg_propose(pkg, n, &next);
	}
	return complete;
}

bool pkg_move_gather(struct pkg *pkg)
{
	struct pkg_party party;
	bool complete = true;

	memset(party.has, 0, sizeof(party.has));
	for (u16 i = 0; i < pkg->settings_count && pkg->cluster.state == PKG_CLUSTER_OPEN; i++) {
		const struct pkg_record *r = pkg_move_record(pkg, i);

		if (!r->move || !r->target || pkg->settings[i].multi || pkg_bit_get(party.has, i))
			continue;
		pkg_party_collect(pkg, i, false, &party);
		complete &= party_follow(pkg, &party);
	}
	return complete;
}

static bool is_sent(const struct pkg *pkg, u16 package)
{
	const struct pkg_record *r = pkg_move_record(pkg, package);

	return !pkg->settings[package].multi && (r->target || r->move);
}

bool pkg_move_interrupts(const struct pkg *pkg, u16 package)
{
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	for (; goal->why == PKG_WHY_DEPENDENCY; goal = &pkg->plan.goal[goal->by])
		if (is_sent(pkg, goal->by))
			return !pkg->settings[package].multi;
	return false;
}

bool pkg_move_give_up(const struct pkg *pkg, u16 package, struct pkg_record *next)
{
	if (next->move == PKG_MOVE_OUT) {
		pkg_move_send(next, PKG_MOVE_BACK, next->home, PKG_HALT_AUTOMATIC);
		return true;
	}
	/* Where it can run depends on where that one ends up. */
	pkg_for_each_edge(edge, &pkg->settings[package])
		if (!edge->down && is_sent(pkg, edge->to))
			return false;
	pkg_move_cancel(next);
	return true;
}
