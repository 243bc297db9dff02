/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_FAILBACK_H
#define PKG_FAILBACK_H

#include <pkg/base/pkg_private.h>

/* Could the next start of this package count as part of a failback? */
bool pkg_failback_possible(const struct pkg_record *r);
/* Has a failback led to the failed start of slot @n, so that the package goes back? */
bool pkg_failback_failed(struct pkg *pkg, u16 n);
/* Sends back the package whose failback it has followed.  Return: false if that has to wait. */
bool pkg_failback_recall(struct pkg *pkg, u16 n);

#endif
