// SPDX-License-Identifier: GPL-2.0-or-later
/* What a message leaves in the book. */
#include "alert_private.h"

#include <status/problem.h>

/* The book travels in one request. */
#define TOLD_TEXT_MAX	200

/* @witness: the problem is known only while its node is a member. */
static json_t *brief(const json_t *problem, const json_t *status)
{
	const char *node = base_json_text(problem, "node"), *text = base_json_text(problem, "text");
	size_t length = strlen(text), why = strlen(base_json_text(problem, "why"));
	bool witness = alert_node_runs(status, node) &&
		       (base_json_is(problem, "kind", "node") ||
			base_json_is(problem, "part", node));

	/* The cause is dropped as a whole, with the colon before it. */
	if (length > TOLD_TEXT_MAX && why && why + 2 < length)
		length -= why + 2;
	return utf8_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:o, s:b, s:b}",
			 "id", base_json_text(problem, "id"),
			 "severity", base_json_text(problem, "severity"),
			 "kind", base_json_text(problem, "kind"),
			 "object", base_json_text(problem, "object"),
			 "part", base_json_text(problem, "part"), "node", node,
			 "text", utf8_stringn(text, length),
			 "flapping", base_json_flag(problem, "flapping"), "witness", witness);
}

void alert_book_note(json_t *book, const json_t *news, const struct alert_look *look)
{
	json_t *told = json_object_get(book, "told");
	char key[ALERT_KEY_MAX];
	const json_t *item;
	size_t at;

	alert_history_prune(book, look->now);
	alert_history_add(book, ALERT_ALL, look->now);
	alert_incidents_note(book, news, look);
	json_array_foreach(json_object_get(news, "problems"), at, item) {
		utf8_object_set_new(told, alert_key(item, key), brief(item, look->status));
		alert_history_add(book, key, look->now);
	}
	json_array_foreach(json_object_get(news, "resolved"), at, item)
		json_object_del(told, alert_key(item, key));
}

json_t *alert_book_down(const json_t *book)
{
	json_t *down = json_object(), *problem;
	const char *key;

	json_object_foreach(json_object_get(book, "told"), key, problem)
		if (problem_has(problem, PROBLEM_OUTAGE))
			utf8_object_set_new(down, base_json_text(problem, "object"), json_true());
	return down;
}
