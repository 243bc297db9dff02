/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copies the last lines that a unit has printed from the journal into the package's log. */
#ifndef CMSERVICE_OUTPUT_H
#define CMSERVICE_OUTPUT_H

#include "cmservice_bus.h"

/* A start or a stop begins. Lines that are older than @ago_ns now will be left out. */
void service_output_begin(u64 ago_ns);
/* Log at most five lines, within about 2 s. Call it just before the message of the failure. */
void service_output_log(const struct service *service, const char *unit);

#endif
