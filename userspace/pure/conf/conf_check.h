/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks for commands only: conf_decode() must accept all that a release has installed. */
#ifndef TOCSIN_CONF_CHECK_H
#define TOCSIN_CONF_CHECK_H

#include "conf.h"

/**
 * conf_check_new - after conf_check(), the rules that earlier releases did not have
 * @old: the installed configuration, or NULL. A fault that it has, too, is only a warning.
 */
void conf_check_new(const struct conf *conf, const struct conf *old, struct conf_report *report);

#endif
