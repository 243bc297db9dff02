// SPDX-License-Identifier: GPL-2.0-or-later
/* Failures of storage: when a package fails, when it stays, and where it goes. */
#include "pkg_world_setup.h"

#include <conf/base/conf_tag.h>

#define SECOND		(1000 * MS)

/* What each node's cmsrvassistd would find. */
static enum { READS, FAILS, HANGS } disks[NODES + 1];
static bool checking[NODES + 1];

static void note_check(u16 node, const struct pkg_action *action)
{
	checking[node] |= action->type == PKG_STORAGE_CHECK;
}

static void news(u16 node, u32 run, enum pkg_storage state)
{
	feed(node, &(struct pkg_event){ PKG_STORAGE_NEWS, .storage = { 0, run, state, false } });
}

static void run_news(u16 node, enum pkg_storage state)
{
	news(node, w.node[node].truth[0].run, state);
}

static void pass(unsigned int seconds)
{
	while (seconds--) {
		for (u16 n = 1; n <= w.nodes; n++) {
			enum pkg_storage state = disks[n] == READS ? PKG_STORAGE_OK :
						 PKG_STORAGE_LOST;

			if (checking[n] && disks[n] != HANGS) {
				checking[n] = false;
				news(n, 0, state);
			}
			if (w.node[n].truth[0].is == UP)
				run_news(n, state);
		}
		world_run(SECOND);
	}
}

static struct conf_package *prepare(u16 nodes)
{
	world_begin(nodes, 1);
	memset(disks, 0, sizeof(disks));
	memset(checking, 0, sizeof(checking));
	w.watch = note_check;
	return package_add("db");
}

static void begin(u16 nodes)
{
	prepare(nodes);
	world_form();
	assert_int_equal(status(0).node, 1);
}

static void assert_stays(void)
{
	assert_int_equal(w.node[1].halts[0], 0);
	assert_int_equal(status(0).status, PKG_STATUS_UP);
	assert_int_equal(status(0).node, 1);
}

static void assert_runs(u16 node, enum pkg_reason why)
{
	assert_int_equal(status(0).status, PKG_STATUS_UP);
	assert_int_equal(status(0).node, node);
	assert_int_equal(status(0).why, why);
}

static void mount_break(u16 node)
{
	run_news(node, PKG_STORAGE_BROKEN);
	world_run(SECOND);
}

static void maintenance(bool on)
{
	feed(1, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = w.now_ns, .op = on ? PKG_OP_ENABLE : PKG_OP_DISABLE, .package = "db",
		.manual.maintenance = true } });
	world_run(SECOND);
	assert_int_equal(status(0).maintenance, on);
}

static void lost_disks_move_the_package(void **state)
{
	begin(2);
	disks[1] = FAILS;
	pass(12);
	assert_runs(2, PKG_WHY_DISKS);
	assert_int_equal(w.node[1].halt_reason[0], PKG_HALT_FAILURE);
	assert_false(switched_off(0, 1));
}

static void it_moves_although_messages_are_lost(void **state)
{
	begin(2);
	w.lose_percent = 30;
	disks[1] = FAILS;
	pass(60);
	assert_runs(2, PKG_WHY_DISKS);
}

static void a_short_loss_moves_nothing(void **state)
{
	begin(2);
	for (int i = 0; i < 5; i++) {
		disks[1] = FAILS;
		pass(4);
		disks[1] = READS;
		pass(1);
	}
	assert_stays();
}

static void an_array_that_returns_to_the_standby_first_moves_nothing(void **state)
{
	for (int standby = FAILS; standby <= HANGS; standby++) {
		begin(2);
		disks[1] = FAILS;
		disks[2] = standby;
		pass(60);
		disks[2] = READS;
		pass(15);
		assert_stays();
		pass(15);
		assert_runs(2, PKG_WHY_DISKS);
	}
}

static void a_standby_that_loses_them_a_moment_later_moves_nothing(void **state)
{
	for (int standby = FAILS; standby <= HANGS; standby++) {
		begin(2);
		disks[1] = FAILS;
		pass(4);
		disks[2] = standby;
		pass(60);
		assert_stays();
	}
}

static void nodes_without_the_disks_are_passed_over(void **state)
{
	for (int second = FAILS; second <= HANGS; second++) {
		begin(3);
		disks[1] = FAILS;
		disks[2] = second;
		pass(15);
		assert_runs(3, PKG_WHY_DISKS);
		assert_int_equal(w.node[2].starts[0], 0);
	}
}

/* Its check may be wrong, and the package may need it later. */
static void a_standby_is_not_barred_for_good(void **state)
{
	begin(2);
	disks[1] = disks[2] = FAILS;
	pass(10);
	node_die(1);
	world_notice();
	pass(40);
	assert_int_equal(w.node[2].starts[0], 1);
}

static void failback_waits_for_the_disks(void **state)
{
	prepare(2)->failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	disks[1] = FAILS;
	pass(120);
	assert_runs(2, PKG_WHY_DISKS);
	assert_int_equal(w.node[1].starts[0], 1);
	disks[1] = READS;
	pass(10);
	assert_runs(1, PKG_WHY_FAILBACK);
}

static void it_stays_if_it_could_start_nowhere(void **state)
{
	for (u16 node = 0; node <= 2; node += 2) {
		begin(2);
		assert_int_equal(ask(1, PKG_OP_DISABLE, "db", node), PKG_DONE);
		disks[1] = FAILS;
		pass(60);
		assert_stays();
	}
	begin(2);
	need(2, 0, PKG_NEED_RESOURCE, false);
	disks[1] = FAILS;
	pass(60);
	assert_stays();
}

static void fail_fast_resets_the_node_for_lost_disks_only(void **state)
{
	prepare(3)->node_fail_fast = true;
	world_form();
	mount_break(1);
	assert_false(w.node[1].toc);
	disks[2] = FAILS;
	pass(12);
	assert_true(w.node[2].toc);
	assert_int_equal(w.node[2].toc_why, PKG_WHY_DISKS);
}

static void a_broken_mount_moves_it_and_restarts_it_once_on_its_last_node(void **state)
{
	begin(2);
	mount_break(1);
	assert_runs(2, PKG_WHY_STORAGE);
	assert_true(switched_off(0, 1));
	mount_break(2);
	assert_runs(2, PKG_WHY_STORAGE);
	assert_int_equal(w.node[2].starts[0], 2);
	mount_break(2);
	assert_int_equal(w.node[2].starts[0], 2);
	assert_true(switched_off(0, 2) && status(0).failed);
}

static void maintenance_mode_defers_both(void **state)
{
	begin(2);
	maintenance(true);
	disks[1] = FAILS;
	pass(60);
	mount_break(1);
	run_news(1, PKG_STORAGE_OK);
	maintenance(false);
	assert_stays();
	maintenance(true);
	mount_break(1);
	assert_stays();
	service_exit(1, 0, 1);
	world_run(SECOND);
	maintenance(false);
	world_run(3 * SECOND);
	assert_runs(2, PKG_WHY_STORAGE);
	assert_int_equal(w.node[1].restarts[0], 0);
}

static void a_repair_may_be_reported_after_maintenance_mode(void **state)
{
	begin(2);
	maintenance(true);
	mount_break(1);
	service_exit(1, 0, 1);
	world_run(SECOND);
	maintenance(false);
	run_news(1, PKG_STORAGE_OK);
	world_run(5 * SECOND);
	assert_stays();
	assert_int_equal(w.node[1].restarts[0], 1);
	mount_break(1);
	assert_runs(2, PKG_WHY_STORAGE);
}

/* The service ends before any check has noticed, and the halt script needs its files. */
static void service_ends_and_halt_fails(int on_owner, int on_standby)
{
	struct conf_package *db = prepare(2);

	conf->item[0] = (struct conf_item){ .tag = CONF_TAG_VG };
	db->item_count = 1;
	world_form();
	disks[1] = on_owner;
	disks[2] = on_standby;
	w.halt_outcome[0] = PKG_NO_RESTART;
	service_exit(1, 0, 1);
	world_run(SECOND);
}

static void assert_aborted(void)
{
	assert_false(w.node[1].toc);
	assert_int_equal(status(0).state, PKG_HALT_FAILED);
}

static void a_halt_that_fails_without_the_disks_resets_the_node(void **state)
{
	service_ends_and_halt_fails(FAILS, READS);
	for (int second = 0; second < 12 && !w.node[1].toc; second++)
		pass(1);
	assert_true(w.node[1].toc);
	world_notice();
	world_run(3 * SECOND);
	assert_runs(2, PKG_WHY_HALT_SCRIPT);
}

static void a_halt_that_fails_with_the_disks_is_reported_after_one_check(void **state)
{
	service_ends_and_halt_fails(READS, READS);
	pass(1);
	assert_aborted();
}

static void a_failed_halt_resets_no_node_in_vain(void **state)
{
	service_ends_and_halt_fails(FAILS, FAILS);
	pass(35);
	assert_aborted();
	service_ends_and_halt_fails(HANGS, READS);
	pass(35);
	assert_aborted();
	service_ends_and_halt_fails(FAILS, READS);
	pass(2);
	disks[1] = READS;
	pass(12);
	assert_aborted();
	service_ends_and_halt_fails(FAILS, READS);
	pkg_arbiter_set(w.node[2].pkg, false);
	pass(12);
	assert_aborted();
	service_ends_and_halt_fails(FAILS, READS);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "db", 0), PKG_DONE);
	pass(12);
	assert_aborted();
}

/* The service has no restarts. */
static void service_ends_in_an_outage(int on_standby)
{
	begin(2);
	disks[1] = FAILS;
	disks[2] = on_standby;
	pass(1);
	service_exit(1, 0, 1);
	pass(on_standby == READS ? 12 : 200);
	assert_int_equal(w.node[1].restarts[0], 0);
	disks[1] = disks[2] = READS;
}

static void a_service_waits_for_the_array_and_is_not_counted(void **state)
{
	for (int standby = FAILS; standby <= HANGS; standby++) {
		service_ends_in_an_outage(standby);
		assert_int_equal(status(0).status, PKG_STATUS_RESTARTING);
		pass(10);
		service_exit(1, 0, 1);
		pass(2);
		assert_stays();
		assert_int_equal(w.node[1].restarts[0], 2);
		assert_int_equal(status(0).restarts[1], 0);
		service_exit(1, 0, 1);
		pass(2);
		assert_runs(2, PKG_WHY_SERVICE);
	}
	service_ends_in_an_outage(READS);
	assert_runs(2, PKG_WHY_DISKS);
}

static void a_mount_that_an_outage_broke_disables_no_node(void **state)
{
	service_ends_in_an_outage(FAILS);
	mount_break(1);
	assert_runs(1, PKG_WHY_DISKS);
	assert_int_equal(w.node[1].starts[0], 2);
	begin(2);
	disks[1] = FAILS;
	pass(3);
	mount_break(1);
	assert_runs(2, PKG_WHY_STORAGE);
}

static void fail_starts(u16 node, const struct pkg_action *action)
{
	note_check(node, action);
	w.start_outcome[0] = PKG_RESTART;
}

static void a_start_without_the_array_is_repeated_when_it_returns(void **state)
{
	for (int all = READS; all <= HANGS; all++) {
		prepare(2)->item_count = 1;
		conf->item[0] = (struct conf_item){ .tag = CONF_TAG_VG };
		disks[1] = disks[2] = all;
		w.watch = fail_starts;
		world_form();
		pass(100);
		assert_int_equal(w.node[1].starts[0] + w.node[2].starts[0], 2);
		w.watch = note_check;
		w.start_outcome[0] = PKG_OK;
		disks[1] = disks[2] = READS;
		pass(10);
		assert_int_equal(status(0).status == PKG_STATUS_UP, all != READS);
		assert_int_equal(switched_off(0, 1) || switched_off(0, 2), all == READS);
	}
}

static void news_of_another_run_is_ignored(void **state)
{
	begin(2);
	news(1, status(0).run + 1, PKG_STORAGE_BROKEN);
	news(2, status(0).run, PKG_STORAGE_BROKEN);
	world_run(SECOND);
	assert_stays();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lost_disks_move_the_package),
		cmocka_unit_test(it_moves_although_messages_are_lost),
		cmocka_unit_test(a_short_loss_moves_nothing),
		cmocka_unit_test(an_array_that_returns_to_the_standby_first_moves_nothing),
		cmocka_unit_test(a_standby_that_loses_them_a_moment_later_moves_nothing),
		cmocka_unit_test(nodes_without_the_disks_are_passed_over),
		cmocka_unit_test(a_standby_is_not_barred_for_good),
		cmocka_unit_test(failback_waits_for_the_disks),
		cmocka_unit_test(it_stays_if_it_could_start_nowhere),
		cmocka_unit_test(fail_fast_resets_the_node_for_lost_disks_only),
		cmocka_unit_test(a_broken_mount_moves_it_and_restarts_it_once_on_its_last_node),
		cmocka_unit_test(maintenance_mode_defers_both),
		cmocka_unit_test(a_repair_may_be_reported_after_maintenance_mode),
		cmocka_unit_test(a_halt_that_fails_without_the_disks_resets_the_node),
		cmocka_unit_test(a_halt_that_fails_with_the_disks_is_reported_after_one_check),
		cmocka_unit_test(a_failed_halt_resets_no_node_in_vain),
		cmocka_unit_test(a_service_waits_for_the_array_and_is_not_counted),
		cmocka_unit_test(a_mount_that_an_outage_broke_disables_no_node),
		cmocka_unit_test(a_start_without_the_array_is_repeated_when_it_returns),
		cmocka_unit_test(news_of_another_run_is_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
