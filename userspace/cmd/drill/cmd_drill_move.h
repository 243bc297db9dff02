/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The order for a move, which Ctrl-C can cut short. */
#ifndef CMD_DRILL_MOVE_H
#define CMD_DRILL_MOVE_H

#include "cmd_drill.h"

/* As drill_order(). Sets @drill->halted if a start on a standby was ended. */
bool drill_move_order(struct drill *drill, const char *node);

#endif
