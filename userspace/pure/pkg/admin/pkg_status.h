/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_STATUS_H
#define PKG_STATUS_H

#include <pkg/base/pkg_private.h>

/* Did the package itself fail? */
bool pkg_reason_failed(enum pkg_reason why);

#endif
