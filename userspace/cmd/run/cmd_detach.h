/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmhaltnode -d and cmhaltcl -d. */
#ifndef TOCSIN_CMD_DETACH_H
#define TOCSIN_CMD_DETACH_H

#include <base/jsontext.h>

/* Detaches the packages of all @nodes (names; taken over), then lets the nodes leave. */
int cmd_detach(json_t *nodes, bool verbose);

#endif
