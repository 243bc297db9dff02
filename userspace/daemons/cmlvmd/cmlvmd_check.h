/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMLVMD_CHECK_H
#define CMLVMD_CHECK_H

#include "cmlvmd.h"

/* The request "check" (local-sockets.rst). */
void lvmd_check(struct ipc_job *job);

#endif
