/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node that is no member may have missed a change of the configuration. */
#ifndef TOCSIN_CMD_OUTDATED_H
#define TOCSIN_CMD_OUTDATED_H

/*
 * For commands that print the installed configuration, before they read it. Warns on stderr if
 * another node has a newer one, or if that cannot be ruled out. A member asks no other node.
 */
void cmd_outdated_warn(void);

#endif
