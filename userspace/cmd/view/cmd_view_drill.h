/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The packages' last drills in cmviewcl -v. */
#ifndef TOCSIN_CMD_VIEW_DRILL_H
#define TOCSIN_CMD_VIEW_DRILL_H

#include "cmd_view.h"

/* Asks this node's cmclconfd, and adds "drill" to the packages of @status. */
void view_drills_add(json_t *status);
void view_drill_print(FILE *out, const json_t *package);

#endif
