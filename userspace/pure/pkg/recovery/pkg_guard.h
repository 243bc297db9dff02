/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reasons against a reset after a failed halt (packages.rst, A halt that fails). */
#ifndef PKG_GUARD_H
#define PKG_GUARD_H

#include <pkg/base/pkg_record.h>

/* In place of a verdict: the members' answers are still to come. */
#define PKG_GUARD_UNDECIDED	PKG_RECOVERIES

/* After a change of the view, the coordinator has the members' statuses only a moment later. */
bool pkg_guard_statuses_are_current(struct pkg *pkg);
/* The reasons that the record alone gives.  They also end a recovery that is under way. */
enum pkg_recovery pkg_guard_record(struct pkg *pkg, u16 slot, const struct pkg_record *record);
/* Return: a refusal, PKG_GUARD_UNDECIDED, or PKG_RECOVERY_NONE if the owner may be reset. */
enum pkg_recovery pkg_guard_verdict(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
