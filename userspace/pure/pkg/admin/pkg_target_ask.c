// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each move is asked for until a record shows that it has begun, and never again. So a coordinator
 * of release 0.6, which sees only the first move of a request, makes one after the other.
 */
#include "pkg_target_ask.h"

#include "pkg_move_ask.h"
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

static_assert(PKG_MOVES_MAX <= 64, "a set of moves is one word");
static_assert(PKG_SLOTS < 1 << 12 && CORE_NODE_ID_MAX < 1 << 12, "see struct pkg_move_item");

enum pkg_result pkg_target_resolve(const struct pkg *pkg, const struct pkg_moves *moves,
				   struct pkg_moves *all, u16 *about)
{
	for (u8 i = 0; i < moves->count; i++) {
		u16 package = moves->item[i].id;

		*about = package < pkg->settings_count ? package : PKG_NOBODY;
		if (*about == PKG_NOBODY)
			return PKG_E_NO_PACKAGE;
		if (pkg->settings[package].multi)
			return PKG_E_TYPE;
		if (pkg->settings[package].slot == PKG_NOBODY)
			return PKG_E_NOT_RUNNING;
		all->item[i] = (struct pkg_move_item){
			.id = pkg->settings[package].slot, .node = moves->item[i].node };
	}
	all->count = moves->count;
	return PKG_DONE;
}

u64 pkg_target_begun(const struct pkg *pkg, struct pkg_moves *all)
{
	u64 begun = 0;

	for (u8 i = 0; i < all->count; i++) {
		struct pkg_move_item *item = &all->item[i];
		const struct pkg_record *r = &pkg->slot[item->id].record;
		u16 going = r->target ?: pkg_receiver(r) ?: r->owner;

		if ((r->move != PKG_MOVE_OUT && !pkg_migrates(r)) ||
		    (item->node && item->node != going))
			continue;
		item->node = going;
		begun |= 1ULL << i;
	}
	return begun;
}

static bool has_arrived(const struct pkg *pkg, const struct pkg_move_item *item)
{
	const struct pkg_record *r = &pkg->slot[item->id].record;

	return r->state == PKG_RUNNING && r->owner == item->node;
}

bool pkg_target_fill(const struct pkg *pkg, const struct pkg_moves *all, u64 begun,
		     struct pkg_request *request)
{
	struct pkg_moves *moves = &request->moves;

	moves->count = 0;
	for (u8 i = 0; i < all->count; i++) {
		struct pkg_move_item item = all->item[i];

		item.run = (u8)pkg->slot[item.id].record.run;
		if (!(begun >> i & 1) && !has_arrived(pkg, &item) &&
		    pkg->slot[item.id].index != PKG_NOBODY)
			moves->item[moves->count++] = item;
	}
	if (!moves->count)
		return false;
	request->slot = moves->item[0].id;
	request->node = moves->item[0].node;
	request->run = pkg->slot[request->slot].record.run;
	return true;
}

void pkg_target_ask_begin(const struct pkg *pkg, struct pkg_ask *ask,
			  const struct pkg_moves *moves)
{
	enum pkg_result result = pkg_target_resolve(pkg, moves, &ask->move.all, &ask->about);

	if (result != PKG_DONE)
		return pkg_ask_over(ask, result);
	ask->request.slot = ask->move.all.item[0].id;
	for (u8 i = 0; i < moves->count; i++)
		pkg_move_ask_follow(pkg, ask, moves->item[i].id);
	pkg_target_ask_news(pkg, ask);
}

bool pkg_target_ask_next(const struct pkg *pkg, struct pkg_ask *ask)
{
	if ((ask->move.begun && pkg_move_ask_waits(pkg, ask)) ||
	    !pkg_target_fill(pkg, &ask->move.all, ask->move.begun, &ask->request)) {
		ask->phase = PKG_ASK_ACCEPTED;
		ask->version = 0;
		return false;
	}
	ask->package = pkg->slot[ask->request.slot].index;
	return true;
}

void pkg_target_ask_news(const struct pkg *pkg, struct pkg_ask *ask)
{
	ask->move.begun |= pkg_target_begun(pkg, &ask->move.all);
}

/* The move that has failed, best the one whose package has made its party go back; or NULL. */
static const struct pkg_move_item *failed(const struct pkg *pkg, const struct pkg_ask *ask)
{
	const struct pkg_move_item *found = NULL;

	for (u8 i = 0; i < ask->move.all.count; i++) {
		const struct pkg_move_item *item = &ask->move.all.item[i];

		if (ask->move.begun >> i & 1 && !has_arrived(pkg, item) &&
		    (!found || (ask->move.turned && item->id == ask->move.slot)))
			found = item;
	}
	return found;
}

void pkg_target_ask_watch(struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_move_item *item;

	if (pkg_move_ask_waits(pkg, ask))
		return;
	item = failed(pkg, ask);
	if (!item && pkg_target_fill(pkg, &ask->move.all, ask->move.begun, &ask->request)) {
		ask->phase = PKG_ASK_SEND;
		ask->send_ns = pkg->now_ns + PKG_RETRY_NS;
		return pkg_wake(pkg, ask->send_ns);
	}
	item = item ?: &ask->move.all.item[0];
	ask->request.slot = item->id;
	ask->move.node = item->node;
	pkg_move_ask_watch(pkg, ask);
}
