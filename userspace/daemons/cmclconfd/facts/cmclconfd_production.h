/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The facts that only the checklist for production needs. */
#ifndef CMCLCONFD_PRODUCTION_H
#define CMCLCONFD_PRODUCTION_H

#include "cmclconfd.h"

/* "production" {} -> {autostart?, reservations, confirmed, cloud, cloud_settings, console} */
void clconfd_production(struct ipc_request *request, json_t *args, void *arg);

#endif
