/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings of this machine that matter to a cluster; cmcheckconf judges them. */
#ifndef CMCLCONFD_HOST_H
#define CMCLCONFD_HOST_H

#include "cmclconfd.h"

/* "host" {boot_kernel?} -> the settings; with @boot_kernel only {bare_boot_kernel?} */
void clconfd_host(struct ipc_request *request, json_t *args, void *arg);

#endif
