/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The moves of a package with live_migration. */
#ifndef TOCSIN_CMD_DRILL_GUEST_H
#define TOCSIN_CMD_DRILL_GUEST_H

#include "cmd_drill.h"

#include <time.h>

bool drill_migrates(const struct drill *drill);
/* How long the copy before a move may take; 0 without live_migration. */
unsigned int drill_copy_s(const struct drill *drill);
/* After a move that began at @since: gives the step its pause, or fails it if the guest booted. */
bool drill_migration_check(struct drill *drill, const char *node, time_t since);

#endif
