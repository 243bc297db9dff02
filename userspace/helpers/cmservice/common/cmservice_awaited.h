/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells the status that a start waits for a probe, and how that probe fails. */
#ifndef CMSERVICE_AWAITED_H
#define CMSERVICE_AWAITED_H

#include "cmservice.h"

/*
 * @why: as from service_probe(); NULL: the wait is over. If the connection was refused, @why also
 * gets the ports on which the package listens.
 */
void service_awaited_tell(const struct service *service, char *why, size_t size);

#endif
