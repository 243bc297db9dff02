/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verdicts of cmclconfd's standby check, for the package manager. */
#ifndef CMCLD_READY_H
#define CMCLD_READY_H

#include <pkg/pkg_ready.h>

#include "cmcld.h"

/* Longer than a script may take to validate. */
#define CMCLD_READY_WAIT_NS	(90 * BASE_NS_PER_S)

/* Answers CMCLD_OP_SET_READY. */
void cmcld_ready_request(struct cmcld *cmcld, const struct cmcld_request *request);

#endif
