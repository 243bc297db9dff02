/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Network manager, this node's half: which interfaces work, and which one carries the
 * addresses of which (network.rst).  Pure: no I/O, no clock, no allocation.
 *
 * Interfaces are numbered as in struct conf_node, subnets as in struct conf_cluster; sets of
 * them are bit masks.  The shell tells facts, calls lan_node_tick() twice in each polling
 * interval, and carries out lan_node_move() until there is no move left.
 */
#ifndef TOCSIN_LAN_H
#define TOCSIN_LAN_H

#include <conf/conf.h>

#define LAN_NONE	0xff
#define LAN_NAME_SIZE	16
/* Polls in a row after which a subnet is silent on an interface, and is back. */
#define LAN_MISSES	4
#define LAN_HITS	2

static_assert(CONF_SUBNETS_MAX <= 32 && CONF_INTERFACES_MAX <= 16, "sets are u32 and u16");

/* These numbers travel between nodes. */
enum lan_status {
	LAN_UP,
	LAN_NO_LINK,
	LAN_ABSENT,
	LAN_PORT,		/* of a bond, team or bridge: left to its driver */
	LAN_DISABLED,		/* cmmodnet -d */
	LAN_SILENT,		/* the IP monitor gets no answer */
	LAN_NO_ADDRESS,
	LAN_NO_UPLINK,		/* it has a carrier, but the bridge or bond below is cut off */
	LAN_NO_ROUTE,
	LAN_STATUSES
};

struct lan_polled {
	u8 count;
	struct conf_address address[CONF_TARGETS_MAX];
};

/**
 * struct lan_plan - what this node is to watch
 * @numbering: hash of the cluster's id and subnets; @layout: and of this node's interfaces
 * @beacons: some node has a standby, which needs them to find its LAN
 * @hurry: another node waits for a fresh result
 * @gateways: subnets through which another member has its default route
 * @tie_ns: MEMBER_TIMEOUT while a tie may be near, else 0
 * @clients: this node's subnets that packages have an address in, or monitor
 * @targeted: subnets for which @polled has POLLING_TARGETs, and not members
 * @by_gateway: subnets without IP_MONITOR. In those of @clients the shell polls the gateway
 * @order: counts cmmodnet's requests; @back: the last one enabled this interface
 */
struct lan_plan {
	u64 numbering;
	u64 layout;
	u64 interval_ns;
	bool auto_failback;
	bool beacons;
	bool hurry;
	u32 gateways;
	u64 tie_ns;
	u32 clients, targeted, by_gateway;
	u32 order;
	u16 disabled;
	u8 back;
	struct conf_node node;
	struct lan_polled polled[CONF_SUBNETS_MAX];
};

/**
 * struct lan_state - a node's interfaces and subnets
 * @linked: subnets whose address is on an interface with a link
 * @up: those of them that have their route and are not silent
 * @answering: those of them whose last poll was answered, or that are not polled
 * @routed, @gateway: as in struct lan_routes, of the subnets that are up
 * @unrouted: subnets that are up, and lack a default route that they should have
 * @status: enum lan_status
 * @at: the interface that carries this one's addresses
 * @lan: of a standby: the subnets that were found on its LAN
 * @dead_port: as in struct lan_link
 */
struct lan_state {
	u64 layout;
	u32 linked;
	u32 up;
	u32 answering;
	u32 routed, gateway, unrouted;
	u8 status[CONF_INTERFACES_MAX];
	u8 at[CONF_INTERFACES_MAX];
	u32 lan[CONF_INTERFACES_MAX];
	char dead_port[CONF_INTERFACES_MAX][LAN_NAME_SIZE];
};

/**
 * struct lan_link - what the kernel says of an interface
 * @status: LAN_UP, LAN_NO_LINK, LAN_NO_UPLINK, LAN_ABSENT or LAN_PORT
 * @has: for each configured interface, the subnets whose address is on this one
 * @dead_port: a failed port of a bond, or uplink of a bridge, at or below it; padded with zeros
 */
struct lan_link {
	u8 status;
	u32 has[CONF_INTERFACES_MAX];
	char dead_port[LAN_NAME_SIZE];
};

/**
 * struct lan_routes - what the kernel says of the subnets that have a link
 * @missing: there is no route to the subnet
 * @routed: packets from this node's address in it have a default route
 * @gateway: that route leaves through the subnet's own interface
 */
struct lan_routes {
	u32 missing, routed, gateway;
};

/* The addresses of @primary are to be on @to, and no longer on @from unless that is @to. */
struct lan_move {
	u8 primary;
	u8 from;
	u8 to;
};

/* The library's own. @run: polls in a row that contradict @silent. */
struct lan_interface {
	struct lan_link link;
	u8 at;
	bool heard;		/* a beacon, since its link came up */
	u8 unheard;		/* rounds in which a beacon should have come */
	u32 lan;
	u32 asked, answered, hit, silent;
	u8 run[CONF_SUBNETS_MAX];
	u64 unwell_ns;		/* when it was last seen unusable */
	u64 barred_ns;		/* a move to it failed: no other before */
};

/**
 * struct lan_node
 * @checked_ns: all that the state says was found out after this time
 * @once_routed: subnets that have had a default route since the start, or since cmmodnet -e
 */
struct lan_node {
	struct lan_plan plan;
	u64 checked_ns;
	u64 round_ns;
	struct lan_routes routes;
	u32 once_routed;
	bool in_round;
	u8 back;
	struct lan_interface interface[CONF_INTERFACES_MAX];
};

/* The first call takes a zeroed @node. A plan with another layout forgets all facts. */
void lan_node_plan(struct lan_node *node, const struct lan_plan *plan);

/* Facts. @links: one for each interface. */
void lan_node_links(struct lan_node *node, u64 now_ns, const struct lan_link *links);
void lan_node_routes(struct lan_node *node, const struct lan_routes *routes);
void lan_node_answer(struct lan_node *node, u8 interface, const struct conf_address *from);
void lan_node_beacon(struct lan_node *node, u8 interface, u32 subnets);

/* Ends a round of polls. Return: another begins: send polls and beacons now. */
bool lan_node_tick(struct lan_node *node, u64 now_ns);
/* The subnets to poll from an interface in this round, and to name in its beacon. */
u32 lan_node_polls(const struct lan_node *node, u8 interface);
u32 lan_node_serves(const struct lan_node *node, u8 interface);
/* This node's address in @subnet if @interface has it now, else NULL. */
const struct conf_address *lan_node_source(const struct lan_node *node, u8 interface, u8 subnet);

/* The next move; false: none. The shell answers each with lan_node_moved(). */
bool lan_node_move(struct lan_node *node, u64 now_ns, struct lan_move *move);
void lan_node_moved(struct lan_node *node, u64 now_ns, const struct lan_move *move, bool done);

void lan_node_state(const struct lan_node *node, struct lan_state *state);

/* "no link", ... */
const char *lan_status_name(enum lan_status status);
/* The same as one word that never changes, for programs. */
const char *lan_status_id(enum lan_status status);

#endif
