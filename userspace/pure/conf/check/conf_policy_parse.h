/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: USER_NAME, USER_HOST, USER_ROLE and those of packages. */
#ifndef TOCSIN_CONF_POLICY_H
#define TOCSIN_CONF_POLICY_H

#include <conf/keyword/conf_value.h>

/* ANY_USER, or up to CONF_POLICY_USERS_MAX names. */
bool conf_policy_users_good(const struct conf_value *value, const char **hint);

#endif
