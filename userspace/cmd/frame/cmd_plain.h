/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of scripts, agents and devices must not steer the reader's terminal. */
#ifndef TOCSIN_CMD_PLAIN_H
#define TOCSIN_CMD_PLAIN_H

#include <base/base_utf8.h>
#include <base/jsontext.h>

/* base_utf8_plain() for all strings in @value, or NULL. Unchanged strings keep their address. */
void cmd_plain_json(json_t *value);

#endif
