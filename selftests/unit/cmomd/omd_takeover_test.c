// SPDX-License-Identifier: GPL-2.0-or-later
/* A failover of selftests/unit/status, as a story and as metrics. */
#include "omd_world.h"

#include <log/event.h>

/* "<wall clock, us> <boot> tocsin-event: ..." as the answer to "events" has it. */
static json_t *event_of(const char *text, const char *node)
{
	static struct event_line line;
	json_t *fields = json_object();
	char boot[40];
	long long us;
	int used;

	if (sscanf(text, "%lld %39s %n", &us, boot, &used) != 2 ||
	    event_line_parse(&line, text + used, strlen(text + used)) || strcmp(line.node, node)) {
		json_decref(fields);
		return NULL;
	}
	for (unsigned int i = 0; i < line.count; i++)
		json_object_set_new(fields, line.pair[i].key, json_string(line.pair[i].value));
	return json_pack("{s:I,s:s,s:s,s:s,s:I,s:o}", "time_us", (json_int_t)us, "boot", boot,
			 "what", line.what, "node", line.node, "t_ns", (json_int_t)line.t_ns,
			 "fields", fields);
}

static void scene_events(struct ipc_request *request, json_t *args, void *arg)
{
	static const char here[] = "cmomd/omd_takeover_test.c";
	const char *node = json_string_value(json_object_get(args, "node"));
	json_t *events = json_array();
	char path[400], line[2000];
	FILE *file;

	snprintf(path, sizeof(path), "%.*sstatus/events/service-fails",
		 (int)(strstr(__FILE__, here) - __FILE__), __FILE__);
	file = fopen(path, "r");
	while (file && fgets(line, sizeof(line), file)) {
		json_t *event;

		line[strcspn(line, "\n")] = '\0';
		event = event_of(line, node);
		if (event)
			json_array_append_new(events, event);
	}
	if (file)
		fclose(file);
	ipc_reply_result(request, json_pack("{s:o,s:s}", "events", events, "node", node));
}

static const struct ipc_op scene_ops[] = {
	{ "node-call", IPC_ROLE_MONITOR, scene_events },
	{ }
};

static bool has_metric(const char *text)
{
	struct http http = http_get("/metrics");
	bool has = strstr(http.body, text);

	http_end(&http);
	return has;
}

static void a_service_fails(void **state)
{
	struct http http;

	fake_end(&cmclconfd_pid, in_top("cmclconfd.sock"));
	cmclconfd_pid = fake_start(in_top("cmclconfd.sock"), scene_ops);
	until(server_listens(in_top("cmclconfd.sock")));
	http = http_get("/v1/story");
	assert_int_equal(http.status, 200);
	assert_string_equal(http_text(&http, "package"), "web");
	assert_true(json_array_size(json_object_get(http.json, "phases")) > 1);
	http_end(&http);
	/* The first answer asks the journals, and does not wait for them. */
	until(has_metric("\ntocsin_takeover_phase_seconds{package=\"web\",phase=\"start\"} "));
	assert_true(has_metric("\ntocsin_takeover_outage_seconds{package=\"web\"} "));
}


int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_service_fails, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
