/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The facts that only the checklist for production needs. */
#ifndef CMCLCONFD_PRODUCTION_H
#define CMCLCONFD_PRODUCTION_H

#include "cmclconfd.h"

/* The operation "production": see local-sockets.rst. */
void clconfd_production(struct ipc_request *request, json_t *args, void *arg);

#endif
