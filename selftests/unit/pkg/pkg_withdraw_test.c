// SPDX-License-Identifier: GPL-2.0-or-later
/* A node halts its packages without the coordinator. */
#include "pkg_world_setup.h"

#include <pkg/pkg_ready.h>
#include <pkg/pkg_withdraw.h>

#define LONG_NS	(5 * WAIT_NS)
#define HUNG_NS	(600000 * MS)

enum { BASE, APP };

/* Both run on node 1; "app" needs "base". */
static void begin(void)
{
	struct conf_package_placement *app;

	world_begin(3, 1);
	package_add("base");
	app = &package_add("app")->placement;
	app->dependency[app->dependency_count++] = (struct conf_dependency){
		.package = BASE, .location = CONF_SAME_NODE };
	world_form();
	world_run(LONG_NS);
	assert_int_equal(status(APP).node, 1);
}

static void withdraw(bool on)
{
	pkg_withdraw(w.node[1].pkg, on);
	feed(1, &(struct pkg_event){ .type = PKG_TIMER });
}

static void successors_halt_first_and_nothing_is_committed(void **state)
{
	u32 committed;

	begin();
	committed = w.log_count;
	withdraw(true);
	assert_int_equal(w.node[1].halts[APP], 1);
	assert_int_equal(w.node[1].halts[BASE], 0);
	assert_true(pkg_withdraw_busy(w.node[1].pkg));
	world_run(LONG_NS);
	assert_int_equal(w.node[1].halts[BASE], 1);
	assert_false(pkg_withdraw_busy(w.node[1].pkg));
	assert_false(pkg_node_active(w.node[1].pkg));
	assert_int_equal(w.log_count, committed);
}

static void after_its_end_they_run_again_and_no_node_is_disabled(void **state)
{
	begin();
	withdraw(true);
	world_run(LONG_NS);
	withdraw(false);
	world_run(LONG_NS);
	for (u16 i = BASE; i <= APP; i++) {
		assert_int_equal(status(i).state, PKG_RUNNING);
		assert_int_equal(w.node[status(i).node].truth[i].is, UP);
		assert_int_equal(status(i).disabled[0], 0);
	}
}

static void a_failed_halt_is_stuck_and_is_reported_afterwards(void **state)
{
	begin();
	w.halt_outcome[APP] = PKG_NO_RESTART;
	withdraw(true);
	world_run(LONG_NS);
	assert_false(pkg_withdraw_busy(w.node[1].pkg));
	assert_true(pkg_node_active(w.node[1].pkg));
	withdraw(false);
	world_run(LONG_NS);
	assert_int_equal(status(APP).state, PKG_HALT_FAILED);
}

static bool harmless(u16 nodes)
{
	for (u16 node = 1; node <= 3; node++)
		pkg_withdraw_expect(w.node[1].pkg, node, nodes >> (node - 1) & 1, false);
	return pkg_withdraw_harmless(w.node[1].pkg);
}

static void it_is_harmless_while_all_packages_have_another_node(void **state)
{
	u32 committed;

	begin();
	committed = w.log_count;
	assert_false(harmless(0));
	assert_true(harmless(1));
	assert_true(harmless(3));
	assert_false(harmless(7));
	pkg_ready_set(w.node[3].pkg, APP, false);
	feed(3, &(struct pkg_event){ .type = PKG_TIMER });
	world_run(LONG_NS);
	assert_false(harmless(3));
	/* Each has another node, but they have none in common. */
	feed(2, &(struct pkg_event){ .type = PKG_NEED_CHANGE, .need.package = BASE });
	feed(3, &(struct pkg_event){ .type = PKG_NEED_CHANGE, .need.package = APP });
	world_run(LONG_NS);
	assert_false(harmless(1));
	assert_true(harmless(2));
	world_run(LONG_NS);
	assert_int_equal(w.log_count, committed);
}

static bool may_go(u16 node, bool hung)
{
	pkg_withdraw_expect(w.node[1].pkg, node, true, hung);
	return pkg_withdraw_harmless(w.node[1].pkg);
}

static void a_move_to_it_does_not_keep_the_node(void **state)
{
	begin();
	w.start_ns = HUNG_NS;
	admin(1, 1, PKG_OP_MOVE, "base", 2);
	world_run(LONG_NS);
	assert_int_equal(status(BASE).state, PKG_STARTING);
	assert_true(may_go(2, false));
	assert_true(may_go(2, true));
}

static void a_start_by_hand_keeps_it_unless_the_disk_hangs(void **state)
{
	begin();
	assert_int_equal(ask(1, PKG_OP_HALT, "app", 0), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_HALT, "base", 0), PKG_DONE);
	w.start_ns = HUNG_NS;
	admin(1, 1, PKG_OP_RUN, "base", 2);
	world_run(LONG_NS);
	assert_false(may_go(2, false));
	assert_true(may_go(2, true));
}

static void packages_avoid_the_node(void **state)
{
	begin();
	may_go(2, true);
	assert_int_equal(ask(1, PKG_OP_MOVE, "base", 2), PKG_E_NODE_UNABLE);
	may_go(2, false);
	assert_int_equal(ask(1, PKG_OP_MOVE, "base", 0), PKG_DONE);
	assert_int_equal(status(BASE).node, 3);
}

static void a_trapped_package_outweighs_one_that_needs_the_node(void **state)
{
	world_begin(3, 1);
	package_add("base");
	package_add("app");
	world_form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "app", 0), PKG_DONE);
	w.halt_ns = HUNG_NS;
	admin(1, 1, PKG_OP_MOVE, "base", 2);
	world_run(LONG_NS);
	assert_false(may_go(1, true));
	world_run(10000 * MS);
	assert_false(may_go(1, true));
	world_run(15000 * MS);
	assert_true(may_go(1, true));
	assert_false(may_go(1, false));
}

static void a_start_that_hangs_traps_the_package_too(void **state)
{
	world_begin(3, 1);
	package_add("base");
	package_add("app");
	world_form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "app", 0), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_MOVE, "base", 2), PKG_DONE);
	world_skip(60000 * MS);
	w.start_ns = HUNG_NS;
	admin(1, 1, PKG_OP_MOVE, "base", 1);
	world_run(LONG_NS);
	assert_int_equal(status(BASE).state, PKG_STARTING);
	assert_false(may_go(1, true));
	world_run(25000 * MS);
	assert_true(may_go(1, true));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(successors_halt_first_and_nothing_is_committed),
		cmocka_unit_test(after_its_end_they_run_again_and_no_node_is_disabled),
		cmocka_unit_test(a_failed_halt_is_stuck_and_is_reported_afterwards),
		cmocka_unit_test(it_is_harmless_while_all_packages_have_another_node),
		cmocka_unit_test(a_move_to_it_does_not_keep_the_node),
		cmocka_unit_test(a_start_by_hand_keeps_it_unless_the_disk_hangs),
		cmocka_unit_test(packages_avoid_the_node),
		cmocka_unit_test(a_trapped_package_outweighs_one_that_needs_the_node),
		cmocka_unit_test(a_start_that_hangs_traps_the_package_too),
	};

	return cmocka_run_group_tests_name("withdrawal", tests, NULL, NULL);
}
