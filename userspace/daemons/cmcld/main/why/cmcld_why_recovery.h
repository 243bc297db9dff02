/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Words for what follows a failed halt or start (packages.rst, A halt that fails). */
#ifndef CMCLD_WHY_RECOVERY_H
#define CMCLD_WHY_RECOVERY_H

#include "cmcld_request.h"
#include "cmcld_why.h"

/* The step of the recovery, for programs and for people.  Without a step: another start. */
const char *cmcld_why_recovery_id(const struct pkg_status *status);
const char *cmcld_why_recovery(const struct conf *conf, const struct pkg_status *status,
			       char text[CMCLD_WHY_MAX]);

/* The answer to a command whose halt has failed. @left: what the node has seen, or NULL */
void cmcld_why_left(const struct conf *conf, const struct pkg_action *result,
		    const struct pkg_status *status, const char *left,
		    char text[CMCLD_REPLY_TEXT_MAX]);

#endif
