// SPDX-License-Identifier: GPL-2.0-or-later
/* What the commands make of a status with dependencies and a multi-node package. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "cmd_packages.h"
#include "cmd_view.h"

#define JSON(...)	#__VA_ARGS__

static const char status_text[] = JSON({
	"nodes": [{ "name": "n1", "capacities": [{ "name": "memory", "limit": 2.5, "used": 0 }] }],
	"packages": [
		{ "name": "web", "node": null, "reason": "dependency not met", "caused_by": "base",
		  "why": "dependency not met: base went down", "waits": "it needs base to run",
		  "dependencies": [{ "name": "d", "package": "base", "condition": "UP",
				     "location": "any_node", "satisfied": false }] },
		{ "name": "base", "node": null, "type": "multi_node", "nodes": [{ "name": "n1" }],
		  "instances": [{ "name": "n1", "status": "down", "why": "service failed" }] }]
});
static json_t *status;

static int count(void (*print)(FILE *, const json_t *, const struct view_filter *), bool verbose,
		 const char *what)
{
	char text[8000] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");
	int found = 0;

	print(out, status, &(struct view_filter){ .verbose = verbose, .piped = true });
	fclose(out);
	for (const char *at = text; (at = strstr(at, what)); at++)
		found++;
	return found;
}

static void grep_finds_one_row_of_a_package(void **state)
{
	assert_int_equal(count(view_table_print, false, "MULTI_NODE_PACKAGES"), 1);
	assert_int_equal(count(view_table_print, false, "base"), 1);
}

static void details_have_the_reasons(void **state)
{
	assert_int_equal(count(view_table_print, true, "Waits: it needs base to run\n"), 1);
	assert_int_equal(count(view_table_print, true, "Why: service failed\n"), 1);
	assert_int_equal(count(view_line_print, true, "web|dependency:d|satisfied=false\n"), 1);
	assert_int_equal(count(view_line_print, true, "base|node:n1|status=down\n"), 1);
	assert_int_equal(count(view_line_print, true, "n1|capacity:memory|limit=2.5\n"), 1);
}

static void packages_are_sorted(void **state)
{
	char web[] = "web", other[] = "other", base[] = "base", *names[] = { web, other, base };

	cmd_packages_sort(status, names, 3, false);
	assert_true(names[0] == other && names[1] == base && names[2] == web);
	cmd_packages_sort(status, names, 3, true);
	assert_true(names[0] == web && names[1] == other && names[2] == base);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(grep_finds_one_row_of_a_package),
		cmocka_unit_test(details_have_the_reasons),
		cmocka_unit_test(packages_are_sorted),
	};

	status = json_loads(status_text, 0, NULL);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
