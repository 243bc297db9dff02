// SPDX-License-Identifier: GPL-2.0-or-later
/* Which differences between two nodes count, and in which direction cmsync is advised. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>
#include <base/base_json.h>
#include <status/status_drift.h>

#define UNIT	"/etc/systemd/system/web.service"
#define SITE	"/etc/web/site"

static json_t *own, *model, *drift;

static json_t *findings_of(const json_t *report)
{
	return json_object_get(json_object_get(report, "packages"), "web");
}

/* Return: the details of the file. */
static json_t *file_add(json_t *report, const char *path, const char *digest, int mtime, int ctime)
{
	json_t *details = json_pack("{s:i, s:i, s:b}", "mtime_ms", mtime, "ctime_ms", ctime,
				    "optional", !strcmp(path, UNIT));

	json_object_set_new(json_object_get(findings_of(report), "scripts"), path,
			    json_string(digest));
	json_object_set_new(json_object_get(findings_of(report), "details"), path, details);
	return details;
}

static json_t *compare(void)
{
	json_decref(drift);
	drift = status_drift_find("web", &(struct status_drift_node){ "n2", own },
				  &(struct status_drift_node){ "n1", model });
	return drift;
}

static int begin(void **state)
{
	own = json_pack("{s:{s:{s:{}, s:{}}}}", "packages", "web", "scripts", "details");
	model = json_deep_copy(own);
	return 0;
}

static int end(void **state)
{
	json_decref(own);
	json_decref(model);
	json_decref(drift);
	drift = NULL;
	return 0;
}

static void only_the_content_counts(void **state)
{
	file_add(own, "/opt/a", "same", 1, 1);
	file_add(model, "/opt/a", "same", 2, 2);
	file_add(model, "/opt/missing", "is an error of its own", 2, 2);
	assert_null(compare());
}

static void newer_file_of_the_owner_is_copied(void **state)
{
	file_add(own, "/opt/a b", "old", 1, 1);
	json_object_set_new(file_add(model, "/opt/a b", "new", 2, 2), "target", json_string("/c"));
	assert_string_equal(base_json_text(compare(), "command"),
			    "cmexec n1 cmsync -p web -n n2 '/opt/a b' /c");
}

static void no_direction_is_guessed(void **state)
{
	static const int times[][2] = { { 3, 3 }, { 1, 3 }, { 3, 1 }, { 2, 2 } };

	file_add(model, "/opt/a", "one", 2, 2);
	for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++) {
		file_add(own, "/opt/a", "other", times[i][0], times[i][1]);
		assert_string_equal(base_json_text(compare(), "remedy"), "Run tocsin copy web "
				    "/opt/a on the node that has the right version.");
		assert_string_equal(base_json_text(drift, "command"), "");
	}
}

static void newer_file_of_the_standby_is_not_overwritten(void **state)
{
	file_add(own, "/opt/a", "new", 3, 3);
	file_add(model, "/opt/a", "old", 2, 2);
	file_add(own, "/opt/b", "old", 1, 1);
	file_add(model, "/opt/b", "new", 2, 2);
	assert_string_equal(base_json_text(compare(), "command"), "cmexec n1 cmsync -n n2 /opt/b");
	assert_string_equal(base_json_text(drift, "why"),
			    "/opt/b differs from the file on n1 (and 1 more)");
}

static void unit_on_one_node_differs(void **state)
{
	file_add(model, UNIT, "unit", 1, 1);
	assert_string_equal(base_json_text(compare(), "why"), UNIT " is missing, and n1 has it");
	json_object_clear(json_object_get(findings_of(model), "scripts"));
	file_add(own, UNIT, "unit", 1, 1);
	assert_string_equal(base_json_text(compare(), "why"), UNIT " does not exist on n1");
	assert_string_equal(base_json_text(drift, "command"), "");
}

static void number_of_an_account_differs(void **state)
{
	json_object_set_new(findings_of(own), "accounts", json_pack("{s:i}", "user web", 7));
	json_object_set_new(findings_of(model), "accounts", json_pack("{s:i}", "user web", 8));
	assert_non_null(strstr(base_json_text(compare(), "why"), "user web"));
}

/* Gives @trees the tree /etc/web with one file, or with none if @digest is NULL. Return: it. */
static json_t *tree_add(json_t *parent, const char *trees, const char *digest, int time)
{
	json_t *tree = !digest ?
		json_pack("{s:i, s:s, s:{}, s:{}}", "key", 1, "digest", "0", "scripts", "details") :
		json_pack("{s:i, s:s, s:{s:s}, s:{s:{s:i, s:i, s:b}}}", "key", 1, "digest", digest,
			  "scripts", SITE, digest, "details", SITE, "mtime_ms", time,
			  "ctime_ms", time, "optional", true);

	json_object_set_new(parent, trees, json_pack("{s:o}", "/etc/web", tree));
	return tree;
}

static void file_below_a_sync_path_is_named(void **state)
{
	tree_add(findings_of(model), "trees", "new", 2);
	tree_add(findings_of(own), "trees", NULL, 0);
	assert_string_equal(base_json_text(compare(), "why"), SITE " is missing, and n1 has it");
	tree_add(findings_of(own), "trees", "old", 1);
	assert_string_equal(base_json_text(compare(), "command"),
			    "cmexec n1 cmsync -p web -n n2 " SITE);
}

static void tree_without_a_list_differs_as_a_whole(void **state)
{
	tree_add(findings_of(model), "trees", "new", 2);
	json_object_del(tree_add(findings_of(own), "trees", "old", 1), "scripts");
	assert_string_equal(base_json_text(compare(), "why"),
			    "/etc/web differs from the file on n1");
}

/* As beside release 0.6, and while the cluster's key changes. */
static void tree_that_cannot_be_compared_is_no_difference(void **state)
{
	tree_add(findings_of(model), "trees", "new", 2);
	assert_null(compare());
	json_object_set_new(tree_add(findings_of(own), "trees", "old", 1), "key", json_integer(2));
	assert_null(compare());
}

/* @node: 0 is n1, which has the report @model */
static json_t *synced(size_t node)
{
	const struct status_drift_node nodes[] = { { "n1", model }, { "n2", own } };

	json_decref(drift);
	drift = status_drift_synced(nodes, 2, node);
	return drift;
}

static void copied_path_differs_on_one_node_of_two(void **state)
{
	tree_add(model, "synced", "old", 1);
	tree_add(own, "synced", "new", 2);
	assert_string_equal(base_json_text(synced(0), "command"), "cmexec n2 cmsync -n n1 " SITE);
	assert_null(synced(1));
	tree_add(own, "synced", "other", 1);
	assert_null(synced(0));
	assert_string_equal(base_json_text(synced(1), "remedy"),
			    "Run tocsin copy " SITE " on the node that has the right version.");
}

static void copied_file_of_a_package_is_reported_once(void **state)
{
	tree_add(model, "synced", "new", 2);
	tree_add(own, "synced", NULL, 0);
	assert_non_null(synced(1));
	tree_add(findings_of(model), "trees", "new", 2);
	assert_null(synced(1));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(only_the_content_counts),
		TEST(newer_file_of_the_owner_is_copied),
		TEST(no_direction_is_guessed),
		TEST(newer_file_of_the_standby_is_not_overwritten),
		TEST(unit_on_one_node_differs),
		TEST(number_of_an_account_differs),
		TEST(file_below_a_sync_path_is_named),
		TEST(tree_without_a_list_differs_as_a_whole),
		TEST(tree_that_cannot_be_compared_is_no_difference),
		TEST(copied_path_differs_on_one_node_of_two),
		TEST(copied_file_of_a_package_is_reported_once),
	};

	return cmocka_run_group_tests_name("status_drift", tests, NULL, NULL);
}
