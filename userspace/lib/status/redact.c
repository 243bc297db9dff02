// SPDX-License-Identifier: GPL-2.0-or-later
#include "redact.h"

#include <log/event_redact.h>

/* Steps of a path: each element or member; the same, if each is a package or is about one. */
#define EACH		"*"
#define EACH_PACKAGE	"$"
#define STEPS_MAX	6

/* @hide: returns a new reference to what stands in for @value, or NULL to leave it out */
struct place {
	const char *path[STEPS_MAX];
	json_t *(*hide)(json_t *value);
};

const char *redact_event_key(const json_t *event)
{
	const json_t *fields = json_object_get(event, "fields");
	const char *key = event_quote_key(base_json_text(event, "what"),
					  base_json_text(fields, "phase"));

	return key && *base_json_text(fields, key) ? key : NULL;
}

void redact_event_requote(json_t *event, const char *key, const char *value)
{
	json_t *fields = json_object_get(event, "fields");
	char line[EVENT_TEXT_MAX];

	event_requote(base_json_text(event, "text"), value, line);
	json_object_set_new(event, "text", utf8_string(line) ?: json_null());
	utf8_object_set_new(fields, key, utf8_string(value) ?: json_null());
}

/* ---- the places ---- */

static json_t *omit(json_t *value)
{
	return NULL;
}

static json_t *stand_in(json_t *value)
{
	return utf8_string(EVENT_HIDDEN_IN_STATUS);
}

static json_t *event_hide(json_t *event)
{
	const char *key = redact_event_key(event);
	const char *package = base_json_text_or(json_object_get(event, "fields"), "package", NULL);
	char text[EVENT_STAND_IN_MAX];

	if (!key)
		return json_incref(event);
	event = json_deep_copy(event);
	redact_event_requote(event, key, event_stand_in(package, text));
	return event;
}

static const struct place places[] = {
	/* The status. The first is also a place of cmclconfd's checks. */
	{ { "packages", EACH_PACKAGE, "error" }, omit },
	{ { "packages", EACH_PACKAGE, "awaited_probe" }, stand_in },
	{ { "packages", EACH_PACKAGE, "nodes", EACH, "error" }, omit },
	{ { "packages", EACH_PACKAGE, "instances", EACH, "error" }, omit },
	{ { "packages", EACH_PACKAGE, "instances", EACH, "awaited_probe" }, stand_in },
	{ { "packages", EACH_PACKAGE, "instances", EACH, "detail" }, omit },
	{ { "packages", EACH_PACKAGE, "instances", EACH, "degraded" }, stand_in },
	{ { "nodes", EACH, "fencing_why" }, stand_in },
	{ { "nodes", EACH, "fence_devices", EACH, "why" }, stand_in },
	/* cmclconfd's checks */
	{ { "guest_problems", EACH_PACKAGE, "why" }, stand_in },
	/* The events of one node, and of all */
	{ { "events", EACH_PACKAGE }, event_hide },
	{ { "nodes", EACH, "events", EACH_PACKAGE }, event_hide },
};

/* ---- the search ---- */

bool redact_may_read(const struct redact_reader *reader, const char *package)
{
	if (!reader || !reader->conf)
		return reader && reader->user.root;
	return role_of(reader->conf, &reader->user, package) >=
	       (package ? ROLE_PACKAGE_ADMIN : ROLE_FULL_ADMIN);
}

static const char *package_of(const json_t *element)
{
	return base_json_text_or(json_object_get(element, "fields") ?: element, "package", NULL) ?:
	       base_json_text_or(element, "name", NULL);
}

/*
 * Puts @shown, which is taken over, in place of one member of @value.
 * @own: @value, or its copy if an earlier member has changed; taken over
 * Return: the new @own; NULL without memory.
 */
static json_t *member_put(json_t *own, json_t *value, const char *key, size_t at, json_t *shown)
{
	int err;

	if (!own || shown == (key ? json_object_get(value, key) : json_array_get(value, at))) {
		json_decref(shown);
		return own;
	}
	if (own == value) {
		own = json_copy(value);
		json_decref(value);
	}
	if (!key)
		err = json_array_set_new(own, at, shown);
	else
		err = shown ? utf8_object_set_new(own, key, shown) : json_object_del(own, key);
	if (err)
		json_decref(own);
	return err ? NULL : own;
}

/* Follows the path of @place from @step on. Return: as its hide(). */
static json_t *follow(const struct redact_reader *reader, const struct place *place, size_t step,
		      json_t *value)
{
	const char *name = step < STEPS_MAX ? place->path[step] : NULL, *key;
	bool packages = name && !strcmp(name, EACH_PACKAGE);
	json_t *own, *member;
	size_t at;

	if (!name)
		return place->hide(value);
	own = json_incref(value);
	if (!packages && strcmp(name, EACH)) {
		member = json_object_get(value, name);
		return !member ? own :
		       member_put(own, value, name, 0, follow(reader, place, step + 1, member));
	}
	json_array_foreach(value, at, member)
		if (!packages || !redact_may_read(reader, package_of(member)))
			own = member_put(own, value, NULL, at,
					 follow(reader, place, step + 1, member));
	json_object_foreach(value, key, member)
		if (!packages || !redact_may_read(reader, key))
			own = member_put(own, value, key, 0,
					 follow(reader, place, step + 1, member));
	return own;
}

json_t *redact(const struct redact_reader *reader, json_t *answer)
{
	json_incref(answer);
	if (redact_may_read(reader, NULL))
		return answer;
	for (size_t i = 0; answer && i < sizeof(places) / sizeof(places[0]); i++) {
		json_t *shown = follow(reader, &places[i], 0, answer);

		json_decref(answer);
		answer = shown;
	}
	return answer;
}

void redact_replace(const struct redact_reader *reader, json_t **answer)
{
	json_t *shown = redact(reader, *answer);

	json_decref(*answer);
	*answer = shown;
}

json_t *redact_reports(const struct redact_reader *reader, json_t *reports)
{
	json_t *shown = json_is_object(reports) ? json_object() : NULL, *answers, *answer;
	const char *node, *daemon;

	json_object_foreach(reports, node, answers) {
		json_t *own = json_object();

		json_object_foreach(answers, daemon, answer)
			utf8_object_set_new(own, daemon, redact(reader, answer));
		utf8_object_set_new(shown, node, own);
	}
	return shown;
}
