// SPDX-License-Identifier: GPL-2.0-or-later
/* Which messages a cluster's story gives, with a clock of the test's own. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include <alert/alert.h>
#include <status/reports.h>

static json_t *status, *reports, *book, *settings, *sent, *incidents;
static struct alert_watch watch;
static time_t now;

static json_t *named(const char *list, const char *name)
{
	return base_json_named(json_object_get(status, list), name);
}

static void node_set(const char *name, const char *state)
{
	json_object_update_new(named("nodes", name), json_pack(
		"{s:s, s:s}", "state", state, "status", strcmp(state, "running") ? "down" : "up"));
}

static void package_set(const char *name, const char *state, const char *node, const char *cause)
{
	json_t *package = named("packages", name);

	json_object_update_new(package, json_pack(
		"{s:s, s:s, s:s, s:s, s:s, s:I}", "state", state, "node", node, "cause", cause,
		"status", strcmp(state, "running") ? state : "up", "why", cause,
		"run", base_json_int(package, "run") + !strcmp(state, "running")));
}

static json_t *newest(void)
{
	return json_array_get(incidents, json_array_size(incidents) - 1);
}

static void incident_begin(const char *cause, bool planned)
{
	json_array_append_new(incidents, json_pack(
		"{s:o, s:s, s:s, s:b, s:I, s:n, s:[]}",
		"id", json_sprintf("i%zu", json_array_size(incidents)), "cause", cause,
		"headline", cause, "planned", planned, "begin_us", (json_int_t)now * 1000000,
		"end_us", "packages"));
}

static void outage_begin(const char *name, const char *kind, const char *why)
{
	json_array_append_new(json_object_get(newest(), "packages"), json_pack(
		"{s:s, s:s, s:s, s:s, s:s, s:I, s:n}", "name", name, "kind", kind, "cause", why,
		"why", why, "from", base_json_text(named("packages", name), "node"),
		"down_us", (json_int_t)now * 1000000, "up_us"));
}

static void outage_end(const char *name, const char *node)
{
	json_t *outage = base_json_named(json_object_get(newest(), "packages"), name);
	json_int_t us = (json_int_t)now * 1000000;

	json_object_update_new(outage, json_pack(
		"{s:s, s:I, s:I}", "to", node, "up_us", us,
		"outage_us", us - base_json_int(outage, "down_us")));
	json_object_set_new(newest(), "end_us", json_integer(us));
	package_set(name, "running", node, base_json_text(outage, "why"));
}

static void fail_over(const char *name, const char *node, const char *why)
{
	incident_begin("service_failed", false);
	outage_begin(name, "failover", why);
	outage_end(name, node);
}

static void lose_n1(void)
{
	node_set("n1", "failed");
	incident_begin("node_lost", false);
	outage_begin("web", "failover", "node_failed");
	package_set("web", "starting", "n2", "node_failed");
}

static void restarting(bool on)
{
	json_object_set_new(named("packages", "web"), "services", json_pack(
		"[{s:s, s:s}]", "name", "httpd", "status", on ? "restarting" : "up"));
}

/* Return: how many messages came in that time. */
static size_t pass(time_t seconds)
{
	size_t before = json_array_size(sent);

	for (time_t end = now + seconds; now < end; now += 2) {
		const struct alert_look look = { status, reports, now, incidents };
		json_auto_t *news = alert_news(&watch, book, &look);

		if (!news)
			continue;
		json_array_append_new(sent, alert_message(settings, news, NULL, "n2", now));
		alert_book_note(book, news, &look);
	}
	return json_array_size(sent) - before;
}

static json_t *last(const char *member)
{
	return json_object_get(json_array_get(sent, json_array_size(sent) - 1), member);
}

static int setup(void **state)
{
	json_auto_t *questions = NULL, *empty = json_object();
	json_t *question;
	size_t at;

	status = json_loads("{\"self\": \"n2\","
		"\"cluster\": {\"name\": \"demo\", \"status\": \"up\","
		"\"quorum_server\": {\"status\": \"up\", \"arbiter\": true}},"
		"\"nodes\": [{\"name\": \"n1\"}, {\"name\": \"n2\"}, {\"name\": \"n3\"}],"
		"\"packages\": [{\"name\": \"web\", \"auto_run\": true},"
		"{\"name\": \"db\", \"auto_run\": true}]}", 0, NULL);
	node_set("n1", "running");
	node_set("n2", "running");
	node_set("n3", "running");
	package_set("web", "running", "n1", "cluster_start");
	reports = json_object();
	questions = reports_questions(status);
	json_array_foreach(questions, at, question)
		reports_put(reports, base_json_text(question, "node"),
			    base_json_text(question, "daemon"), empty);
	settings = json_pack("{s:s, s:s, s:[s], s:{s:[ss]}}", "cluster", "demo", "command", "/x",
			     "mail", "ops", "packages", "web", "ops", "app");
	book = alert_book_new("1");
	sent = json_array();
	now = 1700000000;
	/* The takeover of db was before alerts were turned on. */
	incidents = json_array();
	fail_over("db", "n3", "node_failed");
	now += 100;
	return (int)pass(60);
}

static int teardown(void **state)
{
	json_decref(status);
	json_decref(reports);
	json_decref(book);
	json_decref(settings);
	json_decref(sent);
	json_decref(incidents);
	alert_watch_clear(&watch);
	return 0;
}

static void slow_takeover_is_one_message(void **state)
{
	json_auto_t *to = NULL;

	lose_n1();
	assert_int_equal(pass(200), 0);
	outage_end("web", "n2");
	assert_int_equal(pass(4), 0);
	restarting(true);
	assert_int_equal(pass(3600), 1);
	assert_string_equal(json_string_value(last("subject")),
			    "[demo] web was taken over by n2: node_failed (and 2 more)");
	assert_non_null(base_json_find(last("takeovers"), "from", "n1"));
	assert_non_null(base_json_find(last("problems"), "id", "node_failed"));
	to = alert_recipients(settings, json_array_get(sent, 0));
	assert_int_equal(json_array_size(to), 2);
}

static void blocked_takeover_is_told_at_once(void **state)
{
	json_object_update_new(named("nodes", "n1"), json_pack(
		"{s:s, s:s, s:[{s:s}]}", "state", "reforming", "fencing", "pending",
		"fence_devices", "agent", "fence_ipmilan"));
	restarting(true);
	assert_int_equal(pass(100), 0);
	json_object_set_new(named("nodes", "n1"), "fencing", json_string("blocked"));
	assert_int_equal(pass(14), 1);
	assert_non_null(base_json_find(last("problems"), "id", "fence_blocked"));
	assert_string_equal(json_string_value(last("severity")), "critical");
	assert_int_equal(pass(1000), 0);
}

static void primary_is_told_with_its_reason(void **state)
{
	fail_over("web", "n2", "dependency");
	json_object_set_new(base_json_named(json_object_get(newest(), "packages"), "web"), "reason",
			    json_string("its replica failed"));
	assert_int_equal(pass(100), 1);
	assert_string_equal(json_string_value(last("subject")),
			    "[demo] web was taken over by n2: its replica failed");
}

static void endless_start_does_not_silence(void **state)
{
	lose_n1();
	assert_int_equal(pass(320), 1);
	node_set("n1", "running");
	assert_int_equal(pass(20), 1);
	outage_end("web", "n2");
	assert_int_equal(pass(100), 1);
	assert_int_equal(json_array_size(last("takeovers")), 1);
	assert_int_equal(json_array_size(last("incidents")), 0);
}

static void planned_work_is_no_news(void **state)
{
	incident_begin("node_halt", true);
	outage_begin("web", "move", "node_halt");
	outage_end("web", "n2");
	node_set("n1", "halted");
	assert_int_equal(pass(100), 0);
	fail_over("web", "n3", "service_failed");
	outage_begin("db", "failover", "dragged");
	outage_end("db", "n2");
	assert_int_equal(pass(100), 1);
	assert_int_equal(json_array_size(last("takeovers")), 2);
}

static void next_sender_goes_on(void **state)
{
	fail_over("web", "n2", "service_failed");
	node_set("n3", "failed");
	assert_int_equal(pass(4), 0);
	alert_watch_clear(&watch);
	assert_int_equal(pass(100), 1);
	assert_int_equal(json_array_size(last("takeovers")), 1);
	alert_watch_clear(&watch);
	node_set("n3", "unknown");
	assert_int_equal(pass(100), 0);
}

static void flapping_service_does_not_flood(void **state)
{
	for (int i = 0; i < 300; i++) {
		restarting(i % 2 == 0);
		pass(40);
	}
	assert_int_equal(json_array_size(sent), 5);
	assert_true(base_json_flag(json_array_get(last("problems"), 0), "flapping"));
	/* Other news is not held up, and the end is told. */
	node_set("n3", "failed");
	assert_int_equal(pass(20), 1);
	assert_int_equal(pass(900), 1);
	assert_non_null(base_json_find(last("resolved"), "id", "service_restarting"));
}

static void flapping_package_is_counted(void **state)
{
	const json_t *message;
	json_int_t count = 0;
	size_t at;

	for (int i = 0; i < 120; i++) {
		fail_over("web", i % 2 ? "n1" : "n2", "service_failed");
		pass(30);
	}
	pass(900);
	assert_in_range(json_array_size(sent), 4, 9);
	json_array_foreach(sent, at, message)
		count += base_json_int(json_array_get(json_object_get(message, "takeovers"), 0),
				       "count");
	assert_int_equal(count, 120);
}

static void drill_hides_no_accident(void **state)
{
	for (int i = 0; i < 4; i++) {
		fail_over("web", i % 2 ? "n1" : "n2", "service_failed");
		json_object_set_new(newest(), "drill", json_true());
		if (i == 3)
			node_set("n3", "failed");
		assert_int_equal(pass(30), 1);
		assert_int_equal(json_is_true(last("drill")), i < 3);
		assert_int_equal(!!strstr(json_string_value(last("subject")), "Drill"), i < 3);
	}
	fail_over("web", "n2", "service_failed");
	assert_int_equal(pass(30), 1);
	assert_true(json_is_false(last("drill")));
}

static void many_different_problems_are_limited(void **state)
{
	for (int i = 0; i < 180; i++) {
		json_object_set_new(named("packages", "web"), "services", json_pack(
			"[{s:o, s:s}]", "name", json_sprintf("s%d", i), "status", "restarting"));
		pass(20);
	}
	assert_in_range(json_array_size(sent), 20, 40);
}

static void unseen_problem_has_not_gone(void **state)
{
	json_object_set_new(named("nodes", "n3"), "low_space", json_string("/var"));
	restarting(true);
	assert_int_equal(pass(20), 1);
	node_set("n3", "halted");
	restarting(false);
	package_set("web", "halting", "n1", "administrator");
	assert_int_equal(pass(1000), 0);
	json_object_del(named("nodes", "n3"), "low_space");
	json_object_del(reports, "n3");
	node_set("n3", "running");
	assert_int_equal(pass(100), 0);
	package_set("web", "running", "n1", "administrator");
	pass(400);
	assert_int_equal(json_object_size(json_object_get(book, "told")), 0);
}

static void clock_is_set_back(void **state)
{
	node_set("n3", "failed");
	assert_int_equal(pass(4), 0);
	now -= 86400;
	assert_int_equal(pass(20), 1);
	assert_int_equal(json_array_size(last("incidents")), 0);
	fail_over("web", "n2", "service_failed");
	assert_int_equal(pass(20), 1);
}

static void failed_delivery_is_repeated_for_a_while(void **state)
{
	json_auto_t *message = alert_message(settings, NULL, NULL, "n2", now);
	const char *id = base_json_text(message, "id");
	json_t *outbox = json_object_get(book, "outbox");
	unsigned int again_s, total_s = 0;

	alert_outbox_add(book, settings, message, json_object_get(settings, "mail"));
	assert_int_equal(alert_outbox_settle(book, id, ALERT_MAIL, NULL, now), 0);
	while ((again_s = alert_outbox_settle(book, id, ALERT_COMMAND, "no", now))) {
		assert_false(alert_outbox_is_due(json_array_get(outbox, 0), ALERT_COMMAND, now));
		now += again_s;
		total_s += again_s;
		assert_true(alert_outbox_is_due(json_array_get(outbox, 0), ALERT_COMMAND, now));
		assert_false(alert_outbox_is_due(json_array_get(outbox, 0), ALERT_MAIL, now));
	}
	assert_in_range(total_s, 3600, 7200);
	assert_int_equal(json_array_size(outbox), 0);
}

static void text_of_scripts_stays_text(void **state)
{
	char *mail;

	fail_over("web", "n2", "B\xc3\xbcro\r\nBcc: other@example.org\n.\n\033[2J");
	assert_int_equal(pass(20), 1);
	mail = alert_mail(json_array_get(sent, 0), json_object_get(settings, "mail"));
	assert_non_null(strstr(mail, "\nSubject: =?UTF-8?Q?=5Bdemo=5D_web_"));
	assert_non_null(strstr(mail, "B=C3=BCro  Bcc: other"));
	assert_null(strstr(mail, "\nBcc"));
	assert_null(strpbrk(mail, "\r\033"));
	free(mail);
}

static void addresses_as_people_write_them(void **state)
{
	static const char text[] = "package_name web\nemail_id\nemail_id a@x.org, root;b@x.org\n"
		"EMAIL_ID Jane Doe <jane@x.org>\nemail_id -X/tmp/f |prog /file a@x.org\n";
	struct conf_report *report = calloc(1, sizeof(*report));
	struct conf *conf = malloc(sizeof(*conf));
	json_auto_t *found = NULL;
	json_auto_t *wanted = json_pack("{s:[ssss]}", "web", "a@x.org", "root", "b@x.org",
					"jane@x.org");

	conf_init(conf);
	assert_int_equal(conf_parse_package(conf, text, strlen(text), 1, report), 0);
	found = alert_settings(conf);
	assert_true(json_equal(json_object_get(found, "packages"), wanted));
	assert_int_equal(json_array_size(json_object_get(found, "invalid")), 3);
	free(conf);
	free(report);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

static void isolation_of_another_node_is_told_once(void **state)
{
	json_auto_t *other = json_deep_copy(status);

	json_object_update_new(other, json_pack("{s:s, s:{s:i, s:i}}", "self", "n1", "isolation",
						"outages", 1, "epoch", 3));
	reports_put(reports, "n1", "cmcld", other);
	assert_int_equal(pass(600), 1);
	assert_non_null(base_json_find(last("problems"), "id", "quorum_returned"));
	json_object_set_new(other, "t_ns", json_integer(601 * BASE_NS_PER_S));
	assert_int_equal(pass(600), 0);
	restarting(true);
	assert_int_equal(pass(1000), 1);
	assert_int_equal(json_array_size(last("resolved")), 0);
	assert_int_equal(json_object_size(json_object_get(book, "told")), 1);
}

static void halt_does_not_hide_a_takeover(void **state)
{
	fail_over("web", "n2", "service_failed");
	package_set("web", "halted", "", "administrator");
	json_object_del(named("packages", "web"), "auto_run");
	assert_int_equal(pass(100), 1);
	assert_non_null(base_json_find(last("takeovers"), "to", "n2"));
	assert_null(strstr(json_string_value(last("text")), "runs on"));
}

static void failed_move_is_no_takeover(void **state)
{
	incident_begin("start_failed", true);
	outage_begin("web", "move_failed", "start_exit_1");
	assert_int_equal(pass(20), 0);
	json_object_set_new(newest(), "planned", json_false());
	outage_end("web", "n1");
	assert_int_equal(pass(100), 1);
	assert_string_equal(json_string_value(last("subject")), "[demo] start_failed");
	assert_int_equal(json_array_size(last("takeovers")), 0);
}

static void total_outage_of_many_is_one_small_message(void **state)
{
	json_auto_t *to = NULL;

	incident_begin("cluster_down", false);
	for (int i = 0; i < 1000; i++)
		outage_begin(i ? "other" : "web", "cluster_down", "cluster_start");
	now += 45;
	outage_end("web", "n2");
	assert_int_equal(pass(1000), 1);
	assert_string_equal(json_string_value(last("severity")), "warning");
	assert_non_null(strstr(json_string_value(last("text")), "web was down for about 45.0 s"));
	assert_int_equal(base_json_int(json_array_get(last("incidents"), 0), "more"), 900);
	to = alert_recipients(settings, json_array_get(sent, 0));
	assert_true(base_json_has(to, "app"));
}

static void two_outages_are_two_messages(void **state)
{
	fail_over("web", "n2", "service_failed");
	assert_int_equal(pass(8), 0);
	fail_over("web", "n3", "service_failed");
	assert_int_equal(pass(100), 2);
	assert_int_equal(json_array_size(last("incidents")), 1);
	assert_non_null(base_json_find(last("takeovers"), "to", "n3"));
}

static void outage_is_resolved_only_by_a_start(void **state)
{
	restarting(true);
	node_set("n3", "failed");
	assert_int_equal(pass(20), 1);
	restarting(false);
	package_set("web", "halt_aborted", "n1", "halt_failed");
	json_object_del(named("packages", "web"), "auto_run");
	assert_int_equal(pass(20), 1);
	assert_int_equal(json_array_size(last("resolved")), 0);
	package_set("web", "halted", "", "administrator");
	assert_int_equal(pass(1000), 0);
	node_set("n3", "running");
	assert_int_equal(pass(20), 1);
	assert_non_null(strstr(json_string_value(last("subject")), "web is still down"));
	assert_string_equal(json_string_value(last("severity")), "warning");
	package_set("web", "running", "n2", "administrator");
	assert_int_equal(pass(20), 1);
	assert_int_equal(json_array_size(last("resolved")), 2);
	assert_string_equal(json_string_value(last("severity")), "ok");
}

static void first_message_looks_back_one_minute(void **state)
{
	fail_over("db", "n2", "service_failed");
	now += 15;
	fail_over("web", "n2", "service_failed");
	now += 50;
	json_decref(book);
	book = alert_book_new("1");
	assert_int_equal(pass(100), 1);
	assert_int_equal(json_array_size(last("incidents")), 1);
	assert_non_null(base_json_find(last("takeovers"), "package", "web"));
}

/* Without them a sender of 0.6 would begin a new book, or take new incidents for told. */
static void book_has_what_release_0_6_tests(void **state)
{
	json_decref(book);
	book = alert_book_new("1");
	assert_true(json_is_object(json_object_get(book, "takeovers")));
	assert_null(json_object_get(book, "places"));
	pass(1);
	assert_true(json_is_object(json_object_get(book, "incidents")));
	assert_non_null(json_object_get(json_object_get(book, "places"), "*"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(slow_takeover_is_one_message),
		TEST(blocked_takeover_is_told_at_once),
		TEST(primary_is_told_with_its_reason),
		TEST(endless_start_does_not_silence),
		TEST(planned_work_is_no_news),
		TEST(next_sender_goes_on),
		TEST(flapping_service_does_not_flood),
		TEST(flapping_package_is_counted),
		TEST(drill_hides_no_accident),
		TEST(many_different_problems_are_limited),
		TEST(unseen_problem_has_not_gone),
		TEST(halt_does_not_hide_a_takeover),
		TEST(failed_move_is_no_takeover),
		TEST(total_outage_of_many_is_one_small_message),
		TEST(two_outages_are_two_messages),
		TEST(outage_is_resolved_only_by_a_start),
		TEST(first_message_looks_back_one_minute),
		TEST(book_has_what_release_0_6_tests),
		TEST(clock_is_set_back),
		TEST(failed_delivery_is_repeated_for_a_while),
		TEST(text_of_scripts_stays_text),
		TEST(addresses_as_people_write_them),
		cmocka_unit_test_setup_teardown(isolation_of_another_node_is_told_once, setup,
						teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
