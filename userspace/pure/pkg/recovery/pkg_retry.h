/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recovery_policy automatic: the next node after a failed start, and further attempts with growing
 * pauses when no node is left or a halt has failed.  As for failure_timeout, each member counts
 * from when it saw the record.
 */
#ifndef PKG_RETRY_H
#define PKG_RETRY_H

#include <pkg/base/pkg_record.h>

struct pkg_slot;

/* @record is about to replace the committed one of @slot. */
void pkg_retry_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record);
/* Has the present state and step of @slot lasted for @span_ns?  If not, it sets the timer. */
bool pkg_retry_lasted(struct pkg *pkg, u16 slot, u64 span_ns);
/* Has @slot been running for so long that its earlier failures no longer count? */
bool pkg_retry_is_steady(const struct pkg *pkg, u16 slot);
/* The pause that follows so many earlier ones. */
u64 pkg_retry_pause_after(u8 pauses);
/* Has a start failed in such a way that another try could harm the data? */
bool pkg_retry_protects_data(enum pkg_outcome outcome, const struct pkg_fact *fact);
/* The pause after which @slot gets another attempt; 0: it gets none. */
u64 pkg_retry_pause_ns(const struct pkg *pkg, u16 slot);
/* Tells what pkg_retry_decide() is going to do. */
void pkg_retry_status(const struct pkg *pkg, u16 slot, struct pkg_status *status);

/* Coordinator half: a failed start was undone.  Return: true if AUTO_RUN is to stay. */
bool pkg_retry_elsewhere(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* @node has refused the start. That disables no node, so the start is soon tried again. */
void pkg_retry_refused(const struct pkg *pkg, struct pkg_slot *slot, u16 node);
/* Other packages make room for such a start only after growing pauses.  It sets the timer. */
bool pkg_retry_may_displace(struct pkg *pkg, u16 slot);
/* Enables the members that failures have disabled, except the owner. */
void pkg_retry_enable(const struct pkg *pkg, struct pkg_record *next);
/* Does so after the pause.  Return: the pause is over. */
bool pkg_retry_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
