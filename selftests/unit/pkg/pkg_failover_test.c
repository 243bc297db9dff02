// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a package can fail over: each member's answer, and what then happens. */
#include "pkg_world_setup.h"
#include <pkg/pkg_failover.h>
#include <pkg/pkg_ready.h>

enum { DB, WEB };

/* All members must give this answer. */
static void assert_answer(u16 package, enum pkg_failover verdict, u16 node)
{
	static struct pkg_failover_facts facts[2];
	struct pkg_failover_answer answer[2];
	struct pkg_failover_members members;
	struct pkg *work = malloc(pkg_size());

	world_run(300 * MS);
	for (u16 n = 1; n <= w.nodes; n++) {
		if (!w.node[n].member || !w.node[n].alive)
			continue;
		pkg_failover_take(w.node[n].pkg, &members, facts);
		pkg_failover_find(work, conf, &members, facts, answer);
		assert_int_equal(answer[package].verdict, verdict);
		assert_int_equal(answer[package].node, node);
	}
	free(work);
}

static void begin(u16 nodes)
{
	world_begin(nodes, 1);
	nodes_configure();
	package_add("db");
	package_add("web");
}

static void tie(u16 from, u16 to, enum conf_location location)
{
	struct conf_package_placement *placement = &conf->package[from].placement;

	placement->dependency[placement->dependency_count++] = (struct conf_dependency){
		.package = to, .location = location };
}

static void lose(u16 node)
{
	node_die(node);
	world_notice();
	world_run(300 * MS);
	world_skip(60000 * MS);
	world_run(300 * MS);
}

static void switches_and_needs_count(void **state)
{
	begin(3);
	world_form();
	assert_answer(DB, PKG_FAILOVER_READY, 0);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	assert_answer(DB, PKG_FAILOVER_READY, 0);
	need(3, DB, PKG_NEED_SUBNET, false);
	assert_answer(DB, PKG_FAILOVER_NO_NODE, 0);
	assert_answer(WEB, PKG_FAILOVER_READY, 0);
	need(3, DB, PKG_NEED_SUBNET, true);
	assert_answer(DB, PKG_FAILOVER_READY, 0);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
	assert_answer(WEB, PKG_FAILOVER_NO_NODE, 0);
	assert_int_equal(ask(1, PKG_OP_HALT, "web", 0), PKG_DONE);
	assert_answer(WEB, PKG_FAILOVER_IDLE, 0);
}

static void what_it_needs_must_be_ready_too(void **state)
{
	begin(2);
	tie(WEB, DB, CONF_SAME_NODE);
	world_form();
	assert_answer(WEB, PKG_FAILOVER_READY, 0);
	pkg_ready_set(w.node[2].pkg, DB, false);
	feed(2, &(struct pkg_event){ .type = PKG_TIMER });
	assert_answer(DB, PKG_FAILOVER_CHECK, 2);
	assert_answer(WEB, PKG_FAILOVER_DEPENDENCY, 0);
}

static void the_node_of_what_it_needs_counts(void **state)
{
	begin(3);
	conf->package[DB].node[0].id = 2;
	conf->package[DB].node_count = 1;
	tie(WEB, DB, CONF_ANY_NODE);
	world_form();
	assert_answer(DB, PKG_FAILOVER_NO_NODE, 0);
	assert_answer(WEB, PKG_FAILOVER_OTHER_NODE, 2);
}

/* Either fits on node 2, but not both. */
static void packages_compete_for_capacity(void **state)
{
	begin(3);
	conf->cluster.placement.capacities.count = 1;
	conf->cluster.node[0].placement.capacity[0] = 2000;
	conf->cluster.node[1].placement.capacity[0] = 1000;
	conf->package[DB].placement.weight[0] = conf->package[WEB].placement.weight[0] = 1000;
	conf->package[DB].priority = 1;
	world_form();
	assert_answer(DB, PKG_FAILOVER_READY, 0);
	assert_answer(WEB, PKG_FAILOVER_CAPACITY, 2);
	lose(1);
	assert_int_equal(status(DB).node, 2);
	assert_int_equal(status(WEB).node, 0);
}

static void failed_start_counts_until_one_succeeds(void **state)
{
	begin(4);
	conf->package[DB].node_count = 3;
	world_form();
	w.start_outcome[DB] = PKG_RESTART;
	assert_int_not_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 2), PKG_DONE);
	assert_int_equal(status(DB).node, 1);
	assert_answer(DB, PKG_FAILOVER_READY, 0);
	lose(1);
	assert_int_equal(status(DB).node, 3);
	assert_answer(DB, PKG_FAILOVER_START, 2);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 2), PKG_DONE);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 3), PKG_DONE);
	assert_answer(DB, PKG_FAILOVER_READY, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(switches_and_needs_count),
		cmocka_unit_test(what_it_needs_must_be_ready_too),
		cmocka_unit_test(the_node_of_what_it_needs_counts),
		cmocka_unit_test(packages_compete_for_capacity),
		cmocka_unit_test(failed_start_counts_until_one_succeeds),
	};

	return cmocka_run_group_tests_name("pkg_failover", tests, NULL, NULL);
}
