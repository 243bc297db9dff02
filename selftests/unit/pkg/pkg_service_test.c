// SPDX-License-Identifier: GPL-2.0-or-later
/* Services that end: how soon they start again, and what is told of them. */
#include "pkg_world_setup.h"

#include "pkg_cause.h"
#include "pkg_ready.h"
#include "pkg_run.h"
#include <pkg/base/pkg_times.h>
#include "pkg_yield.h"

#include <conf/base/conf_tag.h>

static void one_service(u32 restart)
{
	struct conf_package *package;

	world_begin(2, 3);
	package = package_add("spin");
	package->service_count = 1;
	package->service[0].restart = restart;
	world_form();
}

/* It ends as soon as it has been started, for so long. Return: starts. */
static u32 spin(u64 for_ns)
{
	u32 before = w.node[1].restarts[0];
	u64 until = w.now_ns + for_ns;

	while (w.now_ns < until) {
		if (w.node[1].truth[0].services)
			service_exit(1, 0, 0);
		world_run(5 * MS);
	}
	return w.node[1].restarts[0] - before;
}

static void pause_grows(void **state)
{
	u32 first, later;

	one_service(CONF_RESTART_UNLIMITED);
	first = spin(20000 * MS);
	assert_in_range(first, 5, 12);
	assert_int_equal(status_at(2, 0).status, PKG_STATUS_RESTARTING);
	assert_int_equal(status_at(2, 0).failing, 1);
	assert_int_equal(status_at(2, 0).fact.service, 1);
	later = spin(10 * PKG_PAUSE_MAX_NS);
	assert_in_range(later, 9, 14);
}

static void first_restart_is_quick(void **state)
{
	one_service(CONF_RESTART_UNLIMITED);
	spin(20000 * MS);
	/* It comes up for good: well after a while, and its next restart is a first one. */
	world_run(PKG_PAUSE_MAX_NS + 5000 * MS);
	assert_int_equal(w.node[1].truth[0].services, 1);
	world_run(PKG_WELL_NS);
	assert_int_equal(status_at(2, 0).status, PKG_STATUS_UP);
	w.node[1].restarts[0] = 0;
	service_exit(1, 0, 0);
	world_run(5 * MS);
	assert_int_equal(w.node[1].restarts[0], 1);
	assert_int_equal(status_at(2, 0).status, PKG_STATUS_UP);
}

/* Where restarts are limited the package is to move soon. */
static void limited_restarts_end_soon(void **state)
{
	one_service(10);
	spin(9000 * MS);
	world_run(500 * MS);
	assert_int_equal(status(0).node, 2);
}

/* What people need to know of a service that puts itself into the background. */
static void end_of_a_service_is_told(void **state)
{
	struct pkg_status s;

	one_service(0);
	world_run(200 * MS);
	service_exit(1, 0, 0);
	world_run(300 * MS);
	s = status_at(2, 0);
	assert_int_equal(s.node, 2);
	assert_int_equal(s.why, PKG_WHY_SERVICE);
	assert_int_equal(s.fact.service, 1);
	assert_int_equal(s.fact.status, 0);
	assert_in_range(s.fact.ran_ms, 200, 450);
}

static void ten_years_of_running_are_told(void **state)
{
	one_service(0);
	w.now_ns += 87600 * 3600 * CORE_NS_PER_S;
	service_exit(1, 0, 0);
	world_run(300 * MS);
	assert_int_equal(status_at(2, 0).fact.ran_ms, PKG_RAN_HOURS + 87600);
}

static void counter_is_reset(void **state)
{
	world_begin(3, 1);
	package_add("web")->service[1].restart = 1;
	w.leader = 2;
	world_form();
	for (u32 round = 0; round < 3; round++) {
		service_exit(1, 0, 1);
		world_run(2000 * MS);
		assert_int_equal(status(0).restarts[1], 1);
		assert_int_equal(pkg_run_forgive(w.node[2].pkg, 0, "web.b"), -ESRCH);
		assert_int_equal(pkg_run_forgive(w.node[1].pkg, 0, "web.c"), -ENOENT);
		assert_int_equal(pkg_run_forgive(w.node[1].pkg, 0, "web.b"), 0);
		feed(1, &(struct pkg_event){ .type = PKG_TIMER });
		world_run(100 * MS);
		assert_int_equal(status(0).restarts[1], 0);
	}
	assert_int_equal(status(0).run, 1);
}

static void coming(u16 node, bool is)
{
	feed(node, &(struct pkg_event){ PKG_SERVICES_COMING, .coming = { 0, status(0).run, is } });
	world_run(100 * MS);
}

static void restart_begins(u16 node)
{
	service_exit(node, 0, 0);
	world_run(2000 * MS);
	coming(node, true);
}

static void restart_timeout_configure(void)
{
	struct conf_package *package;

	world_begin(2, 3);
	package = package_add("web");
	package->service[0].restart = CONF_RESTART_UNLIMITED;
	package->item_count = 1;
	conf->item[0] = (struct conf_item){ .tag = CONF_TAG_RESTART_TIMEOUT, .service = 1,
					    .value = 30000 };
}

static void with_restart_timeout(void)
{
	restart_timeout_configure();
	world_form();
}

static void it_is_restarting_until_it_is_up(void **state)
{
	one_service(CONF_RESTART_UNLIMITED);
	for (int i = 0; i < 2; i++) {
		restart_begins(1);
		world_run(100000 * MS);
		assert_int_equal(status_at(2, 0).status, PKG_STATUS_RESTARTING);
	}
	coming(1, false);
	assert_int_equal(status_at(2, 0).status, PKG_STATUS_UP);
	assert_int_equal(status(0).run, 1);
}

static void slow_crashes_are_shown(void **state)
{
	one_service(CONF_RESTART_UNLIMITED);
	for (int i = 0; i < 6; i++) {
		world_run(40000 * MS);
		assert_int_equal(status_at(2, 0).failing, i >= PKG_FAILING_RELAPSES);
		service_exit(1, 0, 0);
	}
	world_run(100000 * MS);
	assert_int_equal(status_at(2, 0).status, PKG_STATUS_UP);
}

static void a_late_restart_moves_it_but_not_from_its_last_node(void **state)
{
	with_restart_timeout();
	restart_begins(1);
	world_run(25000 * MS);
	coming(1, false);
	restart_begins(1);
	world_run(25000 * MS);
	assert_int_equal(status(0).node, 1);
	world_run(10000 * MS);
	assert_int_equal(status(0).node, 2);
	assert_int_equal(status(0).fact.status, PKG_EXIT_LATE);
	restart_begins(2);
	world_run(60000 * MS);
	restart_begins(2);
	assert_int_equal(status(0).status, PKG_STATUS_RESTARTING);
}

static void a_failed_restart_moves_it(void **state)
{
	with_restart_timeout();
	restart_begins(1);
	service_exit(1, 0, 0);
	world_run(1000 * MS);
	assert_int_equal(status(0).node, 2);
	with_restart_timeout();
	spin(9000 * MS);
	assert_int_equal(status(0).node, 2);
}

static void a_failed_restart_ends_an_instance_but_not_the_last(void **state)
{
	restart_timeout_configure();
	conf->package[0].type = CONF_MULTI_NODE;
	package_add("address")->placement.dependency_count = 1;
	world_form();
	world_run(2000 * MS);
	assert_int_equal(status(1).node, 1);
	for (u16 node = 1; node <= 2; node++) {
		restart_begins(node);
		service_exit(node, 0, 0);
		world_run(2000 * MS);
		assert_int_equal(status(1).node, 2);
	}
}

/* Node 1 is the coordinator. */
static void a_late_restart_waits_for_a_ready_node(void **state)
{
	for (u16 owner = 1, other = 2; other; owner++, other--) {
		with_restart_timeout();
		need(other, 0, PKG_NEED_SUBNET, false);	/* which sends it to the owner */
		world_run(2000 * MS);
		assert_false(pkg_yield_helps(w.node[owner].pkg, 0, PKG_YIELD_FAILS));
		pkg_ready_set(w.node[other].pkg, 0, false);
		need(other, 0, PKG_NEED_SUBNET, true);
		restart_begins(owner);
		world_run(40000 * MS);
		restart_begins(owner);
		world_run(40000 * MS);
		assert_int_equal(status(0).node, owner);
		pkg_ready_set(w.node[other].pkg, 0, true);
		world_run(6000 * MS);
		assert_int_equal(status(0).node, other);
	}
}

static void it_yields_only_if_dependencies_allow(void **state)
{
	for (u16 priority = 0; priority < 2; priority++) {
		struct conf_package *app;

		world_begin(2, 3);
		package_add("db");
		app = package_add("app");
		app->priority = priority;
		app->placement.dependency_count = 1;
		app->placement.dependency[0].location = CONF_SAME_NODE;
		world_form();
		world_run(2000 * MS);
		assert_int_equal(pkg_yield_helps(w.node[1].pkg, 1, PKG_YIELD_FAILS), priority);
		assert_true(pkg_yield_helps(w.node[1].pkg, 0, PKG_YIELD_WORKS));
		need(2, 1, PKG_NEED_RESOURCE, false);
		world_run(100 * MS);
		assert_false(pkg_yield_helps(w.node[1].pkg, 0, PKG_YIELD_WORKS));
		assert_true(pkg_yield_helps(w.node[1].pkg, 0, PKG_YIELD_FAILS));
	}
}

static void only_its_node_updates_a_status_until_it_is_halted(void **state)
{
	struct pkg_status outdated;

	one_service(1);
	outdated = status(0);
	assert_true(pkg_run_observe(w.node[1].pkg, 0, &outdated));
	assert_false(pkg_run_observe(w.node[2].pkg, 0, &outdated));
	service_exit(1, 0, 0);
	world_run(2000 * MS);
	assert_true(pkg_run_observe(w.node[1].pkg, 0, &outdated));
	assert_int_equal(outdated.restarts[0], 1);
	service_exit(1, 0, 0);
	world_run(2000 * MS);
	assert_false(pkg_run_observe(w.node[1].pkg, 0, &outdated));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pause_grows),
		cmocka_unit_test(first_restart_is_quick),
		cmocka_unit_test(limited_restarts_end_soon),
		cmocka_unit_test(end_of_a_service_is_told),
		cmocka_unit_test(ten_years_of_running_are_told),
		cmocka_unit_test(counter_is_reset),
		cmocka_unit_test(it_is_restarting_until_it_is_up),
		cmocka_unit_test(slow_crashes_are_shown),
		cmocka_unit_test(a_late_restart_moves_it_but_not_from_its_last_node),
		cmocka_unit_test(a_failed_restart_moves_it),
		cmocka_unit_test(a_failed_restart_ends_an_instance_but_not_the_last),
		cmocka_unit_test(a_late_restart_waits_for_a_ready_node),
		cmocka_unit_test(it_yields_only_if_dependencies_allow),
		cmocka_unit_test(only_its_node_updates_a_status_until_it_is_halted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
