/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the commands that halt and start nodes ask of this node's cmclconfd. All of it is
 * skipped in silence where cmclconfd does not answer.
 */
#ifndef TOCSIN_CMD_HALTED_H
#define TOCSIN_CMD_HALTED_H

#include <base/jsontext.h>

/* @node has left (NULL: all have). If it was the last, any majority may form from now on. */
void cmd_halted(const char *node);

/*
 * Why the nodes with these names may not form a cluster; NULL: they may. The caller drops it.
 * @advised: the text ends with a command that works.
 */
json_t *cmd_halted_refusal(json_t *nodes, bool *advised);

/*
 * Fetch a newer configuration from the other nodes. CMD_OK, or CMD_FAILED after a message.
 * @change: the id of the change that follows, and that takes over the connections; or NULL
 */
int cmd_catch_up(const char *change);

/* A member that waits for the fence device of a node in @off needs no other silent node. */
void cmd_halted_silent_drop(json_t *nodes, const json_t *off);

/* Let @nodes form although they are no quorum. Return: CMD_OK, or CMD_FAILED after a message. */
int cmd_halted_override(json_t *nodes, json_t *off);

#endif
