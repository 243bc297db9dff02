/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two nodes with sessions over loopback, through a proxy on each of two paths. */
#ifndef TOCSIN_NET_SESSION_PAIR_H
#define TOCSIN_NET_SESSION_PAIR_H

#include "net_testing.h"

#include <net/net_session.h>

#include "net_session_proxy.h"

#define CLUSTER	0xc1

struct node {
	struct net_sessions *sessions;
	u16 id, peer;
	u64 incarnation;
	bool connected;
	unsigned int resets, states, reports, messages;
	u64 dropped;
	/* Each binding numbers its messages anew, for the check of the promise. */
	u64 binding, sent;		/* outgoing */
	u64 seen_binding, seen;		/* incoming */
	bool fresh;			/* the next message must be number 0 */
	u32 last_type;
	size_t last_size;
};

struct payload {
	u64 binding;
	u64 number;
	u8 filler[3000];
};

static struct node node[2];
static struct proxy proxy[2];		/* one a path, from node 1 to node 2 */
static u16 port;
static u64 bindings;
static unsigned int paths = 2;
static u64 ping_ns, stall_ns;
static bool missing[2];		/* node has no address on path 0 */

static void on_message(void *arg, u16 peer, u32 type, const u8 *data, size_t size)
{
	struct node *n = arg;
	struct payload p;

	assert_int_equal(peer, n->peer);
	n->messages++;
	n->last_type = type;
	n->last_size = size;
	if (type != NET_SESSION_STATE)
		return;
	assert_in_range(size, 16, sizeof(p));
	memcpy(&p, data, size);
	if (n->fresh) {
		assert_int_equal(p.number, 0);
		n->seen_binding = p.binding;
	} else {
		assert_true(p.binding == n->seen_binding);
		assert_true(p.number == n->seen + 1);
	}
	n->fresh = false;
	n->seen = p.number;
}

static void on_reset(void *arg, u16 peer, u64 incarnation, u64 dropped)
{
	struct node *n = arg;

	n->resets++;
	n->dropped += dropped;
	n->binding = ++bindings;
	n->sent = 0;
	n->fresh = true;
	assert_true(incarnation == node[n->peer - 1].incarnation || n->resets > 1);
}

static void on_state(void *arg, u16 peer, bool connected)
{
	struct node *n = arg;

	assert_true(n->connected != connected);
	n->connected = connected;
	n->states++;
}

static void on_report(void *arg, bool error, const char *text)
{
	struct node *n = arg;

	n->reports++;
	if (getenv("TEST_VERBOSE"))
		print_message("node %u: %s\n", n->id, text);
}

static const struct net_session_ops ops = {
	.message = on_message, .peer_reset = on_reset,
	.peer_state = on_state, .report = on_report,
};

static const char *const local_text[2][2] = {
	{ "127.0.1.1", "127.1.1.1" }, { "127.0.2.1", "127.1.2.1" },
};
static const char *const proxy_text[2] = { "127.0.3.1", "127.1.3.1" };

static void start_node(unsigned int index)
{
	struct node *n = &node[index];
	struct net_session_config config = {
		.event = loop, .node_id = (u16)(index + 1),
		.identity = { .cluster_id = CLUSTER, .cluster = "c" },
		.key = { 5 }, .port = port, .paths = paths, .queue_max = 1 << 20,
		.ping_ns = ping_ns, .stall_ns = stall_ns, .ops = &ops, .arg = n,
	};
	struct net_address peer[NET_SESSION_PATHS_MAX] = { 0 };
	unsigned int path;

	n->id = (u16)(index + 1);
	n->peer = (u16)(2 - index);
	n->incarnation = config.incarnation = base_random_u64();
	n->connected = false;
	n->fresh = true;
	snprintf(config.identity.node, NET_NAME_MAX, "node%u", index + 1);
	for (path = 0; path < paths; path++) {
		if (!missing[index] || path)
			config.local[path] = address_of(local_text[index][path], 0);
		/* Node 1 connects through the proxy. */
		if (!missing[1 - index] || path)
			peer[path] = address_of(index ? local_text[0][path] : proxy_text[path], 0);
	}
	assert_int_equal(net_sessions_create(&config, &n->sessions), 0);
	assert_int_equal(net_sessions_peer_add(n->sessions, n->peer,
					       index ? "node1" : "node2", peer), 0);
}

static void stop_node(unsigned int index)
{
	net_sessions_destroy(node[index].sessions);
	node[index].sessions = NULL;
}

static int start_all(u64 ping_ms, u64 stall_ms)
{
	unsigned int path;

	ping_ns = ping_ms * BASE_NS_PER_MS;
	stall_ns = stall_ms * BASE_NS_PER_MS;
	assert_true(sd_event_new(&loop) >= 0);
	memset(node, 0, sizeof(node));
	port = free_port();
	for (path = 0; path < 2; path++) {
		struct net_address at = address_of(proxy_text[path], port);
		struct net_address to = address_of(local_text[1][path], port);

		proxy_start(&proxy[path], loop, &at, &to);
	}
	start_node(0);
	start_node(1);
	return 0;
}

#endif
