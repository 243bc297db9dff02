// SPDX-License-Identifier: GPL-2.0-or-later
/* Can the cluster spare node 1?  Each situation gives a verdict for each of the four causes. */
#include <pkg/pkg_ready.h>

#include "pkg_world_recovery.h"

enum { DB = NEIGHBOUR + 1 };

/* S: spared; U: web would run nowhere; N: the neighbour would not; D: db would not; -: no member */
static void assert_verdicts(const char *expected)
{
	struct pkg *pkg = w.node[w.view.coordinator].pkg;
	const u16 web = pkg_slot_on(&pkg->settings[WEB], 1);
	char got[PKG_SPARE_OWN_DISK + 2] = "";

	for (int cause = PKG_SPARE_FAIL_FAST; cause <= PKG_SPARE_OWN_DISK; cause++) {
		u16 blocker = 0;
		enum pkg_spare verdict;

		pkg->voteless[1] = cause == PKG_SPARE_OWN_DISK;
		verdict = pkg_spare_check(pkg, (enum pkg_spare_cause)cause,
					  pkg->voteless[1] ? PKG_NOBODY : web, &blocker);
		got[cause] = verdict == PKG_SPARED ? 'S' : verdict == PKG_SPARE_USELESS ? 'U' :
			     !blocker ? '-' : "UND"[pkg->slot[blocker - 1].index];
	}
	pkg->voteless[1] = false;
	assert_string_equal(got, expected);
}

static void node_fails_checks(u16 node, u16 package)
{
	pkg_ready_set(w.node[node].pkg, package, false);
	feed(node, &(struct pkg_event){ .type = PKG_TIMER });
	pass(1);
}

static void all_packages_have_another_node(void **state)
{
	begin(2);
	form();
	assert_verdicts("SSSS");
}

static void the_package_itself_has_no_other_node(void **state)
{
	begin(2);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	assert_verdicts("SUUU");
}

static void its_dependent_goes_down_with_it_in_any_case(void **state)
{
	begin(2);
	needs(NEIGHBOUR, WEB);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	assert_verdicts("SUUU");
}

static void its_dependent_cannot_follow_it(void **state)
{
	begin(2);
	needs(NEIGHBOUR, WEB);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 2), PKG_DONE);
	assert_verdicts("SSSN");
}

static void a_neighbour_is_disabled_elsewhere(void **state)
{
	begin(2);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 2), PKG_DONE);
	assert_verdicts("NNNN");
}

static void a_neighbour_has_only_this_node(void **state)
{
	begin(2);
	conf->package[NEIGHBOUR].node_count = 1;
	form();
	assert_verdicts("SSNN");
}

static void a_neighbour_needs_a_package_with_only_this_node(void **state)
{
	begin(2);
	package_add("db")->node_count = 1;
	needs(NEIGHBOUR, DB);
	form();
	assert_verdicts("NNNN");
}

static void only_a_lower_priority_does_not_keep_the_node(void **state)
{
	static const struct {
		u16 web, neighbour;
		const char *verdicts;
	} cases[] = {
		{ 10, 20, "SSSN" }, { 10, 0, "SSSN" }, { 20, 10, "NNNN" }, { 0, 10, "NNNN" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		begin(2);
		conf->package[WEB].priority = cases[i].web;
		conf->package[NEIGHBOUR].priority = cases[i].neighbour;
		form();
		assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 2), PKG_DONE);
		assert_verdicts(cases[i].verdicts);
	}
}

static void the_priority_of_a_dependent_counts_if_it_would_run(void **state)
{
	begin(2);
	package_add("db")->priority = 10;
	conf->package[NEIGHBOUR].priority = 20;
	conf->package[WEB].priority = 30;
	needs(DB, WEB);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 2), PKG_DONE);
	assert_verdicts("SSSN");
	assert_int_equal(ask(1, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	assert_verdicts("NNNN");
}

static void capacity_set(u32 of_node_2)
{
	conf->cluster.placement.capacities.count = 1;
	conf->cluster.node[0].placement.capacity[0] = 10000;
	conf->cluster.node[1].placement.capacity[0] = of_node_2;
}

static void a_neighbour_does_not_fit_elsewhere(void **state)
{
	begin(2);
	capacity_set(1000);
	conf->package[NEIGHBOUR].placement.weight[0] = 2000;
	form();
	assert_verdicts("NNNN");
}

static void a_neighbour_would_displace_a_package_of_another_node(void **state)
{
	begin(2);
	package_add("db")->node[0].id = 2;
	conf->package[DB].node_count = 1;
	conf->package[NEIGHBOUR].priority = 1;
	capacity_set(1000);
	conf->package[NEIGHBOUR].placement.weight[0] = 1000;
	conf->package[DB].placement.weight[0] = 1000;
	form();
	assert_verdicts("SSSD");
}

static void the_other_node_fails_the_checks(void **state)
{
	for (u16 package = WEB; package <= NEIGHBOUR; package++) {
		begin(2);
		form();
		node_fails_checks(2, package);
		assert_verdicts(package == WEB ? "SSUU" : "SSNN");
	}
}

static void a_neighbour_has_auto_run_disabled(void **state)
{
	begin(2);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 0), PKG_DONE);
	assert_verdicts("SSSN");
}

static void a_neighbour_is_in_maintenance_mode(void **state)
{
	begin(2);
	form();
	feed(1, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_ENABLE, .package = "neighbour",
		.manual.maintenance = true } });
	pass(1);
	assert_verdicts("SSNN");
}

static void a_neighbour_is_detached(void **state)
{
	begin(2);
	form();
	w.node[1].pkg->slot[w.node[1].pkg->settings[NEIGHBOUR].slot].record.detached = true;
	assert_verdicts("NNNN");
}

static void a_neighbour_could_not_be_halted_or_is_halted(void **state)
{
	for (int fails = 0; fails <= 1; fails++) {
		begin(2);
		form();
		assert_int_equal(ask(1, PKG_OP_DISABLE, "neighbour", 2), PKG_DONE);
		w.halts_end[1][NEIGHBOUR] = fails ? PKG_NO_RESTART : PKG_OK;
		ask(1, PKG_OP_HALT, "neighbour", 0);
		assert_verdicts(fails ? "SSSN" : "SSSS");
	}
}

static void a_package_fails_over_to_this_node_or_is_moved_there(void **state)
{
	for (int moved = 0; moved <= 1; moved++) {
		begin(2);
		form();
		assert_int_equal(ask(1, PKG_OP_MOVE, "neighbour", 2), PKG_DONE);
		w.halt_ns = 100000 * MS;
		if (moved)
			admin(1, 5, PKG_OP_MOVE, "neighbour", 1);
		else
			service_exit(2, NEIGHBOUR, 0);
		pass(1);
		assert_verdicts(moved ? "SSSS" : "NNNN");
	}
}

static void instances_run_on_all_nodes(void **state)
{
	for (u16 package = WEB; package <= NEIGHBOUR; package++) {
		begin(2);
		conf->package[package].type = CONF_MULTI_NODE;
		form();
		assert_verdicts(package == WEB ? "SUSS" : "SSSS");
	}
}

static void the_other_member_is_in_standby(void **state)
{
	begin(2);
	conf->package_count = 1;
	form();
	assert_int_equal(ask(1, PKG_OP_STANDBY, "", 2), PKG_DONE);
	assert_verdicts("-UUU");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_packages_have_another_node),
		cmocka_unit_test(the_package_itself_has_no_other_node),
		cmocka_unit_test(its_dependent_goes_down_with_it_in_any_case),
		cmocka_unit_test(its_dependent_cannot_follow_it),
		cmocka_unit_test(a_neighbour_is_disabled_elsewhere),
		cmocka_unit_test(a_neighbour_has_only_this_node),
		cmocka_unit_test(a_neighbour_needs_a_package_with_only_this_node),
		cmocka_unit_test(only_a_lower_priority_does_not_keep_the_node),
		cmocka_unit_test(the_priority_of_a_dependent_counts_if_it_would_run),
		cmocka_unit_test(a_neighbour_does_not_fit_elsewhere),
		cmocka_unit_test(a_neighbour_would_displace_a_package_of_another_node),
		cmocka_unit_test(the_other_node_fails_the_checks),
		cmocka_unit_test(a_neighbour_has_auto_run_disabled),
		cmocka_unit_test(a_neighbour_is_in_maintenance_mode),
		cmocka_unit_test(a_neighbour_is_detached),
		cmocka_unit_test(a_neighbour_could_not_be_halted_or_is_halted),
		cmocka_unit_test(a_package_fails_over_to_this_node_or_is_moved_there),
		cmocka_unit_test(instances_run_on_all_nodes),
		cmocka_unit_test(the_other_member_is_in_standby),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
