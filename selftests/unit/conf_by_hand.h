/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For tests that fill in a package without a file. */
#ifndef CONF_BY_HAND_H
#define CONF_BY_HAND_H

#include <conf/conf.h>

#include <string.h>

/* Return: the package with this index, all zero, with room for the longest lists. */
static inline struct conf_package *package_by_hand(struct conf *whole, u16 index)
{
	struct conf_package *package = &whole->package[index];

	memset(package, 0, sizeof(*package));
#define LIST_RESERVE(name, most) \
	package->name = whole->lists.name + index * most; \
	memset(package->name, 0, most * sizeof(*package->name)); \
	if (whole->lists_used.name < (index + 1U) * most) \
		whole->lists_used.name = (index + 1U) * most;
	CONF_LISTS_EACH(LIST_RESERVE)
	return package;
}

#endif
