/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The test of the data: the commands of --write and --read. */
#ifndef TOCSIN_CMD_DRILL_DATA_H
#define TOCSIN_CMD_DRILL_DATA_H

#include "cmd_drill.h"

/*
 * Writes a new value, and reads all values back, while the package runs on @node. Does nothing in
 * a drill without these commands. Return: false if that has failed the step.
 */
bool drill_data_check(struct drill *drill, const char *node);

#endif
