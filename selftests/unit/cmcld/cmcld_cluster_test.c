// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whole cmclds in one process: real threads, real TLS sessions over loopback,
 * real disk files, the real libraries and the real kernel core; only the
 * kernel's door and cmsrvassistd are played.  Forms, loses a node, rejoins,
 * runs and moves a package, leaves.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_demo_nodes.h"

static const char parameters[] =
	"MEMBER_TIMEOUT 4000000\n"
	"AUTO_START_TIMEOUT 30000000\n";

static const char package_text[] =
	"package_name web\npackage_type failover\nnode_name n2\nnode_name n3\n"
	"node_name n1\nauto_run yes\nservice_name httpd\nservice_cmd /bin/true\n";

static const char later_text[] =
	"package_name later\npackage_type failover\nnode_name n3\nnode_name n1\n"
	"auto_run yes\nservice_name later_svc\nservice_cmd /bin/true\n";

static struct conf *newer;		/* with package "later" */

/* ---- what can be seen ---- */

struct sight {
	u64 epoch;
	u16 count;
	u16 coordinator;
	u16 owner;
	enum pkg_state state;
	enum cmcld_node_state other[NODES + 1];
	bool safe_waiting[NODES + 1];
};

static struct sight look(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	struct sight sight = { };
	int k;

	if (snapshot && snapshot->phase == CMCLD_MEMBER) {
		sight.epoch = snapshot->view.epoch;
		sight.count = snapshot->view.count;
		sight.coordinator = snapshot->view.coordinator;
		sight.owner = snapshot->package[0].node;
		sight.state = snapshot->package[0].state;
		for (k = 1; k <= NODES; k++) {
			sight.other[k] = snapshot->node[k - 1].state;
			sight.safe_waiting[k] = snapshot->node[k - 1].safe_waiting;
		}
	}
	cmcld_snapshot_put(node[i].publisher);
	return sight;
}

/* Until all nodes of @mask (bit i) are in one view of just these. */
static void wait_view(unsigned int mask)
{
	u64 until = base_clock_ns() + PATIENCE_NS;
	bool same;
	int i;

	do {
		struct sight first = { };

		hear();
		same = true;
		for (i = 1; i <= NODES; i++) {
			struct sight sight;

			if (!(mask & 1U << i))
				continue;
			sight = look(i);
			if (!first.epoch)
				first = sight;
			same = same && sight.epoch && sight.epoch == first.epoch &&
			       sight.count == (u16)__builtin_popcount(mask);
		}
	} while (!same && base_clock_ns() < until);
	assert_true(same);
}

/* Owner of a package that only the newer configuration has; 0: none. */
static u16 later_owner(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	u16 owner = 0, k;

	for (k = 0; snapshot && k < snapshot->conf->package_count; k++)
		if (!strcmp(snapshot->conf->package[k].name, "later") &&
		    snapshot->package[k].state == PKG_RUNNING)
			owner = snapshot->package[k].node;
	cmcld_snapshot_put(node[i].publisher);
	return owner;
}

static void wait_package(int seer, u16 owner, enum pkg_state state)
{
	u64 until = base_clock_ns() + PATIENCE_NS;
	struct sight sight;

	do {
		hear();
		sight = look(seer);
	} while ((sight.owner != owner || sight.state != state) && base_clock_ns() < until);
	assert_int_equal(sight.owner, owner);
	assert_int_equal(sight.state, state);
}

static unsigned int running_at(int i)
{
	return node[i].thread ? atomic_load(&node[i].assistant.running) : 0;
}

/* As cmcld knows, for as long as it feeds the hardware watchdog. */
static bool armed(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	bool is = snapshot && snapshot->armed;

	cmcld_snapshot_put(node[i].publisher);
	return is;
}

/* ---- the story, in order ---- */

static void three_nodes_form_on_request(void **state)
{
	const struct cmcld_request form = { .op = CMCLD_OP_FORM };
	int i;

	for (i = 1; i <= NODES; i++)
		node_start(i);
	ask(1, &form);
	wait_done(1, 0);
	wait_view(0xe);
}

static void package_starts_on_its_first_node(void **state)
{
	wait_package(1, 2, PKG_RUNNING);
	assert_int_not_equal(running_at(2), 0);
	assert_int_equal(running_at(1), 0);
	assert_int_equal(running_at(3), 0);
}

/* How node @i sees the addresses of its cluster: the first that is not well. */
static struct cmcld_address address_unwell(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	struct cmcld_address out = { 0 };

	if (snapshot && snapshot->addresses.count)
		out = snapshot->addresses.entry[0];
	cmcld_snapshot_put(node[i].publisher);
	return out;
}

static void every_node_knows_of_an_address_in_use_elsewhere(void **state)
{
	u64 until = base_clock_ns() + PATIENCE_NS;
	int i;

	atomic_store(&node[2].assistant.address, ASSIST_ADDRESS_CONFLICT);
	for (i = 1; i <= NODES; i++) {
		while (!address_unwell(i).node && base_clock_ns() < until)
			hear();
		assert_int_equal(address_unwell(i).node, 2);
		assert_int_equal(address_unwell(i).run, running_at(2));
		assert_int_equal(address_unwell(i).state, ASSIST_ADDRESS_CONFLICT);
		assert_string_equal(address_unwell(i).text, "02:00:00:aa:bb:cc");
	}
}

static void package_moves_on_request_from_any_node(void **state)
{
	const struct cmcld_request move = {
		.op = CMCLD_OP_MOVE_PACKAGE, .package = "web", .node = 3,
	};

	ask(1, &move);
	wait_done(1, 0);
	wait_package(1, 3, PKG_RUNNING);
	assert_int_equal(running_at(2), 0);
	assert_int_not_equal(running_at(3), 0);
}

/* Return: whether a node says that it is in the halt script of package web. */
static bool in_halt_script(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	bool is = snapshot && !strcmp(snapshot->step[0].text, ASSIST_STEP_TEXT);

	cmcld_snapshot_put(node[i].publisher);
	return is;
}

static void step_is_seen_while_it_lasts(void **state)
{
	const struct cmcld_request move = {
		.op = CMCLD_OP_MOVE_PACKAGE, .package = "web", .node = 2,
	};
	u64 until = base_clock_ns() + PATIENCE_NS;

	atomic_store(&node[3].assistant.hangs, true);
	ask(1, &move);
	while (!in_halt_script(3) && base_clock_ns() < until)
		hear();
	assert_true(in_halt_script(3));
	assert_false(in_halt_script(1));
	atomic_store(&node[3].assistant.hangs, false);
	wait_done(1, 0);
	while (in_halt_script(3) && base_clock_ns() < until)
		hear();
	assert_false(in_halt_script(3));
}

static void others_carry_on_without_a_lost_node(void **state)
{
	const struct cmcld_request move = {
		.op = CMCLD_OP_MOVE_PACKAGE, .package = "web", .node = 3,
	};

	ask(1, &move);
	wait_done(1, 0);
	node_stop(3);
	wait_view(0x6);
	wait_package(1, 2, PKG_RUNNING);
	assert_int_not_equal(running_at(2), 0);
	assert_int_equal(look(1).other[3], CMCLD_NODE_FAILED);
}

static void cut(int i, bool from_all)
{
	int k;

	pthread_mutex_lock(&fake_lock);
	for (k = 1; k <= NODES; k++)
		fake_cut[i][k] = fake_cut[k][i] = from_all;
	pthread_mutex_unlock(&fake_lock);
}

/* It has promised to its own formation, and the cluster is without it. */
static void node_cut_off_at_its_start_is_to_start_again(void **state)
{
	const struct cmcld_request alone = {
		.op = CMCLD_OP_FORM, .node_count = 1, .nodes = { 3 },
	};
	u64 until = base_clock_ns() + PATIENCE_NS;

	cut(3, true);
	node_start(3);
	ask(3, &alone);
	while (!node[3].refused && base_clock_ns() < until)
		hear();
	assert_true(node[3].refused);
	assert_false(node[3].left);
	cut(3, false);
	wait_done(3, ESHUTDOWN);
	assert_non_null(strstr(node[3].text, "is restarting"));
	while (!node[3].left && base_clock_ns() < until)
		hear();
	assert_true(node[3].left);
	assert_false(node[3].asked);
}

/* An administrator comes just then: the node stays away. */
static void node_that_starts_over_can_be_halted(void **state)
{
	const struct cmcld_request form = { .op = CMCLD_OP_FORM };
	const struct cmcld_request leave = { .op = CMCLD_OP_LEAVE };
	u64 until = base_clock_ns() + PATIENCE_NS;

	ask(3, &form);
	wait_done(3, ESHUTDOWN);
	ask(3, &leave);
	wait_done(3, 0);
	while (!node[3].asked && base_clock_ns() < until)
		hear();
	assert_true(node[3].asked);
	node_stop(3);
	wait_view(0x6);
}

/* Without renewals in its stead node 1 would be dead before it has answered. */
static void lost_node_comes_back_while_a_kernel_is_slow(void **state)
{
	pthread_mutex_lock(&fake_lock);
	fake_node[1]->wait_ns = conf->cluster.safety_timeout_ns * 3 / 2;
	pthread_mutex_unlock(&fake_lock);
	node_start(3);
	wait_view(0xe);
	wait_package(3, 2, PKG_RUNNING);
	assert_int_equal(running_at(3), 0);
}

static void new_package_starts_while_the_cluster_runs(void **state)
{
	const struct cmcld_request reload = { .op = CMCLD_OP_RELOAD, .conf = newer };
	u64 until = base_clock_ns() + PATIENCE_NS;
	int i;

	for (i = 1; i <= NODES; i++) {
		ask(i, &reload);
		wait_done(i, 0);
	}
	while (later_owner(1) != 3 && base_clock_ns() < until)
		hear();
	assert_int_equal(later_owner(1), 3);
	wait_package(1, 2, PKG_RUNNING);
	assert_int_not_equal(running_at(2), 0);
}

static void package_that_is_being_deleted_does_not_start(void **state)
{
	const struct cmcld_request expect = { .op = CMCLD_OP_EXPECT, .conf = conf };
	const struct cmcld_request reload = { .op = CMCLD_OP_RELOAD, .conf = conf };
	struct cmcld_request order = { .op = CMCLD_OP_HALT_PACKAGE, .package = "later" };
	u64 until = base_clock_ns() + PATIENCE_NS;

	ask(3, &expect);
	wait_done(3, EBUSY);
	ask(3, &reload);
	wait_done(3, EINVAL);
	ask(3, &order);
	wait_done(3, 0);
	ask(3, &expect);
	wait_done(3, 0);
	order.op = CMCLD_OP_RUN_PACKAGE;
	order.node = 3;
	ask(3, &order);
	while (!node[3].done && base_clock_ns() < until)
		hear();
	assert_true(node[3].done && node[3].code);
	assert_int_equal(later_owner(3), 0);
	ask(3, &reload);
	wait_done(3, 0);
}

static void node_with_packages_leaves_only_by_force(void **state)
{
	struct cmcld_request leave = { .op = CMCLD_OP_LEAVE };
	u64 until = base_clock_ns() + PATIENCE_NS;

	ask(2, &leave);
	wait_done(2, EBUSY);
	assert_int_not_equal(running_at(2), 0);
	leave.force = true;
	ask(2, &leave);
	wait_done(2, 0);
	while (!node[2].left && base_clock_ns() < until)
		hear();
	assert_true(node[2].left);
	assert_true(node[2].asked);
	assert_int_equal(running_at(2), 0);
	node_stop(2);
	wait_view(0xa);
	assert_int_equal(look(1).other[2], CMCLD_NODE_HALTED);
	wait_package(1, 3, PKG_RUNNING);
}

static void last_nodes_leave(void **state)
{
	const struct cmcld_request halt = { .op = CMCLD_OP_HALT_PACKAGES, .force = true };
	const struct cmcld_request leave = { .op = CMCLD_OP_LEAVE, .force = true };

	ask(1, &halt);
	wait_done(1, 0);
	assert_int_equal(running_at(3), 0);
	ask(3, &leave);
	wait_done(3, 0);
	node_stop(3);
	wait_view(0x2);
	/* It has disarmed before, and its answer was lost. */
	pthread_mutex_lock(&fake_lock);
	assert_int_equal(core_disarm(fake_node[1]->core, true, base_clock_ns()), 0);
	pthread_mutex_unlock(&fake_lock);
	assert_true(armed(1));
	ask(1, &leave);
	wait_done(1, 0);
	assert_false(armed(1));
	node_stop(1);
}

/* ---- making the world ---- */

static int setup(void **state)
{
	conf = demo_conf(parameters, 77, (const char *const[]){ package_text, NULL });
	newer = demo_conf(parameters, 77, (const char *const[]){ package_text, later_text, NULL });
	return newer ? nodes_setup() : -1;
}

static int teardown(void **state)
{
	if (!conf || !newer)
		return 0;
	nodes_teardown();
	free(conf);
	free(newer);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(three_nodes_form_on_request),
		cmocka_unit_test(package_starts_on_its_first_node),
		cmocka_unit_test(every_node_knows_of_an_address_in_use_elsewhere),
		cmocka_unit_test(package_moves_on_request_from_any_node),
		cmocka_unit_test(step_is_seen_while_it_lasts),
		cmocka_unit_test(others_carry_on_without_a_lost_node),
		cmocka_unit_test(node_cut_off_at_its_start_is_to_start_again),
		cmocka_unit_test(node_that_starts_over_can_be_halted),
		cmocka_unit_test(lost_node_comes_back_while_a_kernel_is_slow),
		cmocka_unit_test(new_package_starts_while_the_cluster_runs),
		cmocka_unit_test(package_that_is_being_deleted_does_not_start),
		cmocka_unit_test(node_with_packages_leaves_only_by_force),
		cmocka_unit_test(last_nodes_leave),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
