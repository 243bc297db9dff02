/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The changes that detached packages forbid. */
#ifndef CMCLCONFD_DETACHED_H
#define CMCLCONFD_DETACHED_H

#include "cmclconfd.h"

/* Return: true if this node knows of no detached package; else @request has got its error. */
bool clconfd_detached_none(const struct clconfd *daemon, struct ipc_request *request);

/**
 * clconfd_detached_allow - may @next be installed? Returns as clconfd_detached_none().
 * @off: names of the nodes that are removed from a halted cluster as powered off, or NULL
 *
 * The cluster may be unable to form before that removal, so detached packages do not block it.
 * Those of other nodes still run, and forbid every change that concerns them.
 */
bool clconfd_detached_allow(const struct clconfd *daemon, struct ipc_request *request,
			    const struct conf *next, const json_t *off);

/* Return: the name of a package that is detached on this node; NULL: none. */
json_t *clconfd_detached_here(const struct clconfd *daemon);

#endif
