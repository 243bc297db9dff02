/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The longest pause of a member that a timing forgives (timing.rst, The longest pause). */
#ifndef TOCSIN_MEMBER_PAUSE_H
#define TOCSIN_MEMBER_PAUSE_H

#include "core_limits.h"

/* @tie: the other members are only half of the view; @isolation: ISOLATION_TIMEOUT is above 0 */
struct member_pause {
	u64 interval_ns;
	u64 timeout_ns;
	bool tie;
	bool isolation;
};

/* P: a member stays if it is paused or cut off for no longer, wherever its heartbeats fall. */
u64 member_pause_ns(const struct member_pause *timing);

/* G: the time from a member's last heartbeat to its exclusion; 0: the timing has no room for it. */
u64 member_pause_grace_ns(const struct member_pause *timing);

/* The shortest timeout, in steps of 50 ms, with which @timing would forgive @pause_ns. */
u64 member_pause_timeout_ns(const struct member_pause *timing, u64 pause_ns);

/* The largest lateness that leaves a reserve: a quarter of P, and at least L / 8. */
u64 member_pause_lateness_ns(const struct member_pause *timing);
/* The shortest timeout with which @late_ns leaves that reserve. */
u64 member_pause_fit_ns(const struct member_pause *timing, u64 late_ns);

#endif
