/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lock LUN in a configuration. */
#ifndef TOCSIN_CONF_LUN_H
#define TOCSIN_CONF_LUN_H

#include "conf.h"

/* A lock LUN has room for the nodes with ids up to this. */
#define CONF_LUN_NODE_ID_MAX	8
#define CONF_LUN_PATH_LONGEST	255

bool conf_has_lock_lun(const struct conf *conf);
/* "lock LUN", "quorum server", or NULL: nothing breaks a tie. */
const char *conf_arbiter_name(const struct conf *conf);
/* Part of conf_check(). */
void conf_check_lock_lun(const struct conf *conf, struct conf_report *report);

#endif
