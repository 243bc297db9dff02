/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hooks of the agent mariadb, which start the server, and give each GTID position. */
#ifndef CMSERVICE_MARIADB_H
#define CMSERVICE_MARIADB_H

#include "cmservice.h"

int service_mariadb_exec(const struct service *service, const char *const *argv, u64 timeout_ns);
void service_mariadb_publish(const struct service *service);
u64 service_mariadb_position(const struct service *service, u64 node);

#endif
