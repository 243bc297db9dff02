/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of a new configuration whose checks on this node the change can affect. */
#ifndef CMCLCONFD_SCOPE_H
#define CMCLCONFD_SCOPE_H

#include "cmclconfd.h"

/*
 * By their places in the new configuration. A scope of NULL has everything.
 * @installed: nothing changes, so the scope has only the named packages
 */
struct clconfd_scope {
	bool package[CONF_PACKAGES_MAX];
	bool monitor[CONF_RESOURCES_MAX];
	bool installed;
};

/**
 * clconfd_scope_find - compare @conf with what is installed on this node
 * @named: names of packages that count even if they are unchanged; may be NULL
 * Return: @scope; NULL if the change can affect everything, as on a new node.
 */
const struct clconfd_scope *clconfd_scope_find(struct clconfd_scope *scope,
					       const struct clconfd *daemon,
					       const struct conf *conf, const json_t *named);

#endif
