/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_DRAIN_H
#define CMSRVASSISTD_DRAIN_H

#include "cmsrvassistd_mount.h"

/* After the unmount, until the kernel holds nothing of it any more. */
int assistd_volume_drain(const struct assistd_volume *volume, u64 retries, int fd);

#endif
