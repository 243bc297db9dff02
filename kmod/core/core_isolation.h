/* SPDX-License-Identifier: GPL-2.0 */
/*
 * Isolation instead of a reset (membership.rst, rules 23, 24 and 35).
 *
 * One thread moves the gates, and only that thread calls core_isolation_advance(),
 * _confirm() and _revoke().  So the state is SHUT or PURGING only while the gates are shut.
 */
#ifndef TOCSIN_CORE_ISOLATION_H
#define TOCSIN_CORE_ISOLATION_H

#include "core.h"

#define CORE_ISOLATION_NS_MAX	(3600 * CORE_NS_PER_S)
/* The gates begin to close when this part of the lease is left. */
#define CORE_CLOSING_DIVISOR	5
/* An excluded node has so long to end its packages. */
#define CORE_PURGE_NS		(30 * CORE_NS_PER_S)

/* What the node does without a quorum lease. The numbers of both enums are netlink's. */
enum core_isolation_mode {
	CORE_MODE_RESET,		/* its effects could bypass the gates */
	CORE_MODE_GATES,
	CORE_MODE_IDLE,			/* it has no package, hold or address */
	CORE_MODE_PURGE,		/* as GATES, and if excluded it can end its packages */
};

enum core_isolation_state {
	CORE_ISOLATION_NONE,
	CORE_ISOLATION_CLOSING,
	CORE_ISOLATION_SHUT,
	CORE_ISOLATION_IDLE,		/* it waits with open gates */
	CORE_ISOLATION_PURGING,		/* it is excluded, and the gates are shut */
};

/**
 * struct core_isolation - part of struct core; all zero: a lost lease ends in a reset
 * @timeout_ns: ISOLATION_TIMEOUT
 * @mode: CORE_MODE_RESET while @timeout_ns is 0
 * @state: each change is a CORE_EVENT_ISOLATION
 * @began_ns: when @state last left CORE_ISOLATION_NONE
 * @lease_ns: the end of the quorum lease at that time; the timeout counts from it
 * @missed_ns: the last tick at which a member had long not acknowledged this node; 0: none
 * @excluded_ns: when the node learnt of its exclusion without being reset for it; 0: it has not
 */
struct core_isolation {
	u64 timeout_ns;
	enum core_isolation_mode mode;
	enum core_isolation_state state;
	u64 began_ns;
	u64 lease_ns;
	u64 missed_ns;
	u64 excluded_ns;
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

/* Part of each tick: notes whether a member has fallen silent. */
void core_isolation_tick(struct core *core, u64 now_ns);

/* A newer view is without this node. It is reset, unless it is idle or can purge. */
void core_evict(struct core *core, u64 now_ns);

/*
 * End this incarnation without a reset: an idle node disarms, and one that can purge begins to.
 * Return: as core_disarm(); -EINPROGRESS: it purges; -EBUSY: it needs a reset.
 */
int core_resign(struct core *core, u64 now_ns);

/* Has this incarnation begun to purge? It sends no heartbeat from then on. */
bool core_purge_begun(const struct core *core);

/*
 * Nothing of the packages is left: disarm, so that the gates open.
 * Return: as core_disarm(); -EBUSY: the state is not CORE_ISOLATION_PURGING.
 */
int core_purge_end(struct core *core, u64 now_ns);

bool core_gates_shut(const struct core *core);
/* Are the gates shut, or being closed? */
bool core_gates_closed(const struct core *core);

/* Would the node be reset if its lease were moved to @end_ns now? */
bool core_lease_too_short(const struct core *core, u64 end_ns, u64 now_ns);

#endif
