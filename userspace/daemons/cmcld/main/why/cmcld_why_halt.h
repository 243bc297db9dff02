/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Words for a step that has failed, or hangs. All return a text, which may be in @text. */
#ifndef CMCLD_WHY_HALT_H
#define CMCLD_WHY_HALT_H

#include "cmcld_why.h"

/* pkg_reason_name(), or the words for a script if one is known to have failed. */
const char *cmcld_why_head(const struct conf *conf, const struct conf_package *package,
			   enum pkg_reason why, const struct pkg_fact *fact);

/* The same, and the step that failed if it is not a script. */
const char *cmcld_why_reason(const struct conf *conf, const struct conf_package *package,
			     enum pkg_reason why, const struct pkg_fact *fact,
			     char text[CMCLD_WHY_MAX]);

/* What came of a halt that hangs on storage: @status->stall. */
const char *cmcld_why_stall(const struct conf *conf, const struct conf_package *package,
			    const struct pkg_status *status, char text[CMCLD_WHY_MAX]);

#endif
