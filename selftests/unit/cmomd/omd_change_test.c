// SPDX-License-Identifier: GPL-2.0-or-later
/* What changes something: how it reaches cmcld, and who is kept from it. */
#include "omd_world.h"

static void passed_on(void **state)
{
	static const char *const cases[][4] = {
		{ "/v1/package/p1/run", "{}", "runpkg", "{\"package\":\"p1\"}" },
		{ "/v1/package/p1/run", "{\"node\": \"n2\"}", "runpkg",
		  "{\"node\":\"n2\",\"package\":\"p1\"}" },
		{ "/v1/package/p2/halt", "", "haltpkg", "{\"package\":\"p2\"}" },
		{ "/v1/package/p1/move", "{\"node\": null, \"preview\": false}", "movepkg",
		  "{\"package\":\"p1\"}" },
		{ "/v1/package/p1/enable", "{}", "modpkg",
		  "{\"enable\":true,\"package\":\"p1\"}" },
		{ "/v1/package/p1/maintain", "{}", "maintenance",
		  "{\"enable\":true,\"package\":\"p1\"}" },
		{ "/v1/package/p1/disable", "{\"node\": \"n3\"}", "modpkg",
		  "{\"enable\":false,\"node\":\"n3\",\"package\":\"p1\"}" },
		{ "/v1/node/n3/halt", "{\"force\": true}", "leave",
		  "{\"force\":true,\"node\":\"n3\"}" },
		{ "/v1/cluster/halt", "{\"force\": false}", "haltcl", "{}" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http = http_post(cases[i][0], cases[i][1]);

		if (http.status != 200 || strcmp(http_text(&http, "message"), "done so") ||
		    strcmp(fakes->op, cases[i][2]) || strcmp(fakes->args, cases[i][3]))
			fail_msg("%s: %s %s: %s", cases[i][0], fakes->op, fakes->args, http.text);
		http_end(&http);
	}
}

/* Without a configuration, too: an empty name would mean this node. */
static void long_names(void **state)
{
	struct http http;

	assert_int_equal(unlink(in_top("cmclconfig")), 0);
	http = http_post("/v1/node/a-name-that-is-longer-than-the-name-of-a-node-may-be/halt",
			 "{\"force\": true}");
	assert_int_equal(http.status, 404);
	http_end(&http);
	assert_int_equal(fakes->changes, 0);
	configuration_make("QS_HOST 192.0.2.9\n");
}

static void refusals_of_cmcld(void **state)
{
	struct http http = http_post("/v1/node/n1/halt", "{}");

	assert_int_equal(http.status, 409);
	assert_string_equal(http_text(&http, "error"), "n1 runs package p1");
	assert_int_equal(json_integer_value(json_object_get(http.json, "code")), EBUSY);
	assert_non_null(strstr(http_text(&http, "remedy"), "force"));
	http_end(&http);
	cmcld_end();
	http = http_post("/v1/package/p1/run", "{}");
	assert_int_equal(http.status, 503);
	assert_string_equal(http_text(&http, "error"), "cmcld does not run on this node");
	http_end(&http);
}

static void preview(void **state)
{
	struct http http;

	http = http_post("/v1/package/p1/halt", "{\"preview\": true}");
	assert_int_equal(http.status, 200);
	assert_true(json_is_true(json_object_get(http.json, "preview")));
	assert_string_equal(http_text(&http, "text"), "p1 is halted on n1");
	assert_int_equal(json_array_size(json_object_get(http.json, "effects")), 1);
	assert_int_equal(fakes->changes, 0);
	http_end(&http);
	http = http_post("/v1/node/n3/run", "{\"preview\": true}");
	assert_int_equal(http.status, 200);
	http_end(&http);
}

/* Nodes are started by the command that people use. */
static void by_command(void **state)
{
	struct http http;

	mkdir(in_top("bin"), 0755);
	file_write("bin/cmrunnode", "#!/bin/sh\n[ \"$1 $2\" = '-- n3' ] && exit\n"
		   "echo \"cmrunnode: $2 has no power\" >&2\nexit 1\n");
	assert_int_equal(chmod(in_top("bin/cmrunnode"), 0755), 0);
	omd_end();
	setenv("PATH", in_top("bin"), 1);
	omd_start();
	http = http_post("/v1/node/n3/run", "{}");
	assert_int_equal(http.status, 200);
	assert_string_equal(http_text(&http, "message"), "the node is a member");
	http_end(&http);
	http = http_post("/v1/node/n2/run", "{}");
	assert_int_equal(http.status, 502);
	assert_string_equal(http_text(&http, "error"), "n2 has no power");
	http_end(&http);
}

static void refused(void **state)
{
	static const struct {
		const char *method, *path, *headers, *body;
		int status;
	} cases[] = {
		{ "GET", "/v1/package/p1/halt", "", "", 404 },
		{ "PUT", "/v1/package/p1/halt", "Content-Type: application/json\r\n", "{}", 405 },
		{ "POST", "/v1/package/p1/halt", "", "{}", 415 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: text/plain\r\n", "{}", 415 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/jsonp\r\n", "{}", 415 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/json\r\n", "[]", 400 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/json\r\n", "{", 400 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/json\r\n",
		  "{\"nodes\": \"n1\"}", 400 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/json\r\n",
		  "{\"preview\": \"true\"}", 400 },
		{ "POST", "/v1/package/p1/halt", "Content-Type: application/json\r\n",
		  "{\"force\": true}", 400 },
		{ "POST", "/v1/package/p9/halt", "Content-Type: application/json\r\n", "{}", 404 },
		{ "POST", "/v1/node/a-name-that-is-longer-than-the-name-of-a-node-may-be/halt",
		  "Content-Type: application/json\r\n", "{\"force\": true}", 404 },
		{ "POST", "/v1/node//halt", "Content-Type: application/json\r\n", "{}", 404 },
		{ "POST", "/v1/package/halt", "Content-Type: application/json\r\n", "{}", 404 },
		{ "POST", "/v1/cluster/x/halt", "Content-Type: application/json\r\n", "{}", 404 },
		{ "POST", "/v1/package/p1/eat", "Content-Type: application/json\r\n", "{}", 404 },
		{ "POST", "/index.html", "Content-Type: application/json\r\n", "{}", 405 },
		/* Pages of others, and names that others gave this host. */
		{ "POST", "/v1/package/p1/halt",
		  "Content-Type: application/json\r\nOrigin: http://evil.example\r\n", "{}", 403 },
		{ "POST", "/v1/package/p1/halt",
		  "Content-Type: application/json\r\nSec-Fetch-Site: cross-site\r\n", "{}", 403 },
		{ "POST", "/v1/package/p1/halt",
		  "Content-Type: application/json\r\nOrigin: http://n1\r\n", "{}", 403 },
		{ "POST", "/v1/package/p1/halt",
		  "Content-Type: application/json\r\nX-Tocsin-Token: 00\r\n", "{}", 403 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http = http_ask(cases[i].method, cases[i].path, cases[i].headers,
					    cases[i].body);

		if (http.status != cases[i].status || !*http_text(&http, "error"))
			fail_msg("case %zu, %s: %s", i, cases[i].path, http.text);
		http_end(&http);
	}
	assert_int_equal(fakes->changes, 0);
}

static void larger_than_the_limit(void **state)
{
	char *body = malloc(70001);
	struct http http = { .fd = http_connect() };

	memset(body, ' ', 70000);
	body[70000] = '\0';
	http_write(http.fd, "POST /v1/cluster/halt HTTP/1.1\r\nHost: n1\r\nConnection: close\r\n"
		   "Content-Type: application/json\r\nContent-Length: 70000\r\n\r\n");
	while (http_read(&http))
		;
	http_take(&http);
	assert_int_equal(http.status, 413);
	assert_non_null(strstr(http_text(&http, "error"), "65536 bytes"));
	http_end(&http);
	/* In pieces, without saying how long it gets. */
	http.fd = http_connect();
	http_write(http.fd, "POST /v1/cluster/halt HTTP/1.1\r\nHost: n1\r\nConnection: close\r\n"
		   "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n11170\r\n");
	http_write(http.fd, body);
	http_write(http.fd, "\r\n0\r\n\r\n");
	while (http_read(&http))
		;
	http_take(&http);
	assert_int_equal(http.status, 413);
	http_end(&http);
	free(body);
	assert_int_equal(fakes->changes, 0);
}

/* Its own page shows the token of /v1/me. */
static void from_the_page(void **state)
{
	struct http me = http_get("/v1/me"), http;
	char headers[300];

	assert_int_equal(me.status, 200);
	assert_string_equal(http_text(&me, "role"), getuid() ? "monitor" : "full_admin");
	snprintf(headers, sizeof(headers), "Content-Type: application/json\r\nOrigin: http://n1\r\n"
		 "Sec-Fetch-Site: same-origin\r\nX-Tocsin-Token: %s\r\n", http_text(&me, "token"));
	http = http_ask("POST", "/v1/package/p1/halt", headers, "{}");
	assert_int_equal(http.status, 200);
	assert_int_equal(fakes->changes, 1);
	http_end(&http);
	http_end(&me);
}

static int status_as(const char *host)
{
	struct http http = { .fd = http_connect() };
	char text[200];
	int status;

	snprintf(text, sizeof(text), "GET /v1/me HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n",
		 host);
	http_write(http.fd, text);
	while (http_read(&http))
		;
	http_take(&http);
	status = http.status;
	http_end(&http);
	return status;
}

static void names_of_this_host(void **state)
{
	assert_int_equal(status_as("n1:5303"), 200);
	assert_int_equal(status_as("192.0.2.1:5303"), 200);
	assert_int_equal(status_as("[2001:db8::1]:5303"), 200);
	assert_int_equal(status_as("Cluster.Example.COM"), 200);
	assert_int_equal(status_as("evil.example.com"), 421);
	assert_int_equal(status_as("example.com"), 421);
	assert_int_equal(status_as("n1.evil.example"), 421);
}

/* Anybody may look; only root changes something. */
static void another_user(void **state)
{
	pid_t pid;
	int code;

	if (getuid()) {
		print_message("# skipped: only root can be another user\n");
		skip();
	}
	pid = fork();
	if (!pid) {
		struct http http;

		if (setuid(65534))
			_exit(1);
		http = http_get("/v1/package/p1");
		if (http.status != 200)
			_exit(2);
		http = http_post("/v1/package/p1/halt", "{}");
		_exit(http.status == 403 ? 0 : 3);
	}
	assert_int_equal(waitpid(pid, &code, 0), pid);
	assert_int_equal(code, 0);
	assert_int_equal(fakes->changes, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(passed_on, setup),
		cmocka_unit_test_setup(long_names, setup),
		cmocka_unit_test_setup(refusals_of_cmcld, setup),
		cmocka_unit_test_setup(preview, setup),
		cmocka_unit_test_setup(by_command, setup),
		cmocka_unit_test_setup(refused, setup),
		cmocka_unit_test_setup(larger_than_the_limit, setup),
		cmocka_unit_test_setup(from_the_page, setup),
		cmocka_unit_test_setup(names_of_this_host, setup),
		cmocka_unit_test_setup(another_user, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
