/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clients' connections that a barrier blocks while their server stops. */
#ifndef CMSRVASSISTD_BLOCKED_H
#define CMSRVASSISTD_BLOCKED_H

#include "cmsrvassistd.h"

/* Call it before @service is asked to stop. Resets those connections if the stop takes long. */
void assistd_blocked_reset_later(const struct assistd_package *package, u16 service);

#endif
