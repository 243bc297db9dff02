/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Can this node keep the cluster's time?  The heartbeat timer and the real-time thread have
 * to be on time for a while before it joins: a member that is late goes down by its lease.
 */
#ifndef CMCLD_ONTIME_H
#define CMCLD_ONTIME_H

#include <conf/conf.h>
#include <nl/nl.h>

enum cmcld_late {
	CMCLD_LATE_NOTHING,
	CMCLD_LATE_HEARTBEAT,
	CMCLD_LATE_CMCLD,
};

/**
 * struct cmcld_ontime
 * @limit_ns: later than that is late: a quarter of MEMBER_TIMEOUT or SAFETY_TIMEOUT
 * @while_ns: so long nothing may be late; longer where MEMBER_TIMEOUT is short
 * @since_ns: nothing has been late since
 * @what: was late last
 */
struct cmcld_ontime {
	u64 limit_ns;
	u64 while_ns;
	u64 since_ns;
	enum cmcld_late what;
	bool counted;
	u64 beats_late;
};

void cmcld_ontime_init(struct cmcld_ontime *ontime, const struct conf_cluster *cluster,
		       u64 now_ns);

/**
 * cmcld_ontime_look - once an interval, roughly
 * @late_ns: how late the real-time thread is
 * @stats: of the module, or NULL: it did not answer, and nothing is known of its timer
 * Return: whether all has been on time for long enough.
 */
bool cmcld_ontime_look(struct cmcld_ontime *ontime, u64 now_ns, u64 late_ns,
		       const struct nl_stats *stats);

#endif
