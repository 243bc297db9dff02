// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_report.h"
#include "cmd_plain.h"

void drill_plan_print(const struct drill *drill)
{
	FILE *out = drill->json ? stderr : stdout;
	const json_t *item;
	size_t at;

	cmd_progress_end();
	fprintf(out, "The drill interrupts %s at each move, kill and reset of these steps:\n",
		drill->name);
	json_array_foreach(drill->steps, at, item) {
		fprintf(out, "  %s%s", view_text(item, "text"),
			base_json_flag(item, "if_needed") ? ", if needed" : "");
		if (json_object_get(item, "note"))
			fprintf(out, " (%s%s)", json_object_get(item, "result") ? "skipped: " : "",
				view_text(item, "note"));
		fputc('\n', out);
	}
	if (*drill->probe)
		fprintf(out, "A client on another node tries %s.\n",
			*drill->probe == '/' ? "your command" : drill->probe);
	json_array_foreach(drill->notes, at, item)
		fprintf(out, "%s\n", json_string_value(item));
	fflush(out);
}

void drill_step_print(const struct drill *drill, const json_t *step)
{
	FILE *out = drill->json ? stderr : stdout;

	cmd_progress_end();
	fprintf(out, "%s: %s\n", view_text(step, "text"), view_text(step, "result"));
	fflush(out);
}

static void row_print(const json_t *step, int width)
{
	char outage[24] = "-", errors[48] = "-", line[2 * DRILL_TEXT_MAX];

	if (json_object_get(step, "attempts")) {
		base_str_print(outage, sizeof(outage), "%s%.1f s",
			       base_json_flag(step, "served") ? "" : ">",
			       base_json_real(step, "outage_us") / 1e6);
		base_str_print(errors, sizeof(errors), "%lld/%lld", base_json_int(step, "errors"),
			       base_json_int(step, "attempts"));
	}
	base_str_print(line, sizeof(line), "%-*s  %-11s %8s %9s  %s", width,
		       view_text(step, "text"), view_text(step, "result"), outage, errors,
		       base_json_text(step, "note"));
	puts(base_str_trim(line));
}

static void failure_print(const json_t *step)
{
	const json_t *line;
	size_t at;

	printf("Failed:   %s\n", view_text(step, "text"));
	if (!view_is(step, "cause", view_text(step, "seen")))
		printf("Seen:     %s\n", view_text(step, "seen"));
	json_array_foreach(json_object_get(step, "evidence"), at, line)
		printf("%-9s %s\n", at ? "" : "Evidence:", json_string_value(line));
	printf("Cause:    %s\nRemedy:   %s\n", view_text(step, "cause"), view_text(step, "remedy"));
	if (json_object_get(step, "command"))
		printf("Command:  %s\n", view_text(step, "command"));
	putchar('\n');
}

static void table_print(const struct drill *drill)
{
	const json_t *step;
	int width = 0;
	size_t at;

	json_array_foreach(drill->steps, at, step)
		if ((int)strlen(view_text(step, "text")) > width)
			width = (int)strlen(view_text(step, "text"));
	printf("\n%-*s  %-11s %8s %9s  NOTE\n", width, "STEP", "RESULT", "OUTAGE", "ERRORS");
	json_array_foreach(drill->steps, at, step)
		row_print(step, width);
	putchar('\n');
	step = base_json_find(drill->steps, "result", "failed");
	if (step)
		failure_print(step);
}

void drill_report(const struct drill *drill, const char *result, json_t *unrestored)
{
	json_auto_t *report = json_pack("{s:s,s:s,s:O,s:O,s:O*}", "package", drill->name,
					"result", result, "notes", drill->notes,
					"steps", drill->steps, "unrestored", unrestored);
	const json_t *line;
	size_t at;

	cmd_progress_end();
	cmd_plain_json(report);
	if (drill->json) {
		json_dumpf(report, stdout, JSON_INDENT(2));
		putchar('\n');
	}
	if (drill->json || !unrestored)
		return;
	if (json_array_size(drill->steps)) {
		table_print(drill);
		printf("The drill of %s %s %s.\n", drill->name,
		       strcmp(result, "interrupted") ? "has" : "was", result);
	}
	json_array_foreach(unrestored, at, line)
		printf("Not put back: %s\n", json_string_value(line));
	if (!json_array_size(unrestored))
		printf("Places, switches and counters are put back.\n");
	else if (json_array_size(drill->steps))
		printf("After the repair, run cmdrill --restore %s\n", drill->name);
}
