/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Would this node's replica serve all clients after a switchover? */
#ifndef CMCLCONFD_PROMOTION_H
#define CMCLCONFD_PROMOTION_H

#include "cmclconfd_verify.h"

/*
 * Adds an error to @faults if @primary is the primary package of a PostgreSQL database, and this
 * node lacks something that the present primary has, such as a locale. It may take a minute.
 */
void clconfd_promotion_check(const struct conf *conf, const struct conf_package *primary,
			     json_t *faults);

#endif
