/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells the status that a start waits for a probe, and how that probe fails. */
#ifndef CMSERVICE_AWAITED_H
#define CMSERVICE_AWAITED_H

#include "cmservice.h"

/* @why: as from service_probe(); NULL: the wait is over */
void service_awaited_tell(const struct service *service, const char *why);

#endif
