// SPDX-License-Identifier: GPL-2.0-or-later
/* A package that has never run with its definition resets no node. */
#include <pkg/pkg_amend.h>
#include <pkg/pkg_kept.h>

#include "pkg_world_recovery.h"

#define CLUSTER		0x1234
#define KILLED		9
#define KILLED_IN_SHELL	(137 << 8)
#define NOT_FOUND	(127 << 8)

static void start_leaves_remains(u16 node, const struct pkg_action *action)
{
	w.start_dirty[WEB] = w.starts_end[node][WEB] != PKG_OK;
}

static void starts_end(enum pkg_outcome outcome)
{
	w.watch = start_leaves_remains;
	for (u16 node = 1; node <= w.nodes; node++)
		w.starts_end[node][WEB] = outcome;
}

static void start_and_stop_break(void)
{
	starts_end(PKG_NO_RESTART);
	for (u16 node = 1; node <= w.nodes; node++)
		w.halts_end[node][WEB] = PKG_NO_RESTART;
	w.sight = PKG_SIGHT_NOTHING;
	w.sight_is_true = true;
}

/* Each number stands for another definition. */
static void define(u64 number)
{
	conf->package[WEB].halt_script_timeout_ns = number;
	for (u16 node = 1; node <= w.nodes; node++)
		pkg_configure(w.node[node].pkg, conf);
}

static void begin_with_typo(void)
{
	begin(3);
	start_and_stop_break();
	form();
	assert_waits(1, PKG_RECOVERY_UNTRIED);
}

static void a_new_package_waits_and_its_stop_is_repeated(void **state)
{
	begin_with_typo();
	pass(100);
	assert_waits(1, PKG_RECOVERY_UNTRIED);
	assert_true(status(WEB).untried && status(WEB).auto_run && !status(WEB).reset_pending);
	assert_int_equal(w.node[1].halts[NEIGHBOUR], 0);
	starts_end(PKG_OK);
	w.halts_end[1][WEB] = PKG_OK;
	pass(60);
	assert_runs(WEB, 2);
	assert_false(status(WEB).untried);
}

static void a_corrected_definition_starts_it_at_once_on_its_first_node(void **state)
{
	begin_with_typo();
	starts_end(PKG_OK);
	define(1);
	pass(1);
	assert_runs(WEB, 1);
}

static void remains_keep_it_in_spite_of_the_correction(void **state)
{
	static const enum pkg_sight sights[] = {
		PKG_SIGHT_UNKNOWN, PKG_SIGHT_REMAINS, PKG_SIGHT_STORAGE, PKG_SIGHT_LASTING,
	};

	for (size_t i = 0; i < sizeof(sights) / sizeof(sights[0]); i++) {
		begin_with_typo();
		starts_end(PKG_OK);
		w.sight = sights[i];
		define(1);
		pass(5);
		assert_waits(1, PKG_RECOVERY_UNTRIED);
		assert_int_equal(w.node[1].halts[WEB], 2);
		w.sight = PKG_SIGHT_NOTHING;
		pass(10);
		assert_runs(WEB, 1);
	}
}

static void a_change_does_not_release_a_package_that_has_run(void **state)
{
	begin(2);
	w.view.arbiter = false;
	form();
	w.sight = PKG_SIGHT_NOTHING;
	crash_with_broken_stop(1);
	define(1);
	pass(40);
	assert_waits(1, PKG_RECOVERY_QUORUM);
}

static void an_edit_that_is_not_in_effect_does_not_stop_the_recovery(void **state)
{
	begin(3);
	form();
	define(1);
	crash_with_broken_stop(1);
	assert_true(w.node[1].toc);
}

static void a_failover_onto_an_edit_with_a_typo_resets_nothing(void **state)
{
	begin(3);
	form();
	define(1);
	start_and_stop_break();
	w.halts_end[1][WEB] = PKG_OK;
	service_exit(1, WEB, 0);
	pass(20);
	assert_waits(2, PKG_RECOVERY_UNTRIED);
	starts_end(PKG_OK);
	define(0);
	pass(1);
	assert_runs(WEB, 1);
}

static void an_amendment_tries_the_new_definition(void **state)
{
	begin(3);
	w.leader = 3;
	form();
	define(1);
	assert_true(pkg_amend_end(w.node[1].pkg, WEB, PKG_AMENDED_DONE));
	pass(3);
	w.start_outcome[WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	service_exit(1, WEB, 0);
	pass(14);
	assert_true(w.node[2].toc);
}

static void a_service_that_gives_up_at_once_is_no_run_but_a_killed_one_is(void **state)
{
	static const s32 statuses[] = { NOT_FOUND, 0, KILLED, KILLED_IN_SHELL };

	for (size_t i = 0; i < 8; i++) {
		begin(3);
		conf->package[WEB].service[0].fail_fast = i / 4;
		world_form();
		w.exit_status = statuses[i % 4];
		crash_with_broken_stop(1);
		assert_int_equal(w.node[1].toc, i % 4 >= 2);
	}
}

static void a_command_without_a_probe_may_report_its_error_later(void **state)
{
	static const struct {
		u32 after_s;
		s32 status;
		bool resets;
	} cases[] = {
		{ 5, 1 << 8, false }, { 50, NOT_FOUND, false }, { 65, 1 << 8, true },
		{ 5, 0, true }, { 5, KILLED, true }, { 5, 11, true }, { 5, 143 << 8, true },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		begin(3);
		conf->package[WEB].service[0].cmd = 1;
		conf->pool_used = 2;
		world_form();
		pass(cases[i].after_s);
		w.exit_status = cases[i].status;
		crash_with_broken_stop(1);
		assert_int_equal(w.node[1].toc, cases[i].resets);
	}
}

static void fail_fast_without_automatic_recovery_keeps_its_rules(void **state)
{
	begin(3);
	conf->package[WEB].recovery_policy = CONF_RECOVERY_MANUAL;
	conf->package[WEB].node_fail_fast = true;
	w.start_outcome[WEB] = PKG_RESTART;
	form();
	assert_true(w.node[1].toc);
}

static void it_can_be_discarded_once_nothing_is_left(void **state)
{
	struct pkg_event discard = { .type = PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_HALT, .package = "web", .manual.discard = true } };

	begin_with_typo();
	w.sight = PKG_SIGHT_REMAINS;
	feed(2, &discard);
	pass(1);
	assert_int_equal(w.result, PKG_E_HALT_FAILED);
	assert_true(status(WEB).auto_run);
	w.sight = PKG_SIGHT_NOTHING;
	discard.admin.id++;
	feed(2, &discard);
	pass(30);
	assert_int_equal(w.result, PKG_DONE);
	assert_int_equal(status(WEB).state, PKG_HALTED);
	assert_int_equal(status(WEB).run, 1);
}

static void a_package_that_has_run_is_not_discarded(void **state)
{
	begin(3);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_HALT, "web", 0), PKG_E_HALT_FAILED);
	feed(2, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_HALT, .package = "web", .manual.discard = true } });
	pass(2);
	assert_int_equal(w.result, PKG_E_HALT_FAILED);
}

static void a_new_cluster_knows_which_definitions_have_run(void **state)
{
	static struct pkg_kept saved, loaded;

	for (u64 definition = 0; definition <= 1; definition++) {
		size_t size;

		begin(3);
		form();
		pkg_told(w.node[2].pkg, w.node[2].applied);
		size = pkg_kept_save(w.node[2].pkg, CLUSTER, &saved);
		assert_true(pkg_kept_load(&loaded, CLUSTER, &saved.file, size));
		begin(3);
		conf->package[WEB].halt_script_timeout_ns = definition;
		w.start_outcome[WEB] = w.halts_end[1][WEB] = PKG_NO_RESTART;
		w.start_dirty[WEB] = true;
		for (u16 node = 1; node <= 3; node++) {
			node_boot(node);
			pkg_kept_recall(w.node[node].pkg, &loaded);
		}
		world_view(0xe);
		pass(15);
		assert_int_equal(w.node[1].toc, !definition);
	}
}

static void a_package_that_an_earlier_release_has_started_has_run(void **state)
{
	begin(3);
	w.record_cut = 239;
	form();
	w.record_cut = 0;
	w.start_outcome[WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	service_exit(1, WEB, 0);
	pass(14);
	assert_true(w.node[2].toc);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_package_waits_and_its_stop_is_repeated),
		cmocka_unit_test(a_corrected_definition_starts_it_at_once_on_its_first_node),
		cmocka_unit_test(remains_keep_it_in_spite_of_the_correction),
		cmocka_unit_test(a_change_does_not_release_a_package_that_has_run),
		cmocka_unit_test(an_edit_that_is_not_in_effect_does_not_stop_the_recovery),
		cmocka_unit_test(a_failover_onto_an_edit_with_a_typo_resets_nothing),
		cmocka_unit_test(an_amendment_tries_the_new_definition),
		cmocka_unit_test(a_service_that_gives_up_at_once_is_no_run_but_a_killed_one_is),
		cmocka_unit_test(a_command_without_a_probe_may_report_its_error_later),
		cmocka_unit_test(fail_fast_without_automatic_recovery_keeps_its_rules),
		cmocka_unit_test(it_can_be_discarded_once_nothing_is_left),
		cmocka_unit_test(a_package_that_has_run_is_not_discarded),
		cmocka_unit_test(a_new_cluster_knows_which_definitions_have_run),
		cmocka_unit_test(a_package_that_an_earlier_release_has_started_has_run),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
