// SPDX-License-Identifier: GPL-2.0-or-later
/* From the news to a message: its JSON, its subject and its text. */
#include "alert_private.h"

#include <status/problem.h>
#include <status/story.h>

#include <stdarg.h>
#include <stdlib.h>

/* Of each list; the rest is only counted. */
#define ITEMS_MAX	50
#define STORIES_MAX	5
#define LINE_MAX_BYTES	1000
#define SUBJECT_BYTES	150

/* Cuts between two characters. Control characters, which scripts may have printed, become '?'. */
static void tame(char *text, size_t most)
{
	if (strlen(text) > most) {
		for (most -= 3; most && (text[most] & 0xc0) == 0x80;)
			most--;
		memcpy(text + most, "...", 4);
	}
	for (; *text; text++)
		if ((unsigned char)*text < ' ' || *text == 0x7f)
			*text = '?';
}

static void __attribute__((format(printf, 2, 3))) line(FILE *out, const char *format, ...)
{
	char text[LINE_MAX_BYTES + 8];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	tame(text, LINE_MAX_BYTES);
	fprintf(out, "%s\n", text);
}

/* ---- what cmwhy says ---- */

/* Return: cmwhy's first lines, or NULL if the journals do not have this event. */
static json_t *story_lines(const json_t *nodes, const json_t *item)
{
	json_auto_t *story = story_ask(&(struct story_question){
		.nodes = nodes, .package = alert_package_of(item) });
	const char *to = base_json_text_or(item, "to", NULL);
	json_t *lines;

	if (!story || base_json_is(story, "kind", "none") || (to && !base_json_is(story, "to", to)))
		return NULL;
	lines = json_pack("[s]", base_json_text(story, "headline"));
	json_array_extend(lines, json_object_get(story, "answer"));
	json_array_extend(lines, json_object_get(story, "seen"));
	return lines;
}

static json_t *items_of(const json_t *news, const char *list, const json_t *nodes, size_t *more)
{
	json_t *items = json_array(), *item;
	size_t at, stories = 0;

	json_array_foreach(json_object_get(news, list), at, item) {
		json_t *lines = NULL;

		if (at >= ITEMS_MAX) {
			++*more;
			continue;
		}
		item = json_copy(item);
		if (nodes && (json_object_get(item, "to") || problem_has(item, PROBLEM_OUTAGE)) &&
		    stories++ < STORIES_MAX)
			lines = story_lines(nodes, item);
		if (lines)
			json_object_set_new(item, "story", lines);
		json_array_append_new(items, item);
	}
	return items;
}

/* ---- the text ---- */

static void write_story(FILE *out, const json_t *item, const char *indent)
{
	const json_t *text;
	size_t at;

	json_array_foreach(json_object_get(item, "story"), at, text)
		line(out, "%s%s", indent, json_string_value(text));
}

static void write_takeover(FILE *out, const json_t *takeover)
{
	if (!json_object_get(takeover, "story"))
		line(out, "Package %s runs on %s now: %s.", base_json_text(takeover, "package"),
		     base_json_text(takeover, "to"), base_json_text(takeover, "why"));
	write_story(out, takeover, "");
	if (base_json_int(takeover, "count") > 1)
		line(out, "It was taken over %lld times since the last alert about it.",
		     base_json_int(takeover, "count"));
	if (base_json_flag(takeover, "flapping"))
		line(out, "It keeps moving, so its takeovers are now reported every %d minutes.",
		     ALERT_FLAP_PAUSE_S / 60);
	fputc('\n', out);
}

static void write_problem(FILE *out, const json_t *problem)
{
	line(out, "  %s", base_json_text(problem, "text"));
	line(out, "    Severity: %s (%s)", base_json_text(problem, "severity"),
	     base_json_text(problem, "id"));
	write_story(out, problem, "    ");
	if (*base_json_text(problem, "remedy"))
		line(out, "    Remedy:   %s", base_json_text(problem, "remedy"));
	if (*base_json_text(problem, "command"))
		line(out, "    Command:  %s", base_json_text(problem, "command"));
	if (base_json_flag(problem, "flapping"))
		line(out, "    It keeps coming back, so it counts as resolved only after %d "
		     "minutes without it.", ALERT_FLAP_PAUSE_S / 60);
}

static void write_list(FILE *out, const json_t *message, const char *list, const char *head)
{
	const json_t *item, *items = json_object_get(message, list);
	size_t at;

	if (!json_array_size(items))
		return;
	line(out, "%s", head);
	json_array_foreach(items, at, item)
		if (!strcmp(list, "problems"))
			write_problem(out, item);
		else
			line(out, "  %s", base_json_text(item, "text"));
	fputc('\n', out);
}

static json_t *text_of(const json_t *message)
{
	const json_t *item;
	char *text = NULL;
	size_t at, size;
	FILE *out = open_memstream(&text, &size);
	json_t *result;

	if (!out)
		return json_string("");
	if (base_json_flag(message, "test"))
		fputs("This is a test by cmalert --test. Nothing has happened.\n\n", out);
	json_array_foreach(json_object_get(message, "takeovers"), at, item)
		write_takeover(out, item);
	write_list(out, message, "problems", "New problems");
	write_list(out, message, "resolved", "Resolved");
	if (base_json_int(message, "more"))
		line(out, "%lld more changes are left out.", base_json_int(message, "more"));
	line(out, "Sent by node %s of cluster %s at %s. cmviewcl and cmwhy say more.",
	     base_json_text(message, "node"), base_json_text(message, "cluster"),
	     base_json_text(message, "time"));
	fclose(out);
	result = json_string(text);
	free(text);
	return result;
}

/* ---- the subject ---- */

static const json_t *first_of(const json_t *message, const char *list)
{
	return json_array_get(json_object_get(message, list), 0);
}

/* The most important item, and how many others there are. */
static json_t *subject_of(const json_t *message)
{
	const json_t *takeover = first_of(message, "takeovers");
	const json_t *problem = first_of(message, "problems");
	json_int_t count = base_json_int(message, "more");
	char text[LINE_MAX_BYTES], more[40] = "";

	if (base_json_flag(message, "test"))
		base_str_print(text, sizeof(text), "Test alert from %s",
			       base_json_text(message, "node"));
	else if (takeover && !problem_has(problem, PROBLEM_OUTAGE))
		base_str_print(text, sizeof(text), "%s was taken over by %s: %s",
			       base_json_text(takeover, "package"), base_json_text(takeover, "to"),
			       base_json_text(takeover, "why"));
	else
		base_str_print(text, sizeof(text), "%s%s", problem ? "" : "Resolved: ",
			       base_json_text(problem ?: first_of(message, "resolved"), "text"));
	tame(text, SUBJECT_BYTES);
	for (const char *const *list = alert_lists; *list; list++)
		count += (json_int_t)json_array_size(json_object_get(message, *list));
	if (count > 1)
		base_str_print(more, sizeof(more), " (and %lld more)", count - 1);
	return json_sprintf("[%s] %s%s", base_json_text(message, "cluster"), text, more);
}

/* ---- the whole ---- */

json_t *alert_message(const json_t *settings, const json_t *news, const json_t *nodes,
		      const char *sender, time_t now)
{
	const json_t *problem = first_of(news, "problems");
	enum problem_severity severity = problem ? problem_severity(problem) :
					 first_of(news, "takeovers") ? PROBLEM_WARNING : PROBLEM_OK;
	char id[33], when[32] = "";
	json_t *message;
	size_t more = 0;
	struct tm utc;
	u8 random[16];

	base_random(random, sizeof(random));
	base_hex_write(id, random, sizeof(random));
	if (gmtime_r(&now, &utc))
		strftime(when, sizeof(when), "%FT%TZ", &utc);
	message = json_pack("{s:s, s:s, s:s, s:s, s:s, s:b}", "id", id,
			    "cluster", base_json_text(settings, "cluster"), "node", sender,
			    "time", when, "severity", problem_severity_name(severity),
			    "test", !news);
	for (const char *const *list = alert_lists; *list; list++)
		json_object_set_new(message, *list,
				    items_of(news, *list, strcmp(*list, "resolved") ? nodes : NULL,
					     &more));
	json_object_set_new(message, "more", json_integer((json_int_t)more));
	json_object_set_new(message, "subject", subject_of(message));
	json_object_set_new(message, "text", text_of(message));
	return message;
}
