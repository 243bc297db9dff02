/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMCLCONFD_GUEST_JOB_H
#define CMCLCONFD_GUEST_JOB_H

#include "cmclconfd.h"

/* The request "guest-job" (local-sockets.rst). */
void clconfd_guest_job(struct ipc_request *request, json_t *args, void *arg);

#endif
