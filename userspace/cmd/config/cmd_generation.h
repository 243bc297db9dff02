/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The number of a new configuration (membership.rst, Nodes that are off). */
#ifndef TOCSIN_CMD_GENERATION_H
#define TOCSIN_CMD_GENERATION_H

#include "cmd_conf.h"

/* It follows that of @run->old, but leaps over what nodes that are off may have used. */
u64 cmd_generation_next(const struct cmd_conf *run);

#endif
