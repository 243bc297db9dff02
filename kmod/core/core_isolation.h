/* SPDX-License-Identifier: GPL-2.0 */
/*
 * Isolation instead of a reset (membership.rst, rules 23 and 24).
 *
 * One thread moves the gates, and only that thread calls core_isolation_advance(),
 * _confirm() and _revoke().  So the state is SHUT only while the gates are shut.
 */
#ifndef TOCSIN_CORE_ISOLATION_H
#define TOCSIN_CORE_ISOLATION_H

#include "core.h"

#define CORE_ISOLATION_NS_MAX	(3600 * CORE_NS_PER_S)
/* The gates begin to close when this part of the lease is left. */
#define CORE_CLOSING_DIVISOR	5

/* What the node does without a quorum lease. The numbers of both enums are netlink's. */
enum core_isolation_mode {
	CORE_MODE_RESET,		/* its effects could bypass the gates */
	CORE_MODE_GATES,
	CORE_MODE_IDLE,			/* it has no package, hold or address */
};

enum core_isolation_state {
	CORE_ISOLATION_NONE,
	CORE_ISOLATION_CLOSING,
	CORE_ISOLATION_SHUT,
	CORE_ISOLATION_IDLE,		/* it waits with open gates */
};

/**
 * struct core_isolation - part of struct core; all zero: a lost lease ends in a reset
 * @timeout_ns: ISOLATION_TIMEOUT
 * @mode: CORE_MODE_RESET while @timeout_ns is 0
 * @state: each change is a CORE_EVENT_ISOLATION
 * @began_ns: when @state last left CORE_ISOLATION_NONE
 * @lease_ns: the end of the quorum lease at that time; the timeout counts from it
 * @excluded: a heartbeat has evicted the node while it was idle
 */
struct core_isolation {
	u64 timeout_ns;
	enum core_isolation_mode mode;
	enum core_isolation_state state;
	u64 began_ns;
	u64 lease_ns;
	bool excluded;
};

/*
 * An idle node must change its mode before it starts anything.
 * Return: 0; -EINVAL: out of range; -ETIME: the node is being reset; -ESTALE: it was excluded;
 * -EAGAIN: it is isolated, or is about to be.
 */
int core_isolation_set(struct core *core, u64 timeout_ns, enum core_isolation_mode mode,
		       u64 now_ns);

/* When core_isolation_advance() has work: it may have passed, or be CORE_NEVER. */
u64 core_isolation_due_ns(const struct core *core, u64 now_ns);

/* Return: true if the gates must close or stay shut, false if they must be open. */
bool core_isolation_advance(struct core *core, u64 now_ns);

/* The gates are shut, and nothing is under way behind them. */
void core_isolation_confirm(struct core *core, u64 now_ns);

/* A way around the shut gates has appeared: the lease counts again. */
void core_isolation_revoke(struct core *core);

/* When the node is reset for want of a quorum. */
u64 core_quorum_deadline_ns(const struct core *core);
/* The verdict at that time. It only names the reason, so it may be read without the lock. */
enum core_verdict core_quorum_verdict(const struct core *core);

/* Disarm a node that is idle. Return: as core_disarm(); -EBUSY: it is not idle. */
int core_resign(struct core *core, u64 now_ns);

/* Are the gates shut, or being closed? */
bool core_gates_closed(const struct core *core);

/* Would the node be reset if its lease were moved to @end_ns now? */
bool core_lease_too_short(const struct core *core, u64 end_ns, u64 now_ns);

#endif
