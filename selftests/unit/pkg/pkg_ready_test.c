// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes that are not ready, and failbacks that fail. */
#include "pkg_ready.h"
#include "pkg_world_setup.h"
#include <pkg/node/pkg_node.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_preview.h>

enum { DB, WEB };

static void verdict(u16 node, u16 package, bool ready)
{
	pkg_ready_set(w.node[node].pkg, package, ready);
	feed(node, &(struct pkg_event){ .type = PKG_TIMER });
	world_run(300 * MS);
}

/* The files of @node agree with those of @owner for @valid_ms; 0: they differ. */
static void compared(u16 node, u16 package, u16 owner, u64 valid_ms)
{
	pkg_ready_agree(w.node[node].pkg, package, owner, valid_ms * MS);
	feed(node, &(struct pkg_event){ .type = PKG_TIMER });
	world_run(300 * MS);
}

static void all_expect_agreement(void)
{
	for (u16 node = 1; node <= 3; node++)
		pkg_ready_expect(w.node[node].pkg);
	world_run(3000 * MS);
}

/* web needs db on its node, and @leader has the higher priority. */
static void pair(u16 leader, enum conf_failback_policy failback)
{
	struct conf_package_placement *web;

	world_begin(3, 1);
	package_add("db");
	web = &package_add("web")->placement;
	web->dependency[web->dependency_count++] = (struct conf_dependency){
		.package = DB, .location = CONF_SAME_NODE };
	conf->package[leader].priority = 1;
	conf->package[leader].failback_policy = failback;
	world_form();
}

static void assert_both_on(u16 node)
{
	world_run(3000 * MS);
	for (u16 p = DB; p <= WEB; p++) {
		assert_int_equal(w.node[node].truth[p].is, UP);
		assert_true(status(p).auto_run);
	}
}

static void node_that_is_not_ready_comes_last(void **state)
{
	for (u16 round = 0; round < 4; round++) {
		pair(round / 2, CONF_FAILBACK_MANUAL);
		verdict(2, round % 2, false);
		assert_int_equal(ask(1, PKG_OP_MOVE, "db", 0), PKG_DONE);
		assert_both_on(3);
		assert_int_equal(ask(1, PKG_OP_MOVE, "db", 1), PKG_DONE);
		service_exit(1, DB, 0);
		assert_both_on(3);
		service_exit(3, DB, 0);
		assert_both_on(2);
	}
}

static void verdict_moves_no_running_package(void **state)
{
	pair(DB, CONF_FAILBACK_AUTOMATIC);
	service_exit(1, DB, 0);
	assert_both_on(2);
	verdict(2, DB, false);
	assert_both_on(2);
}

static void node_without_records_invites_no_failback(void **state)
{
	struct pkg_node_status said;

	pair(DB, CONF_FAILBACK_AUTOMATIC);
	node_boot(3);
	pkg_node_status_fill(w.node[3].pkg, &said);
	assert_true(said.able && pkg_bit_get(said.unchecked, w.node[1].pkg->settings[DB].slot));
}

static void node_without_records_withholds_no_needless_agreement(void **state)
{
	struct pkg_node_status said;

	pair(DB, CONF_FAILBACK_MANUAL);
	node_boot(3);
	pkg_node_status_fill(w.node[3].pkg, &said);
	assert_false(pkg_bit_get(said.unchecked, w.node[1].pkg->settings[DB].slot));
}

/* db fails back and takes web along. Both have gone to node 2, and node 1 is disabled. */
static void pair_has_failed_over(void)
{
	pair(DB, CONF_FAILBACK_AUTOMATIC);
	all_expect_agreement();
	service_exit(1, DB, 0);
	assert_both_on(2);
}

static void failback_waits_for_good_verdicts(void **state)
{
	pair_has_failed_over();
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	assert_both_on(2);
	verdict(1, WEB, false);
	verdict(1, DB, true);
	compared(1, DB, 2, 60000);
	assert_both_on(2);
	verdict(1, WEB, true);
	assert_both_on(1);
}

static void failback_waits_until_the_files_agree(void **state)
{
	pair_has_failed_over();
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	verdict(1, DB, true);
	world_skip(3600000 * MS);
	assert_both_on(2);
	compared(1, DB, 2, 0);
	assert_both_on(2);
	compared(1, DB, 3, 60000);
	assert_both_on(2);
	compared(1, DB, 2, 60000);
	assert_both_on(1);
}

static void agreement_ends(void **state)
{
	enum { KEPT, EXPIRED, WITHDRAWN, OTHER_RUN };

	for (int how = KEPT; how <= OTHER_RUN; how++) {
		pair_has_failed_over();
		compared(1, DB, 2, how == EXPIRED ? 1000 : 600000);
		if (how == WITHDRAWN)
			compared(1, DB, 0, 0);
		if (how == OTHER_RUN) {
			service_exit(2, DB, 0);
			assert_both_on(3);
		}
		world_run(3000 * MS);
		assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
		assert_both_on(how == KEPT ? 1 : how == OTHER_RUN ? 3 : 2);
	}
}

/* The node on which db would run after the request. */
static u16 node_previewed(enum pkg_op op, const char *package, u16 node)
{
	const struct pkg_preview_ask request = { .op = op, .package = package, .node = node };
	struct pkg_preview_room *room = malloc(pkg_preview_size());
	static struct pkg_preview preview;
	struct pkg_status then;

	pkg_preview_copy(room, w.node[w.view.coordinator].pkg);
	pkg_preview_run(room, &request, &preview);
	pkg_preview_status(room, DB, 0, &then);
	free(room);
	assert_int_equal(preview.end.result, PKG_DONE);
	return then.node;
}

static void preview_assumes_agreement_only_where_nothing_was_compared(void **state)
{
	pair_has_failed_over();
	assert_int_equal(node_previewed(PKG_OP_ENABLE, "db", 1), 1);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	compared(1, DB, 2, 0);
	assert_int_equal(node_previewed(PKG_OP_ENABLE, "db", 1), 2);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "db", 0), PKG_DONE);
	assert_int_equal(node_previewed(PKG_OP_ENABLE, "db", 0), 1);
}

static void failover_needs_no_agreement(void **state)
{
	pair_has_failed_over();
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	compared(1, DB, 2, 0);
	service_exit(2, DB, 0);
	assert_both_on(1);
}

/* The agreement of node 2 is over before the halt is. */
static void failback_passes_over_a_better_node_with_other_files(void **state)
{
	pair_has_failed_over();
	service_exit(2, DB, 0);
	assert_both_on(3);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 2), PKG_DONE);
	assert_both_on(3);
	w.halt_ns = 2000 * MS;
	compared(2, DB, 3, 500);
	world_run(6000 * MS);
	assert_both_on(2);
	assert_int_equal(w.node[1].starts[DB], 1);
}

/* A node of release 0.5 reports nothing of its files. */
static void node_that_compares_nothing_gets_its_failback(void **state)
{
	pair(DB, CONF_FAILBACK_AUTOMATIC);
	pkg_ready_expect(w.node[2].pkg);
	pkg_ready_expect(w.node[3].pkg);
	service_exit(1, DB, 0);
	assert_both_on(2);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
	assert_both_on(1);
}

static void failed_failback_goes_back_once(void **state)
{
	for (u16 round = 0; round < 16; round++) {
		u16 leader = round % 2, failing = round / 2 % 2;

		pair(leader, CONF_FAILBACK_AUTOMATIC);
		service_exit(1, leader, 0);
		assert_both_on(2);
		w.start_outcome[failing] = (enum pkg_outcome)(PKG_NO_RESTART + round / 4);
		assert_int_equal(ask(1, PKG_OP_ENABLE, conf->package[leader].name, 1), PKG_DONE);
		assert_both_on(2);
		world_skip(2 * PKG_UNREADY_NS);
		assert_both_on(2);
		assert_true(switched_off(failing, 1));
		assert_int_equal(w.node[1].starts[failing], 2);
		assert_int_equal(w.node[2].starts[failing], 2);
	}
}

static void web_subnet(u16 node, bool met)
{
	need(node, WEB, PKG_NEED_SUBNET, met);
	world_run(300 * MS);
}

/* The result table has applied to web, and db has stayed on node 1 since its failback. */
static void assert_only_web_failed(void)
{
	world_run(3000 * MS);
	assert_int_equal(w.node[1].truth[DB].is, UP);
	assert_int_equal(w.node[1].starts[DB], 2);
	assert_int_equal(status(WEB).why, PKG_WHY_RUN_NO_RESTART);
	assert_false(status(WEB).auto_run || switched_off(WEB, 1) || switched_off(DB, 1));
}

static void late_start_is_no_part_of_the_failback(void **state)
{
	enum { AUTO_RUN, SWITCHING, SUBNET };

	for (int obstacle = AUTO_RUN; obstacle <= SUBNET; obstacle++) {
		u16 node = obstacle == AUTO_RUN ? 0 : 1;

		pair(DB, CONF_FAILBACK_AUTOMATIC);
		service_exit(1, DB, 0);
		assert_both_on(2);
		if (obstacle == SUBNET)
			web_subnet(node, false);
		else
			assert_int_equal(ask(1, PKG_OP_DISABLE, "web", node), PKG_DONE);
		assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
		world_run(3000 * MS);
		assert_int_equal(status(WEB).why, PKG_WHY_DEPENDENCY);
		w.start_outcome[WEB] = PKG_NO_RESTART;
		if (obstacle == SUBNET)
			web_subnet(node, true);
		else
			assert_int_equal(ask(1, PKG_OP_ENABLE, "web", node), PKG_DONE);
		assert_only_web_failed();
	}
}

static void only_a_package_that_ran_moves_along(void **state)
{
	for (int ran = 0; ran < 2; ran++) {
		pair(DB, CONF_FAILBACK_AUTOMATIC);
		web_subnet(2, false);
		service_exit(1, DB, 0);
		world_run(3000 * MS);
		assert_int_equal(status(WEB).state, PKG_HALTED);
		if (ran) {
			web_subnet(2, true);
			assert_both_on(2);
		}
		w.start_outcome[WEB] = PKG_NO_RESTART;
		assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 1), PKG_DONE);
		if (ran)
			assert_both_on(2);
		else
			assert_only_web_failed();
	}
}

static void largest_status_is_one_message(void **state)
{
	struct pkg_message in = { .type = PKG_MSG_STATUS, .status.incarnation = 1 }, out;
	u8 data[PKG_MESSAGE_MAX];

	memset(in.status.unfit, 0xff, PKG_SLOT_BYTES);
	memset(in.status.unready, 0xff, PKG_SLOT_BYTES);
	memset(in.status.unchecked, 0xff, PKG_SLOT_BYTES);
	assert_true(pkg_message_decode(&out, data, (u16)pkg_message_encode(&in, data)));
	assert_memory_equal(out.status.unfit, in.status.unfit, PKG_SLOT_BYTES);
	assert_true(pkg_bit_get(out.status.unready, 300));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(node_that_is_not_ready_comes_last),
		cmocka_unit_test(verdict_moves_no_running_package),
		cmocka_unit_test(node_without_records_invites_no_failback),
		cmocka_unit_test(node_without_records_withholds_no_needless_agreement),
		cmocka_unit_test(failback_waits_for_good_verdicts),
		cmocka_unit_test(failback_waits_until_the_files_agree),
		cmocka_unit_test(agreement_ends),
		cmocka_unit_test(preview_assumes_agreement_only_where_nothing_was_compared),
		cmocka_unit_test(failover_needs_no_agreement),
		cmocka_unit_test(failback_passes_over_a_better_node_with_other_files),
		cmocka_unit_test(node_that_compares_nothing_gets_its_failback),
		cmocka_unit_test(failed_failback_goes_back_once),
		cmocka_unit_test(late_start_is_no_part_of_the_failback),
		cmocka_unit_test(only_a_package_that_ran_moves_along),
		cmocka_unit_test(largest_status_is_one_message),
	};

	return cmocka_run_group_tests_name("pkg_ready", tests, NULL, NULL);
}
