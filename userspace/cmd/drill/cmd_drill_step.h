/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out the steps of a drill. */
#ifndef TOCSIN_CMD_DRILL_STEP_H
#define TOCSIN_CMD_DRILL_STEP_H

#include "cmd_drill.h"

/* Gives @step its result, except if it turns out to be needless. Return: the drill goes on. */
bool drill_step(struct drill *drill, json_t *step);
/* After a drill that has stopped early: adds to @unrestored unless the package serves again. */
void drill_return_check(struct drill *drill, json_t *unrestored);

#endif
