/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks for commands only: conf_decode() must accept all that a release has installed. */
#ifndef TOCSIN_CONF_CHECK_H
#define TOCSIN_CONF_CHECK_H

#include "conf.h"

/**
 * conf_check_new - after conf_check(), the rules that an installed configuration may break
 * @old: the installed configuration, or NULL; see conf_hazard.h
 */
void conf_check_new(const struct conf *conf, const struct conf *old, struct conf_report *report);

#endif
