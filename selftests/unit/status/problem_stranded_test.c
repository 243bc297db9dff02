// SPDX-License-Identifier: GPL-2.0-or-later
/* The package web runs on n1, which has lost its subnet.  Does it stay, or is it about to move? */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "problem.h"

#define MONITORS	"\"monitored_subnets\": [{\"name\": \"lan\"}]"
#define NEEDS_DB	"\"dependencies\": [{\"package\": \"db\", \"condition\": \"UP\", " \
			"\"location\": \"same_node\"}]"

static json_t *node(const char *name, const char *subnet)
{
	return json_pack("{s:s, s:s, s:s, s:[{s:s, s:s}]}", "name", name, "status", "up", "state",
			 "running", "subnets", "name", "lan", "status", subnet);
}

static json_t *package(const char *name, const char *more)
{
	json_t *out = json_pack("{s:s, s:s, s:s, s:s, s:b, s:s, s:[{s:s, s:b}, {s:s, s:b}]}",
				"name", name, "status", "up", "state", "running", "node", "n1",
				"auto_run", true, "failover", "ready", "nodes",
				"name", "n1", "switching", true, "name", "n2", "switching", true);

	assert_int_equal(json_object_update_new(out, json_loads(more, 0, NULL)), 0);
	return out;
}

/* @subnet: its status on n2; @web, @db: further fields of the packages */
static bool is_stranded(const char *subnet, const char *web, const char *db)
{
	json_auto_t *status = json_pack("{s:s, s:{s:s}, s:[o, o], s:[o, o]}", "self", "n1",
					"cluster", "status", "up",
					"nodes", node("n1", "down"), node("n2", subnet),
					"packages", package("web", web), package("db", db));
	json_auto_t *list = problem_list(status, NULL);

	return base_json_find(list, "id", "package_stranded");
}

static void a_package_that_another_node_takes_is_not_stranded(void **state)
{
	assert_false(is_stranded("up", "{" MONITORS "}", "{}"));
	assert_false(is_stranded("up", "{" MONITORS ", " NEEDS_DB "}", "{" MONITORS "}"));
}

static void a_package_without_another_node_is_stranded(void **state)
{
	assert_true(is_stranded("down", "{" MONITORS "}", "{}"));
	assert_true(is_stranded("up", "{" MONITORS ", \"auto_run\": false}", "{}"));
	assert_true(is_stranded("up", "{" MONITORS ", \"failover\": \"capacity\"}", "{}"));
	assert_true(is_stranded("up", "{" MONITORS ", " NEEDS_DB "}", "{}"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_package_that_another_node_takes_is_not_stranded),
		cmocka_unit_test(a_package_without_another_node_is_stranded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
