/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSERVICE_MIGRATE_H
#define CMSERVICE_MIGRATE_H

#include "cmservice.h"

/* Calls receive, send or discard.  The cause of a failure is saved beside @note. */
int service_migrate(struct service *service, const char *action, const char *note);
/* Return: the exit code 0 if the package has live_migration, which may change during a run. */
int service_migrates(const char *name);

#endif
