/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_SILENCE_H
#define CMSRVASSISTD_SILENCE_H

#include "cmsrvassistd.h"

/* The listener of the struct assistd_package @arg; ends with @fd. */
int assistd_silence_listen(void *arg, int fd);

#endif
