// SPDX-License-Identifier: GPL-2.0-or-later
/* From the news to a message: its JSON, its subject and its text. */
#include "alert_private.h"

#include <base/base_phrase.h>
#include <status/problem.h>
#include <status/story.h>

#include <stdarg.h>
#include <stdlib.h>

#include <base/base_utf8.h>

/* Of each list; the rest is only counted. */
#define ITEMS_MAX	50
/* Of the packages of all incidents together. */
#define OUTAGES_MAX	100
#define STORIES_MAX	5
#define LINE_MAX_BYTES	1000
#define SUBJECT_BYTES	150

/* Makes @text one line of at most @most bytes, without the control characters of scripts. */
static void tame(char *text, size_t most)
{
	if (strlen(text) > most)
		memcpy(text + base_utf8_whole(text, most - 3), "...", 4);
	base_utf8_line(text);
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

/* Return: cmwhy's first lines, or NULL. */
static json_t *story_lines(const struct alert_teller *teller, const json_t *item)
{
	json_auto_t *story = teller->tell(teller->arg, alert_package_of(item),
					  base_json_text_or(item, "incident", NULL));
	json_auto_t *observations = story_observations(story);
	const char *to = base_json_text_or(item, "to", NULL);
	json_t *lines;

	if (!story || base_json_is(story, "kind", "none") || (to && !base_json_is(story, "to", to)))
		return NULL;
	lines = json_array();
	json_array_append_new(lines, utf8_string(base_json_text(story, "headline")));
	json_array_extend(lines, json_object_get(story, "errors"));
	json_array_extend(lines, json_object_get(story, "answer"));
	json_array_extend(lines, observations);
	if (!json_array_size(json_object_get(story, "errors")))
		json_array_extend(lines, json_object_get(story, "printed"));
	return lines;
}

static json_t *items_of(const json_t *news, const char *list, const struct alert_teller *teller,
			size_t *more)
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
		if (teller && (json_object_get(item, "to") || problem_has(item, PROBLEM_OUTAGE)) &&
		    stories++ < STORIES_MAX)
			lines = story_lines(teller, item);
		if (lines)
			json_object_set_new(item, "story", lines);
		json_array_append_new(items, item);
	}
	return items;
}

static json_t *first_items(const json_t *list, size_t most)
{
	json_t *items = json_array();

	for (size_t at = 0; at < json_array_size(list) && at < most; at++)
		json_array_append(items, json_array_get(list, at));
	return items;
}

/* The newest ones are kept. */
static json_t *incidents_of(const json_t *news, size_t *more)
{
	const json_t *all = json_object_get(news, "incidents");
	size_t count = json_array_size(all), first = count > ITEMS_MAX ? count - ITEMS_MAX : 0;
	json_t *items = json_array();

	*more += first;
	for (size_t at = first; at < count; at++) {
		json_t *item = json_copy(json_array_get(all, at));
		const json_t *outages = json_object_get(item, "packages");
		json_t *kept = first_items(outages, OUTAGES_MAX / (count - first));
		size_t left = json_array_size(outages) - json_array_size(kept);

		json_object_set_new(item, "more", json_integer((json_int_t)left));
		json_object_set_new(item, "packages", kept);
		json_array_append_new(items, item);
	}
	return items;
}

/* ---- the text ---- */

static const char *utc_text(time_t when, char text[32])
{
	struct tm utc;

	if (!gmtime_r(&when, &utc) || !strftime(text, 32, "%FT%TZ", &utc))
		*text = '\0';
	return text;
}

static void write_outage(FILE *out, const json_t *outage)
{
	const char *name = base_json_text(outage, "name");
	const char *instance = base_json_text(outage, "instance"), *on = *instance ? " on " : "";
	char span[24];

	if (base_json_int(outage, "removed_us"))
		line(out, "    %s was down%s%s until it was removed.", name, on, instance);
	else if (!base_json_int(outage, "up_us"))
		line(out, "    %s has not run%s%s since.", name, on, instance);
	else if (!json_is_integer(json_object_get(outage, "outage_us")))
		line(out, "    %s was down%s%s for an unknown time.", name, on, instance);
	else
		line(out, "    %s was down%s%s for about %s.", name, on, instance,
		     story_span(base_json_int(outage, "outage_us"), span));
}

static void write_incident(FILE *out, const json_t *incident)
{
	const json_t *outage;
	char when[32];
	size_t at;

	line(out, "  %s  %s", utc_text(base_json_int(incident, "begin_us") / 1000000, when),
	     base_json_text(incident, "headline"));
	json_array_foreach(json_object_get(incident, "packages"), at, outage)
		write_outage(out, outage);
	if (base_json_int(incident, "more"))
		line(out, "    %lld more are left out.", base_json_int(incident, "more"));
	line(out, "    Details:  tocsin why --incident %s", base_json_text(incident, "id"));
}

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
		line(out, "Package %s was taken over by %s: %s.",
		     base_json_text(takeover, "package"), base_json_text(takeover, "to"),
		     base_json_text(takeover, "why"));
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
	if (*base_json_text(problem, "remedy"))
		line(out, "    Remedy:   %s", base_json_text(problem, "remedy"));
	if (*base_json_text(problem, "command"))
		line(out, "    Command:  %s", base_json_text(problem, "command"));
	write_story(out, problem, "    ");
	if (base_json_flag(problem, "flapping"))
		line(out, "    It keeps coming back, so it counts as resolved only after %d "
		     "minutes without it.", ALERT_FLAP_PAUSE_S / 60);
}

static void write_plain(FILE *out, const json_t *item)
{
	line(out, "  %s", json_string_value(item) ?: base_json_text(item, "text"));
}

static void write_list(FILE *out, const json_t *message, const char *list, const char *head,
		       void (*write_item)(FILE *out, const json_t *item))
{
	const json_t *item, *items = json_object_get(message, list);
	size_t at;

	if (!json_array_size(items))
		return;
	line(out, "%s", head);
	json_array_foreach(items, at, item)
		write_item(out, item);
	fputc('\n', out);
}

static const json_t *total_outage(const json_t *message)
{
	return base_json_find(json_object_get(message, "incidents"), "cause", "cluster_down");
}

static json_t *text_of(const json_t *message)
{
	const json_t *total = total_outage(message);
	const json_t *item;
	char *text = NULL;
	size_t at, size;
	FILE *out = open_memstream(&text, &size);
	json_t *result;

	if (!out)
		return utf8_string("");
	if (base_json_flag(message, "test"))
		fputs("This is a test by cmalert --test. Nothing has happened.\n\n", out);
	if (base_json_flag(message, "drill"))
		fputs("This is a drill: cmdrill has caused what follows.\n\n", out);
	if (total) {
		line(out, "%s", base_json_text(total, "headline"));
		fputc('\n', out);
	}
	json_array_foreach(json_object_get(message, "takeovers"), at, item)
		write_takeover(out, item);
	write_list(out, message, "incidents", "What happened", write_incident);
	write_list(out, message, "problems", "New problems", write_problem);
	write_list(out, message, "still_down", "Still down", write_plain);
	write_list(out, message, "resolved", "Resolved", write_plain);
	if (base_json_int(message, "more"))
		line(out, "%lld more changes are left out.", base_json_int(message, "more"));
	line(out, "Sent by node %s of cluster %s at %s. tocsin status and tocsin why say more.",
	     base_json_text(message, "node"), base_json_text(message, "cluster"),
	     base_json_text(message, "time"));
	fclose(out);
	result = utf8_string(text);
	free(text);
	return result;
}

/* ---- the subject ---- */

static const json_t *first_of(const json_t *message, const char *list)
{
	return json_array_get(json_object_get(message, list), 0);
}

/* A total outage, or else the newest incident. */
static const json_t *main_incident(const json_t *message)
{
	const json_t *all = json_object_get(message, "incidents");

	return total_outage(message) ?: json_array_get(all, json_array_size(all) - 1);
}

/* The most important item, and how many others there are. */
static json_t *subject_of(const json_t *message)
{
	const json_t *takeover = first_of(message, "takeovers");
	const json_t *problem = first_of(message, "problems");
	const json_t *incident = main_incident(message);
	const char *down = json_string_value(first_of(message, "still_down"));
	json_int_t count = base_json_int(message, "more");
	char text[LINE_MAX_BYTES], more[40] = "";

	if (base_json_is(incident, "cause", "cluster_down"))
		takeover = NULL;
	if (problem_has(problem, PROBLEM_OUTAGE) || problem_has(problem, PROBLEM_NO_MEMBER))
		takeover = incident = NULL;
	/* This notice tells the same. */
	if (base_json_is(problem, "id", "quorum_returned") &&
	    base_json_is(incident, "cause", "isolation"))
		incident = NULL;
	count += incident && !takeover;
	if (base_json_flag(message, "test"))
		base_str_print(text, sizeof(text), "Test alert from %s",
			       base_json_text(message, "node"));
	else if (takeover)
		base_str_print(text, sizeof(text), "%s was taken over by %s: %s",
			       base_json_text(takeover, "package"), base_json_text(takeover, "to"),
			       base_json_text(takeover, "why"));
	else if (incident || problem)
		base_str_print(text, sizeof(text), "%s",
			       base_json_text(incident ?: problem, incident ? "headline" : "text"));
	else
		base_str_print(text, sizeof(text), "%s%s: %s", down ?: "",
			       down ? " is still down, though this has ended" : "Resolved",
			       base_json_text(first_of(message, "resolved"), "text"));
	if (*text && text[strlen(text) - 1] == '.')
		text[strlen(text) - 1] = '\0';
	tame(text, SUBJECT_BYTES);
	for (const char *const *list = alert_lists; *list; list++)
		count += (json_int_t)json_array_size(json_object_get(message, *list));
	if (count > 1)
		base_str_print(more, sizeof(more), " (and %lld more)", count - 1);
	/* The headline of an incident has the word too, but the message may have more. */
	return utf8_sprintf("[%s] %s%s%s", base_json_text(message, "cluster"),
			    base_json_flag(message, "drill") ? PHRASE_DRILL : "",
			    text + (strncmp(text, PHRASE_DRILL, strlen(PHRASE_DRILL)) ? 0 :
				    strlen(PHRASE_DRILL)), more);
}

/* ---- the whole ---- */

static enum problem_severity severity_of(const json_t *news)
{
	enum problem_severity severity = problem_severity(first_of(news, "problems"));
	bool outage = first_of(news, "incidents") || first_of(news, "takeovers") ||
		      first_of(news, "still_down");

	return outage && severity < PROBLEM_WARNING ? PROBLEM_WARNING : severity;
}

/* Does @problem only say that the incident's node is away, or disabled for its package? */
static bool follows_from(const json_t *problem, const json_t *incident)
{
	const char *object = base_json_text(problem, "object");
	const json_t *nodes = json_object_get(incident, "nodes");

	if (base_json_is(problem, "id", "node_failed"))
		return base_json_has(nodes, object);
	if (base_json_is(problem, "id", "last_node"))
		return json_array_size(nodes);
	return (base_json_is(problem, "id", "no_failover_node") ||
		base_json_is(problem, "id", "no_replica_ready") ||
		base_json_is(problem, "id", "package_partly_down")) &&
	       base_json_named(json_object_get(incident, "packages"), object);
}

/* A receiver may drop such a message, so it must have nothing else that is bad. */
static bool is_drill(const json_t *news)
{
	const json_t *item, *incident, *incidents = json_object_get(news, "incidents");
	bool drill = json_array_size(incidents) && !first_of(news, "still_down");
	size_t i, k;

	json_array_foreach(incidents, i, item)
		drill &= base_json_flag(item, "drill");
	json_array_foreach(json_object_get(news, "takeovers"), i, item)
		drill &= base_json_find(incidents, "id", base_json_text(item, "incident")) != NULL;
	json_array_foreach(json_object_get(news, "problems"), i, item) {
		bool follows = false;

		json_array_foreach(incidents, k, incident)
			follows |= follows_from(item, incident);
		drill &= follows;
	}
	return drill;
}

json_t *alert_message(const json_t *settings, const json_t *news,
		      const struct alert_teller *teller, const char *sender, time_t now)
{
	char id[33], when[32];
	json_t *message;
	size_t more = 0;
	u8 random[16];

	base_random(random, sizeof(random));
	base_hex_write(id, random, sizeof(random));
	message = utf8_pack("{s:s, s:s, s:s, s:s, s:s, s:b}", "id", id,
			    "cluster", base_json_text(settings, "cluster"), "node", sender,
			    "time", utc_text(now, when),
			    "severity", problem_severity_name(severity_of(news)), "test", !news);
	for (const char *const *list = alert_lists; *list; list++)
		utf8_object_set_new(message, *list,
				    items_of(news, *list, strcmp(*list, "resolved") ? teller : NULL,
					     &more));
	json_object_set_new(message, "incidents", incidents_of(news, &more));
	json_object_set_new(message, "still_down",
			    first_items(json_object_get(news, "still_down"), ITEMS_MAX));
	json_object_set_new(message, "more", json_integer((json_int_t)more));
	json_object_set_new(message, "drill", json_boolean(is_drill(news)));
	json_object_set_new(message, "subject", subject_of(message));
	json_object_set_new(message, "text", text_of(message));
	return message;
}
