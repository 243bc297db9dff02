/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is wrong on this node, although the cluster does nothing about it. */
#ifndef CMCLCONFD_OBSERVED_H
#define CMCLCONFD_OBSERVED_H

#include "cmclconfd.h"

/*
 * Adds "failed_jobs", "failed_reloads", "unwell_services" and "stopped_units" to the answer to
 * "standby". It waits for no disk, and does not ask systemd.
 */
void clconfd_observed_report(const struct clconfd *daemon, json_t *answer);

#endif
