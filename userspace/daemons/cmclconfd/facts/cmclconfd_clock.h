/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Readings of the clock that the leases use; cmcheckconf compares the rates. */
#ifndef CMCLCONFD_CLOCK_H
#define CMCLCONFD_CLOCK_H

#include "cmclconfd.h"

/* "clock" {} -> {clock_ns, boot} */
void clconfd_clock(struct ipc_request *request, json_t *args, void *arg);
/* "clocks" {nodes} -> that by name, with {before_ns, after_ns} of this node's clock */
void clconfd_clocks(struct ipc_request *request, json_t *args, void *arg);

#endif
