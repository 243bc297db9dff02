// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Storms with an administrator: maintenance, detaching, new clusters and changing
 * configurations, while starts and halts fail. No package starts beside a run or its remains
 * (pkg_world_act.h), no node is reset, and no run is halted unless its record says so.
 * Afterwards all packages run, with all their services, and the records say where.
 *
 * SEED=n runs one storm and prints it; SEEDS=n runs the first n.
 */
#include "pkg_operator.h"
#include <pkg/base/pkg_lookup.h>

#define SEEDS	250

static u32 seed;
static bool verbose;

static void trace(u16 n, const struct pkg_action *a)
{
	if (a->type == PKG_START || a->type == PKG_HALT)
		printf("# %.3f n%u: %s p%u, run %u\n", w.now_ns / 1e9, n,
		       a->type == PKG_START ? "start" : "halt", a->package, a->run);
	if (a->type == PKG_CHANGED && n == w.view.coordinator)
		printf("# %.3f p%u/%u is %s on n%u, run %u: %s\n", w.now_ns / 1e9, a->package,
		       a->instance, pkg_state_name(a->state), a->node, a->run,
		       pkg_reason_name(a->why));
}

static void judge(u16 n, const struct pkg_action *a)
{
	const struct pkg *pkg = w.node[n].pkg;
	const struct pkg_slot *slot;

	if (verbose)
		trace(n, a);
	if (a->type == PKG_TOC)
		fail_msg("seed %u: n%u is reset: %s", seed, n, pkg_reason_name(a->why));
	if (a->type != PKG_HALT || w.node[n].truth[a->package].is != UP)
		return;
	slot = &pkg->slot[pkg_slot_here(pkg, &pkg->settings[a->package])];
	if (slot->record.state != PKG_HALTING || slot->record.owner != n)
		fail_msg("seed %u: n%u halts p%u, which no record asks for", seed, n, a->package);
}

static void small_mishap(void)
{
	u16 n = any_member(), package = (u16)dice(PACKAGES), service = (u16)dice(3);
	const struct truth *truth = &w.node[n].truth[package];

	switch (dice(8)) {
	case 0:
		if ((truth->all & ~truth->fail_fast) >> service & 1)
			service_exit(n, package, service);
		break;
	case 1:
		request(n, dice(2) ? PKG_OP_ENABLE : PKG_OP_DISABLE, package, 0, true);
		break;
	case 2:
		need(n, package, PKG_NEED_RESOURCE, dice(3));
		break;
	case 3:
		w.leader = (u16)(1 + dice(w.nodes));
		world_notice();
		break;
	default:
		request(n, dice(PKG_OP_DISABLE + 1), package, (u16)(dice(2) * dice(w.nodes + 1U)),
			false);
	}
}

/* cmapplyconf --now adds a service, and something else happens meanwhile. */
static void amend(u16 n, u16 package)
{
	static const enum pkg_amended ends[] = {
		PKG_AMENDED_DONE, PKG_AMENDED_DONE, PKG_AMENDED_NOT, PKG_AMENDED_STUCK,
	};
	struct truth *truth = &w.node[n].truth[package];
	struct pkg *pkg = w.node[n].pkg;
	enum pkg_amended how = ends[dice(4)];
	struct pkg_obstacle active;
	u32 run, all;

	if (disk[n].behind || pkg_run_outdated(pkg, package))
		return;
	reconfigure(package, service_add);
	catch_up(n);
	if (pkg_amend_turn(pkg, package, &active) != PKG_AMEND_GO)
		return;
	assert_int_equal(truth->is, UP);
	run = truth->run;
	pkg_amend_begin(pkg, package);
	small_mishap();
	run_ms(dice(100));
	if (pkg_run_here(pkg, package) != run)
		return;
	if (pkg_amend_end(pkg, package, truth->is == UP ? how : PKG_AMENDED_HALTED)) {
		all = (1U << conf->package[package].service_count) - 1;
		truth->services |= all & ~truth->all;
		truth->all = all;
	}
	feed(n, &(struct pkg_event){ .type = PKG_TIMER });
}

static bool detach_prepare(u16 n)
{
	stage(n, PKG_DETACH_WANTED);
	for (u32 tries = dice(4) ? 100 : 1 + dice(5); tries; tries--) {
		run_ms(1 + dice(20));
		if (!dice(6))
			small_mishap();
		if (may_leave(n))
			return true;
	}
	return false;
}

/* cmhaltnode -d, or cmhaltcl -d and cmruncl of some nodes. */
static void detach(void)
{
	u32 all = (2U << w.nodes) - 2, set = dice(3) ? 1U << any_member() : all;
	bool goes = true;

	if (members_now() != all)
		return;
	for (u16 n = 1; n <= w.nodes; n++)
		catch_up(n);
	for (u16 n = 1; n <= w.nodes; n++)
		goes &= !(set >> n & 1) || detach_prepare(n);
	for (u16 n = 1; n <= w.nodes; n++) {
		if (!(set >> n & 1))
			continue;
		goes = goes && may_leave(n);
		stage(n, goes ? PKG_DETACH_LEAVING : PKG_DETACH_NO);
		if (!goes)
			continue;
		request(n, PKG_OP_LEAVE, 0, 0, false);
		run_ms(dice(50));
		restart(n);
		if (members_now())
			world_notice();
		else
			form_anew(dice(1U << w.nodes) << 1 | 1U << n);
	}
}

static void power_fails(void)
{
	u32 members = members_now() | dice(1U << w.nodes) << 1;

	for (u16 n = 1; n <= w.nodes; n++) {
		if (w.node[n].member || w.node[n].dies_ns)
			node_die(n);
		w.node[n].member = false;
		if (members >> n & 1 && !w.node[n].alive)
			restart(n);
	}
	form_anew(members);
}

static void join(u16 n)
{
	if (w.node[n].member || (w.node[n].alive && w.node[n].dies_ns))
		return;
	if (!w.node[n].alive)
		restart(n);
	world_view(members_now() | 1U << n);
}

static void mishap(void)
{
	u16 n = any_member();
	u32 rest = members_now() & ~(1U << n), what = dice(20);

	if (verbose)
		printf("# %.3f mishap %u, n%u\n", w.now_ns / 1e9, what, n);
	if (!dice(3))
		catch_up((u16)(1 + dice(w.nodes)));
	if (what == 0 && rest) {
		world_view(rest);
	} else if (what == 1 && rest) {
		node_die(n);
		run_ms(dice(100));
		world_notice();
	} else if (what < 6) {
		join((u16)(1 + dice(w.nodes)));
		join((u16)(1 + dice(w.nodes)));
	} else if (what == 6) {
		assist_down(n);
		run_ms(dice(200));
		assist_up(n);
	} else if (what < 9) {
		reconfigure((u16)dice(PACKAGES), package_draw);
	} else if (what < 11) {
		detach();
	} else if (what == 11 && !dice(3)) {
		power_fails();
	} else if (what == 12) {
		run_ms(1500);
	} else if (what == 13) {
		amend(n, (u16)dice(PACKAGES));
	} else {
		small_mishap();
	}
}

static void await_answers(void)
{
	for (u32 tries = 0; tries < 600; tries++) {
		bool open = false;

		run_ms(20);
		for (u16 n = 1; n <= w.nodes; n++)
			for (u16 i = 0; i < PKG_ADMIN_MAX; i++)
				open |= w.node[n].pkg->ask[i].phase != PKG_ASK_FREE;
		if (!open)
			return;
	}
	fail_msg("seed %u: a request has no answer", seed);
}

static void calm_down(void)
{
	w.storm = false;
	w.lose_percent = 0;
	run_ms(1500);
	for (u16 n = 1; n <= w.nodes; n++) {
		catch_up(n);
		join(n);
		for (u16 p = 0; p < PACKAGES; p++)
			need(n, p, PKG_NEED_RESOURCE, true);
	}
	run_ms(3000);
	await_answers();
	/* cmmodpkg -e repeats one failed halt at a time. */
	for (u16 p = 0; p < PACKAGES; p++) {
		request(1, PKG_OP_DISABLE, p, 0, true);
		await_answers();
		for (u16 n = w.nodes + 1U; n--; ) {
			request(1, PKG_OP_ENABLE, p, 0, false);
			await_answers();
			request(1, PKG_OP_ENABLE, p, n, false);
			await_answers();
		}
	}
	run_ms(3000);
}

static void check_package(u16 package)
{
	const struct conf_package *p = &conf->package[package];
	u16 up = 0;

	for (u16 n = 1; n <= w.nodes; n++) {
		const struct truth *truth = &w.node[n].truth[package];
		struct pkg_status s;

		pkg_status_on(w.node[1].pkg, package, n, &s);
		if (s.node == n ? s.status != PKG_STATUS_UP || truth->is != UP :
		    truth->is != NOTHING)
			fail_msg("seed %u: p%u is %s on n%u, but the truth on n%u is %d", seed,
				 package, pkg_status_name(s.status), s.node, n, truth->is);
		if (truth->is == UP && truth->services != truth->all)
			fail_msg("seed %u: p%u has a dead service", seed, package);
		up += truth->is == UP;
	}
	if (!p->placement.dependency_count && up != (p->type == CONF_FAILOVER ? 1 : p->node_count))
		fail_msg("seed %u: p%u runs %u times", seed, package, up);
}

static void one_storm(void)
{
	world_begin((u16)(3 + seed % 2), seed * 7919 + 1);
	memset(disk, 0, sizeof(disk));
	w.watch = judge;
	w.storm = true;
	w.lose_percent = dice(2) * dice(20);
	w.delay_ns = (1 + dice(20)) * MS;
	for (u16 p = 0; p < PACKAGES; p++)
		package_add(names[p]);
	for (u16 p = 0; p < PACKAGES; p++)
		package_draw(p);
	world_form();
	for (u32 i = 0; i < 5 + seed % 80; i++) {
		run_ms(1 + dice(80));
		mishap();
	}
	calm_down();
	for (u16 p = 0; p < PACKAGES; p++)
		check_package(p);
}

static void storms(void **state)
{
	const char *only = getenv("SEED"), *count = getenv("SEEDS");
	u32 last = only || count ? (u32)strtoul(only ?: count, NULL, 0) : SEEDS;

	verbose = only;
	for (seed = only ? last : 1; seed <= last; seed++)
		one_storm();
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(storms) };

	return cmocka_run_group_tests_name("storms with an administrator", tests, NULL, NULL);
}
