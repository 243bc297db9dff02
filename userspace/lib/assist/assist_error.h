/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of the lines that a failed script or service has printed says what is wrong. */
#ifndef TOCSIN_ASSIST_ERROR_H
#define TOCSIN_ASSIST_ERROR_H

#include <base/base.h>

#define ASSIST_ERROR_MAX	1024
/* cmservice copies a line of an application's own log as this word, the path, ": " and the line. */
#define ASSIST_ERROR_FROM	"from "
/* Said in place of the error if a service has printed only lines that read harmless. */
#define ASSIST_ERROR_NONE	"the service printed no error that Tocsin recognizes"
/*
 * ASSIST_OUTPUT with this number is no line for the journal, but a state: the start waits for a
 * probe that fails as the text says.  The empty text ends it.
 */
#define ASSIST_OUTPUT_PROBE	0x80

/* How much of the log can belong to a failure. */
enum assist_error_scope {
	ASSIST_ERROR_RUN,	/* all since the start, which was a moment ago */
	ASSIST_ERROR_END,	/* the last lines, if they read like an error */
	ASSIST_ERROR_VERDICT,	/* only what cmservice has said last */
};

/**
 * assist_error_find - pick the line, and remove its time stamps and process ids
 * @text, @size: as for assist_tail()
 * @service: the service that has failed; NULL: the last step of a start or halt has
 * @error: the result; "" if no line tells anything
 */
void assist_error_find(char *text, size_t size, const char *service, enum assist_error_scope scope,
		       char error[ASSIST_ERROR_MAX]);

/* Does @line read like an error, and say more than that something has failed? */
bool assist_error_is_telling(const char *line);

/* Do two errors differ in nothing but their numbers, as those of two nodes often do? */
bool assist_error_same(const char *one, const char *other);

#endif
