/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command says that it is about to make a package fail on this node; see pkg_run_attend(). */
#ifndef CMCLD_ATTEND_H
#define CMCLD_ATTEND_H

#include "cmcld.h"

/* Answers CMCLD_OP_ATTEND. */
void cmcld_attend_request(struct cmcld *cmcld, const struct cmcld_request *request);

#endif
