// SPDX-License-Identifier: GPL-2.0-or-later
/* Where a primary goes. */
#include "pkg_world_setup.h"

#include <attr/attr_private.h>
#include <conf/base/conf_tag.h>
#include <pkg/pkg_run.h>
#include <pkg/pkg_yield.h>
#include <pkg/place/pkg_after.h>

enum { DB, PRIMARY };

static struct attr table;

static void tell(void)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		if (!w.node[n].member)
			continue;
		pkg_attributes_take(w.node[n].pkg, &table);
		feed(n, &(struct pkg_event){ .type = PKG_TIMER });
	}
}

static void put(u16 slot, u16 node, bool durable, const char *name, const char *value)
{
	table.slot[slot].entry = (struct attr_entry){ .node = node, .durable = durable };
	attr_entry_fill(&table.slot[slot].entry, "db", name, value);
}

static void role(u16 node, const char *value)
{
	put(node, node, false, CONF_ATTR_ROLE, value);
	tell();
	world_run(300 * MS);
}

static void scores(const char *one, const char *two, const char *three)
{
	const char *const values[] = { one, two, three };

	for (u16 n = 1; n <= 3; n++)
		put(10 + n, n, true, "master-db.a", values[n - 1]);
	tell();
	world_run(300 * MS);
}

static void replicas_configure(enum conf_failback_policy failback)
{
	struct conf_package *db, *primary;

	world_begin(3, 5);
	db = package_add("db");
	primary = package_add("primary");
	memcpy(conf->pool + 1, "db", 3);
	conf->pool_used = 4;
	conf->item[0] = (struct conf_item){ .tag = CONF_TAG_OCF_PROMOTABLE, .service = 1 };
	conf->item[1] = (struct conf_item){ .tag = CONF_TAG_PRIMARY_OF, .value = 1 };
	db->type = CONF_MULTI_NODE;
	db->service[0].restart = db->service[1].restart = 5;
	db->item_count = primary->item_first = primary->item_count = 1;
	primary->placement.dependency_count = 1;
	primary->failback_policy = failback;
}

/* The replicas run, and have no scores yet. */
static void replicas_start(void)
{
	memset(&table, 0, sizeof(table));
	table.open = true;
	world_form();
	tell();
	for (u16 n = 1; n <= 3; n++)
		role(n, "replica 1");
}

static void begin(enum conf_failback_policy failback)
{
	replicas_configure(failback);
	replicas_start();
}

static void score_decides_for_a_package_that_takes_it_along(void **state)
{
	struct conf_package *app;

	replicas_configure(CONF_FAILBACK_MANUAL);
	app = package_add("app");
	app->priority = 1;
	app->node_count = 2;
	app->placement.dependency_count = 1;
	app->placement.dependency[0].package = PRIMARY;
	replicas_start();
	scores("1", "5", "9");
	assert_int_equal(status(PRIMARY).node, 2);
}

static void a_follower_awaits_the_election_but_not_for_ever(void **state)
{
	enum { APP = PRIMARY + 1 };

	for (int elected = 0; elected < 2; elected++) {
		struct conf_package_placement *app;

		replicas_configure(CONF_FAILBACK_MANUAL);
		app = &package_add("app")->placement;
		app->after[app->after_count++].package = PRIMARY;
		replicas_start();
		assert_int_equal(status(APP).waits.result, PKG_E_AFTER);
		if (elected)
			scores("1", "5", "9");
		else
			world_skip(PKG_AFTER_UNDECIDED_NS + 10000 * MS);
		world_run(300 * MS);
		assert_int_equal(status(PRIMARY).node, elected ? 3 : 0);
		assert_int_equal(status(APP).state, PKG_RUNNING);
	}
}

static void highest_score_wins_and_a_negative_one_never(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	scores("-1", "", "-INFINITY");
	assert_int_equal(status(PRIMARY).waits.result, PKG_E_SCORE);
	assert_int_equal(ask(1, PKG_OP_RUN, "primary", 1), PKG_E_SCORE);
	scores("0", "5", "INFINITY");
	assert_int_equal(status(PRIMARY).node, 3);
	scores("0", "5", "1");
	assert_int_equal(status(PRIMARY).node, 3);
	assert_int_equal(ask(1, PKG_OP_MOVE, "primary", 0), PKG_DONE);
	assert_int_equal(status(PRIMARY).node, 2);
}

static void what_a_replica_lacks_decides_only_between_equal_scores(void **state)
{
	begin(CONF_FAILBACK_AUTOMATIC);
	put(21, 1, false, "tocsin-lacks", "a b");
	put(22, 2, false, "tocsin-lacks", "locale");
	scores("5", "5", "5");
	assert_int_equal(status(PRIMARY).node, 3);
	scores("5", "5", "4");
	assert_int_equal(status(PRIMARY).node, 2);
	scores("5", "5", "5");
	assert_int_equal(status(PRIMARY).node, 2);
}

static void transient_score_hides_the_durable_one(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	put(0, 1, false, "master-db.a", "-1");
	put(20, 2, false, "master-other", "900");
	scores("100", "1", "2");
	assert_int_equal(status(PRIMARY).node, 3);
}

static void automatic_failback_follows_a_higher_score_but_no_tie(void **state)
{
	begin(CONF_FAILBACK_AUTOMATIC);
	scores("1", "2", "1");
	scores("2", "2", "2");
	assert_int_equal(status(PRIMARY).node, 2);
	assert_int_equal(ask(1, PKG_OP_MOVE, "primary", 1), PKG_DONE);
	scores("2", "2", "3");
	assert_int_equal(status(PRIMARY).node, 3);
	assert_int_equal(ask(1, PKG_OP_MOVE, "primary", 1), PKG_E_FAILBACK);
}

static void replica_that_was_not_demoted_holds_the_others_back(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	role(2, "changing 1");
	role(3, "primary 9");		/* of another run */
	scores("5", "-1", "1");
	assert_int_equal(status(PRIMARY).node, 0);
	assert_int_equal(ask(1, PKG_OP_RUN, "primary", 1), PKG_E_PROMOTED);
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 2), PKG_DONE);
	world_run(300 * MS);
	assert_int_equal(status(PRIMARY).node, 1);
}

static void nothing_starts_while_the_table_is_closed(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 2), PKG_DONE);
	table.open = false;
	scores("1", "1", "1");
	assert_int_equal(status(PRIMARY).waits.result, PKG_E_ATTRIBUTES);
	assert_int_equal(ask(1, PKG_OP_RUN, "db", 2), PKG_E_ATTRIBUTES);
}

static void only_the_promotable_service_takes_the_primary_down(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	scores("2", "1", "1");
	service_exit(1, DB, 1);
	world_run(300 * MS);
	assert_int_equal(w.node[1].halts[PRIMARY], 0);
	service_exit(1, DB, 0);
	role(1, "");
	assert_int_equal(w.node[1].halts[PRIMARY], 1);
	assert_int_equal(w.node[1].restarts[DB], 2);
	assert_int_equal(status(PRIMARY).node, 2);
	assert_false(switched_off(PRIMARY, 1));
}

static u32 promotions_beside_a_start;

static void watch(u16 node, const struct pkg_action *action)
{
	if (action->type == PKG_START && action->package == PRIMARY)
		for (u16 n = 1; n <= 3; n++)
			promotions_beside_a_start += w.node[n].truth[DB].is != UP;
}

static void promotion_waits_for_replicas_that_start(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	w.watch = watch;
	w.delay_ns = 30 * MS;
	for (u32 run = 2; run < 10; run++) {
		char value[20];

		scores("", "", "");
		assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
		snprintf(value, sizeof(value), "replica %u", run);
		for (u16 n = 1; n <= 3; n++)
			role(n, value);
		scores("1", "1", "1");
		assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 0), PKG_DONE);
		world_run(1000 * MS);
		assert_int_equal(status(PRIMARY).state, PKG_RUNNING);
	}
	assert_int_equal(promotions_beside_a_start, 0);
}

/* Node 1 is the coordinator, and knows more than node 2. */
static void strand(u16 owner)
{
	begin(CONF_FAILBACK_MANUAL);
	scores(owner == 1 ? "9" : "-1", owner == 2 ? "9" : "-1", "-1");
	need(owner, PRIMARY, PKG_NEED_RESOURCE, false);
	world_run(5000 * MS);
	assert_int_equal(status(PRIMARY).node, owner);
	assert_int_equal(w.node[owner].halts[PRIMARY], 0);
}

static void lost_resource_moves_it_only_when_there_is_a_target(void **state)
{
	for (u16 owner = 1; owner <= 2; owner++) {
		strand(owner);
		need(3, PRIMARY, PKG_NEED_RESOURCE, false);
		world_run(300 * MS);
		scores(owner == 1 ? "9" : "-1", owner == 2 ? "9" : "-1", "1");
		world_run(5000 * MS);
		assert_int_equal(w.node[owner].halts[PRIMARY], 0);
		need(3, PRIMARY, PKG_NEED_RESOURCE, true);
		world_run(3000 * MS);
		assert_int_equal(status(PRIMARY).node, 3);
		assert_false(switched_off(PRIMARY, owner));
	}
}

static void resource_that_returns_moves_nothing(void **state)
{
	strand(2);
	need(2, PRIMARY, PKG_NEED_RESOURCE, true);
	scores("1", "9", "1");
	world_run(5000 * MS);
	assert_int_equal(w.node[2].halts[PRIMARY], 0);
	need(2, PRIMARY, PKG_NEED_RESOURCE, false);
	world_run(300 * MS);
	assert_int_equal(status(PRIMARY).node, 1);
}

static void resource_that_no_member_has_halts_it(void **state)
{
	for (u16 owner = 1; owner <= 2; owner++) {
		strand(owner);
		for (u16 n = 1; n <= 3; n++)
			need(n, PRIMARY, PKG_NEED_RESOURCE, false);
		world_run(3000 * MS);
		assert_int_equal(status(PRIMARY).state, PKG_HALTED);
	}
}

static void target_has_a_score_and_a_replica(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	scores("-1", "9", "1");
	assert_false(pkg_yield_may_promote(w.node[2].pkg, PRIMARY, 1));
	assert_true(pkg_yield_may_promote(w.node[2].pkg, PRIMARY, 3));
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 3), PKG_DONE);
	assert_false(pkg_yield_may_promote(w.node[2].pkg, PRIMARY, 3));
}

static void its_node_alone_updates_neither_primary_nor_replicas(void **state)
{
	begin(CONF_FAILBACK_MANUAL);
	scores("9", "5", "1");
	for (u16 package = DB; package <= PRIMARY; package++) {
		struct pkg_status up = status_at(1, package);

		assert_int_equal(up.status, PKG_STATUS_UP);
		assert_int_equal(up.node, 1);
		assert_false(pkg_run_observe(w.node[1].pkg, package, &up));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(score_decides_for_a_package_that_takes_it_along),
		cmocka_unit_test(a_follower_awaits_the_election_but_not_for_ever),
		cmocka_unit_test(highest_score_wins_and_a_negative_one_never),
		cmocka_unit_test(what_a_replica_lacks_decides_only_between_equal_scores),
		cmocka_unit_test(transient_score_hides_the_durable_one),
		cmocka_unit_test(automatic_failback_follows_a_higher_score_but_no_tie),
		cmocka_unit_test(replica_that_was_not_demoted_holds_the_others_back),
		cmocka_unit_test(nothing_starts_while_the_table_is_closed),
		cmocka_unit_test(only_the_promotable_service_takes_the_primary_down),
		cmocka_unit_test(promotion_waits_for_replicas_that_start),
		cmocka_unit_test(lost_resource_moves_it_only_when_there_is_a_target),
		cmocka_unit_test(resource_that_returns_moves_nothing),
		cmocka_unit_test(resource_that_no_member_has_halts_it),
		cmocka_unit_test(target_has_a_score_and_a_replica),
		cmocka_unit_test(its_node_alone_updates_neither_primary_nor_replicas),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
