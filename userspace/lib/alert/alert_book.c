// SPDX-License-Identifier: GPL-2.0-or-later
/* The book: how often things were told, and what waits for its delivery. */
#include "alert_private.h"

#include <bytes/previous_release.h>

#define VERSION		1
#define HISTORY_S	3600
/* The book travels in one request. */
#define OUTBOX_BYTES	(300 * 1024)

const char *const alert_lists[] = { "takeovers", "problems", "resolved", NULL };

static const unsigned int retry_s[] = { 10, 30, 60, 300, 900, 1800, 3600 };

json_t *alert_book_new(const char *cluster_id)
{
	return utf8_pack("{s:i, s:s, s:i, s:i, s:{}, s:{}, s:{}, s:[]}", "version", VERSION,
			 "cluster", cluster_id, "epoch", 0, "serial", 0, PREVIOUS_BOOK_TAKEOVERS,
			 "told", "history", "outbox");
}

bool alert_book_fits(const json_t *book, const char *cluster_id)
{
	return base_json_int(book, "version") == VERSION &&
	       base_json_is(book, "cluster", cluster_id) &&
	       json_is_object(json_object_get(book, "told")) &&
	       json_is_object(json_object_get(book, "history")) &&
	       json_is_array(json_object_get(book, "outbox"));
}

bool alert_book_is_newer(const json_t *book, const json_t *other)
{
	if (base_json_int(book, "epoch") != base_json_int(other, "epoch"))
		return base_json_int(book, "epoch") > base_json_int(other, "epoch");
	return base_json_int(book, "serial") > base_json_int(other, "serial");
}

const char *alert_key(const json_t *problem, char key[ALERT_KEY_MAX])
{
	/* A node that has joined later calls the same node missing. */
	const char *id = base_json_is(problem, "id", "node_missing") ? "node_failed" :
			 base_json_text(problem, "id");

	base_str_print(key, ALERT_KEY_MAX, "%s %s %.200s", id, base_json_text(problem, "object"),
		       base_json_text(problem, "part"));
	return key;
}

const char *alert_package_of(const json_t *item)
{
	return base_json_text_or(item, base_json_is(item, "kind", "package") ? "object" : "package",
				 NULL);
}

bool alert_node_runs(const json_t *status, const char *name)
{
	return base_json_is(base_json_named(json_object_get(status, "nodes"), name), "state",
			    "running");
}

/* ---- history ---- */

static json_t *times_of(const json_t *book, const char *key)
{
	return json_object_get(json_object_get(book, "history"), key);
}

size_t alert_history_count(const json_t *book, const char *key, time_t now)
{
	const json_t *then;
	size_t at, count = 0;

	json_array_foreach(times_of(book, key), at, then)
		count += alert_age(json_integer_value(then), now) < HISTORY_S;
	return count;
}

time_t alert_history_age(const json_t *book, const char *key, time_t now)
{
	const json_t *times = times_of(book, key);

	return alert_age(json_integer_value(json_array_get(times, json_array_size(times) - 1)),
			 now);
}

void alert_history_add(json_t *book, const char *key, time_t now)
{
	if (!times_of(book, key))
		utf8_object_set_new(json_object_get(book, "history"), key, json_array());
	json_array_append_new(times_of(book, key), json_integer(now));
}

void alert_history_prune(json_t *book, time_t now)
{
	json_t *history = json_object_get(book, "history"), *times;
	const char *key;
	void *next;

	json_object_foreach_safe(history, next, key, times) {
		while (json_array_size(times) &&
		       alert_age(json_integer_value(json_array_get(times, 0)), now) >= HISTORY_S)
			json_array_remove(times, 0);
		if (!json_array_size(times))
			json_object_del(history, key);
	}
}

/* ---- outbox ---- */

unsigned int alert_outbox_add(json_t *book, const json_t *settings, json_t *message, json_t *to)
{
	json_t *outbox = json_object_get(book, "outbox");
	json_auto_t *entry = utf8_pack("{s:O, s:O}", "message", message, "to", to);
	unsigned int dropped = 0;

	if (json_array_size(to))
		json_object_set_new(entry, ALERT_MAIL, json_object());
	if (*base_json_text(settings, "command"))
		json_object_set_new(entry, ALERT_COMMAND, json_object());
	if (json_object_get(entry, ALERT_MAIL) || json_object_get(entry, ALERT_COMMAND))
		json_array_append(outbox, entry);
	while (json_array_size(outbox) > 1 &&
	       json_dumpb(outbox, NULL, 0, JSON_COMPACT) > OUTBOX_BYTES) {
		json_array_remove(outbox, 0);
		dropped++;
	}
	return dropped;
}

bool alert_outbox_is_due(const json_t *entry, const char *channel, time_t now)
{
	const json_t *state = json_object_get(entry, channel);
	time_t next = base_json_int(state, "next");

	return state && (next <= now || next > now + 2 * HISTORY_S);
}

bool alert_outbox_is_last(size_t tries)
{
	return tries >= sizeof(retry_s) / sizeof(retry_s[0]);
}

unsigned int alert_outbox_settle(json_t *book, const char *id, const char *channel,
				 const char *error, time_t now)
{
	json_t *outbox = json_object_get(book, "outbox"), *entry;
	size_t at;

	json_array_foreach(outbox, at, entry) {
		size_t tries = (size_t)base_json_int(json_object_get(entry, channel), "tries");

		if (!base_json_is(json_object_get(entry, "message"), "id", id))
			continue;
		if (error && !alert_outbox_is_last(tries)) {
			utf8_object_set_new(entry, channel, utf8_pack(
				"{s:I, s:I, s:s}", "tries", (json_int_t)tries + 1,
				"next", (json_int_t)now + retry_s[tries], "error", error));
			return retry_s[tries];
		}
		json_object_del(entry, channel);
		if (!json_object_get(entry, ALERT_MAIL) && !json_object_get(entry, ALERT_COMMAND))
			json_array_remove(outbox, at);
		break;
	}
	return 0;
}
