// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_events.h"
#include "cmd.h"
#include "cmd_conf.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <base/base_json.h>

static int ask_here(json_t *args, json_t **nodes)
{
	json_t *own = json_copy(args), *result = NULL;
	const char *node;
	json_t *cursor;
	int code;

	json_object_del(own, "after");
	json_object_foreach(json_object_get(args, "after"), node, cursor)
		json_object_set(own, "after", cursor);
	json_decref(args);
	code = cmd_conf_call("events", own, &result);
	if (code)
		return code;
	json_object_set(result, "name", json_object_get(result, "node"));
	*nodes = utf8_pack("[o]", result);
	return CMD_OK;
}

/* Those that are not configured have no answer. */
static int all_answer(const json_t *wanted, const json_t *nodes)
{
	const json_t *name, *node;
	size_t i, k;

	json_array_foreach(wanted, i, name) {
		json_array_foreach(nodes, k, node)
			if (json_equal(json_object_get(node, "name"), name))
				break;
		if (k == json_array_size(nodes))
			return cmd_error("node %s is not configured; tocsin status names the nodes",
					 json_string_value(name));
	}
	return CMD_OK;
}

static int ask_nodes(const char *op, json_t *args, json_t **nodes)
{
	json_t *wanted = json_incref(json_object_get(args, "nodes")), *result = NULL;
	int code = cmd_conf_call(op, args, &result);

	*nodes = json_incref(json_object_get(result, "nodes"));
	json_decref(result);
	if (!code && !*nodes)
		code = cmd_error("unexpected answer from cmclconfd; "
				 "see systemctl status tocsin-cmclconfd");
	if (!code)
		code = all_answer(wanted, *nodes);
	if (code) {
		json_decref(*nodes);
		*nodes = NULL;
	}
	json_decref(wanted);
	return code;
}

int cmd_events_ask(json_t *args, json_t **nodes)
{
	const json_t *wanted = json_object_get(args, "nodes");

	if (wanted && !json_array_size(wanted))
		return ask_here(args, nodes);
	return ask_nodes("cluster-events", args, nodes);
}

int cmd_output_ask(json_t *args, json_t **nodes)
{
	return ask_nodes("cluster-output", args, nodes);
}

void cmd_events_go_on(json_t *args, const json_t *nodes)
{
	json_t *after = json_object_get(args, "after");
	const json_t *node;
	size_t i;

	if (!after) {
		after = json_object();
		json_object_set_new(args, "after", after);
	}
	json_array_foreach(nodes, i, node)
		if (*base_json_text(node, "cursor"))
			utf8_object_set(after, base_json_text(node, "name"),
					json_object_get(node, "cursor"));
}

/* "10min": so long ago. */
static int read_span(const char *text, double now, double *seconds)
{
	static const struct {
		const char *name;
		double seconds;
	} units[] = {
		{ "s", 1 }, { "m", 60 }, { "min", 60 }, { "h", 3600 }, { "d", 86400 },
	};
	char *end;
	double number = strtod(text, &end);

	if (end == text || number < 0)
		return -1;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
		if (!strcmp(end, units[i].name)) {
			*seconds = now - number * units[i].seconds;
			return 0;
		}
	}
	return -1;
}

static int read_clock(const char *text, double now, double *seconds)
{
	static const char *const formats[] = {
		"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M",
	};
	time_t today = (time_t)now;

	for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
		struct tm when;
		const char *end;

		localtime_r(&today, &when);
		when.tm_sec = 0;
		if (formats[i][1] == 'Y')
			when.tm_hour = when.tm_min = 0;
		end = strptime(text, formats[i], &when);
		if (!end || *end)
			continue;
		when.tm_isdst = -1;
		*seconds = (double)mktime(&when);
		if (formats[i][1] == 'H' && *seconds > now) {
			when.tm_mday--;
			when.tm_isdst = -1;
			*seconds = (double)mktime(&when);
		}
		return 0;
	}
	return -1;
}

int cmd_time_read(const char *text, double now, double *seconds)
{
	char *end;

	if (text[0] == '@') {
		*seconds = strtod(text + 1, &end);
		return end == text + 1 || *end || *seconds < 0 ? -1 : 0;
	}
	return read_span(text, now, seconds) ? read_clock(text, now, seconds) : 0;
}

int cmd_time_parse(const char *text, double *seconds)
{
	if (!cmd_time_read(text, (double)time(NULL), seconds))
		return 0;
	return cmd_usage_error("%s is not a time; use 2026-12-24 03:10, 03:10:30, @SECONDS, or how "
			       "long ago: 90s, 10min, 2h, 3d", text);
}
