/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copies the last lines that a unit has printed from the journal into the package's log.  If a
 * start has printed no error, the new lines of the application's own log files follow.
 */
#ifndef CMSERVICE_OUTPUT_H
#define CMSERVICE_OUTPUT_H

#include "cmservice_bus.h"

/* The start of @unit begins. */
void service_output_start(const char *unit);
/* A stop begins. Lines that are older than @ago_ns now will be left out. */
void service_output_begin(u64 ago_ns);
/* Does a failure of the unit, which is in @state, belong to its start? */
bool service_output_is_of_start(const struct service *service, const struct unit_state *state);
/* Log the last lines, within about 3 s. Call it just before the message of the failure. */
void service_output_log(const struct service *service, const char *unit);

#endif
