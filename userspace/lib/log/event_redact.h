/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Some events quote a package, an agent or a program for storage, in their last key. The journal
 * has more readers than root, so it gets a stand-in for the quotation. The whole line goes to the
 * spool SPOOL_QUOTES, from which cmclconfd restores it for those who may read it.
 */
#ifndef TOCSIN_EVENT_REDACT_H
#define TOCSIN_EVENT_REDACT_H

#include "event.h"

#define EVENT_STAND_IN_MAX	128
/* Each stand-in begins so. */
#define EVENT_HIDDEN		"(hidden; "
/* For a quotation that the status has. */
#define EVENT_HIDDEN_IN_STATUS	EVENT_HIDDEN "root sees it with tocsin status -v)"

/* The key with the quotation, or NULL. @phase: that key of the event, or NULL */
const char *event_quote_key(const char *what, const char *phase);

/* Names the command that shows the quotation. @package: NULL if the event is about none */
const char *event_stand_in(const char *package, char text[EVENT_STAND_IN_MAX]);

bool event_is_stand_in(const char *text);

/* Copies the line of an event, with @value between its quotes. */
void event_requote(const char *line, const char *value, char out[EVENT_TEXT_MAX]);

/* Copies a line for the journal. Return: it is an event with a quotation, and @out lacks that. */
bool event_redact(const char *line, char out[EVENT_TEXT_MAX]);

/* The same, and keeps the whole line in @directory, or else in /run/tocsin. It does not sync. */
void event_redact_and_keep(const char *directory, const char *line, char out[EVENT_TEXT_MAX]);

#endif
