/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The story of an incident. The record says what happened, the journals add the details, and the
 * status says what is now. No clock, no file, no socket.
 */
#ifndef TOCSIN_STORY_H
#define TOCSIN_STORY_H

#include <base/base.h>
#include <base/jsontext.h>
#include <stdio.h>

/**
 * struct story_question - all but @nodes may be NULL
 * @nodes: what cmclconfd answers to "cluster-events": a list of {"name", "events"} or
 *	{"name", "error"}; each may have "crash", its answer to "crash"
 * @package, @incident: what was asked for
 * @found: the case from the record of incidents; without it a record is made of @nodes
 * @status: a member's, if one answers; without any the story says nothing of the present
 * @history: the list in cmclconfd's answer to "history"
 * @may_move: would the cluster accept that move now?  Without it no move is advised.
 * @reports: of the members (reports.h), because only its node knows that a package is frozen
 */
struct story_question {
	const json_t *nodes;
	const char *package, *incident;
	const json_t *found, *status, *history;
	bool (*may_move)(const char *package, const char *node);
	const json_t *reports;
};

/**
 * story_ask - what happened to a package, and why
 * Return: a new object (why-json.rst, The story), or NULL without memory. Its "kind"
 * is "none" when nothing has happened that is recorded.
 */
json_t *story_ask(const struct story_question *question);

/* A new array with the sentences of "seen" that are not also in "printed". */
json_t *story_observations(const json_t *story);

/* One event of an answer to "events" in words; false: it is of no interest to people. */
bool story_event_words(const json_t *event, char *text, size_t size);

/* "4.2 s", "310 ms" */
const char *story_span(s64 us, char text[24]);

/* A page for people, in local time.  Unless @all is wanted, it has at most STORY_LINES lines. */
#define STORY_LINES	40
void story_page_write(FILE *out, const json_t *story, bool all);

/* The same for a list of incidents. */
void story_list_write(FILE *out, const json_t *answer);

#endif
