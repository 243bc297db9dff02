/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does another host have an address that packages are to bring? */
#ifndef CMCLCONFD_INUSE_H
#define CMCLCONFD_INUSE_H

#include "cmclconfd_scope.h"

/**
 * clconfd_inuse - ask the networks of this node for the addresses of its packages in @scope
 * @applying: leave out the addresses that a package has in the installed configuration, too
 *
 * Adds to @faults an error for a new address, and a warning for an installed one.  A node that
 * runs the package may have them.  Context: a job; takes 600 ms if there is anything to ask.
 */
void clconfd_inuse(const struct clconfd *daemon, const struct conf *conf,
		   const struct clconfd_scope *scope, bool applying, json_t *faults);

#endif
