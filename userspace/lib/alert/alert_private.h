/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of lib/alert share. */
#ifndef TOCSIN_ALERT_PRIVATE_H
#define TOCSIN_ALERT_PRIVATE_H

#include "alert.h"

#define ALERT_KEY_MAX		400
/* What is told so often in an hour is flapping. */
#define ALERT_FLAPS		3
#define ALERT_FLAP_PAUSE_S	(15 * 60)
/* After so many messages in an hour, the next ones have a gap between them. */
#define ALERT_BURST		20

/* The key in the history under which all messages are counted. */
#define ALERT_ALL		"*"

/* The lists of the news that have takeovers or problems, ended by NULL. */
extern const char *const alert_lists[];

/* What makes two problems the same. The key of a takeover is its package's name. Return: @key. */
const char *alert_key(const json_t *problem, char key[ALERT_KEY_MAX]);

/* The package that a takeover or a problem is about, or NULL. */
const char *alert_package_of(const json_t *item);

void alert_history_add(json_t *book, const char *key, time_t now);
void alert_history_prune(json_t *book, time_t now);
/* How often @key was told in the last hour, and how many seconds ago the last time. */
size_t alert_history_count(const json_t *book, const char *key, time_t now);
time_t alert_history_age(const json_t *book, const char *key, time_t now);

/* A time in the future counts as long ago, so a clock that is set back holds nothing up. */
static inline time_t alert_age(time_t then, time_t now)
{
	return then > now + 60 ? now : now - then;
}

bool alert_node_runs(const json_t *status, const char *name);

/* Return: a new object whose keys are the packages that were told to be down. */
json_t *alert_book_down(const json_t *book);

/* @urgent: the keys of what is a reason for a message */
struct alert_search {
	struct alert_watch *watch;
	json_t *book;
	const struct alert_look *look;
	const json_t *problems;
	json_t *news, *urgent;
};

/* @item: taken over; @key: NULL if it only goes with other news */
void alert_search_add(const struct alert_search *search, const char *list, json_t *item,
		      const char *key);

/* Adds incidents and takeovers. Return: later ones are left for a message of their own. */
bool alert_incidents_find(const struct alert_search *search);
void alert_incidents_note(json_t *book, const json_t *news, const struct alert_look *look);
/* Return: a new object whose keys are the packages that are not back after a failure. */
json_t *alert_incidents_down(const json_t *incidents);

#endif
