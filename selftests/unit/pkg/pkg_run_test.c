// SPDX-License-Identifier: GPL-2.0-or-later
/* A run keeps its definition, and a failed halt is remembered until it is made up for. */
#include "pkg_world_setup.h"

#define LONG_NS	(5 * WAIT_NS)

static struct conf_package *db;

static void begin(void)
{
	world_begin(3, 1);
	db = package_add("db");
}

static void reconfigure(void)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		pkg_configure(w.node[n].pkg, conf);
		feed(n, &(struct pkg_event){ .type = PKG_TIMER });
	}
}

static void remove_first_service(void)
{
	db->service[0] = db->service[1];
	db->service_count = 1;
	reconfigure();
}

static void the_service_that_stays_is_still_watched(void **state)
{
	begin();
	world_form();
	remove_first_service();
	service_exit(1, 0, 1);
	world_run(LONG_NS);
	assert_int_equal(status(0).node, 2);
	assert_int_equal(status(0).fact.service, 1);
}

static void the_removed_service_resets_no_node(void **state)
{
	begin();
	db->service[1].fail_fast = true;
	world_form();
	remove_first_service();
	service_exit(1, 0, 0);
	world_run(LONG_NS);
	assert_false(w.node[1].toc);
	assert_int_equal(status(0).node, 2);
	assert_int_equal(status(0).fact.service, 0);
}

static void a_failure_keeps_naming_its_service(void **state)
{
	begin();
	world_form();
	service_exit(1, 0, 1);
	world_run(LONG_NS);
	assert_int_equal(status(0).fact.service, 2);
	remove_first_service();
	assert_int_equal(ask(2, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	assert_int_equal(status(0).fact.service, 1);
}

static void an_added_service_is_not_missed(void **state)
{
	begin();
	world_form();
	db->service[db->service_count++].fail_fast = true;
	reconfigure();
	assist_down(1);
	assist_up(1);
	world_run(LONG_NS);
	assert_false(w.node[1].toc);
	assert_int_equal(status(0).node, 1);
}

static void new_rules_begin_with_the_next_run(void **state)
{
	begin();
	db->service[0].restart = 1;
	world_form();
	db->service[0].restart = 0;
	db->service[0].fail_fast = true;
	db->node_fail_fast = true;
	reconfigure();
	service_exit(1, 0, 0);
	world_run(LONG_NS);
	assert_int_equal(w.node[1].restarts[0], 1);
	need(1, 0, PKG_NEED_RESOURCE, false);
	world_run(LONG_NS);
	assert_false(w.node[1].toc);
	assert_int_equal(status(0).node, 2);
	service_exit(2, 0, 0);
	world_run(LONG_NS);
	assert_true(w.node[2].toc);
}

static void halt_fails(void)
{
	begin();
	world_form();
	w.halt_outcome[0] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_HALT, "db", 0), PKG_E_HALT_FAILED);
}

static void a_failed_start_does_not_forget_a_failed_halt(void **state)
{
	for (enum pkg_outcome outcome = PKG_OK + 1; outcome <= PKG_UNABLE; outcome++) {
		halt_fails();
		w.start_outcome[0] = outcome;
		assert_int_equal(ask(2, PKG_OP_RUN, "db", 1), PKG_E_RUN_FAILED);
		assert_int_equal(ask(2, PKG_OP_RUN, "db", 2), PKG_E_HALT_FAILED);
		assert_int_equal(ask(1, PKG_OP_LEAVE, "", 0), PKG_E_HALT_FAILED);
		assert_int_equal(ask(2, PKG_OP_HALT_CLUSTER, "", 0), PKG_E_HALT_FAILED);
		assert_int_equal(ask(2, PKG_OP_HALT, "db", 0), PKG_DONE);
		assert_int_equal(ask(2, PKG_OP_RUN, "db", 2), PKG_DONE);
	}
}

static void a_refused_start_does_not_forget_it(void **state)
{
	halt_fails();
	/* The coordinator does not hear in time that the node is unfit. */
	admin(1, 1, PKG_OP_RUN, "db", 1);
	need(1, 0, PKG_NEED_RESOURCE, false);
	world_run(LONG_NS);
	assert_int_equal(w.node[1].starts[0], 1);
	assert_int_equal(status(0).run, 2);
	assert_int_equal(status(0).state, PKG_HALT_FAILED);
}

static void an_interrupted_start_is_followed_by_a_full_halt(void **state)
{
	halt_fails();
	admin(1, 1, PKG_OP_RUN, "db", 1);
	while (w.node[1].truth[0].is != COMING)
		world_run(MS);
	/* The start hangs. */
	for (u32 i = 0; i < w.mail_count; i++)
		w.mail[i].used &= w.mail[i].type != MAIL_STARTED;
	admin(2, 2, PKG_OP_HALT, "db", 0);
	world_run(LONG_NS);
	assert_int_equal(status(0).state, PKG_HALTED);
	assert_int_equal(w.node[1].halts[0], 3);
}

static void a_changed_package_starts_only_after_a_halt(void **state)
{
	halt_fails();
	remove_first_service();
	w.halt_outcome[0] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_RUN, "db", 1), PKG_E_RUN_FAILED);
	assert_int_equal(status(0).state, PKG_HALT_FAILED);
	assert_int_equal(w.node[1].starts[0], 1);
	assert_int_equal(ask(2, PKG_OP_RUN, "db", 1), PKG_DONE);
	assert_int_equal(w.node[1].halts[0], 3);
}

static void the_administrator_can_vouch(void **state)
{
	halt_fails();
	w.node[1].truth[0].is = NOTHING;
	w.start_outcome[0] = PKG_RESTART;
	assert_int_equal(ask(2, PKG_OP_ENABLE, "db", 0), PKG_DONE);
	world_run(LONG_NS);
	assert_int_equal(status(0).node, 2);
	assert_false(pkg_node_active(w.node[1].pkg));
}

/* The failed halt is that of a record which the new configuration does not have. */
static void a_failed_halt_outlasts_a_change_of_type(void **state)
{
	for (u32 i = 0; i < 4; i++) {
		begin();
		db->type = i & 1 ? CONF_MULTI_NODE : CONF_FAILOVER;
		db->node_count = 1;
		world_form();
		w.halt_outcome[0] = PKG_NO_RESTART;
		db->type = i & 1 ? CONF_FAILOVER : CONF_MULTI_NODE;
		db->node[0].id = 2;
		reconfigure();
		world_run(LONG_NS);
		assert_int_equal(status(0).last_halt_failed_node, 1);
		assert_int_equal(w.node[2].starts[0], 0);
		if (i & 2)
			assert_int_equal(ask(3, PKG_OP_HALT, "db", 0), PKG_DONE);
		else
			w.node[1].truth[0].is = NOTHING;
		assert_int_equal(ask(3, PKG_OP_ENABLE, "db", 0), PKG_DONE);
		world_run(LONG_NS);
		assert_int_equal(w.node[2].truth[0].is, UP);
	}
}

static void a_start_in_maintenance_does_not_wait_for_ever(void **state)
{
	struct pkg_event on = { .type = PKG_ADMIN, .admin = {
		.id = 1, .op = PKG_OP_ENABLE, .package = "app", .manual.maintenance = true } };

	begin();
	package_add("app")->auto_run = false;
	conf->package[1].placement.dependency_count = 1;
	world_form();
	feed(1, &on);
	world_run(LONG_NS);
	admin(1, 2, PKG_OP_RUN, "app", 1);
	admin(1, 3, PKG_OP_HALT, "db", 0);
	world_run(LONG_NS);
	assert_int_equal(status(1).run, 1);
	assert_int_equal(status(1).state, PKG_HALTED);
}

/* A node that is not active outlives its exclusion, and so would what the halt has left. */
static void a_failed_halt_counts_before_it_is_committed(void **state)
{
	begin();
	world_form();
	w.halt_outcome[0] = PKG_NO_RESTART;
	admin(2, 1, PKG_OP_HALT, "db", 0);
	while (status(0).state != PKG_HALT_FAILED) {
		assert_true(pkg_node_active(w.node[1].pkg));
		world_run(MS);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_service_that_stays_is_still_watched),
		cmocka_unit_test(the_removed_service_resets_no_node),
		cmocka_unit_test(a_failure_keeps_naming_its_service),
		cmocka_unit_test(an_added_service_is_not_missed),
		cmocka_unit_test(new_rules_begin_with_the_next_run),
		cmocka_unit_test(a_failed_start_does_not_forget_a_failed_halt),
		cmocka_unit_test(a_refused_start_does_not_forget_it),
		cmocka_unit_test(an_interrupted_start_is_followed_by_a_full_halt),
		cmocka_unit_test(a_changed_package_starts_only_after_a_halt),
		cmocka_unit_test(the_administrator_can_vouch),
		cmocka_unit_test(a_failed_halt_outlasts_a_change_of_type),
		cmocka_unit_test(a_start_in_maintenance_does_not_wait_for_ever),
		cmocka_unit_test(a_failed_halt_counts_before_it_is_committed),
	};

	return cmocka_run_group_tests_name("runs: definitions and failed halts", tests, NULL, NULL);
}
