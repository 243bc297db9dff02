/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A machine that powers off or reboots ends whatever a failed halt has left. If no member stays to
 * take the package, a reset would gain nothing, and would boot a machine that was to stay off.
 */
#ifndef TOCSIN_PKG_SHUTDOWN_H
#define TOCSIN_PKG_SHUTDOWN_H

#include "pkg.h"

/* This node's machine is going down, not only its cmcld.  PKG_TIMER is due. */
void pkg_shutdown_begin(struct pkg *pkg);
/* Is it going down, and are all members leaving for a shutdown?  Only the coordinator can tell. */
bool pkg_shutdown_is_last(const struct pkg *pkg);
/* Has this node given up a package for that reason, and is it the only member? */
bool pkg_shutdown_has_given_up(const struct pkg *pkg);

/* ---- only for the package manager itself ---- */

struct pkg_record;

/* Gives up a package whose halt has failed on this node.  Return: @next was changed. */
bool pkg_shutdown_decide(struct pkg *pkg, struct pkg_record *next);

#endif
