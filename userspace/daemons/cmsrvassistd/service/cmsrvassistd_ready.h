/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a package that is up can serve its clients again after the restart of a service. */
#ifndef CMSRVASSISTD_READY_H
#define CMSRVASSISTD_READY_H

#include "cmsrvassistd.h"

/*
 * Takes the next step towards that; call it again when a service has changed.
 * Return: no restart is under way, and the agents after a restarted service have been monitored.
 * Services that clients do not need do not count. Otherwise package->unready names the service.
 */
bool assistd_services_settle(struct assistd_package *package);
/* Such a monitor was asked for, and has not passed. */
bool assistd_service_is_rechecked(const struct assistd_package *package, u16 service);

#endif
