/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests "drill" and "drills" (local-sockets.rst). */
#ifndef TOCSIN_CMCLCONFD_DRILL_H
#define TOCSIN_CMCLCONFD_DRILL_H

#include "cmclconfd.h"

void clconfd_drill(struct ipc_request *request, json_t *args, void *arg);
void clconfd_drills(struct ipc_request *request, json_t *args, void *arg);

#endif
