/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What kind of unit this is, by its definition (services.rst, Which units belong to a
 * package).
 */
#ifndef CMSERVICE_KIND_H
#define CMSERVICE_KIND_H

#include "cmservice_bus.h"

/* A job ends when its work is done. */
bool service_unit_is_job(const char *unit);
/* A group only pulls other units in: a target, or a service such as Debian's postfix.service. */
bool service_unit_is_group(const char *unit);
/* A daemon has processes, or work that its ExecStop ends. */
bool service_unit_is_daemon(const char *unit);
/* Is the work of a daemon more than its processes, or may it be? */
bool service_unit_outlasts(const char *unit);
/* No package may have a basic unit, such as network-online.target. */
bool service_unit_is_basic(const char *unit);
/* True also if systemd does not tell. */
bool service_unit_has_stop(const char *unit);
/* Add the units that a start of @unit starts directly. False: systemd did not tell. */
bool service_unit_pulls(const char *unit, json_t *units);

#endif
