// SPDX-License-Identifier: GPL-2.0-or-later
/* Maintenance mode and detached packages.  The world fails any start beside another run. */
#include <pkg/pkg_detach.h>

#include "pkg_world_setup.h"

#define ALL	0xe
#define LONG_NS	(3 * WAIT_NS)

static struct pkg_saved disk[NODES + 1][PACKAGES];
static u16 on_disk[NODES + 1];

static enum pkg_result manual(enum pkg_op op, u16 node, struct pkg_manual how)
{
	struct pkg_event event = { .type = PKG_ADMIN, .admin = {
		.id = w.now_ns, .op = op, .package = "db", .node = node, .manual = how } };

	feed(3, &event);
	world_run(LONG_NS);
	assert_int_equal(w.result_id, event.admin.id);
	return w.result;
}

static enum pkg_result maintenance(bool on)
{
	return manual(on ? PKG_OP_ENABLE : PKG_OP_DISABLE, 0,
		      (struct pkg_manual){ .maintenance = true });
}

/* db runs on node 1, and a failure of it would reset that node; app on node 2 needs it. */
static void begin(u32 seed)
{
	struct conf_package *app;

	world_begin(3, seed);
	package_add("db")->service[0].fail_fast = true;
	app = package_add("app");
	app->node[0].id = 2;
	app->node[1].id = 1;
	app->placement.dependency[app->placement.dependency_count++].location = CONF_ANY_NODE;
	world_form();
	assert_int_equal(status(0).node, 1);
	assert_int_equal(status(1).node, 2);
}

static void failures_wait_for_the_end_of_maintenance(void **state)
{
	begin(1);
	assert_int_equal(maintenance(true), PKG_DONE);
	service_exit(1, 0, 0);
	world_run(LONG_NS);
	assert_int_equal(w.node[1].restarts[0], 0);
	assert_int_equal(status_at(2, 0).failing, 1);
	assert_int_equal(maintenance(false), PKG_DONE);
	assert_int_equal(w.node[1].restarts[0], 1);
	assert_int_equal(status_at(2, 0).failing, 0);
	assert_int_equal(status(0).restarts[0], 0);

	assert_int_equal(maintenance(true), PKG_DONE);
	need(1, 0, PKG_NEED_RESOURCE, false);
	world_run(LONG_NS);
	assert_int_equal(w.node[1].halts[0] + w.node[2].halts[1], 0);
	assert_int_equal(maintenance(false), PKG_DONE);
	assert_int_equal(status(0).node, 2);
	assert_int_equal(status(0).why, PKG_WHY_RESOURCE);
}

static void no_failover_in_maintenance(void **state)
{
	begin(1);
	assert_int_equal(maintenance(true), PKG_DONE);
	node_die(1);
	world_notice();
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_DOWN);
	assert_int_equal(maintenance(false), PKG_DONE);
	assert_int_equal(status(0).node, 2);
}

static void a_partial_run_is_not_up(void **state)
{
	const struct pkg_manual part = { .omit = 0x30 };

	begin(1);
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
	assert_int_equal(manual(PKG_OP_RUN, 2, part), PKG_E_NO_MAINTENANCE);
	assert_int_equal(maintenance(true), PKG_DONE);
	need(2, 0, PKG_NEED_START, false);
	assert_int_equal(manual(PKG_OP_RUN, 2, part), PKG_DONE);
	assert_int_equal(status(0).omit, part.omit);
	assert_int_equal(status(1).node, 0);
	assert_int_equal(maintenance(false), PKG_E_PARTIAL);
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
	assert_int_equal(maintenance(false), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_RUN, "db", 2), PKG_E_NODE_UNABLE);
	assert_int_equal(ask(1, PKG_OP_RUN, "db", 1), PKG_DONE);
	assert_int_equal(status(0).omit, 0);
}

static void stage(u16 n, enum pkg_detach to)
{
	pkg_detach_set(w.node[n].pkg, to);
	feed(n, &(struct pkg_event){ .type = PKG_TIMER });
}

/* cmcld starts anew, and what cmsrvassistd runs goes on. */
static void restart(u16 n)
{
	struct node *node = &w.node[n];

	node->member = false;
	node->applied = 0;
	node->incarnation = ++w.incarnations;
	pkg_init(node->pkg, n, node->incarnation, WAIT_NS);
	pkg_configure(node->pkg, conf);
	assert_true(pkg_detach_recall(node->pkg, disk[n], on_disk[n]));
	assist_up(n);
}

/* As cmcld does it: node 1 leaves as soon as all nodes have saved what it has. */
static void detach(void)
{
	u64 digest[4] = { 0 };

	stage(1, PKG_DETACH_WANTED);
	do {
		assert_true(w.now_ns < 100 * LONG_NS);
		world_run(MS);
		for (u16 n = 1; n <= 3; n++) {
			on_disk[n] = (u16)pkg_detach_save(w.node[n].pkg, disk[n]);
			digest[n] = pkg_saved_digest(disk[n], on_disk[n], w.node[1].incarnation);
		}
	} while (pkg_detach_pending(w.node[1].pkg) != PKG_NOBODY || digest[1] != digest[2] ||
		 digest[1] != digest[3]);
	assert_true(pkg_node_active(w.node[1].pkg));
	stage(1, PKG_DETACH_LEAVING);
	assert_false(pkg_node_active(w.node[1].pkg));
	assert_int_equal(ask(1, PKG_OP_LEAVE, "", 0), PKG_DONE);
	restart(1);
	world_notice();
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_DETACHED);
}

static void attach(void)
{
	w.lose_percent = 0;
	world_view(ALL);
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_UP);
	assert_int_equal(status(0).node, 1);
	assert_true(pkg_node_active(w.node[1].pkg));
	assert_int_equal(pkg_detach_save(w.node[2].pkg, disk[2]), 0);
}

/* Attempts that were given up have left reports under way, and messages are lost. */
static void detach_and_attach_disturb_nothing(void **state)
{
	for (u32 seed = 1; seed <= 20; seed++) {
		begin(seed);
		w.leader = 2;
		world_view(ALL);
		w.delay_ns = 30 * MS;
		w.lose_percent = 10;
		for (int i = 0; i < 6; i++) {
			stage(1, i % 2 ? PKG_DETACH_NO : PKG_DETACH_WANTED);
			world_run((u64)dice(i % 2 ? 10 : 150) * MS);
		}
		detach();
		assert_int_equal(ask(2, PKG_OP_RUN, "db", 2), PKG_E_DETACHED);
		assert_int_equal(ask(2, PKG_OP_HALT, "db", 0), PKG_E_DETACHED);
		service_exit(1, 0, 0);
		world_run(w.delay_ns + MS);
		attach();
		assert_int_equal(w.node[1].starts[0], 1);
		assert_int_equal(w.node[1].halts[0] + w.node[2].halts[1], 0);
		assert_int_equal(w.node[1].truth[0].services, 3);
		node_die(1);
		world_notice();
		world_run(LONG_NS);
		assert_int_equal(status(0).node, 2);
	}
}

static void a_new_cluster_knows_of_them(void **state)
{
	begin(1);
	detach();
	w.log_count = 0;
	memset(w.node[2].truth, 0, sizeof(w.node[2].truth));
	restart(2);
	restart(3);
	world_view(0xc);
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_DETACHED);
	assert_int_equal(status(1).status, PKG_STATUS_UP);
	attach();
	assert_int_equal(w.node[1].starts[0], 1);
}

static void after_a_reboot_it_starts_again(void **state)
{
	begin(1);
	detach();
	memset(w.node[1].truth, 0, sizeof(w.node[1].truth));
	restart(1);
	attach();
	assert_int_equal(w.node[1].starts[0], 2);
}

static void the_package_of_a_dead_node_is_abandoned(void **state)
{
	begin(1);
	detach();
	node_die(1);
	assert_int_equal(manual(PKG_OP_HALT, 0, (struct pkg_manual){ .abandon = true }), PKG_DONE);
	assert_int_equal(ask(2, PKG_OP_RUN, "db", 3), PKG_DONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(failures_wait_for_the_end_of_maintenance),
		cmocka_unit_test(no_failover_in_maintenance),
		cmocka_unit_test(a_partial_run_is_not_up),
		cmocka_unit_test(detach_and_attach_disturb_nothing),
		cmocka_unit_test(a_new_cluster_knows_of_them),
		cmocka_unit_test(after_a_reboot_it_starts_again),
		cmocka_unit_test(the_package_of_a_dead_node_is_abandoned),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
