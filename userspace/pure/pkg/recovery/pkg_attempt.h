/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An evacuation halts healthy packages. If one of them had to come back, it keeps its node until
 * the members, the standby or the configuration change, or a command names the package.
 */
#ifndef PKG_ATTEMPT_H
#define PKG_ATTEMPT_H

#include <pkg/base/pkg_record.h>

/* Has its start after an evacuation failed, with nothing changed since? */
bool pkg_attempt_failed(const struct pkg *pkg, const struct pkg_record *record);
/* After the coordinator's own decisions about a record.  Return: @next was changed. */
bool pkg_attempt_decide(const struct pkg *pkg, struct pkg_record *next);
/* For each proposal: notes such a failure. */
void pkg_attempt_advance(const struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
