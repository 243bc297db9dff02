/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMCLCONFD_GUEST_JOB_H
#define CMCLCONFD_GUEST_JOB_H

#include "cmclconfd.h"

/* "guest-job" {package} -> {job?}: a sentence on the job that libvirt runs on its guest here */
void clconfd_guest_job(struct ipc_request *request, json_t *args, void *arg);

#endif
