/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks at the sockets, the firewall and the answers of the node on which a step has failed. */
#ifndef TOCSIN_CMD_DRILL_NETWORK_H
#define TOCSIN_CMD_DRILL_NETWORK_H

#include "cmd_drill.h"

/*
 * Adds the facts of drill-node to @seen, and these:
 *   asked    the TCP port of the client, unless it is a command
 *   blocked  the port, such as 80/tcp, against which the fact "rule" is
 *   closed   further ports with a rule against them
 *   stray    an address of the node from which UDP answers came, with their port
 *   local    served or unserved (a client on that node), passing (the client is served by now),
 *            listens or deaf, unfiltered, answers (from the package's address)
 */
void drill_network_look(struct drill *drill, const json_t *step, json_t *seen);

#endif
