/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hook for ocf:heartbeat:IPsrcaddr; see cmservice_hooks.h. */
#ifndef CMSERVICE_SRCADDR_H
#define CMSERVICE_SRCADDR_H

#include "cmservice.h"

int service_srcaddr_exec(const struct service *service, const char *const *argv, u64 timeout_ns);

#endif
