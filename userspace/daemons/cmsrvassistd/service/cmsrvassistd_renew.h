/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmrestartpkg -s: a service is stopped as in a halt, and started as after a failure.  cmcld is
 * not told of its end, so no restart is counted.
 */
#ifndef CMSRVASSISTD_RENEW_H
#define CMSRVASSISTD_RENEW_H

#include "cmsrvassistd_helper.h"

#include <ipc/ipc.h>

/* "restart-service", "service-state" {package, service} -> {state, restarts}, at once */
void assistd_renew_request(struct ipc_request *request, json_t *args, void *arg);
void assistd_renew_state(struct ipc_request *request, json_t *args, void *arg);

/* Is the service being stopped for a restart? */
bool assistd_renew_stops(const struct assistd_process *service);
/* Is the service being restarted, after a command or a failure, and not up yet? */
bool assistd_renew_under_way(const struct assistd_process *service);
/* If so, it is not started again. */
void assistd_renew_cancel(const struct assistd_process *service);

#endif
