// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmovepkg.  The world fails any start beside another run. */
#include "pkg_world_setup.h"

enum { DB, WEB, JOB };

static struct pkg_action answer;

static void note_answer(u16 node, const struct pkg_action *action)
{
	if (action->type == PKG_RESULT)
		answer = *action;
}

static void depend(u16 from, u16 to, enum conf_location location)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->dependency[own->dependency_count++] = (struct conf_dependency){
		.package = to, .location = (u8)location };
}

/* On five nodes: web needs db on its node, and job needs web at @location. */
static void three(u32 seed, enum conf_location location)
{
	world_begin(5, seed);
	w.watch = note_answer;
	package_add("db");
	package_add("web");
	package_add("job");
	depend(WEB, DB, CONF_SAME_NODE);
	depend(JOB, WEB, location);
}

/* Where db, web and job really run after a while, a digit each. */
static int places(void)
{
	int digits = 0;

	world_run(300 * MS);
	for (u16 p = 0; p < conf->package_count; p++) {
		digits *= 10;
		for (u16 n = 1; n <= w.nodes; n++)
			digits += w.node[n].truth[p].is == UP ? n : 0;
		assert_int_equal(status(p).move, PKG_MOVE_NONE);
		assert_int_equal(status(p).target, 0);
	}
	return digits;
}

static u32 halts(void)
{
	u32 count = 0;

	for (u16 n = 1; n <= w.nodes; n++)
		for (u16 p = 0; p < PACKAGES; p++)
			count += w.node[n].halts[p];
	return count;
}

/* They run on node 2, which is not their first one; without @auto_run nothing else starts them. */
static void on_second_node(u32 seed, bool auto_run)
{
	three(seed, CONF_SAME_NODE);
	world_form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_DONE);
	for (u16 p = 0; p < 3 && !auto_run; p++)
		assert_int_equal(ask(1, PKG_OP_DISABLE, conf->package[p].name, 0), PKG_DONE);
	assert_int_equal(places(), 222);
}

static void assert_auto_run(bool auto_run)
{
	for (u16 p = 0; p < 3; p++)
		assert_int_equal(status(p).auto_run, auto_run);
}

static void party_moves_whoever_is_named(void **state)
{
	for (u16 round = 0; round < 18; round++) {
		bool auto_run = round & 1;

		three(round, CONF_SAME_NODE);
		/* No priorities, predecessors first, successors first. */
		for (u16 p = 0; p < 3; p++)
			conf->package[p].priority = (u16[]){ 0, p + 1, 3 - p }[round / 6];
		world_form();
		for (u16 p = 0; p < 3 && !auto_run; p++)
			ask(1, PKG_OP_DISABLE, conf->package[p].name, 0);
		assert_int_equal(ask(2, PKG_OP_MOVE, conf->package[round % 3].name, 4), PKG_DONE);
		for (u16 p = 0; p < 3; p++)
			assert_int_equal(w.node[4].truth[p].is, UP);
		assert_int_equal(places(), 444);
		assert_int_equal(halts(), 3);
		assert_auto_run(auto_run);
	}
}

static void remote_dependent_restarts_in_place(void **state)
{
	three(1, CONF_ANY_NODE);
	world_form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "job", 5), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "job", 0), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 3), PKG_DONE);
	assert_int_equal(w.node[5].starts[JOB], 2);
	assert_int_equal(places(), 335);
	w.start_outcome[WEB] = PKG_NO_RESTART;
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_E_NOT_MOVED);
	assert_int_equal(places(), 335);
}

static void dependent_makes_way_or_prevents_it(void **state)
{
	three(1, CONF_DIFFERENT_NODE);
	world_form();
	assert_int_equal(places(), 112);
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_DONE);
	assert_int_equal(places(), 221);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "job", 0), PKG_DONE);
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 1), PKG_E_STRANDS);
	assert_int_equal(answer.package, WEB);
	assert_int_equal(answer.other, JOB);
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 0), PKG_DONE);
	assert_int_equal(places(), 331);
}

static void failed_start_brings_all_back(void **state)
{
	static const enum pkg_reason why[] = {
		[PKG_NO_RESTART] = PKG_WHY_RUN_NO_RESTART, [PKG_RESTART] = PKG_WHY_RUN_RESTART,
		[PKG_TIMEOUT] = PKG_WHY_RUN_TIMEOUT, [PKG_UNABLE] = PKG_WHY_REFUSED,
	};

	for (u32 round = 0; round < 24; round++) {
		enum pkg_outcome outcome = PKG_NO_RESTART + round % 4;
		u16 failing = round % 3;

		on_second_node(round, round < 12);
		w.start_outcome[failing] = outcome;
		assert_int_equal(ask(3, PKG_OP_MOVE, "db", 4), PKG_E_NOT_MOVED);
		assert_int_equal(answer.package, failing);
		assert_int_equal(answer.why, why[outcome]);
		assert_int_equal(answer.node, 4);
		assert_int_equal(answer.other, 2);
		assert_int_equal(places(), 222);
		assert_auto_run(round < 12);
		assert_int_equal(switched_off(failing, 4), outcome == PKG_RESTART);
		if (outcome == PKG_UNABLE)
			assert_int_equal(ask(3, PKG_OP_MOVE, "db", 4), PKG_DONE);
	}
}

static void fail_each_start(u16 node, const struct pkg_action *action)
{
	if (action->type == PKG_START && action->package == WEB)
		w.start_outcome[WEB] = PKG_NO_RESTART;
}

static void goes_back_only_once(void **state)
{
	on_second_node(1, true);
	w.watch = fail_each_start;
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 4), PKG_E_RUN_FAILED);
	assert_int_equal(places(), 200);
	assert_false(status(WEB).auto_run);
}

static void leftovers_keep_it_from_going_anywhere(void **state)
{
	on_second_node(1, true);
	w.halt_outcome[DB] = PKG_NO_RESTART;
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 4), PKG_E_HALT_FAILED);
	assert_int_equal(places(), 0);
	assert_int_equal(w.node[4].starts[DB], 0);
	on_second_node(1, true);
	w.start_outcome[DB] = PKG_RESTART;
	w.start_dirty[DB] = true;
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 4), PKG_E_RUN_FAILED);
	assert_int_equal(places(), 0);
	assert_int_equal(status(DB).last_halt_failed_node, 4);
}

static void refusals_halt_nothing(void **state)
{
	struct pkg_event maintenance = { PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_ENABLE, .package = "job", .manual.maintenance = true } };

	three(1, CONF_SAME_NODE);
	conf->package[JOB].node_count = 4;
	conf->cluster.node_count = 5;
	conf->cluster.placement.capacities.count = 1;
	for (u16 n = 0; n < 5; n++) {
		conf->cluster.node[n].id = n + 1;
		conf->cluster.node[n].placement.capacity[0] = n == 3 ? 2 : 3;
		conf->package[n % 3].placement.weight[0] = 1;
	}
	world_form();
	assert_int_equal(ask(2, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	need(3, JOB, PKG_NEED_SUBNET, false);
	world_run(2000 * MS);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 2), PKG_E_SWITCHING);
	assert_int_equal(answer.package, WEB);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 3), PKG_E_NODE_UNABLE);
	assert_int_equal(answer.package, JOB);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 4), PKG_E_CAPACITY);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 5), PKG_E_NODE);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 0), PKG_E_CAPACITY);
	need(3, JOB, PKG_NEED_SUBNET, true);
	feed(1, &maintenance);
	world_run(100 * MS);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 3), PKG_E_MAINTENANCE);
	assert_int_equal(answer.package, JOB);
	assert_int_equal(halts(), 0);
}

static void failback_would_undo_it(void **state)
{
	world_begin(3, 1);
	package_add("db")->failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 3), PKG_E_FAILBACK);
	assert_int_equal(w.result_node, 1);
	assert_int_equal(ask(2, PKG_OP_DISABLE, "db", 1), PKG_DONE);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 3), PKG_E_FAILBACK);
	assert_int_equal(w.result_node, 2);
	assert_int_equal(halts(), 0);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 0), PKG_DONE);
	assert_int_equal(places(), 2);
}

/* Node 3 asks that they go from 2 to 4, and @lost dies after @ms. */
static void lose_midway(u32 ms, u16 lost)
{
	w.delay_ns = 8 * MS;
	admin(3, 77, PKG_OP_MOVE, "web", 4);
	world_run(ms * MS);
	node_die(lost);
	w.leader = 5;
	world_notice();
	world_run(2500 * MS);
}

static void outlives_coordinator_asker_and_origin(void **state)
{
	for (u32 ms = 0; ms < 200; ms += 5) {
		bool fails = ms % 2;

		on_second_node(ms, ms % 4 < 2);
		w.start_outcome[JOB] = fails ? PKG_RESTART : PKG_OK;
		lose_midway(ms, 1);
		assert_int_equal(w.result_id, 77);
		assert_int_equal(w.result == PKG_DONE, !fails);
		assert_int_equal(places(), fails ? 222 : 444);
		on_second_node(ms, ms % 4 < 2);
		lose_midway(40 + ms, ms % 3 ? 3 : 2);
		assert_int_equal(places(), 444);
	}
}

static void lost_target_brings_all_back(void **state)
{
	u32 returned = 0;

	for (u32 ms = 30; ms < 110; ms += 3) {
		on_second_node(ms, ms & 1);
		lose_midway(ms, 4);
		assert_int_equal(w.result_id, 77);
		/* Once db has run there, its loss is a failover like any other. */
		if (w.node[4].starts[DB] && status(DB).node != 2) {
			assert_int_equal(places(), ms & 1 ? 111 : 0);
			continue;
		}
		assert_int_equal(w.result, PKG_E_NOT_MOVED);
		assert_int_equal(places(), 222);
		returned++;
	}
	assert_true(returned > 10);
}

static void repeated_request_joins_the_move(void **state)
{
	for (u32 ms = 0; ms < 60; ms += 3) {
		u32 before;

		on_second_node(ms, true);
		before = halts();
		w.delay_ns = 10 * MS;
		admin(1, 77, PKG_OP_MOVE, "job", 0);
		feed(1, &(struct pkg_event){ PKG_ADMIN_CANCEL, .admin.id = 77 });
		world_run(ms * MS);
		assert_int_equal(ask(3, PKG_OP_MOVE, "job", ms & 1), PKG_DONE);
		assert_int_equal(places(), 111);
		assert_int_equal(halts(), before + 3);
	}
}

static void cmhaltpkg_ends_it(void **state)
{
	for (u32 ms = 0; ms < 60; ms += 2) {
		on_second_node(ms, true);
		admin(1, 77, PKG_OP_MOVE, "db", 4);
		world_run(ms * MS);
		admin(1, 78, PKG_OP_HALT, "db", 0);
		assert_int_equal(places(), 0);
		assert_false(status(DB).auto_run);
	}
}

/* ---- several moves in one request ---- */

/* @nodes has a digit each for db, web and job: its node, 0 for any other, 9 for no move. */
static void several_begin(u16 at, u64 id, const char *nodes)
{
	struct pkg_moves moves = { 0 };
	struct pkg_event event = { PKG_ADMIN, .admin = {
		.id = id, .op = PKG_OP_MOVE, .package = "db", .moves = &moves } };

	/* The order in the request does not matter. */
	for (u16 p = 3; p--; )
		if (nodes[p] != '9')
			moves.item[moves.count++] =
				(struct pkg_move_item){ .id = p, .node = nodes[p] - '0' };
	feed(at, &event);
}

static enum pkg_result several(u16 at, const char *nodes)
{
	w.result = PKG_RESULTS;
	several_begin(at, 78, nodes);
	world_run(3000 * MS);
	return w.result;
}

static void tiers(u32 seed)
{
	three(seed, CONF_ANY_NODE);
	conf->package[WEB].placement.dependency[0].location = CONF_ANY_NODE;
	world_form();
}

static void tiers_halt_once(void **state)
{
	for (u16 at = 1; at <= 2; at++) {
		tiers(at);
		assert_int_equal(several(at, "234"), PKG_DONE);
		assert_int_equal(places(), 234);
		assert_int_equal(halts(), 3);
		assert_int_equal(several(at, "234"), PKG_DONE);
		assert_int_equal(halts(), 3);
		assert_int_equal(several(at, "090"), PKG_DONE);
		assert_int_equal(places(), 131);
		assert_int_equal(halts(), 6);
	}
}

static void one_obstacle_keeps_all(void **state)
{
	tiers(1);
	assert_int_equal(ask(2, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	assert_int_equal(several(2, "222"), PKG_E_SWITCHING);
	assert_int_equal(answer.package, WEB);
	assert_int_equal(halts(), 0);
}

static void one_of_several_goes_back(void **state)
{
	tiers(1);
	w.start_outcome[WEB] = PKG_NO_RESTART;
	assert_int_equal(several(2, "222"), PKG_E_NOT_MOVED);
	assert_int_equal(answer.package, WEB);
	assert_int_equal(answer.node, 2);
	assert_int_equal(answer.other, 1);
	assert_int_equal(places(), 212);
	assert_int_equal(halts(), 3);
}

static void full_nodes_swap_their_packages(void **state)
{
	world_begin(3, 1);
	w.watch = note_answer;
	conf->cluster.node_count = 3;
	conf->cluster.placement.capacities.count = 1;
	for (u16 n = 0; n < 3; n++) {
		conf->cluster.node[n].id = n + 1;
		conf->cluster.node[n].placement.capacity[0] = 1;
		package_add((const char *[]){ "db", "web", "job" }[n])->placement.weight[0] = 1;
	}
	world_form();
	assert_int_equal(places(), 123);
	assert_int_equal(several(2, "339"), PKG_E_CAPACITY);
	assert_int_equal(several(2, "221"), PKG_E_CAPACITY);
	assert_int_equal(halts(), 0);
	assert_int_equal(several(2, "219"), PKG_DONE);
	assert_int_equal(places(), 213);
	assert_int_equal(halts(), 2);
}

static void several_outlive_the_coordinator(void **state)
{
	for (u32 ms = 0; ms < 150; ms += 3) {
		tiers(ms);
		assert_int_equal(several(3, "222"), PKG_DONE);
		w.delay_ns = 8 * MS;
		w.result = PKG_RESULTS;
		several_begin(3, 79, "454");
		world_run(ms * MS);
		node_die(1);
		w.leader = 5;
		world_notice();
		world_run(4000 * MS);
		assert_int_equal(w.result, PKG_DONE);
		assert_int_equal(places(), 454);
	}
}

static void a_refusal_has_its_details(void **state)
{
	struct pkg_message in, out = { .type = PKG_MSG_REPLY, .reply = {
		.answer = PKG_ANSWER_RESULT, .result = PKG_E_STRANDS, .other = 5, .about = 7 } };
	u8 data[PKG_MESSAGE_MAX];
	u16 length = (u16)pkg_message_encode(&out, data);

	assert_true(pkg_message_decode(&in, data, length));
	assert_int_equal(in.reply.result, PKG_E_STRANDS);
	assert_int_equal(in.reply.other, 5);
	assert_int_equal(in.reply.about, 7);

	out.reply = (struct pkg_reply){ .result = PKG_E_NODE_UNABLE, .other = PKG_LACK_DISKS };
	length = (u16)pkg_message_encode(&out, data);
	assert_true(pkg_message_decode(&in, data, length));
	assert_int_equal(in.reply.other, PKG_LACK_DISKS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(party_moves_whoever_is_named),
		cmocka_unit_test(remote_dependent_restarts_in_place),
		cmocka_unit_test(dependent_makes_way_or_prevents_it),
		cmocka_unit_test(failed_start_brings_all_back),
		cmocka_unit_test(goes_back_only_once),
		cmocka_unit_test(leftovers_keep_it_from_going_anywhere),
		cmocka_unit_test(refusals_halt_nothing),
		cmocka_unit_test(failback_would_undo_it),
		cmocka_unit_test(outlives_coordinator_asker_and_origin),
		cmocka_unit_test(lost_target_brings_all_back),
		cmocka_unit_test(repeated_request_joins_the_move),
		cmocka_unit_test(cmhaltpkg_ends_it),
		cmocka_unit_test(tiers_halt_once),
		cmocka_unit_test(one_obstacle_keeps_all),
		cmocka_unit_test(one_of_several_goes_back),
		cmocka_unit_test(full_nodes_swap_their_packages),
		cmocka_unit_test(several_outlive_the_coordinator),
		cmocka_unit_test(a_refusal_has_its_details),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
