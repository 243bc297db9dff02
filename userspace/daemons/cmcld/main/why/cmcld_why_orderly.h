/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Words for the reasons that are no fault of the package. They depend on its state. */
#ifndef CMCLD_WHY_ORDERLY_H
#define CMCLD_WHY_ORDERLY_H

#include "cmcld_why.h"

/* Return: NULL: the reason's name says it. */
const char *cmcld_why_orderly(const struct pkg_status *status);

/* The fields "reason" and "cause" of the status. */
const char *cmcld_why_brief(const struct conf *conf, const struct conf_package *package,
			    const struct pkg_status *status);
const char *cmcld_why_id(const struct pkg_status *status);

#endif
