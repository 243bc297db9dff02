// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Multi-node packages, and what commands, statuses and previews make of dependencies.
 * Where packages end up is compared in selftests/sim/naive.
 */
#include "pkg_world_setup.h"

#include <pkg/pkg_preview.h>

enum { BASE, APP };

static struct pkg_preview preview;

static void depend(u16 from, u16 to, enum conf_location location, bool down)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->dependency[own->dependency_count++] = (struct conf_dependency){
		.package = to, .location = (u8)location, .down = down };
}

/* "app" needs "base". */
static void pair(u16 nodes, enum conf_package_type type, enum conf_location location)
{
	world_begin(nodes, 5);
	package_add("base")->type = type;
	package_add("app");
	depend(APP, BASE, location, false);
}

/* The nodes that really run it after a while, as digits: 13 is nodes 1 and 3. */
static int runs(u16 package)
{
	int digits = 0;

	world_run(300 * MS);
	for (u16 n = 1; n <= w.nodes; n++)
		if (w.node[n].truth[package].is == UP)
			digits = 10 * digits + n;
	return digits;
}

static void reconfigure(void)
{
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
}

static void look(enum pkg_op op, const char *name, u16 node, bool force)
{
	struct pkg_preview_room *room = malloc(pkg_preview_size());

	pkg_preview_copy(room, w.node[w.view.coordinator].pkg);
	pkg_preview_run(room, &(struct pkg_preview_ask){
		.op = op, .package = name, .node = node, .force = force }, &preview);
	free(room);
}

static void only_the_local_instance_counts(void **state)
{
	pair(3, CONF_MULTI_NODE, CONF_SAME_NODE);
	world_form();
	assert_int_equal(runs(BASE), 123);
	assert_int_equal(status(BASE).status, PKG_STATUS_UP);
	service_exit(2, BASE, 0);
	assert_int_equal(runs(BASE), 13);
	assert_int_equal(w.node[1].halts[APP], 0);
	assert_int_equal(status(BASE).status, PKG_STATUS_PARTIALLY_DOWN);
	service_exit(1, BASE, 0);
	assert_int_equal(runs(APP), 3);
	assert_int_equal(w.node[1].halt_reason[APP], PKG_HALT_AUTOMATIC);
	assert_int_equal(status(APP).fact.by, BASE + 1);
	assert_int_equal(ask(3, PKG_OP_RUN, "base", 2), PKG_E_SWITCHING);
	assert_int_equal(ask(3, PKG_OP_ENABLE, "base", 2), PKG_DONE);
	assert_int_equal(runs(BASE), 23);
}

static void commands_for_one_instance_and_all(void **state)
{
	pair(3, CONF_MULTI_NODE, CONF_ANY_NODE);
	world_form();
	assert_int_equal(ask(2, PKG_OP_RUN, "base", 0), PKG_E_RUNNING);
	assert_int_equal(ask(2, PKG_OP_MOVE, "base", 2), PKG_E_TYPE);
	assert_int_equal(ask(2, PKG_OP_HALT, "base", 5), PKG_E_NODE);
	assert_int_equal(ask(2, PKG_OP_HALT, "base", 1), PKG_DONE);
	assert_int_equal(runs(BASE), 23);
	assert_true(status(BASE).auto_run);
	assert_int_equal(w.node[1].halts[APP], 0);
	assert_int_equal(ask(2, PKG_OP_HALT, "base", 0), PKG_DONE);
	assert_int_equal(runs(BASE) + runs(APP), 0);
	assert_int_equal(ask(2, PKG_OP_RUN, "base", 3), PKG_DONE);
	assert_int_equal(runs(BASE), 3);
	w.start_outcome[BASE] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_RUN, "base", 0), PKG_E_RUN_FAILED);
	assert_int_equal(runs(BASE), w.result_node == 1 ? 23 : 13);
	assert_int_equal(ask(2, PKG_OP_RUN, "base", 0), PKG_DONE);
	assert_int_equal(runs(BASE), 123);
	assert_true(status(BASE).auto_run);
	w.halt_outcome[BASE] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_HALT, "base", 0), PKG_E_HALT_FAILED);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "base", 0), PKG_E_HALT_FAILED);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "base", w.result_node), PKG_DONE);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "base", 0), PKG_DONE);
	assert_int_equal(runs(BASE), 123);
}

static void halt_of_all_outlives_the_coordinator(void **state)
{
	for (u32 after = 0; after < 30; after++) {
		pair(3, CONF_MULTI_NODE, CONF_SAME_NODE);
		world_form();
		admin(2, 7, PKG_OP_HALT, "base", 0);
		world_run(after * MS);
		node_die(1);
		world_notice();
		world_run(2000 * MS);
		assert_int_equal(w.result_id, 7);
		assert_int_equal(w.result, PKG_DONE);
		assert_int_equal(runs(BASE), 0);
	}
}

static void system_package_resets_nodes_up_to_its_limit(void **state)
{
	pair(5, CONF_SYSTEM_MULTI_NODE, CONF_SAME_NODE);
	world_form();
	assert_int_equal(ask(1, PKG_OP_HALT, "base", 2), PKG_E_TYPE);
	look(PKG_OP_LEAVE, "", 2, false);
	assert_int_equal(preview.end.result, PKG_DONE);
	assert_int_equal(preview.count, 1);
	assert_int_equal(preview.effect[0].type, PKG_EFFECT_HALT);
	for (u16 n = 5; n >= 3; n--) {
		service_exit(n, BASE, 0);
		world_run(2000 * MS);
		assert_int_equal(w.node[n].toc, n > 3);
		world_notice();
	}
	assert_int_equal(runs(BASE), 12);
}

static void nodes_and_type_change_while_it_runs(void **state)
{
	pair(3, CONF_MULTI_NODE, CONF_SAME_NODE);
	world_form();
	conf->package[BASE].node_count = 2;
	reconfigure();
	assert_int_equal(runs(BASE), 12);
	conf->package[BASE].type = CONF_FAILOVER;
	reconfigure();
	assert_int_equal(runs(BASE), 1);
	conf->package[BASE].type = CONF_MULTI_NODE;
	conf->package[BASE].node_count = 3;
	reconfigure();
	assert_int_equal(runs(BASE), 123);
	assert_int_equal(runs(APP), 1);
}

/* The successor's node has no cmsrvassistd, so its halt hangs. */
static void successor_halt_timeout(void **state)
{
	static const u64 timeout[] = { CONF_NO_WAIT_NS, 5000 * MS, CONF_NO_TIMEOUT };

	for (int i = 0; i < 3; i++) {
		pair(3, CONF_FAILOVER, CONF_DIFFERENT_NODE);
		conf->package[BASE].successor_halt_timeout_ns = timeout[i];
		world_form();
		assist_down(2);
		admin(3, 7, PKG_OP_HALT, "base", 0);
		world_run(4900 * MS);
		assert_int_equal(w.node[1].halts[BASE], i < 1);
		world_run(200 * MS);
		assert_int_equal(w.node[1].halts[BASE], i < 2);
	}
	assert_int_equal(status_at(3, BASE).status, PKG_STATUS_HALT_WAIT);
	assert_int_equal(status_at(3, BASE).waits.other, APP);
	assist_up(2);
	assert_int_equal(runs(BASE), 0);
	assert_int_equal(status_at(3, APP).waits.result, PKG_E_DEPENDENCY);
	assert_int_equal(status_at(3, APP).unmet, 1);
}

static void cmrunpkg_displaces_nothing(void **state)
{
	world_begin(2, 5);
	package_add("base")->placement.weight[0] = 2;
	package_add("app")->priority = 1;
	package_add("big")->placement.weight[0] = 2;
	depend(APP, BASE, CONF_ALL_NODES, true);
	depend(BASE, APP, CONF_ALL_NODES, true);
	conf->package[APP].auto_run = false;
	conf->cluster.node_count = 2;
	conf->cluster.placement.capacities.count = 1;
	conf->cluster.node[0].id = 1;
	conf->cluster.node[1].id = 2;
	conf->cluster.node[0].placement.capacity[0] = 3;
	world_form();
	assert_int_equal(status_at(2, 2).waits.result, PKG_E_CAPACITY);
	assert_int_equal(ask(2, PKG_OP_RUN, "big", 1), PKG_E_CAPACITY);
	assert_int_equal(ask(2, PKG_OP_RUN, "app", 2), PKG_E_EXCLUDED);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "app", 0), PKG_DONE);
	assert_int_equal(runs(BASE), 0);
	assert_int_equal(runs(2), 1);
	assert_int_equal(status_at(2, BASE).why, PKG_WHY_EXCLUDED);
}

/* The view has adopted the start of "base", but that is committed only afterwards. */
static void new_coordinator_waits_for_adopted_records(void **state)
{
	struct entry adopted;

	world_begin(3, 5);
	package_add("base")->auto_run = false;
	package_add("app")->auto_run = false;
	depend(APP, BASE, CONF_ALL_NODES, true);
	depend(BASE, APP, CONF_ALL_NODES, true);
	world_form();
	admin(1, 6, PKG_OP_RUN, "base", 1);
	adopted = w.open[--w.open_count];
	feed(1, &(struct pkg_event){ PKG_ADMIN_CANCEL, .admin.id = 6 });
	w.leader = 2;
	w.view.state = w.log_count + 1;
	world_notice();
	admin(2, 7, PKG_OP_RUN, "app", 2);
	assert_int_equal(runs(APP), 0);
	w.log[w.log_count++] = adopted;
	assert_int_equal(runs(BASE), 1);
	assert_true(pkg_told(w.node[2].pkg, w.log_count));
	assert_int_equal(runs(APP), 0);
	assert_int_equal(w.result, PKG_E_EXCLUDED);
}

static void preview_names_successors(void **state)
{
	pair(3, CONF_FAILOVER, CONF_ANY_NODE);
	world_form();
	look(PKG_OP_MOVE, "base", 3, false);
	assert_int_equal(preview.count, 2);
	assert_int_equal(preview.effect[1].type, PKG_EFFECT_RESTART);
	assert_int_equal(ask(2, PKG_OP_MOVE, "base", 3), PKG_DONE);
	assert_int_equal(runs(APP), preview.effect[1].to);
	assert_int_equal(w.node[1].starts[APP], 2);
	assert_int_equal(ask(2, PKG_OP_HALT, "base", 0), PKG_DONE);
	look(PKG_OP_RUN, "app", 1, false);
	assert_int_equal(preview.end.result, PKG_E_DEPENDENCY);
	assert_int_equal(preview.end.other, BASE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_local_instance_counts),
		cmocka_unit_test(commands_for_one_instance_and_all),
		cmocka_unit_test(halt_of_all_outlives_the_coordinator),
		cmocka_unit_test(system_package_resets_nodes_up_to_its_limit),
		cmocka_unit_test(nodes_and_type_change_while_it_runs),
		cmocka_unit_test(successor_halt_timeout),
		cmocka_unit_test(cmrunpkg_displaces_nothing),
		cmocka_unit_test(new_coordinator_waits_for_adopted_records),
		cmocka_unit_test(preview_names_successors),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
