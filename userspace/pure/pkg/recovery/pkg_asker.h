/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pkg_record.commanded: a command has asked for the present halt, or for the start that follows it.
 * The flag is set when the halt is decided, so it does not depend on the command's fate afterwards.
 */
#ifndef PKG_ASKER_H
#define PKG_ASKER_H

#include <pkg/base/pkg_record.h>

/* For each proposal: sets the flag for a halt that a command has ordered, and ends it. */
void pkg_asker_advance(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* Does the plan halt @package on @node for the sake of a package with the flag? */
bool pkg_asker_inherited(const struct pkg *pkg, u16 package, u16 node);
/* Does the start of the halted package in @slot still belong to its command? */
bool pkg_asker_starts(const struct pkg *pkg, u16 slot);
/* The halt or start of @record has failed.  Will a command tell the administrator? */
bool pkg_asker_is_told(const struct pkg *pkg, u16 slot, const struct pkg_record *record);
/* Is the member @node leaving because systemd stops its cmcld? */
bool pkg_asker_is_systemd(const struct pkg *pkg, u16 node);

#endif
