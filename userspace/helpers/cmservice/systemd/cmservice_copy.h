/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * systemd forgets the ExecStop of a running service that is masked, renamed or removed. So each
 * run keeps a copy of the unit's files, which systemd gets back for the time of the stop.
 */
#ifndef CMSERVICE_COPY_H
#define CMSERVICE_COPY_H

#include "cmservice_unit.h"

/* After the run's drop-in is loaded. A failure is only logged. Turns service_bus_remember() on. */
void service_copy_save(const struct service *service, const char *unit);
/* Have systemd load the copy if the unit has lost its file or its ExecStop. Return: it had. */
bool service_copy_load(const struct service *service, const char *unit);
/* Undo that, also for a process that was killed. */
void service_copy_unload(const char *unit);
void service_copy_remove(const char *unit);

#endif
