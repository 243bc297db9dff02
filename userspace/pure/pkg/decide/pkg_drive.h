/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_DRIVE_H
#define PKG_DRIVE_H

#include <pkg/base/pkg_private.h>

/* Proposes the halts and starts of the plan; @quiet: none is under way. */
void pkg_drive(struct pkg *pkg, bool quiet);

#endif
