/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the time of an outage went, by the events of the nodes. No I/O. */
#ifndef TOCSIN_CMD_DRILL_PHASES_H
#define TOCSIN_CMD_DRILL_PHASES_H

#include "cmd_drill_text.h"

/*
 * @events: of the package, in any order. Gives @step the member "phases", a list of name, text and
 * time_us that adds up to its outage, which has ended at @end_us. Without events it does nothing.
 */
void drill_phases_set(json_t *step, const json_t *events, s64 end_us);

#endif
