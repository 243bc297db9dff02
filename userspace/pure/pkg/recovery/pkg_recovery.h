/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What follows a failed halt, or a failed start that could not be undone (packages.rst). */
#ifndef PKG_RECOVERY_H
#define PKG_RECOVERY_H

#include <pkg/base/pkg_record.h>

/* pkg_record.recheck: which repetition of the stop the owner was last asked for. */
enum pkg_recheck {
	PKG_RECHECK_AT_ONCE,
	PKG_RECHECK_PAUSED,	/* before any other package moves */
	PKG_RECHECK_LAST,	/* just before the reset */
	PKG_RECHECK_REFUSED,	/* while a guard forbids the reset */
	PKG_RECHECK_CORRECTED,	/* the same, since an untried definition was replaced */
};

/* Has the package of @slot recovery_policy automatic, outside of maintenance mode? */
bool pkg_recovery_is_automatic(const struct pkg *pkg, u16 slot);
void pkg_recovery_status(const struct pkg *pkg, u16 slot, struct pkg_status *status);
/* Node half: must a leave go on waiting, although a halt has failed on this node? */
bool pkg_recovery_awaited(const struct pkg *pkg, bool shutdown);

/* Coordinator half.  The report in @slot tells of a failure: is it new, and can it be judged? */
bool pkg_recovery_may_begin(struct pkg *pkg, u16 slot);
/* Changes @next to the first step of the recovery, or to a state that waits for a command. */
void pkg_recovery_begin(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* A command leaves a halt that has failed under it to the recovery, which may reset the owner. */
void pkg_recovery_take_over(struct pkg_record *next);
/* Repeats the halt of a package in PKG_HALT_FAILED. AUTO_RUN stays, and a recovery goes on. */
void pkg_recovery_repeat(struct pkg_record *next);
/* The further steps, while the owner is a member.  Return: @next was changed. */
bool pkg_recovery_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* The owner is known to be dead. */
void pkg_recovery_gone(struct pkg_record *next);
/* For each proposal: clears the fields that do not apply to the state of @next. */
void pkg_recovery_advance(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
