/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Client of the quorum server: keeps a connection to each of its addresses, polls, and
 * reconnects with back-off (100 ms to 5 s).  A request goes out on all connections, because
 * a tie leaves no time for a second try; so its answer may come several times.  Membership
 * messages may be sent again at any time: the server is an acceptor, and an
 * acceptor may be asked twice.
 */
#ifndef TOCSIN_NET_QS_H
#define TOCSIN_NET_QS_H

#include "core_limits.h"
#include "net.h"

#define NET_QS_ADDRESSES_MAX	4
#define NET_QS_TEXT_MAX		200
/* The server reports a node as heard for so long: two polls. */
#define NET_QS_HEARD_NS		(4 * BASE_NS_PER_S)
#define NET_QS_HEARD_BYTES	(CORE_NODE_ID_MAX / 8)

struct member_message;
struct net_qs;

enum net_qs_state {
	NET_QS_DOWN,		/* not connected, see why */
	NET_QS_CONNECTING,
	NET_QS_UP,
	NET_QS_DENIED,		/* it knows neither this cluster nor its key */
	NET_QS_DAMAGED,		/* it has lost this cluster's state, see why */
	NET_QS_UNWRITABLE,	/* it cannot write this cluster's state, see why */
	NET_QS_TOO_OLD,		/* its release is refused, see why */
};

/**
 * struct net_qs_status
 * @arbiter: identity of this cluster's state on the server (never 0 when up); a
 *	view names it (membership.rst, rule 8)
 * @probed_ns: base_clock_ns() when the last successful probe began; 0: never
 * @latency_ns: only of a lock LUN (lock/lock.h), of a read and a write
 * @missed: only of a lock LUN: nodes whose writes are not on it, by id - 1
 * @heard: bit (id - 1): the server heard that node when this one connected
 * @why: reason when not up
 * @address_down: while up, an address at which it cannot be used, and why; "": none
 * @space: while up, what is left on its disk if that is little; else ""
 */
struct net_qs_status {
	enum net_qs_state state;
	u64 arbiter;
	u64 probed_ns;
	u64 latency_ns;
	u32 missed;
	u8 heard[NET_QS_HEARD_BYTES];
	char address[NET_ADDRESS_TEXT_MAX];
	char version[32];
	char why[NET_QS_TEXT_MAX];
	char address_down[NET_QS_TEXT_MAX];
	char space[NET_QS_TEXT_MAX];
};

/**
 * struct net_qs_config
 * @identity: of this node
 * @key: base_key_derive(.., BASE_KEY_QUORUM_SERVER, ..), copied
 * @poll_ns: time between pings [2 s]
 * @timeout_ns: longest connect + handshake, and longest wait for an answer [4 s]
 * @status: called at each change of the status
 * @message: a reply of the acceptor (or its refusal)
 * net_qs_send() may be called from each, net_qs_destroy() from none.
 */
struct net_qs_config {
	sd_event *event;
	s64 priority;
	struct net_identity identity;
	u16 node_id;
	u8 key[BASE_KEY_SIZE];
	struct net_address addresses[NET_QS_ADDRESSES_MAX];
	unsigned int count;
	u64 poll_ns;
	u64 timeout_ns;
	void (*status)(void *arg, const struct net_qs_status *status);
	void (*message)(void *arg, const struct member_message *message);
	void *arg;
};

/* @config->count may be 0 until net_qs_readdress() is called.
 * Return: 0 (connecting goes on in the loop), -EINVAL, -ENOMEM. */
int net_qs_create(const struct net_qs_config *config, struct net_qs **qs);
void net_qs_destroy(struct net_qs *qs);

/* Other addresses of the server, at most NET_QS_ADDRESSES_MAX. A connection to one that is
 * no more among them is closed; one to another goes on. */
void net_qs_readdress(struct net_qs *qs, const struct net_address *addresses,
		      unsigned int count);

/* Keys for new connections: @other is tried when the server refuses @key. */
void net_qs_rekey(struct net_qs *qs, const u8 key[BASE_KEY_SIZE], const u8 other[BASE_KEY_SIZE]);

/**
 * net_qs_send - hand a message to the server
 * Return: 0; -ENOTCONN: not up (a connection attempt is made at once);
 * -EINVAL: not a message that can be sent; -ENOBUFS.
 */
int net_qs_send(struct net_qs *qs, const struct member_message *message);

/* The network is back: connect anew where the server is not up, without any back-off. */
void net_qs_retry(struct net_qs *qs);

/* Has the server write its state now; success raises probed_ns. */
void net_qs_probe(struct net_qs *qs);

/* "up", "down", ... for cmviewcl. */
const char *net_qs_state_name(enum net_qs_state state);

#endif
