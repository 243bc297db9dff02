// SPDX-License-Identifier: GPL-2.0
#include "names.h"

#define NAME(table, value) \
	((unsigned int)(value) < sizeof(table) / sizeof((table)[0]) ? (table)[value] : "unknown")

static const char *const verdict_names[] = {
	[CORE_VERDICT_NONE] = "none",
	[CORE_VERDICT_QUORUM_LEASE] = "quorum lease ran out",
	[CORE_VERDICT_SAFETY_LEASE] = "safety lease ran out",
	[CORE_VERDICT_DETACHED] = "cluster manager went away without disarming",
	[CORE_VERDICT_EVICTED] = "evicted by a newer view",
	[CORE_VERDICT_REQUESTED] = "requested by the cluster manager",
	[CORE_VERDICT_STOPPED] = "stopped together with its clocks",
	[CORE_VERDICT_GATES] = "quorum lease ran out before the gates were shut",
	[CORE_VERDICT_ISOLATION] = "isolation timeout ran out",
	[CORE_VERDICT_PURGE] = "excluded, and its packages did not end in time",
};

static const char *const event_names[] = {
	[CORE_EVENT_PEER_HEARD] = "peer-heard",
	[CORE_EVENT_PEER_SILENT] = "peer-silent",
	[CORE_EVENT_PATH_STATE] = "path-state",
	[CORE_EVENT_FRONTIER] = "frontier",
	[CORE_EVENT_LEASE_HALF] = "lease-half",
	[CORE_EVENT_LEASE_THREE_QUARTERS] = "lease-three-quarters",
	[CORE_EVENT_LEASE_HOLDS] = "lease-holds",
	[CORE_EVENT_TOC] = "toc",
	[CORE_EVENT_PEER_GASP] = "peer-gasp",
	[CORE_EVENT_PEER_NOTES] = "peer-notes",
	[CORE_EVENT_ISOLATION] = "isolation",
};

static const char *const path_state_names[] = {
	[CORE_PATH_DOWN] = "down",
	[CORE_PATH_INIT] = "init",
	[CORE_PATH_UP] = "up",
};

static const char *const drop_names[] = {
	[CORE_DROP_NONE] = "none",
	[CORE_DROP_LENGTH] = "length",
	[CORE_DROP_MAGIC] = "magic",
	[CORE_DROP_VERSION] = "version",
	[CORE_DROP_KEY] = "key",
	[CORE_DROP_MAC] = "mac",
	[CORE_DROP_FIELD] = "field",
	[CORE_DROP_CLUSTER] = "cluster",
	[CORE_DROP_DESTINATION] = "destination",
	[CORE_DROP_PEER] = "peer",
	[CORE_DROP_PATH] = "path",
	[CORE_DROP_ADDRESS] = "address",
	[CORE_DROP_REPLAY] = "replay",
	[CORE_DROP_INCARNATION] = "incarnation",
};

static const char *const lease_names[] = {
	[CORE_LEASE_QUORUM] = "quorum",
	[CORE_LEASE_SAFETY] = "safety",
};

static const char *const words_reasons[] = {
	[CORE_WORDS_UNKNOWN] = "unknown",
	[CORE_WORDS_PANIC] = "",
	[CORE_WORDS_RESET] = "",
	[CORE_WORDS_OFF] = "switched off by the module's parameter; load it with gasp=auto",
	[CORE_WORDS_ACTION] = "the action is not panic; attach with that to have them",
	[CORE_WORDS_PREEMPT_RT] =
		"the network devices' locks sleep on PREEMPT_RT; take another kernel",
	[CORE_WORDS_MEMORY] = "out of memory",
	[CORE_WORDS_KEY] = "there is no key",
	[CORE_WORDS_ROUTE] = "there is no route",
	[CORE_WORDS_IPSEC] = "its packets are changed on their way (IPsec)",
	[CORE_WORDS_NEIGHBOUR] = "its neighbour's hardware address is not known yet",
	[CORE_WORDS_PORT] = "no port of its bond or bridge leads to the neighbour",
	[CORE_WORDS_DEVICE] = "its device is no Ethernet adapter of its own",
	[CORE_WORDS_DRIVER] = "its device's driver is not known to send without locks of its own",
};

static const char *const isolation_names[] = {
	[CORE_ISOLATION_NONE] = "none",
	[CORE_ISOLATION_CLOSING] = "closing",
	[CORE_ISOLATION_SHUT] = "shut",
	[CORE_ISOLATION_IDLE] = "idle",
	[CORE_ISOLATION_PURGING] = "purging",
};

static const char *const mode_names[] = {
	[CORE_MODE_RESET] = "reset",
	[CORE_MODE_GATES] = "gates",
	[CORE_MODE_IDLE] = "idle",
	[CORE_MODE_PURGE] = "purge",
};

static const char *const obstacle_reasons[] = {
	[CORE_OBSTACLE_NONE] = "",
	[CORE_OBSTACLE_KERNEL] = "the kernel lacks the egress hook or nested quiescing",
	[CORE_OBSTACLE_MEMORY] = "a device has no gate for lack of memory",
	[CORE_OBSTACLE_LINK_TYPE] = "the adapter is not Ethernet",
	[CORE_OBSTACLE_XDP] = "XDP can bypass the gate",
	[CORE_OBSTACLE_TC] = "a tc filter can bypass the gate",
	[CORE_OBSTACLE_NETWORK_DISK] = "the node needs this disk, and it is on the network",
	[CORE_OBSTACLE_CPUS] = "a CPU or driver has not answered",
	[CORE_OBSTACLE_QDISC] = "packets wait in its queue",
	[CORE_OBSTACLE_RING] = "packets wait in the adapter",
	[CORE_OBSTACLE_REQUESTS] = "requests have not ended",
	[CORE_OBSTACLE_DEAD_LINK] = "the adapter has no link, and may hold packets",
	[CORE_OBSTACLE_UNTRIED] = "the trial of the packet gate cannot send here",
	[CORE_OBSTACLE_RDMA_USED] = "RDMA is in use, and can bypass the gates",
	[CORE_OBSTACLE_RDMA_DRIVER] = "this kind of RDMA device has no gate",
};

const char *core_isolation_name(enum core_isolation_state state)
{
	return NAME(isolation_names, state);
}

const char *core_mode_name(enum core_isolation_mode mode)
{
	return NAME(mode_names, mode);
}

const char *core_obstacle_reason(enum core_obstacle obstacle)
{
	return NAME(obstacle_reasons, obstacle);
}

const char *core_verdict_name(enum core_verdict verdict)
{
	return NAME(verdict_names, verdict);
}

const char *core_event_name(enum core_event_type type)
{
	return NAME(event_names, type);
}

const char *core_path_state_name(enum core_path_state state)
{
	return NAME(path_state_names, state);
}

const char *core_drop_name(enum core_drop drop)
{
	return NAME(drop_names, drop);
}

const char *core_lease_name(enum core_lease lease)
{
	return NAME(lease_names, lease);
}

const char *core_words_reason(enum core_words words)
{
	return NAME(words_reasons, words);
}
