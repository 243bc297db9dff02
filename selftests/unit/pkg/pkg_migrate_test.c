// SPDX-License-Identifier: GPL-2.0-or-later
/* When guests migrate, and what commands answer.  The simulator has the faults. */
#include "pkg_world_setup.h"

#include <conf/base/conf_tag.h>

#define GUESTS	3
#define OTHER	3

/* @holds: no copy ends */
static struct {
	struct pkg_migration_news news[NODES + 1][GUESTS];
	u32 sends, boots;
	bool holds, fails;
} agent;

static void watch(u16 node, const struct pkg_action *a)
{
	agent.boots += a->type == PKG_START && a->package < GUESTS && !a->attempt;
	if (a->type != PKG_MIGRATE)
		return;
	agent.sends += a->task == PKG_TASK_SEND;
	agent.news[node][a->package] = (struct pkg_migration_news){
		a->package, a->attempt, .ended = true,
		.task = a->task == PKG_TASK_ABORT ? PKG_TASK_SEND : a->task,
		.failed = a->task == PKG_TASK_ABORT || (a->task == PKG_TASK_SEND && agent.fails) };
}

static void play(void)
{
	for (int i = 0; i < 60 * GUESTS; i++) {
		world_run(20 * MS);
		for (u16 n = 1; n <= w.nodes; n++) {
			struct pkg_migration_news *news = &agent.news[n][i % GUESTS];
			const struct pkg_event event = { PKG_MIGRATION_NEWS, .migration = *news };

			if (!news->ended ||
			    (agent.holds && news->task == PKG_TASK_SEND && !news->failed))
				continue;
			news->ended = false;
			feed(n, &event);
		}
	}
}

/* Return: PKG_RESULTS if the command still waits. */
static enum pkg_result command(enum pkg_op op, const char *name, u16 node)
{
	static u64 id;

	w.result = PKG_RESULTS;
	admin(1, ++id, op, name, node);
	play();
	return w.result;
}

static void depend(u16 from, u16 to, enum conf_location location)
{
	conf->package[from].placement.dependency_count = 1;
	conf->package[from].placement.dependency[0] = (struct conf_dependency){
		.package = to, .location = location };
}

/* The guests need a multi-node package, or a failover package needs the first guest. */
static void begin(enum conf_package_type other, enum conf_failback_policy failback)
{
	world_begin(3, 1);
	nodes_configure();
	conf->item[0] = (struct conf_item){ .tag = CONF_TAG_LIVE_MIGRATION, .value = 1 };
	for (u16 i = 0; i < GUESTS; i++) {
		package_add((char[]){ 'a' + i, 0 })->item_count = 1;
		conf->package[i].failback_policy = failback;
		if (other == CONF_MULTI_NODE)
			depend(i, OTHER, CONF_SAME_NODE);
	}
	package_add("other")->type = other;
	if (other == CONF_FAILOVER)
		depend(OTHER, 0, CONF_ANY_NODE);
	world_form();
	memset(&agent, 0, sizeof(agent));
	w.watch = watch;
}

static void a_move_halts_no_successor(void **state)
{
	begin(CONF_FAILOVER, CONF_FAILBACK_MANUAL);
	assert_int_equal(command(PKG_OP_MOVE, "a", 3), PKG_DONE);
	assert_int_equal(status(0).node, 3);
	assert_int_equal(status(0).migration.stage, PKG_MIGRATION_DONE);
	assert_int_equal(agent.boots + w.node[1].halts[OTHER], 0);
	assert_int_equal(command(PKG_OP_HALT, "a", 0), PKG_DONE);
	assert_int_equal(status(OTHER).node, 0);
}

static void several_moves_take_two_at_a_time(void **state)
{
	const struct pkg_moves moves = { GUESTS, {
		{ .id = 0, .node = 3 }, { .id = 1, .node = 3 }, { .id = 2, .node = 3 } } };

	begin(CONF_FAILOVER, CONF_FAILBACK_MANUAL);
	agent.holds = true;
	feed(2, &(struct pkg_event){ PKG_ADMIN, .admin = {
		.id = 99, .op = PKG_OP_MOVE, .package = "a", .moves = &moves } });
	play();
	assert_int_equal(agent.sends, PKG_MIGRATIONS_MAX);
	agent.holds = false;
	play();
	assert_int_equal(w.result_id, 99);
	assert_int_equal(w.result, PKG_DONE);
	for (u16 i = 0; i < GUESTS; i++)
		assert_int_equal(status(i).node, 3);
	assert_int_equal(agent.boots + w.node[1].halts[OTHER], 0);
}

static void a_drain_takes_two_at_a_time(void **state)
{
	begin(CONF_MULTI_NODE, CONF_FAILBACK_MANUAL);
	agent.holds = true;
	assert_int_equal(command(PKG_OP_STANDBY, "", 1), PKG_RESULTS);
	assert_int_equal(agent.sends, PKG_MIGRATIONS_MAX);
	agent.holds = false;
	play();
	assert_int_equal(w.result, PKG_DONE);
	assert_true(pkg_node_idle(w.node[1].pkg));
	assert_int_equal(agent.boots, 0);
}

static void a_failure_ends_the_standby_but_not_a_leave(void **state)
{
	begin(CONF_MULTI_NODE, CONF_FAILBACK_MANUAL);
	agent.fails = true;
	assert_int_equal(command(PKG_OP_STANDBY, "", 1), PKG_E_NOT_MIGRATED);
	assert_false(pkg_in_standby(w.node[1].pkg, 1));
	for (u16 i = 0; i < PACKAGES; i++)
		assert_int_equal(w.node[1].halts[i], 0);
	assert_int_equal(command(PKG_OP_LEAVE, "", 0), PKG_DONE);
	assert_int_equal(agent.boots, GUESTS);
}

static void a_failed_failback_is_tried_later(void **state)
{
	begin(CONF_MULTI_NODE, CONF_FAILBACK_AUTOMATIC);
	assert_int_equal(command(PKG_OP_STANDBY, "", 1), PKG_DONE);
	agent.fails = true;
	command(PKG_OP_RESUME, "", 1);
	play();
	assert_int_equal(agent.sends, 2 * GUESTS);
	agent.fails = false;
	world_skip(600000 * MS);
	play();
	for (u16 i = 0; i < GUESTS; i++)
		assert_int_equal(status(i).node, 1);
	assert_int_equal(agent.boots, 0);
}

static void commands_meet_a_copy(void **state)
{
	begin(CONF_FAILOVER, CONF_FAILBACK_MANUAL);
	agent.holds = true;
	assert_int_equal(command(PKG_OP_MOVE, "b", 2), PKG_RESULTS);
	assert_true(pkg_node_active(w.node[2].pkg));
	assert_int_equal(command(PKG_OP_MOVE, "b", 3), PKG_E_MIGRATING);
	assert_int_equal(command(PKG_OP_DISABLE, "b", 2), PKG_E_MIGRATING);
	command(PKG_OP_HALT, "b", 0);
	assert_int_equal(status(1).state, PKG_HALTED);
	assert_true(pkg_node_idle(w.node[2].pkg) && pkg_node_idle(w.node[3].pkg));
}

static void the_standby_of_a_target_waits(void **state)
{
	begin(CONF_FAILOVER, CONF_FAILBACK_MANUAL);
	agent.holds = true;
	command(PKG_OP_MOVE, "b", 2);
	assert_int_equal(command(PKG_OP_STANDBY, "", 2), PKG_RESULTS);
	world_run(120000 * MS);
	assert_false(pkg_in_standby(w.node[1].pkg, 2));
	agent.holds = false;
	play();
	assert_int_equal(w.result, PKG_DONE);
	assert_true(pkg_in_standby(w.node[1].pkg, 2) && pkg_node_idle(w.node[2].pkg));
	assert_int_equal(agent.boots, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_move_halts_no_successor),
		cmocka_unit_test(several_moves_take_two_at_a_time),
		cmocka_unit_test(a_drain_takes_two_at_a_time),
		cmocka_unit_test(a_failure_ends_the_standby_but_not_a_leave),
		cmocka_unit_test(a_failed_failback_is_tried_later),
		cmocka_unit_test(commands_meet_a_copy),
		cmocka_unit_test(the_standby_of_a_target_waits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
