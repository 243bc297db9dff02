/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists of users in struct conf_policy. */
#ifndef TOCSIN_CONF_POLICY_USERS_H
#define TOCSIN_CONF_POLICY_USERS_H

#include "conf.h"

#define CONF_ANY_USER		"ANY_USER"
#define CONF_ANY_NODE		"ANY_SERVICEGUARD_NODE"
#define CONF_MEMBER_NODE	"CLUSTER_MEMBER_NODE"

/* The first name of a list and its length; the rest begins behind it. NULL: none is left. */
const char *conf_policy_user(const char *users, size_t length, size_t *name_length);

/* Is he in the list, by name or as any user? */
bool conf_policy_has_user(const char *users, const char *name);

#endif
