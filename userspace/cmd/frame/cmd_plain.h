/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of scripts, agents and devices must not steer the reader's terminal. */
#ifndef TOCSIN_CMD_PLAIN_H
#define TOCSIN_CMD_PLAIN_H

#include <base/jsontext.h>

/*
 * Drops the sequences that set colours, turns a carriage return into a blank, and the other
 * control characters of UTF-8 into '?', except for tab and line feed. Return: @text.
 */
char *cmd_plain(char *text);

/* The same for all strings in @value, which may be NULL. Unchanged strings keep their address. */
void cmd_plain_json(json_t *value);

#endif
