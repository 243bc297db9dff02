/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a package has printed on this node: its log, and the journal of its units. */
#ifndef CMCLCONFD_OUTPUT_H
#define CMCLCONFD_OUTPUT_H

#include "cmclconfd.h"

/* "output" {package, since, limit, after, events, hide} -> {events, cut, cursor}; see output.h */
void clconfd_output(struct ipc_request *request, json_t *args, void *arg);

#endif
