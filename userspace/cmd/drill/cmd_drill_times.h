/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long the configuration allows the cluster to take for what a drill causes. */
#ifndef TOCSIN_CMD_DRILL_TIMES_H
#define TOCSIN_CMD_DRILL_TIMES_H

#include "cmd_drill.h"

/* Until the monitor and the probe of the step's service have found its death. */
unsigned int drill_notice_s(const struct drill *drill);
/* Until a node without cmcld has left the cluster. */
unsigned int drill_loss_s(const struct drill *drill);
/* The sum of the start and halt timeouts that the file of @package gives its services. */
u64 drill_restart_ns(const struct drill *drill, const char *package);

#endif
