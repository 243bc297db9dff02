/* SPDX-License-Identifier: GPL-2.0-or-later */
/* From the sockets of the services on each node to the warnings of a drill. No I/O. */
#ifndef TOCSIN_CMD_DRILL_SOCKETS_H
#define TOCSIN_CMD_DRILL_SOCKETS_H

#include "cmd_drill_usage.h"

void drill_sockets_judge(const struct drill_usage *usage);

#endif
