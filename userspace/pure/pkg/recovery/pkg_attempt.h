/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A retry or an evacuation may halt healthy packages. If that was in vain, it does not do so again
 * until the members, the standby or the configuration change, or a command names the package.
 */
#ifndef PKG_ATTEMPT_H
#define PKG_ATTEMPT_H

#include <pkg/base/pkg_record.h>

/* The bits of pkg_record.attempts.  A failure counts while pkg_record.circumstances is current. */
enum pkg_attempt {
	PKG_ATTEMPT_RETRY		= 1 << 0,	/* failed nodes were enabled again */
	PKG_ATTEMPT_DISPLACED		= 1 << 1,	/* another package was halted for it */
	PKG_ATTEMPT_RETRY_FAILED	= 1 << 2,
	PKG_ATTEMPT_EVACUATION_FAILED	= 1 << 3,	/* its start on another node has failed */
};

/* Has this kind of attempt failed, with nothing changed since? */
bool pkg_attempt_failed(const struct pkg *pkg, const struct pkg_record *record,
			enum pkg_attempt failure);
/* After the coordinator's own decisions about @slot.  Return: @next was changed. */
bool pkg_attempt_decide(const struct pkg *pkg, u16 slot, struct pkg_record *next);
/* For each proposal: notes a failure, and forgets the retries after a steady run. */
void pkg_attempt_advance(const struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
