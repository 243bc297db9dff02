/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Processes that were given up. */
#ifndef CHILD_LEFT_H
#define CHILD_LEFT_H

#include <sys/types.h>

void child_left_add(pid_t pid, const char *what);

/* One for @what hangs still, or as many as may. */
bool child_left_has(const char *what);

#endif
