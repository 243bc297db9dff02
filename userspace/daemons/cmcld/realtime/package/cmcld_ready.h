/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verdicts of cmclconfd's standby check, for the package manager. */
#ifndef CMCLD_READY_H
#define CMCLD_READY_H

#include <pkg/pkg_ready.h>

#include "cmcld.h"

/* Answers CMCLD_OP_SET_READY and CMCLD_OP_SET_AGREED. */
void cmcld_ready_request(struct cmcld *cmcld, const struct cmcld_request *request);

#endif
