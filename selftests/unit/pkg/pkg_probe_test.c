// SPDX-License-Identifier: GPL-2.0-or-later
/* Units and agents that are active outside the cluster: what is reported, what may start. */
#include "pkg_world_setup.h"

#include <conf/base/conf_tag.h>

#define AGAIN_NS	(PKG_PROBE_AGAIN_NS + 200 * MS)

/* The unit of the last package's second service. */
static void unit_set(const char *name)
{
	u16 index = conf->package_count - 1;

	snprintf(conf->pool + 1 + 32 * index, 32, "%s", name);
	conf->pool_used = 1 + 32 * PACKAGES;
	conf->item[index] = (struct conf_item){
		.tag = CONF_TAG_SERVICE_UNIT, .service = 2, .value = 1 + 32U * index,
	};
	conf->package[index].item_first = index;
	conf->package[index].item_count = 1;
}

static void begin(u16 coordinator)
{
	world_begin(3, 1);
	w.leader = coordinator;
	package_add("db");
	unit_set("db.service");
}

static void configure_all(void)
{
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
}

static void reported_on(u16 node)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		struct pkg_status now = status_at(n, 0);

		if (!w.node[n].alive)
			continue;
		assert_int_equal(now.active.result, node ? PKG_E_ACTIVE : PKG_DONE);
		if (!node)
			continue;
		assert_int_equal(now.active.node, node);
		assert_int_equal(now.active.other, 1);
	}
}

static void maintenance(bool on)
{
	struct pkg_event event = { .type = PKG_ADMIN, .admin = {
		.id = 7, .op = on ? PKG_OP_ENABLE : PKG_OP_DISABLE, .package = "db",
		.manual.maintenance = true } };

	feed(1, &event);
	world_run(200 * MS);
	assert_int_equal(status(0).maintenance, on);
}

static void rejoin(u16 node, bool active)
{
	node_die(node);
	world_notice();
	world_run(2 * WAIT_NS);
	w.outside[node] = active;
	node_boot(node);
	world_view(members_now() | 1U << node);
	world_run(200 * MS);
}

static void each_node_is_probed_once(void **state)
{
	begin(1);
	world_form();
	assert_int_equal(status(0).node, 1);
	world_run(2 * PKG_PROBE_WAIT_NS);
	for (u16 n = 1; n <= 3; n++)
		assert_int_equal(w.node[n].probes, 1);
}

static void a_finding_blocks_the_first_start_until_it_is_gone(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		w.outside[3] = 1;
		world_form();
		world_skip(2 * PKG_PROBE_KEEP_NS);
		reported_on(3);
		assert_int_equal(status(0).waits.result, PKG_E_ACTIVE);
		assert_int_equal(ask(2, PKG_OP_RUN, "db", 1), PKG_E_ACTIVE);
		assert_int_equal(w.result_node, 3);
		w.leader = coordinator % 3 + 1;
		world_notice();
		world_run(AGAIN_NS);
		assert_int_equal(status(0).run, 0);
		w.outside[3] = 0;
		world_run(AGAIN_NS);
		reported_on(0);
		assert_int_equal(status(0).node, 1);
	}
}

static void a_start_where_it_is_active_is_no_second_start(void **state)
{
	begin(2);
	w.outside[1] = 1;
	world_form();
	assert_int_equal(status(0).node, 1);
	reported_on(0);
	begin(2);
	w.outside[1] = w.outside[3] = 1;
	world_form();
	assert_int_equal(status(0).active_count, 2);
	assert_int_equal(ask(2, PKG_OP_RUN, "db", 3), PKG_E_ACTIVE);
	w.outside[1] = 0;
	world_run(AGAIN_NS);
	assert_int_equal(ask(2, PKG_OP_RUN, "db", 3), PKG_DONE);
	reported_on(0);
}

static void a_new_or_changed_package_is_probed(void **state)
{
	world_begin(3, 1);
	world_form();
	world_skip(2 * PKG_PROBE_WAIT_NS);
	package_add("db");
	unit_set("db.service");
	w.outside[2] = 1;
	configure_all();
	world_run(200 * MS);
	assert_int_equal(status(0).run, 0);
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
	w.outside[2] = 0;
	world_skip(2 * PKG_PROBE_WAIT_NS);
	unit_set("other.service");
	w.outside[3] = 1;
	configure_all();
	assert_int_equal(ask(1, PKG_OP_RUN, "db", 1), PKG_E_ACTIVE);
}

static void a_node_that_hangs_delays_the_start_for_a_while(void **state)
{
	begin(1);
	w.probes_hang = 1 << 3;
	world_form();
	world_run(PKG_PROBE_WAIT_NS / 2);
	assert_int_equal(status(0).run, 0);
	world_run(PKG_PROBE_WAIT_NS / 2);
	assert_int_equal(status(0).node, 1);
}

static void nodes_that_are_away_delay_nothing(void **state)
{
	begin(1);
	node_boot(1);
	node_boot(2);
	world_view(1 << 1 | 1 << 2);
	world_run(200 * MS);
	assert_int_equal(status(0).node, 1);
}

static void a_finding_ends_with_its_node(void **state)
{
	begin(1);
	w.outside[3] = 1;
	world_form();
	w.node[3].member = false;
	w.node[3].dies_ns = w.now_ns + WAIT_NS - MS;
	world_notice();
	world_run(WAIT_NS - 10 * MS);
	assert_int_equal(status(0).run, 0);
	world_run(200 * MS);
	assert_int_equal(status(0).node, 1);
}

static void a_node_with_a_finding_is_not_halted(void **state)
{
	struct pkg_event leave = { .type = PKG_ADMIN, .admin = {
		.id = 8, .op = PKG_OP_LEAVE, .refusable = true } };

	begin(1);
	w.outside[3] = 1;
	world_form();
	feed(3, &leave);
	world_run(3 * PKG_PROBE_AGAIN_NS);
	assert_int_equal(w.result, PKG_E_ACTIVE);
	assert_int_equal(w.result_node, 3);
	w.outside[3] = 0;
	leave.admin.id++;
	feed(3, &leave);
	world_run(3 * PKG_PROBE_AGAIN_NS);
	assert_int_equal(w.result, PKG_DONE);
	/* A shutdown cannot be refused. */
	begin(1);
	w.outside[3] = 1;
	world_form();
	assert_int_equal(ask(3, PKG_OP_LEAVE, "", 0), PKG_DONE);
}

static void a_takeover_waits_for_no_probe(void **state)
{
	begin(2);
	world_form();
	w.probes_hang = 1 << 3;
	rejoin(3, false);
	node_die(1);
	world_notice();
	world_run(200 * MS);
	assert_int_equal(status(0).node, 2);
}

static void a_node_that_joins_is_probed(void **state)
{
	begin(2);
	conf->package[0].failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	rejoin(3, true);
	reported_on(3);
	assert_int_equal(w.node[1].halts[0], 0);
	/* The takeover goes to that node, and no failback leaves it for another. */
	node_die(1);
	world_notice();
	world_run(AGAIN_NS);
	assert_int_equal(w.node[3].starts[0], 1);
	assert_int_equal(status(0).node, 2);
	rejoin(3, true);
	rejoin(1, false);
	world_run(AGAIN_NS);
	assert_int_equal(w.node[2].halts[0], 0);
}

static u32 unguarded(void)
{
	u32 nodes = 0;

	for (u16 n = 1; n <= w.nodes; n++)
		nodes |= (u32)w.node[n].unguarded[0] << n;
	return nodes;
}

static enum pkg_result unguard(u16 at, u16 node)
{
	w.results = 0;
	feed(at, &(struct pkg_event){ PKG_ADMIN, .admin = {
		.id = 8, .op = PKG_OP_ENABLE, .package = "db", .node = node,
		.manual.maintenance = true } });
	world_run(1000 * MS);
	assert_int_equal(w.results, 1);
	return w.result;
}

static void a_halted_package_changes_its_unguarded_node_after_a_probe(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		world_form();
		assert_int_equal(unguard(2, 0), PKG_DONE);
		assert_int_equal(ask(2, PKG_OP_HALT, "db", 0), PKG_DONE);
		assert_int_equal(unguarded(), 1 << 1);
		assert_int_equal(unguard(2, 0), PKG_DONE);
		assert_int_equal(unguarded(), 1 << 2);
		w.outside[2] = 1;
		assert_int_equal(unguard(1, 3), PKG_E_ACTIVE);
		assert_int_equal(unguarded(), 0);
		assert_int_equal(unguard(1, 0), PKG_DONE);
		assert_int_equal(unguarded(), 1 << 2);
		assert_int_equal(ask(1, PKG_OP_RUN, "db", 3), PKG_E_ACTIVE);
		w.outside[2] = 0;
		world_run(AGAIN_NS);
		assert_int_equal(ask(1, PKG_OP_RUN, "db", 3), PKG_DONE);
		assert_int_equal(unguarded(), 1 << 3);
	}
}

static void the_end_of_maintenance_mode_is_probed(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		world_form();
		maintenance(true);
		assert_int_equal(unguarded(), 1 << 1);
		service_exit(1, 0, 1);
		w.outside[3] = 1;
		world_skip(2 * PKG_PROBE_WAIT_NS);
		maintenance(false);
		assert_int_equal(unguarded(), 0);
		reported_on(3);
		assert_int_equal(w.node[1].restarts[0], 0);
		w.outside[3] = 0;
		world_run(AGAIN_NS);
		assert_int_equal(w.node[1].restarts[0], 1);
	}
}

static void a_halted_package_leaves_maintenance_mode(void **state)
{
	begin(2);
	world_form();
	maintenance(true);
	rejoin(1, false);
	w.outside[2] = w.outside[3] = 1;
	world_skip(2 * PKG_PROBE_WAIT_NS);
	maintenance(false);
	assert_int_equal(status(0).status, PKG_STATUS_START_WAIT);
	assert_int_equal(status(0).active_count, 2);
}

static void a_lost_cmsrvassistd_is_asked_again(void **state)
{
	begin(1);
	w.probes_hang = 1 << 3;
	w.outside[3] = 1;
	world_form();
	assist_down(3);
	w.probes_hang = 0;
	assist_up(3);
	world_run(200 * MS);
	reported_on(3);
}

static void an_isolation_ends_no_wait(void **state)
{
	begin(1);
	w.probes_hang = 1 << 3;
	world_form();
	assert_true(pkg_outside_possible(w.node[3].pkg));
	world_isolate(2 * PKG_PROBE_WAIT_NS);
	assert_int_equal(status(0).run, 0);
	world_run(PKG_PROBE_WAIT_NS);
	assert_int_equal(status(0).node, 1);
}

static void an_isolation_ends_no_finding(void **state)
{
	begin(1);
	w.outside[3] = 1;
	world_form();
	assert_true(pkg_outside_possible(w.node[3].pkg));
	assert_false(pkg_outside_possible(w.node[2].pkg));
	world_isolate(2 * PKG_PROBE_KEEP_NS);
	assert_int_equal(status(0).run, 0);
	reported_on(3);
}

static void an_added_node_is_probed_before_a_start(void **state)
{
	begin(1);
	world_form();
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
	conf->package[0].node_count = 2;
	configure_all();
	world_run(2 * PKG_PROBE_WAIT_NS);
	w.outside[3] = 1;
	conf->package[0].node_count = 3;
	configure_all();
	assert_int_equal(ask(1, PKG_OP_RUN, "db", 1), PKG_E_ACTIVE);
	reported_on(3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_node_is_probed_once),
		cmocka_unit_test(a_finding_blocks_the_first_start_until_it_is_gone),
		cmocka_unit_test(a_start_where_it_is_active_is_no_second_start),
		cmocka_unit_test(a_new_or_changed_package_is_probed),
		cmocka_unit_test(a_node_that_hangs_delays_the_start_for_a_while),
		cmocka_unit_test(nodes_that_are_away_delay_nothing),
		cmocka_unit_test(a_finding_ends_with_its_node),
		cmocka_unit_test(a_node_with_a_finding_is_not_halted),
		cmocka_unit_test(a_takeover_waits_for_no_probe),
		cmocka_unit_test(an_added_node_is_probed_before_a_start),
		cmocka_unit_test(a_node_that_joins_is_probed),
		cmocka_unit_test(a_halted_package_changes_its_unguarded_node_after_a_probe),
		cmocka_unit_test(the_end_of_maintenance_mode_is_probed),
		cmocka_unit_test(a_halted_package_leaves_maintenance_mode),
		cmocka_unit_test(a_lost_cmsrvassistd_is_asked_again),
		cmocka_unit_test(an_isolation_ends_no_wait),
		cmocka_unit_test(an_isolation_ends_no_finding),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
