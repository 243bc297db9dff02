/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_ROTATE_H
#define CMSRVASSISTD_ROTATE_H

#include "cmsrvassistd.h"

int assistd_rotate_start(struct assistd *assistd, u64 period_us);
/* Keep the log as <log>.old.1 and empty it, if it is too long. */
void assistd_log_rotate(const char *log);

#endif
