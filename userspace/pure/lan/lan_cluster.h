/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Network manager, the cluster's half: the states that nodes report to each other, and
 * whether a package is better off elsewhere.  Pure.
 *
 * A report that a subnet is up may be older than a failure that hit all nodes.  So a node
 * that has lost a subnet puts the time of its own clock into its reports, as a question.
 * Another node echoes it once it has checked its links and targets again.
 */
#ifndef TOCSIN_LAN_CLUSTER_H
#define TOCSIN_LAN_CLUSTER_H

#include "lan.h"

#define LAN_REPORT_BYTES	(1 + 3 * 8 + 6 * 4 + (6 + LAN_NAME_SIZE) * CONF_INTERFACES_MAX)
/* Polling intervals for which another node must have a subnet that this one lacks... */
#define LAN_SETTLE_LOSS		1
/* ...and the same if it has just got it back: ports of a switch return one by one. */
#define LAN_SETTLE_RETURN	5
/* The same for a default route, which DHCP or a routing daemon may be about to replace. */
#define LAN_SETTLE_ROUTE	3

/* @question, @echo: 0: none. */
struct lan_report {
	struct lan_state state;
	u64 question;
	u64 echo;
};

void lan_report_encode(const struct lan_report *report, u8 out[LAN_REPORT_BYTES]);
/* Return: 0 or -EINVAL. Bytes beyond LAN_REPORT_BYTES are a later release's, and skipped. */
int lan_report_decode(struct lan_report *report, const void *data, size_t size);

/**
 * struct lan_peer - the library's own
 * @layout: that its reports must have; 0: no such node
 * @pending: its oldest question without an echo, which came at @pending_ns
 * @regained_ns: when each subnet, or its default route, came back there
 */
struct lan_peer {
	u64 layout;
	u32 configured;
	bool member;
	bool due;
	struct lan_report report;
	u64 report_ns;
	u64 pending, pending_ns;
	u64 echo;
	u64 regained_ns[CONF_SUBNETS_MAX];
};

/**
 * struct lan_cluster
 * @alive_ns: the last sign of life of each subnet here
 * @had_route: subnets whose default route this node has, or has lost; only a loss moves packages
 * @unrouted_ns: when this node last lost a default route
 * @peer: by id, this node too
 */
struct lan_cluster {
	u16 self;
	u64 interval_ns;
	u64 repeat_ns;
	u16 repeated;	/* the node id at which the last repetition ended */
	u64 alive_ns[CONF_SUBNETS_MAX];
	u32 had_route;
	u64 unrouted_ns;
	struct lan_peer peer[CORE_NODE_ID_MAX + 1];
};

/* At the start, on a zeroed @lan, and for each new configuration. Keeps no reference. */
void lan_cluster_configure(struct lan_cluster *lan, const struct conf *conf, u16 self);
void lan_cluster_member(struct lan_cluster *lan, u16 id, bool member);
/* A new session with this node: forget its report, and send it ours. */
void lan_cluster_greet(struct lan_cluster *lan, u16 id);

/* This node's state, with lan_node.checked_ns; another node's report. */
void lan_cluster_own(struct lan_cluster *lan, u64 now_ns, const struct lan_state *state,
		     u64 checked_ns);
void lan_cluster_take(struct lan_cluster *lan, u64 now_ns, u16 id,
		      const struct lan_report *report);
/* The report that is due to a node; false: none. */
bool lan_cluster_report(struct lan_cluster *lan, u16 id, struct lan_report *report);

/* NULL: it is no member, or has not reported for this configuration. */
const struct lan_state *lan_cluster_state(const struct lan_cluster *lan, u16 id);

/* Fills all of @plan but cmmodnet's part. */
void lan_cluster_plan(const struct lan_cluster *lan, const struct conf *conf,
		      struct lan_plan *plan);
u64 lan_layout(const struct conf *conf, const struct conf_node *node);

/* The subnets that this node should have and has not, or that lack their default route. */
u32 lan_cluster_lacking(const struct lan_cluster *lan);

/**
 * lan_cluster_better - would a package that monitors @subnets be better off on node @id?
 * @running: it would have to be halted here, so that node has to prove it
 * Return: the subnets that speak for it; 0: it would not.
 */
u32 lan_cluster_better(const struct lan_cluster *lan, u64 now_ns, u16 id, u32 subnets,
		       bool running);

#endif
