/* SPDX-License-Identifier: GPL-2.0 */
/*
 * The machine's two gates (gates.rst).  All functions may sleep, and isolation.c calls them one at
 * a time.  A gate closes in three steps: _close(), a grace period of RCU, and _drain() until that
 * finds nothing.
 */
#ifndef TOCSIN_GATE_H
#define TOCSIN_GATE_H

#include "core_gates.h"

struct net_device;
struct sk_buff;

struct tocsin_obstacle {
	enum core_obstacle kind;
	char device[CORE_GATE_NAME_SIZE];
	const char *reason;				/* if that of the kind says too little */
	char doubtful_adapter[CORE_GATE_NAME_SIZE];	/* may become one by losing its link */
};

/* What the node needs while it is isolated. */
struct tocsin_exempt {
	struct core_gate_rules rules;
	unsigned int disk_count;
	char disk[CORE_GATE_DISKS_MAX][CORE_GATE_NAME_SIZE];
};

/* The first one stays. */
static inline void tocsin_obstacle_note(struct tocsin_obstacle *found, enum core_obstacle kind,
					const char *device)
{
	if (found->kind || !kind)
		return;
	found->kind = kind;
	strscpy(found->device, device, sizeof(found->device));
}

/* gate_packet.c. _exempt() and _exit() need an open gate. */
int tocsin_packets_init(void);
void tocsin_packets_exit(void);
/* A frame has gone to this adapter past its hook, and may wait in its ring. Any context. */
void tocsin_packets_bypassed(const struct net_device *dev);
void tocsin_packets_exempt(const struct tocsin_exempt *exempt);
void tocsin_packets_survey(struct tocsin_obstacle *found);
void tocsin_packets_close(void);
void tocsin_packets_drain(struct tocsin_obstacle *found);
void tocsin_packets_open(void);
/* A survey that needs no _init(), and may run beside any other call. */
void tocsin_packets_foresee(struct tocsin_obstacle *found);
/* Do frames leave the machine through it? Context: any. */
bool tocsin_is_adapter(const struct net_device *dev);

/* gate_disk.c, likewise. */
int tocsin_disks_init(void);
void tocsin_disks_exit(void);
/* Return: 0, or -ENOENT with nothing changed. */
int tocsin_disks_exempt(const struct tocsin_exempt *exempt);
void tocsin_disks_survey(struct tocsin_obstacle *found);
void tocsin_disks_close(void);
void tocsin_disks_drain(struct tocsin_obstacle *found);
/* Unless @all is set, disks whose transport is down stay shut. Return: all are open. */
bool tocsin_disks_open(bool all);
/* Has a shut disk a request that changes it, waiting or under way? It may run beside any call. */
bool tocsin_disks_hold_writes(void);

/**
 * struct tocsin_ring - what one transmit queue had when the gate closed; all zero at that time
 * @flushed: its qdisc has been empty since
 * @empty: the adapter has sent or dropped all of it
 * @queued: the driver's count of bytes when @flushed was set
 * @marker: shares its data with a frame that follows all of it
 */
struct tocsin_ring {
	bool flushed;
	bool empty;
	unsigned int queued;
	struct sk_buff *marker;
};

/* gate_ring.c. @ring has an entry for each transmit queue of @dev. */
/* Does the driver count bytes (BQL)? It shows only between a transmission and a reset. */
bool tocsin_rings_counted(struct net_device *dev);
enum core_obstacle tocsin_rings_drain(struct net_device *dev, struct tocsin_ring *ring,
				      bool counted);
/* Is the adapter one of a virtual machine, which holds no packet without a link? */
bool tocsin_rings_virtual(const struct net_device *dev);
/* For an adapter without a link behind an open gate: would _drain() find its rings empty? */
bool tocsin_rings_empty(struct net_device *dev, struct tocsin_ring *ring, bool counted);
void tocsin_rings_forget(struct net_device *dev, struct tocsin_ring *ring);

#endif
