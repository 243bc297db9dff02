/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "log-level": how much the daemons of this node log. */
#ifndef CMCLCONFD_LEVEL_H
#define CMCLCONFD_LEVEL_H

#include "cmclconfd.h"

/* "log-level" {program?, level?, until?} -> {levels}. Without @level: back to the default. */
void clconfd_level(struct ipc_request *request, json_t *args, void *arg);

/* {program: level}, of those that somebody has set. */
json_t *clconfd_level_json(const struct clconfd *daemon);

#endif
