// SPDX-License-Identifier: GPL-2.0-or-later
/* Metrics: one series for each thing, whether it runs or not, as promtool wants them. */
#include "omd_world.h"

#include "cmomd_expose.h"

#define OPEN	"Accept: application/openmetrics-text;version=1.0.0,text/plain;q=0.5\r\n"

#define assert_has(http, text) do {						\
	if (!strstr((http).body, text))						\
		fail_msg("%s:%d: no %s in %s", __FILE__, __LINE__, text, (http).body); \
} while (0)

static void values(void **state)
{
	struct http http;

	fakes->down = 2;
	http = http_get("/metrics");
	assert_int_equal(http.status, 200);
	assert_non_null(strstr(http.text, "Content-Type: text/plain; version=0.0.4"));
	assert_has(http, "\ntocsin_cmcld_up 1\n");
	assert_has(http, "\ntocsin_cluster_info{cluster=\"demo\"} 1\n");
	assert_has(http, "\ntocsin_package_status{package=\"p2\",tocsin_package_status="
		   "\"down\"} 1\n");
	assert_has(http, "\ntocsin_package_status{package=\"p2\",tocsin_package_status="
		   "\"up\"} 0\n");
	assert_has(http, "\ntocsin_package_failed{package=\"p2\"} 1\n");
	assert_has(http, "\n# TYPE tocsin_view_changes_total counter\n");
	assert_has(http, "\ntocsin_view_changes_total 12\n");
	assert_has(http, "\ntocsin_path_round_trip_seconds{peer=\"n2\",path=\"0\"} 0.00015\n");
	assert_has(http, "\ntocsin_lease_margin_seconds 0.097\n");
	assert_has(http, "_bucket{le=\"6.4e-05\"} 700\n");
	assert_has(http, "_bucket{le=\"+Inf\"} 703\n");
	assert_has(http, "\ntocsin_volume_group_missing_disks{volume_group=\"data\"} 0\n");
	assert_has(http, "\ntocsin_synced_checksum{file=\"/etc/nginx\"} 258\n");
	http_end(&http);
}

static void open_metrics(void **state)
{
	struct http http = http_ask("GET", "/metrics", OPEN, "");

	assert_non_null(strstr(http.text, "application/openmetrics-text; version=1.0.0"));
	assert_has(http, "# TYPE tocsin_view_changes counter\n");
	assert_has(http, "# TYPE tocsin_node_state stateset\n");
	assert_has(http, "# UNIT tocsin_path_round_trip_seconds seconds\n");
	assert_string_equal(http.body + strlen(http.body) - 6, "# EOF\n");
	http_end(&http);
}

/* A rule that waits for "down" must find it. */
static void without_cmcld(void **state)
{
	struct http http;

	cmcld_end();
	http = http_get("/metrics");
	assert_int_equal(http.status, 200);
	assert_has(http, "\ntocsin_cmcld_up 0\n");
	assert_has(http, "\ntocsin_node_standby{node=\"n1\"} 0\n");
	assert_has(http, "\ntocsin_node_state{node=\"n1\",tocsin_node_state=\"halted\"} 1\n");
	assert_has(http, "\ntocsin_package_status{package=\"p1\",tocsin_package_status="
		   "\"unknown\"} 1\n");
	http_end(&http);
}

static void no_series_twice(void **state)
{
	const struct expose_label labels[] = { { "a", "x\\\"\n" }, { } };
	struct expose *out = expose_create(false);
	char *text;
	size_t size;

	expose_family(out, EXPOSE_GAUGE, "none", NULL, "Nothing.");
	expose_family(out, EXPOSE_GAUGE, "one", NULL, "One.");
	expose_sample(out, labels, 1e16 + 2);
	expose_sample(out, labels, 2);
	text = expose_end(out, &size);
	assert_string_equal(text, "# TYPE one gauge\n# HELP one One.\n"
			    "one{a=\"x\\\\\\\"\\n\"} 10000000000000002\n");
	free(text);
}

/* A file of tools/monitoring, for free(). */
static char *tool_path(const char *name)
{
	static const char here[] = "selftests/unit/cmomd/";
	char *path;

	assert_true(asprintf(&path, "%.*s/tools/monitoring/%s",
			     (int)(strstr(__FILE__, here) - __FILE__), __FILE__, name) > 0);
	return path;
}

/* A metric that is called otherwise today makes a rule that never fires. */
static void names_are_used(const char *file, const char *metrics)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz_";
	char *path = tool_path(file), *text = NULL;
	unsigned int count = 0;

	assert_true(base_file_read(path, 1 << 20, &text) > 0);
	for (char *at = text; (at = strstr(at, "tocsin_")); count++) {
		size_t length = strspn(at, letters);
		char name[100];

		snprintf(name, sizeof(name), "\n%.*s", (int)length, at);
		if (!strstr(metrics, name))
			fail_msg("%s: there is no %s", file, name + 1);
		at += length;
	}
	assert_true(count > 10);
	free(text);
	free(path);
}

static void rules_and_dashboard(void **state)
{
	struct http http = http_get("/metrics");
	char *path = tool_path("grafana.json");
	json_t *dashboard = json_load_file(path, JSON_REJECT_DUPLICATES, NULL);

	assert_true(json_array_size(json_object_get(dashboard, "panels")) > 5);
	names_are_used("grafana.json", http.body);
	names_are_used("tocsin.rules.yml", http.body);
	json_decref(dashboard);
	free(path);
	http_end(&http);
}

/* Return: the exit code of promtool with @text as its input. */
static int promtool(const char *text, const char *const *argv)
{
	int fd[2], code;
	pid_t pid;

	assert_int_equal(pipe(fd), 0);
	pid = fork();
	if (!pid) {
		dup2(fd[0], STDIN_FILENO);
		close(fd[1]);
		dup2(STDERR_FILENO, STDOUT_FILENO);
		execvp("promtool", (char *const *)argv);
		_exit(127);
	}
	close(fd[0]);
	assert_int_equal(write(fd[1], text, strlen(text)), strlen(text));
	close(fd[1]);
	assert_int_equal(waitpid(pid, &code, 0), pid);
	return WEXITSTATUS(code);
}

static void is_accepted(int code)
{
	if (code == 127) {
		print_message("# skipped: promtool is missing; tools/setup installs it\n");
		skip();
	}
	assert_int_equal(code, 0);
}

static void as_promtool_wants_them(void **state)
{
	static const char *const argv[] = { "promtool", "check", "metrics", NULL };
	struct http http = http_get("/metrics");
	int code = promtool(http.body, argv);

	http_end(&http);
	is_accepted(code);
}

/* tocsin.rules.test.yml: when they fire, and when they must not. */
static void rules_fire_and_clear(void **state)
{
	char *path = tool_path("tocsin.rules.test.yml");
	const char *const argv[] = { "promtool", "test", "rules", path, NULL };
	int code = promtool("", argv);

	free(path);
	is_accepted(code);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(values, setup),
		cmocka_unit_test_setup(open_metrics, setup),
		cmocka_unit_test_setup(without_cmcld, setup),
		cmocka_unit_test(no_series_twice),
		cmocka_unit_test_setup(rules_and_dashboard, setup),
		cmocka_unit_test_setup(as_promtool_wants_them, setup),
		cmocka_unit_test(rules_fire_and_clear),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
