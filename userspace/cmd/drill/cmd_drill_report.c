// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_report.h"
#include "cmd_plain.h"

/* A shorter phase of an outage would be printed as 0.0 s. */
#define SHOWN_US	50000
#define FILES_SHOWN	20

static void plan_print(const struct drill *drill, const char *before, const char *after)
{
	FILE *out = drill->json ? stderr : stdout;
	const json_t *item;
	size_t at;

	cmd_progress_end();
	fprintf(out, "%s %s %s:\n", before, drill->name, after);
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

void drill_plan_print(const struct drill *drill)
{
	plan_print(drill, "The drill interrupts", "at each move, kill, crash and reset below");
}

void drill_fence_plan_print(const struct drill *drill)
{
	plan_print(drill, "The drill takes", "out of the cluster, and cuts its power");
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

static void lines_print(const char *label, const json_t *lines)
{
	const json_t *line;
	size_t at;

	json_array_foreach(lines, at, line)
		printf("%-9s %s\n", at ? "" : label, json_string_value(line));
}

static void remedy_print(const json_t *finding)
{
	printf("Remedy:   %s\n", view_text(finding, "remedy"));
	if (json_object_get(finding, "command"))
		printf("Command:  %s\n", view_text(finding, "command"));
	putchar('\n');
}

static void phases_print(const json_t *step)
{
	const json_t *phase;
	size_t at;

	if (!json_object_get(step, "phases"))
		return;
	printf("The outage of \"%s\" took\n", view_text(step, "text"));
	json_array_foreach(json_object_get(step, "phases"), at, phase)
		if (base_json_int(phase, "time_us") >= SHOWN_US)
			printf("%7.1f s %s\n", base_json_real(phase, "time_us") / 1e6,
			       view_text(phase, "text"));
	putchar('\n');
}

static void failure_print(const json_t *step)
{
	const json_t *line;
	size_t at;

	printf("Failed:   %s\n", view_text(step, "text"));
	if (!view_is(step, "cause", view_text(step, "seen")))
		printf("Seen:     %s\n", view_text(step, "seen"));
	lines_print("Evidence:", json_object_get(step, "evidence"));
	printf("Cause:    %s\n", view_text(step, "cause"));
	json_array_foreach(json_object_get(step, "ruled_out"), at, line)
		printf("%s %s\n", at ? "         " : "Ruled out by these checks:\n         ",
		       json_string_value(line));
	remedy_print(step);
}

static void changes_print(const struct drill *drill, const json_t *files)
{
	size_t at, count = json_array_size(files);
	const json_t *file;

	if (!count)
		return;
	printf("Failed:   %s has changed files outside of its storage. They stay behind at a "
	       "failover.\n", drill->name);
	json_array_foreach(files, at, file)
		if (at < FILES_SHOWN)
			printf("Changed:  %s on %s\n", view_text(file, "path"),
			       view_text(file, "node"));
	if (count > FILES_SHOWN)
		printf("          and %zu more, which --json lists\n", count - FILES_SHOWN);
	printf("Remedy:   If they are data, move them to the package's storage. If each node may "
	       "keep its own, as with logs, repeat the drill with --accept PATH for each file or "
	       "its directory.\n\n");
}

static json_t *changes_json(const struct drill *drill)
{
	json_t *node, *files = json_array();
	const char *path;

	json_object_foreach(drill->changed, path, node)
		json_array_append_new(files, utf8_pack("{s:s,s:O}", "path", path, "node", node));
	return files;
}

static void verdict_print(const struct drill *drill, const char *result)
{
	size_t at, skipped = 0, warnings = json_array_size(drill->warnings);
	const json_t *item;

	json_array_foreach(drill->warnings, at, item) {
		printf("Warning:  %s\n", view_text(item, "text"));
		remedy_print(item);
	}
	lines_print("Also:", drill->remarks);
	if (drill_has_passed(result))
		printf("Checked:  %s\n", json_string_value(drill->checked));
	if (json_array_size(drill->remarks) || drill_has_passed(result))
		putchar('\n');
	json_array_foreach(drill->steps, at, item)
		skipped += view_is(item, "result", "skipped");
	printf("The drill of %s %s %s", drill->name, strcmp(result, "interrupted") ? "has" : "was",
	       drill_has_passed(result) ? "passed" : result);
	if (warnings)
		printf(", with %zu warning%s", warnings, warnings > 1 ? "s" : "");
	if (skipped)
		printf("; %zu step%s skipped", skipped, skipped > 1 ? "s were" : " was");
	puts(strcmp(result, DRILL_UNTESTED) ? "." : "; data not tested.");
}

static int steps_width(const struct drill *drill)
{
	const json_t *step;
	int width = 0;
	size_t at;

	json_array_foreach(drill->steps, at, step)
		if ((int)strlen(view_text(step, "text")) > width)
			width = (int)strlen(view_text(step, "text"));
	return width;
}

static void table_print(const struct drill *drill)
{
	int width = steps_width(drill);
	const json_t *step;
	size_t at;

	printf("\n%-*s  %-11s %8s %9s  NOTE\n", width, "STEP", "RESULT", "OUTAGE", "ERRORS");
	json_array_foreach(drill->steps, at, step)
		row_print(step, width);
	putchar('\n');
	json_array_foreach(drill->steps, at, step)
		phases_print(step);
	step = base_json_find(drill->steps, "result", "failed");
	if (step)
		failure_print(step);
}

static void json_print(const struct drill *drill, json_t *report)
{
	cmd_progress_end();
	cmd_plain_json(report);
	if (drill->json) {
		json_dumpf(report, stdout, JSON_INDENT(2));
		putchar('\n');
	}
}

void drill_report(const struct drill *drill, const char *result, json_t *unrestored)
{
	json_auto_t *report = utf8_pack(
		"{s:s,s:s,s:O,s:O,s:O*,s:O,s:o,s:O,s:O*}", "package", drill->name,
		"result", result, "notes", drill->notes, "steps", drill->steps,
		"unrestored", unrestored, "warnings", drill->warnings,
		"changed_files", changes_json(drill), "remarks", drill->remarks,
		"checked", drill_has_passed(result) ? drill->checked : NULL);
	const json_t *line;
	size_t at;

	json_print(drill, report);
	if (drill->json || !unrestored)
		return;
	if (json_array_size(drill->steps)) {
		table_print(drill);
		changes_print(drill, json_object_get(report, "changed_files"));
		verdict_print(drill, result);
	}
	json_array_foreach(unrestored, at, line)
		printf("Not put back: %s\n", json_string_value(line));
	if (!json_array_size(unrestored))
		printf("Places, switches and counters are put back.\n");
	else if (json_array_size(drill->steps))
		printf("After the repair, run tocsin drill --restore %s\n", drill->name);
}

void drill_fence_report(const struct drill *drill, const char *result, json_t *unrestored)
{
	json_auto_t *report = utf8_pack(
		"{s:s,s:s,s:O,s:O,s:O*,s:O}", "node", drill->name, "result", result,
		"notes", drill->notes, "steps", drill->steps, "unrestored", unrestored,
		"remarks", drill->remarks);
	int width = steps_width(drill);
	char line[2 * DRILL_TEXT_MAX];
	const json_t *item;
	size_t at;

	json_print(drill, report);
	if (drill->json || !unrestored)
		return;
	printf("\n%-*s  %-11s  NOTE\n", width, "STEP", "RESULT");
	json_array_foreach(drill->steps, at, item) {
		base_str_print(line, sizeof(line), "%-*s  %-11s  %s", width,
			       view_text(item, "text"), view_text(item, "result"),
			       base_json_text(item, "note"));
		puts(base_str_trim(line));
	}
	putchar('\n');
	item = base_json_find(drill->steps, "result", "failed");
	if (item)
		failure_print(item);
	printf("The drill of the fence devices of %s %s %s.\n", drill->name,
	       strcmp(result, "interrupted") ? "has" : "was", result);
	json_array_foreach(drill->remarks, at, item)
		puts(json_string_value(item));
	json_array_foreach(unrestored, at, item)
		printf("Not put back: %s\n", json_string_value(item));
}
