/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A hazard is a fault that does not keep a package from running, but could make it run twice, lose
 * its writes, or open the node to every user.
 */
#ifndef TOCSIN_CONF_HAZARD_H
#define TOCSIN_CONF_HAZARD_H

#include "conf.h"

/**
 * conf_hazard_severity - a hazard is an error if @conf adds or changes its owner, else a warning
 * @old: the installed configuration, or NULL.  Both have passed conf_check(), or they are the same.
 * @owner: the name of a package of @conf, or a keyword of the cluster file
 * Needs the stack of conf_diff().
 */
enum conf_severity conf_hazard_severity(const struct conf *conf, const struct conf *old,
					const char *owner);

#endif
