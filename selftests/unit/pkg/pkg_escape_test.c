// SPDX-License-Identifier: GPL-2.0-or-later
/* Package a needs b on the same node, and that node is unfit for a. Neither has a priority. */
#include <pkg/pkg_ready.h>
#include <pkg/pkg_yield.h>

#include "pkg_story.h"

/* Longer than the calm that a move needs. */
#define LATER_MS	9000

static void pair_begin(u16 nodes, const char *packages)
{
	story_begin(nodes, packages);
	needs(A, B, CONF_SAME_NODE);
}

static void subnet(u16 node, u16 package, bool up)
{
	need(node, package, PKG_NEED_SUBNET, up);
	wait_ms(20);
}

static void both_move_once_when_the_node_loses_the_subnet(void **state)
{
	for (int failback = 0; failback <= 1; failback++) {
		pair_begin(2, "ab");
		conf->package[B].failback_policy = (enum conf_failback_policy)failback;
		world_form();
		subnet(1, A, false);
		assert_places("- 1");
		wait_ms(3 * LATER_MS);
		assert_places("2 2");
		assert_int_equal(w.node[1].halts[B] + w.node[2].halts[B], 1);
	}
}

static void a_failover_chooses_a_node_for_both_at_once(void **state)
{
	for (int crashes = 0; crashes <= 1; crashes++) {
		pair_begin(3, "ab");
		nodes_set(A, "13");
		world_form();
		if (crashes)
			service_exit(1, B, 0);
		else
			node_lose(1);
		wait_ms(TAKEOVER_MS);
		assert_places("3 3");
		assert_int_equal(w.node[2].starts[B], 0);
	}
}

static void a_switch_that_restarts_moves_nothing(void **state)
{
	pair_begin(2, "ab");
	world_form();
	subnet(1, A, false);
	wait_ms(2000);
	subnet(2, A, false);
	wait_ms(LATER_MS);
	subnet(2, A, true);
	wait_ms(2000);
	subnet(1, A, true);
	assert_places("1 1");
	assert_int_equal(w.node[1].halts[B], 0);
}

static void a_failure_moves_the_other_only_if_the_node_fails_its_check(void **state)
{
	pair_begin(2, "ab");
	world_form();
	service_exit(1, A, 0);
	wait_ms(LATER_MS);
	assert_places("- 1");
	pkg_ready_set(w.node[1].pkg, A, false);
	wake(1);
	wait_ms(LATER_MS);
	assert_places("2 2");
}

static void a_higher_priority_is_not_moved(void **state)
{
	pair_begin(2, "ab");
	conf->package[B].priority = 10;
	world_form();
	subnet(1, A, false);
	wait_ms(LATER_MS);
	assert_places("- 1");
}

static void another_successor_must_be_able_to_follow(void **state)
{
	pair_begin(2, "abc");
	needs(C, B, CONF_SAME_NODE);
	world_form();
	subnet(2, C, false);
	subnet(1, A, false);
	wait_ms(LATER_MS);
	assert_places("- 1 1");
	subnet(2, C, true);
	wait_ms(LATER_MS);
	assert_places("2 2 2");
}

static void a_predecessor_that_fails_there_comes_back(void **state)
{
	pair_begin(2, "ab");
	world_form();
	w.starts_end[2][B] = PKG_RESTART;
	subnet(1, A, false);
	wait_ms(3 * LATER_MS);
	assert_places("- 1");
	assert_int_equal(w.node[1].halts[B], 1);
}

static bool leaving_helps(u16 node)
{
	wait_ms(LATER_MS);
	return pkg_yield_helps(w.node[node].pkg, A, PKG_YIELD_LACKS);
}

/* Node 1 is the coordinator. */
static void a_lost_subnet_is_reported_only_if_another_node_takes_the_package(void **state)
{
	for (u16 owner = 1, other = 2; other; owner++, other--) {
		pair_begin(2, "ab");
		nodes_set(A, owner == 1 ? "12" : "21");
		nodes_set(B, owner == 1 ? "12" : "21");
		world_form();
		for (u16 package = A; package <= B; package++) {
			assert_true(leaving_helps(owner));
			need(other, package, PKG_NEED_RESOURCE, false);
			assert_false(leaving_helps(owner));
			pkg_ready_set(w.node[other].pkg, package, false);
			need(other, package, PKG_NEED_RESOURCE, true);
			assert_false(leaving_helps(owner));
			pkg_ready_set(w.node[other].pkg, package, true);
			wake(other);
		}
		assert_true(leaving_helps(owner));
		assert_false(pkg_yield_helps(w.node[owner].pkg, A, PKG_YIELD_FAILS));
		assert_int_equal(w.node[owner].halts[A] + w.node[owner].halts[B], 0);
		subnet(owner, A, false);
		wait_ms(LATER_MS);
		assert_places(owner == 1 ? "2 2" : "1 1");
	}
}

static void only_a_reset_takes_a_higher_priority_along(void **state)
{
	for (int i = 0; i < 4; i++) {
		const bool fail_fast = i % 2;
		const u16 owner = (u16)(1 + i / 2);

		pair_begin(2, "ab");
		nodes_set(B, owner == 1 ? "12" : "21");
		conf->package[B].priority = 10;
		conf->package[A].node_fail_fast = fail_fast;
		world_form();
		assert_int_equal(leaving_helps(owner), fail_fast);
		need(3 - owner, A, PKG_NEED_RESOURCE, false);
		assert_false(leaving_helps(owner));
		assert_places(owner == 1 ? "1 1" : "2 2");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(both_move_once_when_the_node_loses_the_subnet),
		cmocka_unit_test(a_failover_chooses_a_node_for_both_at_once),
		cmocka_unit_test(a_switch_that_restarts_moves_nothing),
		cmocka_unit_test(a_failure_moves_the_other_only_if_the_node_fails_its_check),
		cmocka_unit_test(a_higher_priority_is_not_moved),
		cmocka_unit_test(another_successor_must_be_able_to_follow),
		cmocka_unit_test(a_predecessor_that_fails_there_comes_back),
		cmocka_unit_test(a_lost_subnet_is_reported_only_if_another_node_takes_the_package),
		cmocka_unit_test(only_a_reset_takes_a_higher_priority_along),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
