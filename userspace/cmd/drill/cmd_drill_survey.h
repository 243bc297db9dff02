/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records the sockets and labels that the services use on each node, and has them judged. */
#ifndef TOCSIN_CMD_DRILL_SURVEY_H
#define TOCSIN_CMD_DRILL_SURVEY_H

#include "cmd_drill.h"

/* While the package runs on @node. */
void drill_survey(struct drill *drill, const char *node);
/* After a move that has passed. */
void drill_survey_move(struct drill *drill, const char *node);
/* Sets @drill->warnings, remarks and checked. */
void drill_survey_judge(struct drill *drill);

#endif
