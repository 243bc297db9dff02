// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_target.h"

#include "pkg_decide.h"
#include "pkg_move_check.h"
#include <pkg/admin/pkg_request.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>

/* Return: PKG_RESULTS if the answer is to ask again. */
static enum pkg_result state_check(const struct pkg *pkg, const struct pkg_move_item *item)
{
	const struct pkg_slot *slot = &pkg->slot[item->id];
	const struct pkg_record *r = &slot->record;

	if (!slot->known || slot->index == PKG_NOBODY)
		return PKG_E_NO_PACKAGE;
	if (pkg->settings[slot->index].multi || r->instance)
		return PKG_E_TYPE;
	if (pkg_migrates(r) && r->state == PKG_RUNNING && item->node && item->node != r->receiver)
		return PKG_E_MIGRATING;
	/* A late copy of a request must not move a package again. */
	if ((u8)r->run != item->run || r->target || slot->gone_ns || pkg_migrates(r) ||
	    (item->node && item->node == r->owner))
		return PKG_RESULTS;
	if (r->state == PKG_HALTED)
		return PKG_E_NOT_RUNNING;
	return r->state == PKG_HALT_FAILED ? PKG_E_HALT_FAILED : PKG_DONE;
}

/* Sets @moves to the packages of the request, each after those that it needs. */
static void order(const struct pkg *pkg, const struct pkg_moves *asked, struct pkg_moves *moves)
{
	moves->count = 0;
	for (u16 p = 0; p < pkg->settings_count; p++)
		for (u8 i = 0; i < asked->count; i++)
			if (pkg->slot[asked->item[i].id].index == pkg->by_depth[p])
				moves->item[moves->count++] = (struct pkg_move_item){
					.id = pkg->by_depth[p], .node = asked->item[i].node };
}

void pkg_target_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply)
{
	struct pkg_obstacle found = { PKG_DONE, 0, PKG_NOBODY };
	struct pkg_moves moves;
	u16 about = PKG_NOBODY;

	for (u8 i = 0; i < request->moves.count && found.result == PKG_DONE; i++) {
		const struct pkg_slot *slot = &pkg->slot[request->moves.item[i].id];

		found.result = state_check(pkg, &request->moves.item[i]);
		found.node = pkg_receiver(&slot->record) ?: slot->record.owner;
		about = slot->index;
	}
	if (found.result == PKG_DONE) {
		order(pkg, &request->moves, &moves);
		found = pkg_move_check(pkg, &moves, &about);
	}
	if (found.result != PKG_DONE)
		return pkg_request_refuse_move(pkg, &found, about, reply);
	for (u8 i = 0; i < moves.count; i++) {
		pkg->slot[pkg->settings[moves.item[i].id].slot].bound_for = moves.item[i].node;
		pkg->return_ns[moves.item[i].node] = 0;
	}
	reply->answer = PKG_ANSWER_ACCEPTED;
	/* The node half may be the one that asks, after the decisions of this step. */
	pkg_wake(pkg, pkg->now_ns);
}

static void propose(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	next->attempts = 0;
	pkg_propose(pkg, n, next);
	pkg->plan.valid = false;
}

bool pkg_target_send(struct pkg *pkg)
{
	bool complete = true;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_slot *slot = &pkg->slot[n];
		struct pkg_record next;

		if (!slot->bound_for || pkg_migrate_possible(pkg, n))
			continue;
		if (!pkg_may_propose(pkg, n)) {
			complete = false;
			continue;
		}
		next = slot->record;
		pkg_move_send(&next, PKG_MOVE_OUT, slot->bound_for, PKG_HALT_USER);
		propose(pkg, n, &next);
	}
	return complete;
}

/* The guest may have waited for minutes, or need room that another package is about to leave. */
static void migrate(struct pkg *pkg, u16 n, bool quiet)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_moves own = { 1, { { .id = slot->index, .node = slot->bound_for } } };
	struct pkg_record next = slot->record;
	u16 about;

	if (pkg_move_check(pkg, &own, &about).result == PKG_DONE) {
		pkg_migrate_begin(pkg, &next, PKG_WHY_ADMIN, slot->bound_for);
		propose(pkg, n, &next);
	} else if (quiet && !pkg->open) {
		slot->bound_for = 0;
	}
}

void pkg_target_migrate(struct pkg *pkg, bool quiet)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_slot *slot = &pkg->slot[n];

		if (slot->bound_for && pkg_migrate_possible(pkg, n) && pkg_may_propose(pkg, n) &&
		    pkg_migrate_has_room(pkg, slot->record.owner, slot->bound_for))
			migrate(pkg, n, quiet);
	}
}
