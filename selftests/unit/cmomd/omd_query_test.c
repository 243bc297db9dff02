// SPDX-License-Identifier: GPL-2.0-or-later
/* Questions about objects: whole answers, and what is there when somebody is missing. */
#include "omd_world.h"

static json_t *item(const struct http *http, size_t index, const char *field)
{
	return json_object_get(json_array_get(json_object_get(http->json, "items"), index), field);
}

static size_t count(const struct http *http, const char *list)
{
	return json_array_size(json_object_get(http->json, list));
}

/* Objects of each class, and nobody is missing. */
static void every_class(void **state)
{
	static const struct {
		const char *class, *field;
		size_t count;
	} cases[] = {
		{ "cluster", "epoch", 1 }, { "node", "state", 3 }, { "package", "services", 2 },
		{ "service", "package", 2 }, { "interface", "node", 3 }, { "subnet", "status", 1 },
		{ "path", "rtt_ns", 2 }, { "volume_group", "devices", 3 }, { "disk", "device", 6 },
		{ "quorum_server", "state", 1 }, { "configuration", "generation", 3 },
		{ "event", "what", 3 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char path[64];
		struct http http;

		snprintf(path, sizeof(path), "/v1/%s", cases[i].class);
		http = http_get(path);
		if (http.status != 200 || count(&http, "items") != cases[i].count ||
		    !item(&http, 0, cases[i].field) || count(&http, "missing"))
			fail_msg("%s: %s", path, http.text);
		http_end(&http);
	}
}

static void chosen(void **state)
{
	struct http http;

	fakes->down = 2;
	http = http_get("/v1/package?where=status=down&fields=name,status&order=-name");
	assert_int_equal(http.status, 200);
	assert_int_equal(count(&http, "items"), 1);
	assert_string_equal(json_string_value(item(&http, 0, "name")), "p2");
	assert_null(item(&http, 0, "services"));
	http_end(&http);
	http = http_get("/v1/package?limit=1&page=2");
	assert_int_equal(json_integer_value(json_object_get(http.json, "total")), 2);
	assert_string_equal(json_string_value(item(&http, 0, "name")), "p2");
	http_end(&http);
}

static void one_object(void **state)
{
	static const struct {
		const char *path;
		int status;
	} cases[] = {
		{ "/v1/package/p1", 200 }, { "/v1/package/p9", 404 }, { "/v1/package/", 404 },
		{ "/v1/package/p1/", 404 }, { "/v1/service/p1/httpd", 200 },
		{ "/v1/service/httpd", 404 }, { "/v1/interface/n2/eth0/192.0.2.2", 200 },
		{ "/v1/disk/n1//dev/sda", 200 }, { "/v1/nothing", 404 }, { "/v1/", 404 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http = http_get(cases[i].path);

		if (http.status != cases[i].status || !http.json)
			fail_msg("%s: %s", cases[i].path, http.text);
		if (!strcmp(cases[i].path, "/v1/nothing"))
			assert_non_null(strstr(http_text(&http, "error"),
					       "the classes are cluster, node, package, "));
		http_end(&http);
	}
}

static void refused_with_limit_and_remedy(void **state)
{
	static const char *const cases[][2] = {
		{ "/v1/package?where=colour=red", "package has no field 'colour'; it has: name" },
		{ "/v1/package?status=down", "is written where=status=down" },
		{ "/v1/package?where=status", "write FIELD=VALUE" },
		{ "/v1/package?limit=10001", "1 to 10000 is allowed" },
		{ "/v1/package?page=0", "1 to 1000000" },
		{ "/v1/package?order=a,b,c,d,e", "4 fields to order by are the limit" },
		{ "/v1/package?fields=", "is not a field name" },
		{ "/v1/package/p1%00", "NUL" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http = http_get(cases[i][0]);

		if (http.status != 400 || !strstr(http_text(&http, "error"), cases[i][1]))
			fail_msg("%s: %s", cases[i][0], http.text);
		http_end(&http);
	}
	assert_int_equal(fakes->asked, 0);
}

/* Return: false if a daemon that does not hang has missed the deadline, too. */
static bool only_n2_is_missing(void)
{
	struct http http = http_get("/v1/configuration");
	bool only = count(&http, "missing") <= 1;
	char why[100];

	snprintf(why, sizeof(why), "{\"node\":\"n2\",\"why\":\"cmclconfd has not answered "
		 "within %.1f s\"}", (double)options.deadline_ns / BASE_NS_PER_S);
	assert_int_equal(http.status, 200);
	if (only) {
		assert_int_equal(count(&http, "items"), 2);
		assert_int_equal(count(&http, "missing"), 1);
		assert_non_null(strstr(http.body, why));
	}
	http_end(&http);
	return only;
}

static bool others_meet_deadline(u64 deadline_ns)
{
	omd_end();
	options.deadline_ns = deadline_ns;
	omd_start();
	fakes->gathered = 0;
	for (int i = 0; i < 4; i++)
		if (!only_n2_is_missing())
			return false;
	/* n2 is not asked again while the first question is under way. */
	return fakes->gathered == 3 + 3 * 2;
}

/* One hangs: after the deadline it is named, and the others are there. */
static void a_node_that_hangs(void **state)
{
	u64 deadline_ns = 300 * BASE_NS_PER_MS;

	fakes->hung = 2;
	/* On a busy host the other nodes need a longer deadline. */
	while (!others_meet_deadline(deadline_ns)) {
		deadline_ns *= 2;
		if (deadline_ns > 10 * BASE_NS_PER_S)
			fail_msg("n1 or n3 is missing, or n2 was asked again (%d calls)",
				 fakes->gathered);
	}
}

/* What the configuration says is left, and the node that asks is known to be down. */
static void without_cmcld(void **state)
{
	struct http http;

	cmcld_end();
	http = http_get("/v1/node?order=name");
	assert_int_equal(http.status, 200);
	assert_int_equal(count(&http, "items"), 3);
	assert_string_equal(json_string_value(item(&http, 0, "status")), "down");
	assert_string_equal(json_string_value(item(&http, 1, "status")), "unknown");
	assert_non_null(strstr(http.body, "cmcld does not run on this node"));
	http_end(&http);
	http = http_get("/v1/package/p1");
	assert_string_equal(http_text(&http, "status"), "unknown");
	http_end(&http);
	http = http_get("/v1/package/p9");
	assert_int_equal(http.status, 503);
	http_end(&http);
}

/* A node that was halted shows what the cluster does without it. */
static void as_another_node_sees_it(void **state)
{
	struct http http;

	cmcld_end();
	fakes->elsewhere = true;
	fakes->hung = 2;
	http = http_get("/v1/cluster");
	assert_string_equal(json_string_value(item(&http, 0, "self")), "n3");
	assert_string_equal(json_string_value(item(&http, 0, "status")), "up");
	assert_int_equal(count(&http, "missing"), 1);
	http_end(&http);
}

/* It knows no more of the cluster than before it left. */
static void as_a_member_sees_it(void **state)
{
	struct http http;

	fakes->joining = true;
	http = http_get("/v1/cluster");
	assert_string_equal(json_string_value(item(&http, 0, "self")), "n1");
	assert_string_equal(json_string_value(item(&http, 0, "status")), "starting");
	http_end(&http);
	fakes->elsewhere = true;
	http = http_get("/v1/cluster");
	assert_string_not_equal(json_string_value(item(&http, 0, "self")), "n1");
	assert_string_equal(json_string_value(item(&http, 0, "status")), "up");
	http_end(&http);
}

static void events_in_order(void **state)
{
	struct http http = http_get("/v1/event");

	assert_string_equal(json_string_value(item(&http, 0, "node")), "n3");
	assert_string_equal(json_string_value(item(&http, 2, "node")), "n1");
	http_end(&http);
}

static void stories(void **state)
{
	struct http http = http_get("/v1/story?package=p1");

	assert_int_equal(http.status, 200);
	assert_string_equal(http_text(&http, "kind"), "none");
	assert_string_equal(http_text(&http, "package"), "p1");
	http_end(&http);
}

static void files_of_the_page(void **state)
{
	static const struct {
		const char *path;
		int status;
		const char *type;
	} cases[] = {
		{ "/", 200, "text/html; charset=utf-8" },
		{ "/js/a.js", 200, "text/javascript; charset=utf-8" },
		{ "/cmclconfig", 404, "application/json" },
		{ "/../cmclconfig", 404, "application/json" },
		{ "/%2e%2e/cmclconfig", 404, "application/json" },
		{ "/js/late.js", 404, "application/json" },
		{ "/link.html", 404, "application/json" },
		{ "/js", 404, "application/json" },
	};

	omd_end();
	mkdir(in_top("page/js"), 0755);
	file_write("page/index.html", "<p>here");
	file_write("page/js/a.js", "1");
	assert_int_equal(symlink("../cmclconfig", in_top("page/link.html")), 0);
	omd_start();
	file_write("page/js/late.js", "2");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http = http_get(cases[i].path);

		if (http.status != cases[i].status || !strstr(http.text, cases[i].type) ||
		    !strstr(http.text, "Content-Security-Policy: default-src 'self'") ||
		    !strstr(http.text, "X-Content-Type-Options: nosniff"))
			fail_msg("%s: %s", cases[i].path, http.text);
		http_end(&http);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(every_class, setup),
		cmocka_unit_test_setup(chosen, setup),
		cmocka_unit_test_setup(one_object, setup),
		cmocka_unit_test_setup(refused_with_limit_and_remedy, setup),
		cmocka_unit_test_setup(a_node_that_hangs, setup),
		cmocka_unit_test_setup(without_cmcld, setup),
		cmocka_unit_test_setup(as_another_node_sees_it, setup),
		cmocka_unit_test_setup(as_a_member_sees_it, setup),
		cmocka_unit_test_setup(events_in_order, setup),
		cmocka_unit_test_setup(stories, setup),
		cmocka_unit_test_setup(files_of_the_page, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
