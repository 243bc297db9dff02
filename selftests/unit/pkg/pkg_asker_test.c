// SPDX-License-Identifier: GPL-2.0-or-later
/* Which halts and starts belong to a command, and so reset no node (packages.rst). */
#include "pkg_world_recovery.h"

static void cancel(u16 node, u64 id)
{
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN_CANCEL, .admin.id = id });
}

static void the_start_on_the_target_of_an_interrupted_move_resets_nothing(void **state)
{
	for (int auto_run = 0; auto_run <= 1; auto_run++) {
		begin(3);
		form();
		if (!auto_run)
			assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
		w.halt_ns = 1500 * MS;
		next_start_cannot_be_undone(2);
		admin(3, 5, PKG_OP_MOVE, "web", 2);
		pass(1);
		cancel(3, 5);
		pass(20);
		assert_true(w.node[2].alive);
		assert_int_equal(status(WEB).node, 2);
		assert_int_equal(status(WEB).state, PKG_HALT_FAILED);
		assert_false(status(WEB).reset_pending);
	}
}

static void the_start_after_cmhaltnode_is_the_clusters(void **state)
{
	begin(5);
	w.leader = 3;
	form();
	next_start_cannot_be_undone(2);
	admin(1, 5, PKG_OP_LEAVE, "", 0);
	pass(16);
	assert_true(w.node[2].toc);
}

static void the_start_after_a_repaired_stop_is_the_clusters(void **state)
{
	begin(3);
	form();
	w.halt_ns = 1500 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	admin(3, 5, PKG_OP_STANDBY, "", 1);
	pass(1);
	cancel(3, 5);
	pass(5);
	assert_waits(1, PKG_RECOVERY_COMMANDED);
	w.halt_ns = 0;
	w.halts_end[1][WEB] = PKG_OK;
	next_start_cannot_be_undone(2);
	pass(25);
	assert_true(w.node[2].toc);
}

static void the_start_after_the_loss_of_the_halting_node_is_the_clusters(void **state)
{
	begin(5);
	w.leader = 3;
	form();
	w.halt_ns = 100000 * MS;
	admin(3, 5, PKG_OP_STANDBY, "", 1);
	pass(1);
	cancel(3, 5);
	w.halt_ns = 0;
	next_start_cannot_be_undone(2);
	node_die(1);
	pass(18);
	assert_true(w.node[2].toc);
}

static void a_halt_for_a_halted_instance_is_the_commands_too(void **state)
{
	for (u16 node = 0; node <= 1; node++) {
		begin(3);
		conf->package[NEIGHBOUR].type = CONF_MULTI_NODE;
		needs(WEB, NEIGHBOUR);
		form();
		w.halt_ns = 1500 * MS;
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		admin(2, 5, PKG_OP_HALT, "neighbour", node);
		pass(1);
		cancel(2, 5);
		pass(8);
		assert_waits(1, PKG_RECOVERY_COMMANDED);
	}
}

static void a_halt_for_a_failed_predecessor_is_the_clusters(void **state)
{
	for (int multi = 0; multi <= 1; multi++) {
		begin(3);
		conf->package[NEIGHBOUR].type = multi ? CONF_MULTI_NODE : CONF_FAILOVER;
		needs(WEB, NEIGHBOUR);
		form();
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		service_exit(1, NEIGHBOUR, 0);
		pass(3);
		assert_true(status(WEB).reset_pending);
	}
}

static void the_start_after_an_interrupted_standby_resets_nothing(void **state)
{
	begin(3);
	form();
	w.halt_ns = 1500 * MS;
	next_start_cannot_be_undone(2);
	admin(3, 5, PKG_OP_STANDBY, "", 1);
	pass(1);
	cancel(3, 5);
	pass(8);
	assert_waits(2, PKG_RECOVERY_COMMANDED);
}

static void the_last_instance_on_another_node_passes_its_cause_on(void **state)
{
	for (int commanded = 0; commanded <= 1; commanded++) {
		begin(3);
		conf->package[NEIGHBOUR].type = CONF_MULTI_NODE;
		needs(WEB, NEIGHBOUR);
		conf->package[WEB].placement.dependency[0].location = CONF_ANY_NODE;
		form();
		for (u16 node = 1; node <= 2; node++)
			assert_int_equal(ask(2, PKG_OP_HALT, "neighbour", node), PKG_DONE);
		assert_runs(WEB, 1);
		w.halt_ns = 1500 * MS;
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		if (commanded)
			admin(2, 5, PKG_OP_HALT, "neighbour", 3);
		else
			service_exit(3, NEIGHBOUR, 0);
		pass(1);
		cancel(2, 5);
		pass(14);
		assert_waits(1, commanded ? PKG_RECOVERY_COMMANDED : PKG_RECOVERY_NO_NODE);
	}
}

static void a_command_is_told_if_all_packages_have_the_automatic_policy(void **state)
{
	begin(3);
	conf->package_count = 1;
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	assert_int_equal(ask(3, PKG_OP_MOVE, "web", 2), PKG_E_HALT_FAILED);
	pass(15);
	assert_waits(1, PKG_RECOVERY_NONE);
	assert_false(status(WEB).auto_run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_start_on_the_target_of_an_interrupted_move_resets_nothing),
		cmocka_unit_test(the_start_after_cmhaltnode_is_the_clusters),
		cmocka_unit_test(the_start_after_a_repaired_stop_is_the_clusters),
		cmocka_unit_test(the_start_after_the_loss_of_the_halting_node_is_the_clusters),
		cmocka_unit_test(a_halt_for_a_halted_instance_is_the_commands_too),
		cmocka_unit_test(a_halt_for_a_failed_predecessor_is_the_clusters),
		cmocka_unit_test(the_start_after_an_interrupted_standby_resets_nothing),
		cmocka_unit_test(the_last_instance_on_another_node_passes_its_cause_on),
		cmocka_unit_test(a_command_is_told_if_all_packages_have_the_automatic_policy),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
