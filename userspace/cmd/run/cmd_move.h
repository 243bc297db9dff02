/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gives the coordinator a target placement.  @places has the node of each package by its name,
 * or null if any other node will do.
 */
#ifndef TOCSIN_CMD_MOVE_H
#define TOCSIN_CMD_MOVE_H

#include <base/base_json.h>

/**
 * struct cmd_move
 * @member: whose cmcld is asked
 * @force: the nodes are not checked
 * @partly: a package that cannot move does not keep the others where they are
 * @warns: of a package that has AUTO_RUN disabled afterwards
 */
struct cmd_move {
	const char *member;
	bool force;
	bool partly;
	bool preview;
	bool verbose;
	bool warns;
};

/* Waits until the packages run there.  Return: the exit status. */
int cmd_move(const struct cmd_move *move, json_t *places);

/* Would the coordinator accept them now?  Prints nothing. */
bool cmd_move_possible(const char *member, json_t *places);

/**
 * cmd_move_preview - preview a request, and unless @force check the nodes that packages would go to
 * @preview: set to the answer; NULL if the request is refused
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_move_preview(const char *member, const char *op, json_t *args, bool force,
		     json_t **preview);

#endif
