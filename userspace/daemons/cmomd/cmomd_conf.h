/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the installed configuration says, in the form of cmcld's status. */
#ifndef CMOMD_CONF_H
#define CMOMD_CONF_H

#include "cmomd.h"

#include <conf/conf.h>

/**
 * omd_conf_status - the status of a cluster of which nothing but its configuration is known
 * Beside the members of the status it has "subnets", see status_conf_subnets().
 * Return: borrowed, for this turn of the loop; NULL: this node is in no cluster, or its
 * configuration cannot be read.
 */
const json_t *omd_conf_status(const struct omd *omd);

/* The configuration itself; the same. */
const struct conf *omd_conf(const struct omd *omd);

#endif
