/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a client does not reach a service, from what cmd_drill_network.h has seen. No I/O. */
#ifndef TOCSIN_CMD_DRILL_NETWORK_CAUSE_H
#define TOCSIN_CMD_DRILL_NETWORK_CAUSE_H

#include "cmd_drill_cause.h"

/* Both return true if they have given the step a cause and a remedy. */
bool drill_network_blame(const struct drill_case *c);
/* The service does not listen where the client asks. That may have a deeper cause. */
bool drill_network_deaf(const struct drill_case *c);
/* Adds the causes that were looked for in vain to @list, and other findings to the evidence. */
void drill_network_rule_out(const struct drill_case *c, json_t *list);

#endif
