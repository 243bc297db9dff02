/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks from this node for signs of life of nodes that are stated to be powered off. */
#ifndef CMCLCONFD_LIFE_H
#define CMCLCONFD_LIFE_H

#include "cmclconfd.h"

/**
 * clconfd_life - "alive" {nodes} -> {node?, sign?, note?, arbiter}
 * @sign shows that @node is on. @note: what could not be checked. @arbiter: this node can get the
 * vote of the quorum server or lock LUN.
 */
void clconfd_life(struct ipc_request *request, json_t *args, void *arg);

#endif
