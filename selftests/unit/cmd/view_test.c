// SPDX-License-Identifier: GPL-2.0-or-later
/* The tables of cmviewcl show what the status says, and nothing else. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "cmd_view.h"

static const char status_text[] =
	"{\"cluster\": {\"name\": \"demo\", \"status\": \"up\", \"quorum_server\": {"
	"   \"name\": \"qs1\", \"status\": \"down\", \"state\": \"access_denied\","
	"   \"why\": \"10.0.0.9: denied\"}},"
	" \"self\": \"n1\","
	" \"heartbeat\": {\"check_late_max_ns\": 3200000, \"toc_margin_ns\": 100000000,"
	"   \"late\": [{\"below_ns\": 64000, \"count\": 700},"
	"   {\"below_ns\": 128000, \"count\": 0}, {\"below_ns\": null, \"count\": 3}]},"
	" \"nodes\": [{\"name\": \"n1\", \"status\": \"up\", \"state\": \"running\","
	"              \"low_space\": \"/var 3 MiB of 3800 MiB free\"},"
	"             {\"name\": \"n2\", \"status\": \"up\", \"state\": \"running\"}],"
	" \"packages\": [{\"name\": \"web\", \"node\": \"n2\", \"status\": \"up\","
	"   \"state\": \"running\", \"auto_run\": true, \"reason\": \"node failed\","
	"   \"why\": \"node failed: package db had n1 reset\","
	"   \"failover_policy\": \"min_package_node\", \"failback_policy\": \"automatic\","
	"   \"storage\": [{\"kind\": \"volume_group\", \"name\": \"vg_web\", \"status\": \"up\"},"
	"     {\"kind\": \"file_system\", \"name\": \"/dev/vg_web/data\", \"status\": \"up\","
	"      \"directory\": \"/srv/web\"}],"
	"   \"addresses\": [{\"address\": \"10.0.0.80\", \"status\": \"conflict\","
	"     \"why\": \"another host has it\"},"
	"     {\"address\": \"10.0.0.81\", \"status\": \"up\"},"
	"     {\"address\": \"10.0.0.82\", \"status\": \"up\"}]}],"
	" \"holds\": [{\"kind\": \"vg\", \"id\": \"u1\", \"name\": \"data\", \"node\": \"n2\","
	"   \"for\": \"package web\", \"state\": \"held\"}]}";

static const char *const n1[] = { "n1", NULL }, *const n2[] = { "n2", NULL };
static const char *const web[] = { "web", NULL }, *const we[] = { "we", NULL };

typedef void (*print_fn)(FILE *out, const json_t *status, const struct view_filter *filter);

/* The status above as @print shows it; the caller frees it. */
static char *shown_by(print_fn print, const struct view_filter *filter)
{
	json_t *status = json_loads(status_text, 0, NULL);
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	assert_non_null(status);
	assert_non_null(out);
	print(out, status, filter);
	fclose(out);
	json_decref(status);
	return text;
}

static char *table_of(const struct view_filter *filter)
{
	return shown_by(view_table_print, filter);
}

static unsigned int count(const char *text, const char *what)
{
	unsigned int found = 0;

	for (; (text = strstr(text, what)); text += strlen(what))
		found++;
	return found;
}

static void policies_are_the_configured_ones(void **state)
{
	const struct view_filter filter = { .verbose = true };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "min_package_node"), 1);
	assert_int_equal(count(text, "automatic"), 1);
	assert_int_equal(count(text, "configured_node"), 0);
	assert_int_equal(count(text, "manual"), 0);
	free(text);
}

static void why_names_the_package_that_took_the_node_down(void **state)
{
	const struct view_filter filter = { 0 };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "Why here: node failed: package db had n1 reset\n"), 1);
	assert_int_equal(count(text, "Why"), 1);
	free(text);
}

static void storage_is_listed(void **state)
{
	const struct view_filter filter = { .verbose = true };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "      VG         up         -              -          "
			       "vg_web\n"), 1);
	assert_int_equal(count(text, "/dev/vg_web/data on /srv/web\n"), 1);
	free(text);
}

/* Only a package that is well tells of the past. */
static void why_is_of_today_unless_the_package_is_up(void **state)
{
	static const struct {
		const char *status, *head;
	} cases[] = {
		{ "up", "      Why here: service failed\n" },
		{ "restarting", "      Why: service failed\n" },
		{ "starting", "      Why: service failed\n" },
		{ "down", "      Why: service failed\n" },
	};
	const struct view_filter filter = { 0 };

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		json_t *status = json_pack("{s:{},s:[],s:[{s:s,s:s,s:s,s:s}]}", "cluster", "nodes",
					   "packages", "name", "web", "status", cases[i].status,
					   "reason", "service failed", "why", "service failed");
		char *text = NULL;
		size_t size;
		FILE *out = open_memstream(&text, &size);

		assert_non_null(status);
		view_table_print(out, status, &filter);
		fclose(out);
		json_decref(status);
		assert_int_equal(count(text, cases[i].head), 1);
		free(text);
	}
}

static void quorum_server_is_told_by_the_node_that_asks_it(void **state)
{
	struct view_filter filter = { .verbose = true };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "Quorum_Server_Status"), 1);
	assert_int_equal(count(text, "Why: 10.0.0.9: denied"), 1);
	free(text);
	filter.nodes = n2;
	text = table_of(&filter);
	assert_int_equal(count(text, "Quorum_Server_Status"), 0);
	free(text);
}

static void little_space_is_told(void **state)
{
	const struct view_filter filter = { 0 };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "Little space left: /var 3 MiB of 3800 MiB free\n"), 1);
	free(text);
}

static void who_is_waited_for_is_told_and_what_to_do(void **state)
{
	const struct view_filter filter = { 0 };
	json_t *status = json_pack("{s:{s:s,s:s,s:{s:s,s:s,s:I}},s:[],s:[]}", "cluster",
				   "name", "demo", "status", "starting", "waiting",
				   "for", "node n3", "remedy",
				   "to start without the missing nodes: cmruncl -n n1",
				   "remaining_ns", (json_int_t)500000000000, "nodes", "packages");
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	assert_non_null(status);
	view_table_print(out, status, &filter);
	fclose(out);
	json_decref(status);
	assert_int_equal(count(text, "Waiting for node n3, until "), 1);
	assert_int_equal(count(text, "to start without the missing nodes: cmruncl -n n1\n"), 1);
	free(text);
	text = table_of(&filter);
	assert_int_equal(count(text, "Waiting"), 0);
	free(text);
}

static void brief_table_leaves_details_out(void **state)
{
	const struct view_filter filter = { 0 };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "web "), 1);
	assert_int_equal(count(text, "Quorum_Server_Status"), 0);
	assert_int_equal(count(text, "min_package_node"), 0);
	free(text);
}

static void lateness_is_told_by_where_its_classes_begin(void **state)
{
	const struct view_filter filter = { .verbose = true };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "late\n    by    0.000 to    0.064 ms: 700 times\n"
				     "    by    0.128 ms or more: 3 times\n"), 1);
	assert_int_equal(count(text, "checked late by at most 3.200 ms, TOC_MARGIN 100 ms\n"), 1);
	free(text);
}

/* Without -v too: the package is up, and its clients may not reach it. */
static void address_that_is_not_well_is_told(void **state)
{
	struct view_filter filter = { 0 };
	char *text = table_of(&filter);

	assert_int_equal(count(text, "Address 10.0.0.80: conflict: another host has it\n"), 1);
	assert_int_equal(count(text, "10.0.0.81"), 0);
	free(text);
	filter.verbose = true;
	text = table_of(&filter);
	assert_int_equal(count(text, "  Address    conflict  "), 1);
	assert_int_equal(count(text, "  Address    up  "), 2);
	free(text);
}

/* With the node that has it and with the package that it is for, and with no other. */
static void holds_are_told(void **state)
{
	static const struct {
		struct view_filter filter;
		unsigned int wanted;
	} cases[] = {
		{ { .verbose = true }, 1 },
		{ { .verbose = true, .nodes = n2 }, 1 },
		{ { .verbose = true, .nodes = n1 }, 0 },
		{ { .verbose = true, .packages = web }, 1 },
		{ { .verbose = true, .packages = we }, 0 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char *text = table_of(&cases[i].filter);

		assert_int_equal(count(text, " n2               held     package web\n"),
				 cases[i].wanted);
		free(text);
		text = shown_by(view_line_print, &cases[i].filter);
		assert_int_equal(count(text, "hold:data|state=held\n"), cases[i].wanted);
		assert_int_equal(count(text, "hold:data|for=package web\n"), cases[i].wanted);
		free(text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(policies_are_the_configured_ones),
		cmocka_unit_test(why_names_the_package_that_took_the_node_down),
		cmocka_unit_test(why_is_of_today_unless_the_package_is_up),
		cmocka_unit_test(quorum_server_is_told_by_the_node_that_asks_it),
		cmocka_unit_test(lateness_is_told_by_where_its_classes_begin),
		cmocka_unit_test(storage_is_listed),
		cmocka_unit_test(little_space_is_told),
		cmocka_unit_test(address_that_is_not_well_is_told),
		cmocka_unit_test(who_is_waited_for_is_told_and_what_to_do),
		cmocka_unit_test(brief_table_leaves_details_out),
		cmocka_unit_test(holds_are_told),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
