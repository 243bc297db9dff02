// SPDX-License-Identifier: GPL-2.0-or-later
/* Three nodes note events and exchange their facts. Their clocks are an hour apart. */
#include "incident_nodes.h"

#include <incident/incident_archive.h>
#include <incident/incident_fold.h>

static void exchange(void)
{
	for (int i = 0; i < 2 * NODES; i++) {
		struct node *from = &node[1 + i % NODES], *to = &node[1 + (i + 1) % NODES];
		json_auto_t *views = incident_export(from->record, 0);

		incident_merge(to->record, views, to->wall_us - from->wall_us);
		incident_trim(to->record);
	}
}

/* "CAUSE PACKAGE:KIND:SECONDS ...;" for each incident; -1: not known, or still down */
static void tells(int n, const char *expected)
{
	const json_t *incident, *item, *all = incidents_of(n, 0);
	char text[1000] = "";
	size_t i, k;

	json_array_foreach(all, i, incident) {
		ADD(text, "%s", base_json_text(incident, "cause"));
		json_array_foreach(json_object_get(incident, "packages"), k, item)
			ADD(text, " %s:%s:%lld", base_json_text(item, "name"),
			    base_json_text(item, "kind"), seconds(item, "outage_us"));
		ADD(text, ";");
	}
	assert_string_equal(text, expected);
}

static json_t *ids_of(int n)
{
	const json_t *incident, *all = incidents_of(n, 0);
	json_t *ids = json_object();
	size_t at;

	json_array_foreach(all, at, incident)
		json_object_set_new(ids, base_json_text(incident, "id"), json_true());
	assert_int_equal(json_object_size(ids), at);
	return ids;
}

static json_t *everything_told(const json_t *record)
{
	struct incident_query query = { .now_us = node[1].wall_us + now_us, .left_down = true };
	json_t *all = incident_list(record, &query), *incident;
	size_t at;

	json_array_foreach(json_object_get(all, "incidents"), at, incident) {
		query.id = base_json_text(incident, "id");
		json_object_set_new(incident, "case", incident_case(record, &query));
	}
	return all;
}

/* The horizon of the archive passes each fact, and no answer changes. */
static void archive_tells_the_same(const json_t *record)
{
	json_auto_t *expected = everything_told(record), *copy = json_deep_copy(record);
	json_auto_t *splits = incident_splits(json_object_get(record, "views"));
	const json_t *one;
	size_t at;

	json_array_foreach(json_object_get(record, "views"), at, one) {
		for (size_t k = 0; k <= json_array_size(json_object_get(one, "facts")); k++) {
			json_auto_t *told = NULL;

			incident_archive_advance(copy, (struct position){ at + 1, k }, 1000);
			assert_int_equal(incident_horizon(copy).views,
					 at + !incident_is_given_up(splits, one));
			told = everything_told(copy);
			assert_true(json_equal(told, expected));
		}
	}
}

static void all_tell(const char *expected)
{
	s64 serial;

	exchange();
	serial = incident_serial(node[1].record);
	exchange();
	assert_int_equal(incident_serial(node[1].record), serial);
	for (int n = 1; n <= NODES; n++) {
		json_auto_t *first = ids_of(1), *own = ids_of(n);

		tells(n, expected);
		assert_true(json_equal(first, own));
	}
	archive_tells_the_same(node[2].record);
}

static void absent_node_catches_up(void **unused)
{
	long long died_us = now_us;
	json_auto_t *early = NULL, *late = NULL;

	lose("23", 1);
	tells(2, "node_lost p:under_way:-1;");
	early = ids_of(2);
	node[2].wall_us -= 500 * S;
	start("23", "p", 2, 2, PKG_WHY_NODE_LOST);
	now_us += 60 * S;
	boot("1", died_us, 0);
	view("123", false);
	state("1", "p", 2, "running owner=n2", PKG_WHY_NODE_LOST);
	tells(1, "");
	all_tell("node_lost p:failover:2;");
	late = ids_of(1);
	assert_true(json_equal(early, late));
}

static void black_out(long long step_us)
{
	now_us += 74 * S;
	boot("123", now_us - 74 * S, step_us);
	view("123", true);
	start("123", "p", 1, 1, PKG_WHY_CLUSTER_START);
	now_us += 10 * S;
}

static void all_nodes_go_down(void **unused)
{
	black_out(0);
	black_out(0);
	black_out(-90000 * S);
	all_tell("cluster_down p:cluster_down:75;cluster_down p:cluster_down:75;"
		 "cluster_down p:cluster_down:-1;");
	assert_int_equal(downtime("p", "unplanned_us"), 150);
}

static void last_node_returns_late(void **unused)
{
	now_us += 74 * S;
	boot("123", now_us - 74 * S, 0);
	view("12", true);
	say("12", "excluded peer=n3 incarnation=i1 clean=0 wait_ns=3000000000");
	view("123", true);
	say("123", "excluded peer=n3 incarnation=i1 clean=0 wait_ns=1000000000");
	start("123", "p", 1, 1, PKG_WHY_CLUSTER_START);
	all_tell("cluster_down p:cluster_down:75;");
}

static void only_the_last_node_saw_the_halt(void **unused)
{
	say("23", "left asked=1");
	view("1", false);
	state("1", "p", 1, "halting owner=n1", PKG_WHY_CLUSTER_HALT);
	state("1", "p", 1, "halted", PKG_WHY_CLUSTER_HALT);
	say("1", "left asked=1");
	black_out(0);
	tells(2, "");
	all_tell("cluster_halt p:halt:75;");
}

static void last_view_dies_with_its_nodes(void **unused)
{
	say("3", "left asked=1");
	epoch++;
	black_out(0);
	all_tell("cluster_down p:cluster_down:75;");
}

static void takeover_is_cut_short(void **unused)
{
	lose("23", 1);
	now_us += S;
	black_out(0);
	all_tell("node_lost p:down:77;cluster_down;");
}

static void failed_halt_stays_in_its_incident(void **unused)
{
	json_auto_t *before = NULL;
	const json_t *all;

	state("123", "p", 1, "halting owner=n1 auto_run=1", PKG_WHY_SERVICE);
	state("123", "p", 1, "halt_aborted owner=n1 auto_run=1", PKG_WHY_HALT_SCRIPT);
	before = ids_of(1);
	now_us += 600 * S;
	black_out(0);
	all_tell("service_failed p:halt_failed:675;cluster_down;");
	all = incidents_of(1, 0);
	assert_non_null(json_object_get(before, base_json_text(json_array_get(all, 0), "id")));
	assert_int_equal(seconds(json_array_get(all, 1), "begin_us") -
			 seconds(json_array_get(all, 0), "begin_us"), 600);
	assert_int_equal(downtime("p", "unplanned_us"), 675);
}

static void move_is_cut_short(void **unused)
{
	state("123", "p", 1, "halting owner=n1 target=n2", PKG_WHY_ADMIN);
	black_out(0);
	all_tell("cluster_down p:cluster_down:75;");
}

static void runs_repeat_after_a_restart(void **unused)
{
	for (int i = 0; i < 2; i++) {
		state("123", "p", 1, "halting owner=n1", PKG_WHY_SERVICE);
		start("123", "p", 2, 2, PKG_WHY_SERVICE);
		state("123", "p", 2, "halting owner=n2", PKG_WHY_CLUSTER_HALT);
		state("123", "p", 2, "halted", PKG_WHY_CLUSTER_HALT);
		say("123", "left asked=1");
		black_out(0);
	}
	all_tell("service_failed p:failover:1;cluster_halt p:halt:75;"
		 "service_failed p:failover:1;cluster_halt p:halt:75;");
	incidents_of(1, now_us - 30 * S);
	assert_int_equal(downtime("p", "planned_us"), 20);
	assert_int_equal(downtime("p", "unplanned_us"), 0);
}

static void moves_fail(void **unused)
{
	state("123", "p", 1, "halting owner=n1 target=n2", PKG_WHY_ADMIN);
	state("123", "p", 2, "starting owner=n2", PKG_WHY_ADMIN);
	start("123", "p", 3, 1, PKG_WHY_RUN_NO_RESTART);
	state("123", "p", 3, "halting owner=n1 target=n3", PKG_WHY_ADMIN);
	lose("12", 3);
	start("12", "p", 4, 1, PKG_WHY_ADMIN);
	all_tell("start_failed p:move_failed:1;node_lost p:move_failed:2;");
}

static void failed_start_ends_planned_downtime(void **unused)
{
	state("123", "p", 1, "halting owner=n1", PKG_WHY_ADMIN);
	state("123", "p", 1, "halted auto_run=0", PKG_WHY_ADMIN);
	now_us += 50 * S;
	state("123", "p", 2, "starting owner=n1", PKG_WHY_ADMIN);
	state("123", "p", 2, "halted auto_run=0", PKG_WHY_RUN_NO_RESTART);
	now_us += 7 * S;
	all_tell("command p:halt:-1;start_failed p:start_failed:-1;");
	assert_int_equal(downtime("p", "planned_us"), 50);
	assert_int_equal(downtime("p", "unplanned_us"), 7);
}

static void halted_in_its_first_start(void **unused)
{
	state("123", "q", 1, "starting owner=n1", PKG_WHY_NONE);
	state("123", "q", 1, "halting owner=n1 auto_run=0", PKG_WHY_ADMIN);
	state("123", "q", 1, "halted auto_run=0", PKG_WHY_ADMIN);
	now_us += 19 * S;
	start("123", "q", 2, 1, PKG_WHY_ADMIN);
	all_tell("command q:halt:20;");
	assert_int_equal(downtime("q", "planned_us"), 20);
}

static void service_dies_while_frozen(void **unused)
{
	say("123", "isolated");
	now_us += 29 * S;
	tells(1, "isolation p:isolation:-1;");
	say("123", "isolation-over outage_ns=30000000000");
	state("123", "p", 1, "halting owner=n1", PKG_WHY_SERVICE);
	start("123", "p", 2, 2, PKG_WHY_SERVICE);
	all_tell("isolation;service_failed p:failover:31;");
	assert_int_equal(downtime("p", "unplanned_us"), 31);
}

/* Until it joins, n1 knows only that it is out. The loser of a tie was not isolated before. */
static void purge_is_told(bool isolated)
{
	const json_t *incident;

	lose("23", 1);
	start("23", "p", 2, 2, PKG_WHY_NODE_LOST);
	if (isolated)
		say("1", "isolated");
	say("1", "left asked=0 purged=1");
	now_us += 50 * S;
	tells(1, "isolation p:isolation:-1;");
	incident = json_array_get(incidents_of(1, 0), 0);
	assert_string_equal(base_json_text(incident, "headline"),
			    "Node n1 was excluded, and ended its packages without a reset.");
	assert_true(base_json_is(list, "died", "n1") && base_json_flag(list, "purged"));
	assert_int_equal(downtime("p", "unplanned_us"), 0);
	archive_tells_the_same(node[1].record);
	say("1", "takes-part");
	view("123", false);
	all_tell("node_lost p:failover:2;");
	incident = json_array_get(incidents_of(2, 0), 0);
	assert_string_equal(base_json_text(incident, "headline"), "Node n1 was lost: it was "
			    "excluded, and ended its packages without a reset.");
}

static void isolated_node_purges(void **unused)
{
	purge_is_told(true);
}

static void loser_of_a_tie_purges(void **unused)
{
	purge_is_told(false);
}

/* The journal of that boot may be gone. */
static void isolation_outlasts_a_reset(void **unused)
{
	json_auto_t *found = NULL;

	say("1", "isolated");
	lose("23", 1);
	start("23", "p", 2, 2, PKG_WHY_NODE_LOST);
	boot("1", now_us, 0);
	view("123", false);
	all_tell("node_lost p:failover:3;");
	found = incident_case(node[2].record, &(struct incident_query){ 0 });
	assert_string_equal(base_json_text(json_object_get(found, "isolated"), "node"), "n1");
}

static void one_instance_is_enough(void **unused)
{
	start("123", "m instance=n2", 1, 2, PKG_WHY_ADMIN);
	start("123", "m instance=n3", 1, 3, PKG_WHY_ADMIN);
	lose("12", 3);
	state("12", "m instance=n3", 1, "halted", PKG_WHY_NODE_LOST);
	now_us += 50 * S;
	state("12", "p by=m", 1, "halting owner=n1", PKG_WHY_DEPENDENCY);
	state("12", "m instance=n2", 1, "halting owner=n2", PKG_WHY_SERVICE);
	start("12", "m instance=n2", 2, 2, PKG_WHY_SERVICE);
	start("12", "p", 2, 1, PKG_WHY_DEPENDENCY);
	all_tell("node_lost m:down:-1;service_failed m:restart:1 p:restart:2;");
	assert_int_equal(downtime("m", "unplanned_us"), 1);
}

static void replica_fails_below_primary(void **unused)
{
	state("123", "p by=m primary=1", 1, "halting owner=n1", PKG_WHY_DEPENDENCY);
	assert_string_equal(base_json_text(json_array_get(incidents_of(1, 0), 0), "headline"),
			    "Package p failed on n1 (its replica failed).");
}

static void detached_package_is_not_down(void **unused)
{
	say("123", "package-mode package=p mode=detached");
	say("123", "left asked=1");
	boot("123", now_us, 0);
	view("123", true);
	state("123", "p", 1, "running owner=n1", PKG_WHY_CLUSTER_START);
	all_tell("");
}

static void lost_events_leave_no_open_outage(void **unused)
{
	json_auto_t *package = json_pack("{s:s}", "name", "p");
	json_auto_t *live = json_pack("{s:i,s:s}", "run", 2, "node", "n2");

	state("123", "p", 1, "halting owner=n1", PKG_WHY_SERVICE);
	now_us += 9 * S;
	incident_note_end(node[1].record, package, live, node[1].wall_us + now_us);
	all_tell("service_failed p:failover:-1;");
}

static void run_began_unnoted(void **unused)
{
	lose("12", 3);
	start("12", "q lost=n3", 2, 2, PKG_WHY_NODE_LOST);
	all_tell("node_lost q:failover:-1;");
}

static void thousand_packages(void **unused)
{
	for (int run = 1; run <= 2; run++) {
		for (int i = 0; i < 1000; i++)
			say("2",
			    "package-why package=p%d run=%d state=running "
			    "owner=n%d",
			    i, run, run);
		if (run == 1)
			lose("2", 1);
	}
	incident_trim(node[2].record);
	assert_int_equal(json_array_size(incidents_of(2, 0)), 1);
	assert_int_equal(downtime("p999", "unplanned_us"), 1);
}

static void members_at_a_join_are_unfetched_until_a_fetch(void **unused)
{
	s64 earlier = incident_joins(node[1].record);

	incident_note_fetch(node[1].record, earlier);
	assert_false(incident_unfetched(node[1].record, "n2"));
	lose("12", 3);
	assert_false(incident_unfetched(node[1].record, "n2"));
	boot("1", now_us, 0);
	view("12", false);
	lose("1", 2);
	assert_true(incident_unfetched(node[1].record, "n2"));
	assert_false(incident_unfetched(node[1].record, "n3"));
	incident_note_fetch(node[1].record, earlier);
	assert_true(incident_unfetched(node[1].record, "n2"));
	incident_note_fetch(node[1].record, incident_joins(node[1].record));
	assert_false(incident_unfetched(node[1].record, "n2"));
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

static void mark(const char *action, const char *place, int limit_s)
{
	json_auto_t *fields = json_pack("{s:o,s:s,s:s,s:s,s:[s],s:i}",
					"id", json_sprintf("%lld", ++now_us), "action", action,
					"node", place, "service", "a", "packages", "d",
					"limit_s", limit_s);

	incident_note_drill(node[1].record, fields, node[1].wall_us + now_us);
	now_us += S;
}

/* The second node knows the marks only from the first. */
static bool last_is_drill(void)
{
	const json_t *all;

	exchange();
	all = incidents_of(2, 0);
	return base_json_flag(json_array_get(all, json_array_size(all) - 1), "drill");
}

static bool crash_is_drill(int run, const char *service)
{
	say("123", "package-why package=d run=%d state=halting owner=n1 reason=%d "
	    "text=\"service failed: %s ended\"", run, PKG_WHY_SERVICE, service);
	start("123", "d", run + 1, 1, PKG_WHY_SERVICE);
	return last_is_drill();
}

static void a_stored_drill_passes_only_with_its_data(void **unused)
{
	json_auto_t *old = json_pack("{s:s,s:{}}", "result", "passed", "passed");
	json_auto_t *new = json_pack("{s:s,s:{s:b}}", "result", "passed", "passed", "data_tested",
				     true);
	json_auto_t *untested = incident_drill_summary(old, "");
	json_auto_t *tested = incident_drill_summary(new, "");

	assert_string_equal(base_json_text(untested, "result"), "data_not_tested");
	assert_string_equal(base_json_text(tested, "result"), "passed");
}

static void only_the_announced_fault_is_a_drill(void **unused)
{
	start("123", "d", 1, 1, PKG_WHY_ADMIN);
	mark("kill", "n1", 60);
	assert_false(crash_is_drill(1, "ab"));
	assert_true(crash_is_drill(2, "a"));
	mark("end", "", 0);
	assert_false(crash_is_drill(3, "a"));
	mark("move", "n1", 60);
	assert_false(crash_is_drill(4, "a"));
	mark("kill", "n2", 60);
	assert_false(crash_is_drill(5, "a"));
	mark("kill", "n1", 60);
	now_us += 60 * S;
	assert_false(crash_is_drill(6, "a"));
	mark("reset", "n1", 60);
	lose("12", 3);
	assert_false(last_is_drill());
	lose("2", 1);
	assert_true(last_is_drill());
	archive_tells_the_same(node[2].record);
}

/* n3 is gone. n1 and n2 exclude each other, and the side of @stays then evicts the other. */
static void split_is_told(int stays)
{
	const char winner[] = { (char)('0' + stays), 0 }, loser[] = { (char)('3' - stays), 0 };
	const json_t *all, *last;

	lose("12", 3);
	now_us += 10 * S;
	epoch++;
	for (int n = 1; n <= 2; n++) {
		const char who[] = { (char)('0' + n), 0 };

		say(who, "peer-silent peer=n%d incarnation=s%d age_ns=1000000000", 3 - n, n);
		say(who, "view-installed epoch=%d hash=side%d members=n%d", epoch, n, n);
		say(who, "excluded peer=n%d incarnation=s%d clean=0 wait_ns=0", 3 - n, n);
	}
	start("2", "p", 2, 2, PKG_WHY_NODE_LOST);
	now_us += 20 * S;
	view(winner, false);
	boot(loser, now_us, 0);
	view("12", false);
	exchange();
	for (int n = 1; n <= 2; n++) {
		all = incidents_of(n, 0);
		last = json_array_get(all, 1);
		assert_int_equal(json_array_size(all), 2);
		assert_string_equal(base_json_text(last, "headline"),
				    stays == 1 ? "Node n2 ran as a cluster of its own." :
						 "Node n1 ran as a cluster of its own.");
		archive_tells_the_same(node[n].record);
	}
}

static void first_side_of_a_split_stays(void **unused)
{
	split_is_told(1);
}

static void second_side_of_a_split_stays(void **unused)
{
	split_is_told(2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(absent_node_catches_up), TEST(all_nodes_go_down), TEST(takeover_is_cut_short),
		TEST(failed_halt_stays_in_its_incident), TEST(move_is_cut_short),
		TEST(runs_repeat_after_a_restart), TEST(moves_fail),
		TEST(failed_start_ends_planned_downtime), TEST(service_dies_while_frozen),
		TEST(one_instance_is_enough), TEST(detached_package_is_not_down),
		TEST(lost_events_leave_no_open_outage),
		TEST(run_began_unnoted), TEST(thousand_packages), TEST(last_node_returns_late),
		TEST(members_at_a_join_are_unfetched_until_a_fetch),
		TEST(replica_fails_below_primary), TEST(only_the_last_node_saw_the_halt),
		TEST(halted_in_its_first_start), TEST(only_the_announced_fault_is_a_drill),
		TEST(a_stored_drill_passes_only_with_its_data),
		TEST(last_view_dies_with_its_nodes), TEST(first_side_of_a_split_stays),
		TEST(second_side_of_a_split_stays), TEST(isolated_node_purges),
		TEST(loser_of_a_tie_purges), TEST(isolation_outlasts_a_reset),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
