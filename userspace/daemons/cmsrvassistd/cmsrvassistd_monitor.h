/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The storage monitor: when storage is checked, and what cmcld is told of it. */
#ifndef CMSRVASSISTD_MONITOR_H
#define CMSRVASSISTD_MONITOR_H

#include "cmsrvassistd.h"

/* A step before the storage, and the last step of a start. */
extern const struct assistd_module assistd_module_monitor;

/* After the state was loaded.  Return: 0 or -errno, logged; storage is not watched then. */
int assistd_monitor_open(struct assistd *assistd);
/* False: storage_check_interval is 0. */
bool assistd_monitor_enabled(const struct assist_package *def);
/* After READY: reports all runs again. */
void assistd_monitor_tell_all(struct assistd *assistd);
/* ASSIST_CHECK */
void assistd_monitor_check(struct assistd *assistd, const struct assist_message *message,
			   const void *bytes, size_t length);

#endif
