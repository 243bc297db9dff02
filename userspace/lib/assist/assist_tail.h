/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What scripts and services have printed at the end of a package's log. */
#ifndef TOCSIN_ASSIST_TAIL_H
#define TOCSIN_ASSIST_TAIL_H

#include <base/base.h>

#define ASSIST_TAIL_LINES	10

/**
 * assist_tail - find the last lines since the last step began, without events and time stamps
 * @text: the end of the log, with room for one more byte; it is cut into strings
 * @line: the newest first
 * Return: how many.
 */
u16 assist_tail(char *text, size_t size, const char *line[ASSIST_TAIL_LINES]);
/*
 * The same for at @most so many lines.  With @service, they are those since its last start, or
 * since the last online change of the package if that is later.
 */
u16 assist_tail_of(char *text, size_t size, const char *service, const char **line, u16 most);

/* As base_utf8_line(), and replace what a quoted field of an event cannot hold.  Return: @text. */
const char *assist_field_clean(char *text);

#endif
