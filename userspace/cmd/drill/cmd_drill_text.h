/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads what the nodes print for a drill. Facts have the form { KIND: { NAME: VALUE } }. */
#ifndef TOCSIN_CMD_DRILL_TEXT_H
#define TOCSIN_CMD_DRILL_TEXT_H

#include <base/base.h>
#include <base/base_json.h>

#define DRILL_TEXT_MAX	1000

void drill_set(json_t *object, const char *member, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* Is @path that directory, or something in it? */
bool drill_is_below(const char *path, const char *directory);

void drill_fact_add(json_t *facts, const char *kind, const char *name, const char *value);
/* Return: the value, or NULL. */
const char *drill_fact(const json_t *facts, const char *kind, const char *name);
/* Return: the name of the first fact of that kind, or NULL. */
const char *drill_fact_first(const json_t *facts, const char *kind);
/* Return: the new facts in the output of the script. @text is changed. */
json_t *drill_facts_parse(char *text);

#define drill_each_fact(facts, kind, name) \
	for (const char *name = drill_fact_first(facts, kind); name; \
	     name = json_object_iter_key(json_object_iter_next(json_object_get(facts, kind), \
							       json_object_key_to_iter(name))))

/* @hosts: the value of a fact "socket". Does it take requests for an address of @needs? */
bool drill_socket_is_reachable(const char *hosts, const json_t *needs);

/**
 * struct drill_tally - times are milliseconds on the client's clock
 * @served: the last attempt has succeeded
 * @outage_ms: the longest time without an answer
 * @outage_end_us: when that time ended, on this node's wall clock
 * @why: of the last error; @said: the last line of the command's standard error
 * @ended: the client no longer runs, and @why says why
 */
struct drill_tally {
	unsigned int attempts, errors;
	bool served, ended;
	u64 served_ms, outage_ms;
	s64 outage_end_us;
	char why[300], said[300];
};

/* Counts one line of the client's output. */
void drill_tally_add(struct drill_tally *tally, const char *line);

#endif
