/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Can a package fail over?  The placement answers: it makes the plan that would follow the loss of
 * each member.  A package fails over if that plan puts it, and all that it needs, on ready nodes.
 *
 * Any member may ask:
 *	pkg_failover_take(pkg, &members, facts);		the thread of @pkg; makes no plan
 *	pkg_failover_find(work, conf, &members, facts, answer);	any thread
 */
#ifndef TOCSIN_PKG_FAILOVER_H
#define TOCSIN_PKG_FAILOVER_H

#include "pkg.h"

/* @standby: a set.  In this file a u64 is a set of positions in @id. */
struct pkg_failover_members {
	u64 standby;
	u16 count;
	u16 id[CORE_VIEW_MEMBERS_MAX];
};

/**
 * struct pkg_failover_facts - what the placement reads of one package
 * @on: it starts or runs there; @stuck: it could not be halted there
 * @disabled: switching is
 * @unable: the node lacks a subnet, a resource, the data or the like
 * @unready: the node fails the standby check, has just refused a start, or cannot write
 * @failed: its last start there has failed
 * @unpromotable: it is a primary, and the replica there does not run or may not be promoted
 * @home: the node of its last start
 */
struct pkg_failover_facts {
	u64 on, stuck, disabled, unable, unready, failed, unpromotable;
	u16 home;
	bool auto_run, maintenance, detached;
};

/* From PKG_FAILOVER_NO_NODE on, a later value is closer to a failover. */
enum pkg_failover {
	PKG_FAILOVER_IDLE,		/* it does not run */
	PKG_FAILOVER_READY,		/* it goes on running, whichever member fails */
	PKG_FAILOVER_OTHER_NODE,	/* not if @node fails, on which it does not run */
	PKG_FAILOVER_NO_NODE,		/* no other member is enabled and able */
	PKG_FAILOVER_DEPENDENCY,	/* it needs @other, which is down if @node is 0 */
	PKG_FAILOVER_EXCLUSION,		/* the package @other has to be down */
	PKG_FAILOVER_CAPACITY,		/* @other: its index */
	PKG_FAILOVER_CHECK,		/* pkg_failover_facts.unready */
	PKG_FAILOVER_START,		/* pkg_failover_facts.failed */
	PKG_FAILOVER_REPLICA,		/* pkg_failover_facts.unpromotable */
	PKG_FAILOVERS
};

/* @node: the node that comes closest to taking the package over; 0: none */
struct pkg_failover_answer {
	enum pkg_failover verdict;
	u16 node, other;
};

/* @facts: one for each package.  Their padding is zero, so that they can be compared. */
void pkg_failover_take(const struct pkg *pkg, struct pkg_failover_members *members,
		       struct pkg_failover_facts *facts);

/* Grows when a member reports that it lacks something else than before. */
u32 pkg_failover_reports(const struct pkg *pkg);

/**
 * pkg_failover_find - answer for each package of @conf, with at most one plan for each member
 * @work: pkg_size() bytes, which are overwritten
 */
void pkg_failover_find(struct pkg *work, const struct conf *conf,
		       const struct pkg_failover_members *members,
		       const struct pkg_failover_facts *facts, struct pkg_failover_answer *answer);

/* "ready", "other_node", "no_node", "dependency" ...; NULL for PKG_FAILOVER_IDLE. */
const char *pkg_failover_name(enum pkg_failover verdict);

#endif
