/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The request "probe": which addresses of other nodes each interface reaches. */
#ifndef CMCLCONFD_PROBE_H
#define CMCLCONFD_PROBE_H

#include "cmclconfd.h"

#define CLCONFD_PROBE_TIMEOUT_NS	(600 * BASE_NS_PER_S)

/*
 * {targets: [[interface, address, node?, source?]]} -> {routes, answers: [{macs, error?,
 * detour?}]}. With a source it only calls the node; @detour: the other interface that the route
 * uses.
 */
void clconfd_probe(struct ipc_request *request, json_t *args, void *arg);

#endif
