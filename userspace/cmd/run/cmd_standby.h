/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The standby of a node.  Any member is asked, and both calls can be repeated. */
#ifndef TOCSIN_CMD_STANDBY_H
#define TOCSIN_CMD_STANDBY_H

#include <base/base_json.h>

/*
 * @homes: exceptions for @bring_back: by package its node, or null if it stays; may be NULL
 * @moves_follow: a later call will have @bring_back, so no package is to fail back before
 * @force: packages may stay down, and their new nodes are not checked
 */
struct cmd_standby {
	const json_t *homes;
	bool force;
	bool preview;
	bool verbose;
	bool bring_back;
	bool moves_follow;
};

/* Waits until the node's packages run elsewhere.  Return: the exit status. */
int cmd_standby_begin(const char *node, const struct cmd_standby *how);

/* @node is a member, except in a preview, which includes its join.  Return: the exit status. */
int cmd_standby_end(const char *node, const struct cmd_standby *how);

#endif
