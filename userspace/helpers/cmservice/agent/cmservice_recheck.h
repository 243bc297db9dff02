/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmsrvassistd asks for an agent's monitor ahead of its time: ASSIST_RECHECK_SUFFIX. */
#ifndef CMSERVICE_RECHECK_H
#define CMSERVICE_RECHECK_H

#include "cmservice.h"

/* Return: true as soon as the monitor is asked for; false at @until_ns. */
bool service_recheck_wait(const struct service *service, u64 until_ns);

#endif
