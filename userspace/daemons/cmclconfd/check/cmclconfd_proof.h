/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copies the results of cmdrill --fence from the other members. */
#ifndef CMCLCONFD_PROOF_H
#define CMCLCONFD_PROOF_H

#include "cmclconfd.h"

/*
 * Asks the other members for the proofs that this node lacks, at most once a minute. A node lacks
 * them if it is new or reinstalled, or if another node has run the drill under release 0.6.
 * @status: of this node's cmcld. Context: one thread, which may wait.
 */
void clconfd_proofs_fetch(const struct clconfd *daemon, const json_t *status);

#endif
