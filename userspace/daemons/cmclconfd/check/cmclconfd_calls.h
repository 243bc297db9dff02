/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls of Pacemaker's tools that this node's agents have made, and Tocsin does not support. */
#ifndef CMCLCONFD_CALLS_H
#define CMCLCONFD_CALLS_H

#include "cmclconfd.h"

/* Return: a list of objects with package, service and call. */
json_t *clconfd_calls_list(const struct clconfd *daemon);

#endif
