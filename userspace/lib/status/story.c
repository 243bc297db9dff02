// SPDX-License-Identifier: GPL-2.0-or-later
#include "status_names.h"
#include "story_change.h"
#include "story_error.h"
#include "story_private.h"

#include <stdio.h>
#include <stdlib.h>

#include <incident/incident.h>

#define SENTENCE_MAX	1200

void story_say(struct story_case *c, const char *list, const char *format, ...)
{
	char text[SENTENCE_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	json_array_append_new(json_object_get(c->story, list), utf8_string(text));
}

bool story_say_on(struct story_case *c, const char *list, const char *head, const char *node,
		  const char *format, ...)
{
	char tail[SENTENCE_MAX], key[2 * SENTENCE_MAX], names[STATUS_NAMES_MAX];
	json_t *entry, *nodes;
	va_list args;

	va_start(args, format);
	vsnprintf(tail, sizeof(tail), format, args);
	va_end(args);
	base_str_print(key, sizeof(key), "%s\n%s", head, tail);
	entry = json_object_get(c->merged, key);
	if (!entry) {
		entry = utf8_pack("{s:[],s:s}", "nodes", "sentence", "");
		if (json_object_set_new_nocheck(c->merged, key, entry))
			return true;
		json_array_append(json_object_get(c->story, list),
				  json_object_get(entry, "sentence"));
	}
	nodes = json_object_get(entry, "nodes");
	if (base_json_has(nodes, node))
		return false;
	status_names_add(nodes, node);
	base_str_print(key, sizeof(key), "%s on %s%s", head, status_names(nodes, names), tail);
	json_string_set(json_object_get(entry, "sentence"), key);
	return true;
}

const char *story_to(const struct story_case *c)
{
	return c->to ? c->to : "an unrecorded node";
}

static json_t *optional(const char *text)
{
	return text ? utf8_string(text) : json_null();
}

static json_t *empty_story(const char *package)
{
	return utf8_pack("{s:s,s:o,s:s,s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[],"
			 "s:[],s:[],s:[]}",
			 "kind", "none", "package", optional(package), "headline", "",
			 "answer", "placed", "seen", "guess", "now", "todo", "evidence", "phases",
			 "timeline", "missing", "urgent", "errors", "printed");
}

void story_todo(struct story_case *c, const char *command, const char *format, ...)
{
	json_t *list = json_object_get(c->story, "todo");
	char text[SENTENCE_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	json_array_append_new(list, utf8_pack("{s:s,s:s?}", "text", text, "command", command));
}

/* STORED: only the journals know what happened under releases up to 0.3. */
static json_t *case_of_journals(const struct story_question *question)
{
	const struct incident_query query = {.package = question->package,
					     .id = question->incident};
	json_auto_t *record = json_object();
	const json_t *node;
	size_t at;

	json_array_foreach(question->nodes, at, node)
		incident_import(record, json_object_get(node, "events"));
	return incident_case(record, &query);
}

static void head(struct story_case *c)
{
	const json_t *incident = json_object_get(c->found, "incident");
	json_t *outage = json_object_get(c->item, "outage_us");

	json_object_update_new(c->story, utf8_pack(
		"{s:s,s:s?,s:s?,s:s?,s:s?,s:O?,s:O?,s:O?,s:O?,s:O?}", "kind", c->kind,
		"package", c->package,
		"lost", c->lost ?: base_json_text_or(c->item, "lost_target", NULL),
		"from", c->from, "to", c->to, "incident", json_object_get(incident, "id"),
		"cause", json_object_get(incident, "cause"),
		"planned", json_object_get(incident, "planned"), "outage_us", outage,
		"outage_error_us",
		json_is_integer(outage) ? json_object_get(c->item, "error_us") : NULL));
}

/* The case is read twice: its time decides which messages align the clocks. */
static void tell(struct story_case *c, struct story_events *events, struct story_record **records)
{
	story_times(c);
	story_align(c, events);
	free(*records);
	c->first = c->last = c->before = NULL;
	story_case_read(c, records);
	if (c->package && !c->first)
		return;
	story_times(c);
	story_answer(c);
	story_errors(c);
	story_cause(c);
	if (c->package)
		story_replicas(c, c->package);
	story_evidence(c);
}

static void tell_nothing(struct story_case *c, const struct story_question *question)
{
	const char *package = question->package;
	json_t *text;

	if (!question->found)
		text = utf8_string("The record of incidents did not answer, and the journals alone "
				   "do not tell. Try again.");
	else if (question->incident)
		text = utf8_sprintf("No incident %s is recorded%s%s.", question->incident,
				    package ? " of package " : "", package ?: "");
	else if (base_json_flag(c->found, "folded"))
		text = utf8_sprintf("No details of an incident%s%s are left in the record.",
				    package ? " of package " : "", package ?: "");
	else if (package)
		text = utf8_sprintf("Nothing is recorded of package %s.", package);
	else
		text = utf8_string("No failover is recorded, and no loss of a node.");
	json_object_set_new(c->story, "headline", text);
	if (package)
		story_replicas(c, package);
	story_missing(c);
}

json_t *story_ask(const struct story_question *question)
{
	json_auto_t *found = question->found &&
			     !json_is_false(json_object_get(question->found, "recorded")) ?
			     json_incref((json_t *)question->found) : case_of_journals(question);
	json_auto_t *merged = json_object();
	struct story_record *records;
	struct story_events events;
	struct story_case c = {
		.events = &events, .nodes = question->nodes, .status = question->status,
		.found = found, .item = json_object_get(found, "package"),
		.story = empty_story(question->package), .merged = merged, .down_us = STORY_UNKNOWN,
		.broken_us = STORY_UNKNOWN, .agreed_us = STORY_UNKNOWN, .up_us = STORY_UNKNOWN,
	};

	if (!c.story || story_events_read(c.nodes, found, &events)) {
		json_decref(c.story);
		return NULL;
	}
	story_clocks(&events, c.story);
	story_case_read(&c, &records);
	c.package = c.package ?: question->package;
	head(&c);
	if (c.first || c.agreed_us != STORY_UNKNOWN)
		tell(&c, &events, &records);
	else if (strcmp(c.kind, "none"))
		story_whole(&c);
	else
		tell_nothing(&c, question);
	if (base_json_flag(json_object_get(found, "incident"), "drill")) {
		json_object_set_new(c.story, "drill", json_true());
		story_say(&c, "answer", "This was a drill: cmdrill has caused it.");
	}
	if (base_json_flag(found, "folded"))
		story_say(&c, "answer", "tocsin why --list counts the %sincidents whose details "
			  "the record has dropped.",
			  json_object_get(found, "incident") ? "later " : "");
	story_change(&c, question->history);
	story_outside(&c, question->package);
	story_now(&c, question);
	/* Programs that were written for release 0.5 look for the printed lines there. */
	json_array_extend(json_object_get(c.story, "seen"), json_object_get(c.story, "printed"));
	free(records);
	story_events_free(&events);
	return c.story;
}

json_t *story_observations(const json_t *story)
{
	json_t *observations = json_array(), *sentence;
	size_t at;

	json_array_foreach(json_object_get(story, "seen"), at, sentence)
		if (!base_json_has(json_object_get(story, "printed"), json_string_value(sentence)))
			json_array_append(observations, sentence);
	return observations;
}
