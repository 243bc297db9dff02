/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hooks of the agent mariadb, which give the election each replica's GTID position. */
#ifndef CMSERVICE_MARIADB_H
#define CMSERVICE_MARIADB_H

#include "cmservice.h"

void service_mariadb_publish(const struct service *service);
u64 service_mariadb_position(const struct service *service, u64 node);

#endif
