// SPDX-License-Identifier: GPL-2.0-or-later
/* What a full record keeps, and what it counts. */
#include "incident_nodes.h"

#include <incident/incident_archive.h>

#define HOUR	(3600 * S)
/* So many restarts overflow both the facts and the archive. */
#define MANY	1100

static void trim(const char *who)
{
	for (; *who; who++)
		incident_trim(node[*who - '0'].record);
}

/* @archive: false for a record that release 0.5 has stored, which has none */
static void fetch(int to, int from, bool archive)
{
	json_auto_t *views = incident_export(node[from].record, 0);
	json_auto_t *kept = archive ? incident_export_archive(node[from].record, 0) : NULL;

	incident_merge(node[to].record, views, node[to].wall_us - node[from].wall_us);
	incident_merge_archive(node[to].record, kept, node[to].wall_us - node[from].wall_us);
	incident_trim(node[to].record);
}

/* The package is down for a second. */
static void restart(const char *who, const char *package, int run, int why)
{
	state(who, package, run, "halting owner=n1", why);
	start(who, package, run + 1, 1, why);
}

/* Only n1 trims its record meanwhile. */
static void repeat(const char *who, int why, long long pause_us)
{
	for (int run = 1; run <= MANY; run++) {
		restart(who, "p", run, why);
		now_us += pause_us;
		if (run % 40 == 0)
			view(who, false);
		if (run % 100 == 0)
			trim("1");
	}
}

static void web_fails(const char *who)
{
	start(who, "web", 1, 1, PKG_WHY_ADMIN);
	restart(who, "web", 1, PKG_WHY_SERVICE);
}

static json_t *item_of(const char *part, const char *package)
{
	return base_json_find(json_object_get(list, part), "package", package);
}

static json_t *case_of(int n, const char *package)
{
	return incident_case(node[n].record, &(struct incident_query){ .package = package });
}

static void has_story(int n, const char *package)
{
	json_auto_t *found = case_of(n, package);

	assert_int_equal(seconds(json_object_get(found, "package"), "outage_us"), 1);
	assert_false(base_json_flag(found, "folded"));
}

static void has_counted_all(int n, const char *kind)
{
	assert_in_range(json_array_size(incidents_of(n, 0)), 500, 950);
	assert_int_equal(base_json_int(item_of("downtime", "p"), "incidents"), MANY);
	assert_int_equal(downtime("p", kind), MANY);
	assert_null(json_object_get(list, "gap"));
	has_story(n, "web");
}

static void weekend_of_failures(void **unused)
{
	long long first_us, died_us = now_us;
	const json_t *tally;

	lose("12", 3);
	web_fails("12");
	first_us = now_us;
	repeat("12", PKG_WHY_SERVICE, 99 * S);
	trim("2");
	boot("3", died_us, 0);
	view("123", false);
	/* The horizons differ, so each node is sent facts that it has archived. */
	fetch(1, 2, true);
	fetch(2, 1, true);
	fetch(3, 1, true);
	for (int n = 1; n <= NODES; n++) {
		has_counted_all(n, "unplanned_us");
		assert_non_null(base_json_find(json_object_get(list, "incidents"), "cause",
					       "node_lost"));
		/* The first failure keeps its details. */
		tally = item_of("folded", "p");
		assert_int_equal(seconds(tally, "begin_us"),
				 (node[n].wall_us + first_us) / S + 100);
		assert_int_equal(seconds(tally, "end_us") - seconds(tally, "begin_us"),
				 100 * base_json_int(tally, "incidents") - 99);
	}
	assert_null(incident_export_archive(node[1].record, incident_serial(node[1].record)));
	incidents_of(1, first_us + 100 * S + S / 2);
	tally = item_of("folded", "p");
	assert_true(base_json_flag(tally, "partly"));
	assert_int_equal(downtime("p", "unplanned_us") + base_json_int(tally, "incidents"),
			 MANY - 1);
}

static void year_of_planned_restarts(void **unused)
{
	json_auto_t *recent = NULL;

	web_fails("12");
	for (int run = 2; run < 10; run++)
		restart("12", "web", run, PKG_WHY_SERVICE);
	repeat("12", PKG_WHY_ADMIN, 8 * HOUR);
	/* n2 still has every fact. */
	fetch(1, 2, false);
	has_counted_all(1, "planned_us");
	assert_null(item_of("folded", "web"));
	/* The alerts must not find an old failure again. */
	recent = incident_list(node[1].record,
			       &(struct incident_query){ .package = "web", .recent = true });
	assert_int_equal(json_array_size(json_object_get(recent, "incidents")), 0);
}

static void earlier_release_leaves_a_gap(void **unused)
{
	const json_t *outages;

	state("13", "p", 1, "halting owner=n1", PKG_WHY_SERVICE);
	repeat("1", PKG_WHY_SERVICE, 99 * S);
	fetch(3, 1, false);
	outages = json_object_get(json_array_get(incidents_of(3, 0), 0), "packages");
	assert_int_equal(seconds(json_array_get(outages, 0), "outage_us"), -1);
	assert_non_null(json_object_get(list, "gap"));
	/* Without its archive this is a full record as releases 0.4 and 0.5 store it. */
	json_object_del(node[1].record, "archive");
	assert_in_range(json_array_size(incidents_of(1, 0)), 490, 670);
	assert_in_range(seconds(list, "until_us") - seconds(list, "since_us"), 49000, 67000);
	assert_null(json_object_get(list, "gap"));
}

static void archive_all(size_t room)
{
	view("1", false);
	incident_archive_advance(node[1].record, (struct position){
		json_array_size(json_object_get(node[1].record, "views")), 0 }, room);
	trim("1");
}

static size_t stored_bytes(void)
{
	return json_dumpb(json_object_get(node[1].record, "views"), NULL, 0, JSON_COMPACT) +
	       json_dumpb(json_object_get(node[1].record, "archive"), NULL, 0, JSON_COMPACT);
}

/* None of these incidents ends before the package runs again. */
static void failed_starts_are_folded_too(void **unused)
{
	for (int run = 1; run <= 100; run++) {
		state("1", "q", run, "starting owner=n1", PKG_WHY_ADMIN);
		state("1", "q", run, "halted auto_run=0", PKG_WHY_RUN_NO_RESTART);
		now_us += HOUR;
		if (run % 10 == 0)
			archive_all(9);
	}
	assert_in_range(stored_bytes(), 1, 15000);
	start("1", "q", 101, 1, PKG_WHY_ADMIN);
	assert_true(base_json_int(json_array_get(incidents_of(1, 0), 0), "end_us"));
	assert_int_equal(base_json_int(item_of("downtime", "q"), "incidents"), 100);
	assert_int_equal(downtime("q", "unplanned_us"), 100 * 3600 + 1);
}

static void what_is_dropped_is_said(void **unused)
{
	json_auto_t *found = NULL;

	web_fails("1");
	restart("1", "web", 2, PKG_WHY_ADMIN);
	archive_all(4);
	found = case_of(1, "web");
	assert_true(base_json_is(json_object_get(found, "incident"), "cause", "service_failed"));
	assert_true(base_json_flag(found, "folded"));
	archive_all(1);
	incidents_of(1, 0);
	assert_int_equal(json_array_size(json_object_get(list, "folded")), 1);
	assert_true(base_json_is(item_of("folded", "web"), "cause", "service_failed"));
	assert_non_null(json_object_get(list, "gap"));
}

static void thousand_packages_restart(void **unused)
{
	char name[16];

	web_fails("1");
	for (int run = 1; run <= 5; run++) {
		for (int i = 0; i < 1000; i++) {
			snprintf(name, sizeof(name), "p%d", i);
			restart("1", name, run, PKG_WHY_ADMIN);
			if (i % 20 == 0)
				view("1", false);
		}
	}
	trim("1");
	has_story(1, "web");
	assert_in_range(json_array_size(incidents_of(1, 0)), 2500, 4000);
	assert_int_equal(base_json_int(item_of("downtime", "p0"), "incidents"), 5);
	assert_in_range(stored_bytes(), 1, 6 << 20);
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(weekend_of_failures), TEST(year_of_planned_restarts),
		TEST(earlier_release_leaves_a_gap), TEST(failed_starts_are_folded_too),
		TEST(what_is_dropped_is_said), TEST(thousand_packages_restart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
