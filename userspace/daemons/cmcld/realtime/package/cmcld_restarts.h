/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmmodpkg -R and cmsetresource -R: the restart counter of a service or monitor on this node. */
#ifndef CMCLD_RESTARTS_H
#define CMCLD_RESTARTS_H

#include "cmcld.h"

/* Return: true if @request is CMCLD_OP_RESET_COUNT; it is answered then. */
bool cmcld_restarts_request(struct cmcld *cmcld, const struct cmcld_request *request);

#endif
