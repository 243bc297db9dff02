// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Packages whose fault resets their node (fail-fast): all know which one it was, it
 * does not come back there, does not go on for ever, and never takes the last node.
 */
#include "pkg_world_setup.h"

#include <pkg/pkg_roll.h>


enum { WEB, DB };

/* web resets its node when its second service ends; db shares its first node. */
static void two_packages(u16 nodes)
{
	world_begin(nodes, 5);
	package_add("web")->service[1].fail_fast = true;
	package_add("db");
	world_form();
	assert_int_equal(status(WEB).node, 1);
	assert_int_equal(status(DB).node, 1);
}

/* web fails where it runs; the others notice if its node went down. */
static u16 web_fails(void)
{
	u16 node = status(WEB).node;

	w.exit_status = 3 << 8;
	service_exit(node, WEB, 1);
	world_run(1500 * MS);
	if (w.node[node].toc) {
		world_notice();
		world_run(3000 * MS);
	}
	return node;
}

static void rejoin(u16 node)
{
	node_boot(node);
	world_view(members_now() | 1U << node);
	world_run(3000 * MS);
}

static void everybody_knows_why(void **state)
{
	struct pkg_status s;

	two_packages(3);
	assert_int_equal(web_fails(), 1);
	assert_true(w.node[1].toc);
	s = status(WEB);
	assert_int_equal(s.node, 2);
	assert_int_equal(s.why, PKG_WHY_SERVICE);
	assert_int_equal(s.fact.service, 2);
	assert_int_equal(s.fact.status, 3 << 8);
	assert_int_equal(s.fact.node, 1);
	assert_int_equal(s.fact.by, WEB + 1);
	s = status(DB);
	assert_int_equal(s.node, 2);
	assert_int_equal(s.why, PKG_WHY_NODE_LOST);
	assert_int_equal(s.fact.node, 1);
	assert_int_equal(s.fact.by, WEB + 1);
	/* A node that just dies is nobody's fault. */
	node_die(2);
	world_notice();
	world_run(3000 * MS);
	s = status(DB);
	assert_int_equal(s.why, PKG_WHY_NODE_LOST);
	assert_int_equal(s.fact.node, 2);
	assert_int_equal(s.fact.by, 0);
}

static void known_before_the_node_is_gone(void **state)
{
	for (u16 leader = 1; leader <= 3; leader++) {
		world_begin(3, leader);
		w.leader = leader;
		package_add("web")->service[1].fail_fast = true;
		world_form();
		service_exit(1, WEB, 1);
		while (!w.node[1].toc)
			world_run(MS);
		/* Nothing but the log is left of node 1. */
		for (u16 n = 2; n <= 3; n++)
			while (w.node[n].applied < w.log_count)
				deliver_entry(n);
		assert_int_equal(status_at(2, WEB).resets, 1);
		assert_int_equal(status_at(3, WEB).resets, 1);
		assert_int_equal(status_at(3, WEB).fact.by, WEB + 1);
	}
}

static void does_not_come_back(void **state)
{
	world_begin(2, 5);
	package_add("web")->service[1].fail_fast = true;
	conf->package[WEB].failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	web_fails();
	rejoin(1);
	assert_int_equal(status(WEB).node, 2);
	assert_true(switched_off(WEB, 1));
	assert_int_equal(w.node[1].starts[WEB], 0);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "web", 1), PKG_DONE);
	world_run(1000 * MS);
	assert_int_equal(status(WEB).node, 1);
}

static void second_reset_disables(void **state)
{
	two_packages(4);
	assert_int_equal(web_fails(), 1);
	assert_true(status(WEB).auto_run);
	assert_int_equal(web_fails(), 2);
	assert_true(w.node[2].toc);
	assert_int_equal(status(WEB).state, PKG_HALTED);
	assert_false(status(WEB).auto_run);
	assert_int_equal(status(WEB).resets, 2);
	assert_int_equal(status(WEB).reset, PKG_RESET_LAST);
	assert_int_equal(status(DB).node, 3);
	/* Who says that it is mended starts counting anew. */
	assert_int_equal(ask(3, PKG_OP_ENABLE, "web", 0), PKG_DONE);
	world_run(1000 * MS);
	assert_int_equal(status(WEB).node, 3);
	assert_int_equal(status(WEB).resets, 0);
}

static void limit_is_configurable(void **state)
{
	world_begin(5, 5);
	package_add("web")->service[1].fail_fast = true;
	conf->package[WEB].fail_fast_limit = 3;
	world_form();
	web_fails();
	web_fails();
	assert_true(status(WEB).auto_run);
	web_fails();
	assert_true(w.node[3].toc);
	assert_false(status(WEB).auto_run);
}

static void period_is_configurable(void **state)
{
	world_begin(4, 5);
	package_add("web")->service[1].fail_fast = true;
	conf->package[WEB].fail_fast_period_ns = 1200 * CORE_NS_PER_S;
	world_form();
	web_fails();
	world_skip(1000 * 1000 * MS);
	assert_int_equal(status(WEB).resets, 1);
	world_skip(600 * 1000 * MS);
	assert_int_equal(status(WEB).resets, 0);
	assert_int_equal(web_fails(), 2);
	assert_true(w.node[2].toc);
	assert_true(status(WEB).auto_run);
	assert_int_equal(status(WEB).node, 3);
}

static void last_node_stays(void **state)
{
	two_packages(2);
	assert_int_equal(web_fails(), 1);
	assert_int_equal(web_fails(), 2);
	assert_false(w.node[2].toc);
	assert_int_equal(status(WEB).state, PKG_HALTED);
	assert_int_equal(status(WEB).reset, PKG_RESET_DENIED);
	assert_int_equal(w.node[2].halts[WEB], 1);
	assert_int_equal(status(DB).state, PKG_RUNNING);
	assert_int_equal(status(DB).node, 2);
}

/* Another node is there, but may not run db. */
static void last_node_for_another_package_stays(void **state)
{
	two_packages(2);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	web_fails();
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).node, 2);
	assert_int_equal(status(DB).node, 1);
}

/* Both nodes at the same moment: one of them must stay. */
static void two_at_once(void **state)
{
	world_begin(2, 5);
	package_add("web")->service[1].fail_fast = true;
	package_add("db")->service[1].fail_fast = true;
	conf->package[DB].node[0].id = 2;
	conf->package[DB].node[1].id = 1;
	world_form();
	service_exit(1, WEB, 1);
	service_exit(2, DB, 1);
	world_run(3000 * MS);
	assert_int_equal(w.node[1].toc + w.node[2].toc, 1);
}

/* A timeout while halting, on the last node: the pieces stay, the node too. */
static void last_node_stays_when_a_halt_hangs(void **state)
{
	world_begin(1, 5);
	package_add("web")->node_fail_fast = true;
	package_add("db");
	world_form();
	w.halt_outcome[WEB] = PKG_TIMEOUT;
	assert_int_equal(ask(1, PKG_OP_HALT, "web", 0), PKG_E_HALT_FAILED);
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).state, PKG_HALT_FAILED);
	assert_int_equal(status(DB).state, PKG_RUNNING);
}

/* It runs elsewhere by now, and cannot be ended here: there is no time to ask. */
static void left_over_that_hangs(void **state)
{
	world_begin(3, 5);
	package_add("web")->node_fail_fast = true;
	world_form();
	w.node[2].truth[WEB].is = UP;
	w.node[2].truth[WEB].run = 99;
	w.halt_outcome[WEB] = PKG_TIMEOUT;
	w.delay_ns = MS;
	assist_up(2);
	world_run(3 * MS);
	assert_true(w.node[2].toc);
	assert_int_equal(status(WEB).resets, 0);
}

/* No clock is common to the nodes, and the coordinator changes meanwhile. */
static void forgotten_after_an_hour(void **state)
{
	two_packages(3);
	web_fails();
	rejoin(1);
	world_skip(1500 * 1000 * MS);
	w.leader = 2;
	world_notice();
	world_skip(1500 * 1000 * MS);
	node_die(3);
	world_notice();
	rejoin(3);
	w.leader = 3;
	world_notice();
	world_skip(300 * 1000 * MS);
	assert_int_equal(status(WEB).resets, 1);
	world_skip(700 * 1000 * MS);
	assert_int_equal(status(WEB).resets, 0);
	web_fails();
	assert_true(w.node[2].toc);
	assert_int_equal(status(WEB).resets, 1);
	assert_true(status(WEB).auto_run);
}

static void half_of_a_view_without_arbiter_is_not_reset(void **state)
{
	two_packages(3);
	node_die(3);
	world_notice();
	world_run(3 * WAIT_NS);
	web_fails();
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).node, 2);
	assert_int_equal(status(DB).node, 1);
}

static void nor_while_the_survivor_lacks_the_quorum_server(void **state)
{
	for (u16 leader = 1; leader <= 2; leader++) {
		two_packages(2);
		w.leader = leader;
		world_notice();
		pkg_arbiter_set(w.node[2].pkg, false);
		feed(2, &(struct pkg_event){ .type = PKG_TIMER });
		world_run(3 * WAIT_NS);
		web_fails();
		assert_false(w.node[1].toc);
		assert_int_equal(status(WEB).node, 2);
	}
}

/* Node 2 gives @answer to each roll call, or to the one @behind it; node 3 is silent. */
static bool resets_after(u16 nodes, u16 leader, enum pkg_roll_answer answer, u64 behind)
{
	two_packages(nodes);
	w.leader = leader;
	world_notice();
	world_run(3 * WAIT_NS);
	for (u16 id = 1; id <= nodes; id++)
		pkg_roll_enable(w.node[id].pkg);
	service_exit(1, WEB, 1);
	for (int step = 0; step < 400 && !w.node[1].toc; step++) {
		u16 id = 1 + step % 2;
		u64 number = pkg_roll_next(w.node[id].pkg);

		if (number) {
			pkg_roll_take(w.node[id].pkg, number - behind, 2, answer);
			feed(id, &(struct pkg_event){ .type = PKG_TIMER });
		}
		world_run(10 * MS);
	}
	assert_true(w.node[1].toc || status(WEB).node == 2);
	return w.node[1].toc;
}

/* Two members without an arbiter. Node 1, which is to go, gives @own, and its partner @other. */
static bool partner_resets_after(u16 leader, enum pkg_roll_answer own, enum pkg_roll_answer other)
{
	two_packages(2);
	w.leader = leader;
	w.view.arbiter = CORE_ARBITER_POWER;
	world_notice();
	world_run(3 * WAIT_NS);
	for (u16 id = 1; id <= 2; id++) {
		pkg_roll_enable(w.node[id].pkg);
		pkg_arbiter_set(w.node[id].pkg, false);
		feed(id, &(struct pkg_event){ .type = PKG_TIMER });
	}
	service_exit(1, WEB, 1);
	for (int step = 0; step < 400 && !w.node[1].toc; step++) {
		u16 id = 1 + step % 2;
		u64 number = pkg_roll_next(w.node[id].pkg);

		if (number) {
			pkg_roll_take(w.node[id].pkg, number, 1, own);
			pkg_roll_take(w.node[id].pkg, number, 2, other);
			feed(id, &(struct pkg_event){ .type = PKG_TIMER });
		}
		world_run(10 * MS);
	}
	assert_true(w.node[1].toc || status(WEB).node == 2);
	return w.node[1].toc;
}

static void a_partner_needs_proof_of_the_reset(void **state)
{
	for (u16 leader = 1; leader <= 2; leader++) {
		assert_true(partner_resets_after(leader, PKG_ROLL_ARBITER, PKG_ROLL_PRESENT));
		assert_false(partner_resets_after(leader, PKG_ROLL_PRESENT, PKG_ROLL_ARBITER));
		assert_false(partner_resets_after(leader, PKG_ROLL_ARBITER, PKG_ROLL_SILENT));
	}
}

static void nor_without_fresh_answers(void **state)
{
	for (u16 leader = 1; leader <= 2; leader++) {
		assert_true(resets_after(2, leader, PKG_ROLL_ARBITER, 0));
		assert_false(resets_after(2, leader, PKG_ROLL_ARBITER, 1));
		assert_false(resets_after(2, leader, PKG_ROLL_PRESENT, 0));
		assert_false(resets_after(3, leader, PKG_ROLL_ARBITER, 0));
	}
}

/* web runs on node 1 and db on node 2; node 3 runs nothing. */
static void three_nodes(u32 seed)
{
	world_begin(3, seed);
	w.leader = (u16)(1 + seed % 3);
	package_add("web")->service[1].fail_fast = true;
	package_add("db")->service[1].fail_fast = true;
	conf->package[DB].node[0].id = 2;
	conf->package[DB].node[1].id = 1;
	world_form();
}

static void two_of_three_at_once(void **state)
{
	for (u32 seed = 1; seed <= 9; seed++) {
		three_nodes(seed);
		service_exit(1, WEB, 1);
		service_exit(2, DB, 1);
		world_run(5 * WAIT_NS);
		assert_int_equal(w.node[1].toc + w.node[2].toc, 1);
	}
}

static void two_of_three_lose_cmsrvassistd(void **state)
{
	for (u32 seed = 1; seed <= 3; seed++) {
		u16 spared;

		three_nodes(seed);
		assist_down(1);
		assist_down(2);
		world_run(PKG_ASSIST_GRACE_NS + WAIT_NS);
		assert_int_equal(w.node[1].toc + w.node[2].toc, 1);
		spared = w.node[1].toc ? 2 : 1;
		world_notice();
		world_run(10 * WAIT_NS);
		assert_false(w.node[spared].toc);
		/* It is reset as soon as the others can do without it, unless it has recovered. */
		if (seed == 1)
			assist_up(spared);
		rejoin(3 - spared);
		assert_int_equal(w.node[spared].toc, seed != 1);
		world_notice();
		world_run(3 * WAIT_NS);
		assert_int_equal(status(WEB).state, PKG_RUNNING);
		assert_int_equal(status(DB).state, PKG_RUNNING);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(everybody_knows_why),
		cmocka_unit_test(known_before_the_node_is_gone),
		cmocka_unit_test(does_not_come_back),
		cmocka_unit_test(second_reset_disables),
		cmocka_unit_test(limit_is_configurable),
		cmocka_unit_test(period_is_configurable),
		cmocka_unit_test(last_node_stays),
		cmocka_unit_test(last_node_for_another_package_stays),
		cmocka_unit_test(two_at_once),
		cmocka_unit_test(last_node_stays_when_a_halt_hangs),
		cmocka_unit_test(left_over_that_hangs),
		cmocka_unit_test(forgotten_after_an_hour),
		cmocka_unit_test(half_of_a_view_without_arbiter_is_not_reset),
		cmocka_unit_test(nor_while_the_survivor_lacks_the_quorum_server),
		cmocka_unit_test(nor_without_fresh_answers),
		cmocka_unit_test(a_partner_needs_proof_of_the_reset),
		cmocka_unit_test(two_of_three_at_once),
		cmocka_unit_test(two_of_three_lose_cmsrvassistd),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
