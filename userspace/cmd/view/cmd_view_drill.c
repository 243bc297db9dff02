// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_view_drill.h"
#include "cmd.h"

#include <ipc/ipc.h>
#include <time.h>

#define PATIENCE_NS	(2 * BASE_NS_PER_S)

void view_drills_add(json_t *status)
{
	const struct ipc_call call = { .op = "drills", .timeout_ns = PATIENCE_NS };
	json_auto_t *answer = NULL;
	const char *name;
	json_t *drill;

	ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &answer);
	json_object_foreach(json_object_get(answer, "drills"), name, drill)
		json_object_set(view_find(status, "packages", name), "drill", drill);
}

static void result_print(FILE *out, const char *result, json_int_t us)
{
	time_t when = (time_t)(us / 1000000);
	char text[32] = "";
	struct tm local;

	if (localtime_r(&when, &local))
		strftime(text, sizeof(text), "%F %R", &local);
	fprintf(out, "%s %s", result, text);
}

static void texts_print(FILE *out, const char *label, const json_t *texts)
{
	const json_t *text;
	size_t at;

	json_array_foreach(texts, at, text)
		fprintf(out, "        %s: %s\n", label, json_string_value(text) ?: "");
}

void view_drill_print(FILE *out, const json_t *package)
{
	const json_t *drill = json_object_get(package, "drill");
	size_t warnings = json_array_size(json_object_get(drill, "warnings"));

	if (!drill)
		return;
	fputs("\n      Drill: ", out);
	if (!view_is(drill, "result", "passed") && !view_is(drill, "result", "data_not_tested")) {
		result_print(out, view_text(drill, "result"), base_json_int(drill, "time_us"));
		fputs("; ", out);
	}
	if (!base_json_int(drill, "passed_us")) {
		fputs("never passed\n", out);
		return;
	}
	result_print(out, "last passed", base_json_int(drill, "passed_us"));
	if (!base_json_flag(drill, "data_tested"))
		fputs(", data not tested", out);
	fprintf(out, "%s%s", base_json_flag(drill, "reset") ? ", with a reset" : "",
		base_json_flag(drill, "client") ? "" : ", without a client");
	if (base_json_int(drill, "skipped"))
		fprintf(out, ", %lld skipped", base_json_int(drill, "skipped"));
	if (warnings)
		fprintf(out, ", %zu warning%s", warnings, warnings > 1 ? "s" : "");
	fprintf(out, "; %s since\n", base_json_flag(drill, "changed") ? "changed" : "no change");
	if (json_object_get(drill, "checked"))
		fprintf(out, "        Checked: %s\n", view_text(drill, "checked"));
	texts_print(out, "Skipped", json_object_get(drill, "skipped_steps"));
	texts_print(out, "Warning", json_object_get(drill, "warnings"));
}
