/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The problems that this node's agents have found in their guests; see guest-problems.sh. */
#ifndef CMCLCONFD_GUEST_PROBLEMS_H
#define CMCLCONFD_GUEST_PROBLEMS_H

#include "cmclconfd.h"

/* Return: a list of objects with package, id, part and why, and perhaps remedy and command. */
json_t *clconfd_guest_problems_list(const struct clconfd *daemon);

/* Appends the files that have the definitions of the package's guests to the array @paths. */
void clconfd_guest_definitions_add(json_t *paths, const struct conf *conf,
				   const struct conf_package *package);

#endif
