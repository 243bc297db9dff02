// SPDX-License-Identifier: GPL-2.0-or-later
/* The node that has asked for a move: reads in the records what has come of it. */
#include "pkg_move_ask.h"
#include "pkg_status.h"
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_restart.h>
#include <pkg/migrate/pkg_migrate.h>

void pkg_move_ask_follow(const struct pkg *pkg, struct pkg_ask *ask, u16 package)
{
	struct pkg_party party = { 0 };

	pkg_party_collect(pkg, package, true, &party);
	for (u16 i = 0; i < party.count; i++)
		pkg_bit_set(ask->move.slots, pkg->settings[party.package[i]].slot, true);
}

void pkg_move_ask_begin(const struct pkg *pkg, struct pkg_ask *ask)
{
	u16 n = pkg->settings[ask->package].slot;

	if (ask->request.manual.restart)
		return pkg_restart_ask_begin(pkg, ask);
	if (pkg->settings[ask->package].multi || n == PKG_NOBODY)
		return;
	/* Later this tells the coordinator whether the package has moved meanwhile. */
	if (!ask->request.run)
		ask->request.run = pkg->slot[n].record.run;
	pkg_move_ask_follow(pkg, ask, ask->package);
}

void pkg_move_ask_accepted(struct pkg_ask *ask, const struct pkg_reply *reply)
{
	if (!reply->node && !ask->request.node)
		return;
	ask->move.node = reply->node ? reply->node : ask->request.node;
	ask->move.turned = false;
}

void pkg_move_ask_news(const struct pkg *pkg, struct pkg_ask *ask, u16 n)
{
	const struct pkg_record *r = &pkg->slot[n].record;

	if (n == ask->request.slot && !ask->move.node && r->move != PKG_MOVE_BACK)
		ask->move.node = r->target;
	if (n == ask->request.slot && r->state == PKG_STARTING)
		ask->starter = r->owner;
	if (r->move != PKG_MOVE_BACK || !pkg_bit_get(ask->move.slots, n))
		return;
	/* A package that only follows may be committed before the one that has failed. */
	if (ask->move.turned && (ask->why != PKG_WHY_ADMIN || r->why == PKG_WHY_ADMIN))
		return;
	ask->move.turned = true;
	ask->move.slot = n;
	ask->why = r->why;
	ask->fact = r->fact;
}

static void end_with(const struct pkg *pkg, struct pkg_ask *ask, u16 n, enum pkg_result result)
{
	const struct pkg_record *r = &pkg->slot[n].record;

	ask->about = pkg->slot[n].index;
	ask->node = r->owner ? r->owner : r->home ? r->home : ask->starter;
	ask->why = r->why;
	ask->fact = r->fact;
	pkg_ask_over(ask, result);
}

/* Return: true if the request has ended, because the package in slot @n does not run. */
static bool end_if_down(const struct pkg *pkg, struct pkg_ask *ask, u16 n)
{
	const struct pkg_record *r = &pkg->slot[n].record;

	if (r->state == PKG_RUNNING)
		return false;
	if (r->state == PKG_HALT_FAILED)
		end_with(pkg, ask, n, r->why == PKG_WHY_RUN_UNDO ? PKG_E_RUN_FAILED :
			 PKG_E_HALT_FAILED);
	else if (pkg_reason_failed(r->why))
		end_with(pkg, ask, n, PKG_E_RUN_FAILED);
	return ask->phase == PKG_ASK_OVER;
}

static void end_elsewhere(const struct pkg *pkg, struct pkg_ask *ask)
{
	u16 n = ask->move.turned ? ask->move.slot : ask->request.slot;

	ask->about = pkg->slot[n].index;
	ask->node = ask->move.node;
	ask->other = pkg->slot[n].record.owner;
	if (!ask->move.turned) {
		ask->why = pkg->slot[n].record.why;
		ask->fact = pkg->slot[n].record.fact;
	}
	pkg_ask_over(ask, PKG_E_NOT_MOVED);
}

bool pkg_move_ask_waits(const struct pkg *pkg, const struct pkg_ask *ask)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = &pkg->slot[n].record;

		if (pkg_bit_get(ask->move.slots, n) &&
		    (r->target || r->state == PKG_STARTING || r->state == PKG_HALTING ||
		     pkg->slot[n].gone_ns || pkg_migrates(r)))
			return true;
	}
	return false;
}

void pkg_move_ask_watch(const struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_record *own = &pkg->slot[ask->request.slot].record;

	pkg_bit_set(ask->move.slots, ask->request.slot, true);
	if (pkg_move_ask_waits(pkg, ask))
		return;
	if (ask->request.manual.restart)
		return pkg_restart_ask_end(pkg, ask);
	if (end_if_down(pkg, ask, ask->request.slot))
		return;
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg_bit_get(ask->move.slots, n) && pkg->slot[n].known &&
		    end_if_down(pkg, ask, n))
			return;
	if (own->owner && (ask->move.node ? own->owner == ask->move.node : !ask->move.turned))
		end_with(pkg, ask, ask->request.slot, PKG_DONE);
	else if (!pkg_migrate_ask_failed(pkg, ask))
		end_elsewhere(pkg, ask);
}
