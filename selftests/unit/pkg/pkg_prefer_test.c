// SPDX-License-Identifier: GPL-2.0-or-later
/* prefer_with and prefer_away_from. selftests/sim/naive compares them in all small clusters. */
#include "pkg_ready.h"
#include "pkg_world_setup.h"

enum { ASCS, ERS, THIRD };

static void prefer(u16 from, u16 to, bool away)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->preference[own->preference_count++] = (struct conf_preference){
		.package = to, .away = away };
}

/* SAP's pair. With @ensa1 the lock table lives only in the memory of the node of ERS. */
static void sap(u16 nodes, u32 seed, bool ensa1)
{
	world_begin(nodes, seed);
	package_add("ascs");
	package_add("ers");
	prefer(ERS, ASCS, true);
	if (ensa1)
		prefer(ASCS, ERS, false);
}

/* Where the packages really run after a while, a digit each. */
static int places(void)
{
	int digits = 0;

	world_run(2000 * MS);
	for (u16 p = 0; p < conf->package_count; p++) {
		digits *= 10;
		for (u16 n = 1; n <= w.nodes; n++)
			digits += w.node[n].alive && w.node[n].truth[p].is == UP ? n : 0;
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

static void reconfigure(void)
{
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
}

static void they_start_apart_whoever_is_first(void **state)
{
	for (u16 first = ASCS; first <= ERS; first++) {
		sap(3, 1, true);
		conf->package[first].priority = 1;
		world_form();
		assert_int_equal(places(), 12);
		assert_int_equal(halts(), 0);
	}
}

static void with_follows_at_a_start_only(void **state)
{
	world_begin(3, 1);
	package_add("web");
	package_add("db")->node[0].id = 3;
	conf->package[1].node[2].id = 1;
	prefer(0, 1, false);
	world_form();
	assert_int_equal(places(), 33);
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_DONE);
	assert_int_equal(places(), 32);
	assert_int_equal(ask(1, PKG_OP_HALT, "web", 0), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_RUN, "web", 0), PKG_DONE);
	assert_int_equal(places(), 22);
}

static void ers_outlasts_the_start(u16 node, const struct pkg_action *action)
{
	if (action->type == PKG_HALT && action->package == ERS)
		assert_int_equal(w.node[node].truth[ASCS].is, UP);
}

static void ascs_starts_beside_ers_which_then_leaves(void **state)
{
	for (u32 seed = 1; seed <= 20; seed++) {
		sap(3, seed, true);
		conf->package[ERS].node[1].id = 3;
		conf->package[ERS].node[2].id = 2;
		conf->package[ERS].priority = seed % 2;
		w.watch = ers_outlasts_the_start;
		world_form();
		assert_int_equal(places(), 13);
		service_exit(1, ASCS, 0);
		assert_int_equal(places(), 31);
		assert_int_equal(halts(), 2);
		assert_int_equal(status(ERS).why, PKG_WHY_PREFERENCE);
		assert_int_equal(status(ERS).fact.by, ASCS + 1);
		assert_int_equal(w.node[3].halt_reason[ERS], PKG_HALT_AUTOMATIC);
	}
}

static void ers_leaves_when_the_files_agree(void **state)
{
	sap(3, 1, true);
	world_form();
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_ready_expect(w.node[n].pkg);
	assert_int_equal(places(), 12);
	service_exit(1, ASCS, 0);
	assert_int_equal(places(), 22);
	pkg_ready_agree(w.node[3].pkg, ERS, 2, 60000 * MS);
	assert_int_equal(places(), 23);
}

static void both_run_on_the_last_node(void **state)
{
	sap(2, 1, true);
	world_form();
	assert_int_equal(places(), 12);
	node_die(1);
	world_notice();
	world_skip(10000 * MS);
	assert_int_equal(places(), 22);
	assert_int_equal(halts(), 0);
	node_boot(1);
	world_view(1 << 1 | 1 << 2);
	assert_int_equal(places(), 21);
}

static void it_stays_where_a_move_would_cost_more(void **state)
{
	for (int reason = 0; reason < 4; reason++) {
		struct conf_package_placement *third;

		world_begin(2, 1);
		package_add("ascs");
		package_add("ers")->priority = 1;
		third = &package_add("third")->placement;
		if (reason == 0)
			third->dependency[third->dependency_count++].package = ERS;
		if (reason == 1) {
			conf->package[THIRD].node[0].id = 2;
			conf->package[THIRD].node_count = 1;
			prefer(THIRD, ERS, true);
		}
		world_form();
		if (reason >= 2)
			assert_int_equal(ask(1, PKG_OP_DISABLE, "ers", reason == 2 ? 2 : 0),
					 PKG_DONE);
		prefer(ERS, ASCS, true);
		reconfigure();
		assert_int_equal(places(), reason == 1 ? 112 : 111);
		assert_int_equal(halts(), 0);
	}
}

static void a_cycle_comes_to_rest(void **state)
{
	world_begin(2, 1);
	package_add("a");
	package_add("b");
	package_add("c");
	world_form();
	for (u16 p = 0; p < 3; p++)
		prefer(p, (u16)((p + 1) % 3), true);
	reconfigure();
	assert_int_equal(places(), 112);
	world_skip(60000 * MS);
	assert_int_equal(halts(), 1);
}

static void a_move_that_would_be_undone_is_refused(void **state)
{
	sap(3, 1, true);
	world_form();
	assert_int_equal(ask(3, PKG_OP_MOVE, "ers", 1), PKG_E_FAILBACK);
	assert_int_equal(w.result_node, 2);
	assert_int_equal(halts(), 0);
	assert_int_equal(ask(3, PKG_OP_MOVE, "ers", 0), PKG_DONE);
	assert_int_equal(places(), 13);
	assert_int_equal(ask(3, PKG_OP_MOVE, "ascs", 0), PKG_DONE);
	assert_int_equal(places(), 31);
	assert_int_equal(ask(3, PKG_OP_DISABLE, "ers", 0), PKG_DONE);
	assert_int_equal(ask(3, PKG_OP_MOVE, "ers", 3), PKG_DONE);
	assert_int_equal(places(), 33);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(they_start_apart_whoever_is_first),
		cmocka_unit_test(with_follows_at_a_start_only),
		cmocka_unit_test(ascs_starts_beside_ers_which_then_leaves),
		cmocka_unit_test(ers_leaves_when_the_files_agree),
		cmocka_unit_test(both_run_on_the_last_node),
		cmocka_unit_test(it_stays_where_a_move_would_cost_more),
		cmocka_unit_test(a_cycle_comes_to_rest),
		cmocka_unit_test(a_move_that_would_be_undone_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
