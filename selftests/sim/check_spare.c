// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Compares pkg_spare_check() with the four judges that it is to replace, for each package that has
 * an owner. With SIM_SPARE in the environment, each verdict is printed as a line.
 */
#include <stdio.h>
#include <stdlib.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/pkg_withdraw.h>

#include "sim_world.h"

static void verdict_print(struct sim_world *world, const struct pkg *pkg, const char *cause, u16 n,
			  bool before, bool now, u16 blocker)
{
	printf("spare %s %s seed %llu at %llu ms: slot %u, blocker %d;", cause,
	       before == now ? "same" : now ? "now-spared" : "now-needed",
	       (unsigned long long)world->params.seed,
	       (unsigned long long)(world->now_ns / SIM_NS_PER_MS), n, blocker - 1);
	for (u16 i = 0; before != now && i < pkg->view.count; i++)
		printf(" n%u%s", pkg->view.member[i].id,
		       pkg_reset_going_down(pkg, pkg->view.member[i].id) ? "(reset)" : "");
	for (u16 i = 0; before != now && i < pkg->slot_count; i++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[i]);

		printf(" | %u %s %s n%u to %u auto %u disabled %x recovery %u needs %u", i, r->name,
		       pkg_state_name(r->state), r->owner, r->target, r->auto_run, r->disabled[0],
		       r->recovery, pkg->slot[i].index == PKG_NOBODY ? 0 :
		       pkg->settings[pkg->slot[i].index].edge_count);
	}
	putchar('\n');
}

static void slot_compare(struct sim_world *world, struct pkg *pkg, u16 n)
{
	const struct pkg_record *r = &pkg->slot[n].record;
	bool dispensable = pkg_reset_dispensable(pkg, n, r->owner), now, before;
	u16 blocker = 0;

	now = !pkg_spare_check(pkg, PKG_SPARE_FAIL_FAST, n, &blocker);
	if (!r->instance)
		verdict_print(world, pkg, "fail-fast", n, dispensable, now, blocker);
	blocker = 0;
	now = !pkg_spare_check(pkg, PKG_SPARE_STALL, n, &blocker);
	verdict_print(world, pkg, "stall", n, dispensable && pkg_stall_has_heir(pkg, n, r), now,
		      blocker);
	before = !pkg_evacuate_check(pkg, n, &blocker);
	blocker = 0;
	now = !pkg_spare_check(pkg, PKG_SPARE_RECOVERY, n, &blocker);
	if (r->auto_run && !r->maintenance)
		verdict_print(world, pkg, "recovery", n, before, now, blocker);
	blocker = 0;
	pkg->voteless[r->owner] = true;
	before = pkg_withdraw_harmless(pkg);
	now = !pkg_spare_check(pkg, PKG_SPARE_OWN_DISK, PKG_NOBODY, &blocker);
	pkg->voteless[r->owner] = false;
	verdict_print(world, pkg, "own-disk", n, before, now, blocker);
}

void check_spare(struct sim_world *world, struct pkg *pkg)
{
	if (!getenv("SIM_SPARE") || !pkg_may_decide(pkg) ||
	    pkg->now_ns < pkg->view_ns + PKG_STATUS_WAIT_NS)
		return;
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg->slot[n].known && pkg->slot[n].record.owner && !pkg->slot[n].gone_ns &&
		    !pkg->slot[n].pending)
			slot_compare(world, pkg, n);
}
