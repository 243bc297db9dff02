/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hook of the agent nfsserver. */
#ifndef CMSERVICE_NFSSERVER_H
#define CMSERVICE_NFSSERVER_H

#include "cmservice.h"

/* Warn of NFS daemons that the agent's stop would leave running. */
void service_nfsserver_validate(struct service *service);

#endif
