// SPDX-License-Identifier: GPL-2.0-or-later
/* What the shell learns from the saved records, and when it has to save them (pkg_kept.h). */
#include <pkg/pkg_kept.h>

#include "pkg_story.h"

static struct pkg_kept kept;

static void save(void)
{
	wait_ms(20);
	assert_true(pkg_kept_save(w.node[1].pkg, 1, &kept));
}

/* Has the count of changes grown since the last call?  The digest must agree. */
static bool has_changed(void)
{
	static u64 changes, digest;
	u64 before = changes, digest_before = digest;

	save();
	changes = pkg_kept_changes(w.node[1].pkg);
	digest = pkg_kept_digest(&kept);
	assert_true(!digest_before || changes != before || digest == digest_before);
	return changes != before;
}

static void the_file_is_due_after_each_order_and_after_nothing_else(void **state)
{
	u64 digest;

	story_form(3, "ab");
	story_age();
	has_changed();
	service_exit(1, A, 0);
	assert_places("2 1");
	assert_command(DONE, 1, MOVE, .package = "a", .node = 3);
	assert_false(has_changed());
	digest = pkg_kept_digest(&kept);
	assert_command(DONE, 1, DISABLE, .package = "b", .node = 2);
	assert_true(has_changed());
	assert_true(pkg_kept_digest(&kept) != digest);
	assert_command(DONE, 1, HALT, .package = "b");
	assert_true(has_changed());
	conf->package_count = 1;
	story_configure();
	assert_true(has_changed());
	assert_true(pkg_kept_digest(&kept) == digest);
	assert_command(DONE, 1, ENABLE, .package = "a", .manual.maintenance = true);
	assert_true(has_changed());
	assert_command(DONE, 1, DISABLE, .package = "a", .manual.maintenance = true);
	assert_true(has_changed());
}

static void the_records_of_detached_packages_name_their_node_and_run(void **state)
{
	static struct pkg_saved saved[PKG_SLOTS];
	char name[CONF_NAME_MAX + 1];

	story_begin(2, "ab");
	nodes_set(B, "2");
	world_form();
	assert_command(DONE, 1, HALT, .package = "a");
	detach_node(2);
	assert_true(status(B).was_detached);
	save();
	assert_int_equal(pkg_kept_detached(&kept, saved), 1);
	assert_int_equal(pkg_saved_owner(saved, name), 2);
	assert_string_equal(name, "b");
	assert_true(pkg_saved_has(saved, 1, "b", 2, 1));
	assert_false(pkg_saved_has(saved, 1, "a", 2, 1));
	assert_false(pkg_saved_has(saved, 1, "b", 1, 1));
	assert_false(pkg_saved_has(saved, 1, "b", 2, 2));
	assert_int_equal(pkg_saved_owner(saved + 1, name), 0);

	pkg_detach_pin(w.node[2].pkg, true);
	pkg_detach_set(w.node[2].pkg, PKG_DETACH_NO);
	wake(2);
	wait_ms(100);
	assert_int_equal(status(B).status, PKG_STATUS_DETACHED);
}

/* Every node starts anew with what node 1 has saved. */
static void form_again(void)
{
	save();
	w.log_count = w.open_count = 0;
	for (u16 n = 1; n <= w.nodes; n++) {
		node_boot(n);
		pkg_kept_recall(w.node[n].pkg, &kept);
	}
	world_view((2U << w.nodes) - 2);
}

static void a_new_cluster_recalls_all_records_with_their_reasons(void **state)
{
	story_form(2, "abC");
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, DISABLE, .package = "b", .node = 1);
	assert_command(DONE, 1, DISABLE, .package = "c", .node = 1);
	form_again();
	for (int ms = 0; pkg_kept_recalling(w.node[2].pkg); ms++) {
		assert_true(ms < 500);
		wait_ms(1);
	}
	for (u16 n = 1; n <= 2; n++) {
		struct pkg_status one;

		pkg_status_on(w.node[2].pkg, C, n, &one);
		assert_int_not_equal(one.status, PKG_STATUS_UNKNOWN);
	}
	assert_places("- 2 2");
	assert_int_equal(status(A).why, PKG_WHY_ADMIN);
	assert_int_equal(status(B).why, PKG_WHY_CLUSTER_START);
}

static void cmhaltcl_forgets_failures_and_no_order(void **state)
{
	story_form(3, "abcD");
	story_age();
	service_exit(1, B, 0);
	assert_places("1 2 1 123");
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, DISABLE, .package = "b", .node = 2);
	assert_command(DONE, 1, ENABLE, .package = "c", .manual.maintenance = true);
	assert_command(DONE, 1, HALT, .package = "d", .node = 2);
	assert_command(DONE, 1, STANDBY, .node = 3);
	assert_command(DONE, 1, HALT_CLUSTER, .force = true);
	form_again();
	assert_places("- 1 - 1");
	assert_true(switched_off(B, 2));
	assert_true(pkg_kept_maintained(&kept, "c"));
	assert_false(pkg_kept_maintained(&kept, "a"));
	assert_command(DONE, 1, RUN, .package = "a");
	assert_command(DONE, 1, RUN, .package = "d", .node = 2);
	assert_command(DONE, 1, HALT_CLUSTER, .force = true);
	form_again();
	assert_places("1 1 - 12");
}

static bool auto_run_after_halt_and_run(const char *name)
{
	assert_command(DONE, 1, HALT, .package = { *name });
	assert_command(DONE, 1, RUN, .package = { *name });
	return status(*name - 'a').auto_run;
}

static void cmrunpkg_undoes_cmhaltpkg_and_nothing_else(void **state)
{
	for (int multi = 0; multi < 2; multi++) {
		story_begin(2, multi ? "AB" : "ab");
		conf->package[B].auto_run = false;
		world_form();
		assert_true(auto_run_after_halt_and_run("a"));
		assert_command(DONE, 1, DISABLE, .package = "a");
		assert_false(auto_run_after_halt_and_run("a"));
		assert_command(DONE, 1, RUN, .package = "b");
		assert_false(auto_run_after_halt_and_run("b"));
		assert_command(DONE, 1, ENABLE, .package = "b");
		assert_true(auto_run_after_halt_and_run("b"));
		form_again();
		assert_places("- -");
	}
}

static void a_start_that_fails_undoes_no_halt(void **state)
{
	story_form(2, "a");
	assert_command(DONE, 1, HALT, .package = "a");
	w.start_outcome[A] = PKG_RESTART;
	assert_command(E_RUN_FAILED, 1, RUN, .package = "a", .node = 1);
	assert_places("-");
	assert_command(DONE, 1, RUN, .package = "a", .node = 2);
	assert_true(status(A).auto_run);
}

static void the_last_instance_undoes_the_halt_of_all(void **state)
{
	story_form(2, "A");
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, RUN, .package = "a", .node = 1);
	assert_places("1");
	assert_command(DONE, 1, RUN, .package = "a", .node = 2);
	assert_true(status(A).auto_run);
}

static void a_cluster_without_packages_keeps_its_standby(void **state)
{
	for (int standby = 0; standby < 2; standby++) {
		story_form(2, "");
		if (standby)
			assert_command(DONE, 1, STANDBY, .node = 2);
		form_again();
		assert_true(pkg_kept_recalling(w.node[2].pkg));
		wait_ms(200);
		assert_false(pkg_kept_recalling(w.node[2].pkg));
		assert_int_equal(pkg_in_standby(w.node[2].pkg, 2), standby);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_file_is_due_after_each_order_and_after_nothing_else),
		cmocka_unit_test(cmhaltcl_forgets_failures_and_no_order),
		cmocka_unit_test(cmrunpkg_undoes_cmhaltpkg_and_nothing_else),
		cmocka_unit_test(a_start_that_fails_undoes_no_halt),
		cmocka_unit_test(the_last_instance_undoes_the_halt_of_all),
		cmocka_unit_test(the_records_of_detached_packages_name_their_node_and_run),
		cmocka_unit_test(a_new_cluster_recalls_all_records_with_their_reasons),
		cmocka_unit_test(a_cluster_without_packages_keeps_its_standby),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
