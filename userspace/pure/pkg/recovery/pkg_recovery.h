/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What follows a failed halt, or a failed start that could not be undone (recovery.rst). */
#ifndef PKG_RECOVERY_H
#define PKG_RECOVERY_H

#include <pkg/base/pkg_record.h>
#include <pkg/pkg_roll.h>

/* Has the package of @slot recovery_policy automatic, outside of maintenance mode? */
bool pkg_recovery_is_automatic(const struct pkg *pkg, u16 slot);
void pkg_recovery_status(const struct pkg *pkg, u16 slot, struct pkg_status *status);
/* As pkg_quorum_without(), but the last member's shutdown has no quorum to keep. */
enum pkg_quorum pkg_recovery_quorum(struct pkg *pkg, u16 node);
/* Node half: must a leave go on waiting, although a halt has failed on this node? */
bool pkg_recovery_awaited(const struct pkg *pkg, bool shutdown);

/* Coordinator half.  The report in @slot tells of a failure: is it new, and can it be judged? */
bool pkg_recovery_may_begin(struct pkg *pkg, u16 slot);
/* Changes @next to the first step of the recovery, or to a state that waits for a command. */
void pkg_recovery_begin(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* The further steps, while the owner is a member.  Return: @next was changed. */
bool pkg_recovery_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* The owner is known to be dead. */
void pkg_recovery_gone(struct pkg_record *next);
/* For each proposal: clears the fields that do not apply to the state of @next. */
void pkg_recovery_advance(const struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
