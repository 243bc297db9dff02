/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of lib/alert share. */
#ifndef TOCSIN_ALERT_PRIVATE_H
#define TOCSIN_ALERT_PRIVATE_H

#include "alert.h"

#define ALERT_KEY_MAX		400
/* What is told so often in an hour is flapping. */
#define ALERT_FLAPS		3
#define ALERT_FLAP_PAUSE_S	(15 * 60)

/* The key in the history under which all messages are counted. */
#define ALERT_ALL		"*"

/* The lists of the news, ended by NULL. */
extern const char *const alert_lists[];

/* What makes two problems the same. The key of a takeover is its package's name. Return: @key. */
const char *alert_key(const json_t *problem, char key[ALERT_KEY_MAX]);

/* The package that a takeover or a problem is about, or NULL. */
const char *alert_package_of(const json_t *item);

/* How often @key was told in the last hour, and how many seconds ago the last time. */
size_t alert_history_count(const json_t *book, const char *key, time_t now);
time_t alert_history_age(const json_t *book, const char *key, time_t now);

/* A time in the future counts as long ago, so a clock that is set back holds nothing up. */
static inline time_t alert_age(time_t then, time_t now)
{
	return then > now + 60 ? now : now - then;
}

bool alert_node_runs(const json_t *status, const char *name);

#endif
