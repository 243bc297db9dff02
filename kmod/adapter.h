/* SPDX-License-Identifier: GPL-2.0 */
/*
 * Adapters: the device that really sends a frame, below VLANs, bridges and bonds, and whether it
 * can be driven while the other CPUs stand.
 */
#ifndef TOCSIN_ADAPTER_H
#define TOCSIN_ADAPTER_H

#include <linux/types.h>

#include "core_info.h"

struct net_device;

#define TOCSIN_ADAPTER_TAGS	2
/* Aligned, so that virtio finds room for its header and needs no descriptor more. */
#define TOCSIN_ADAPTER_HEADROOM	256
#define TOCSIN_ADAPTER_TAILROOM	64

/**
 * struct tocsin_adapter
 * @tag: the VLAN tags that the frame needs, the innermost first
 * @driver_locks: the driver takes a lock of its own to send
 * @behind_iommu: so does the mapping of the frame
 */
struct tocsin_adapter {
	const struct net_device *dev;
	unsigned int tags;
	struct {
		__be16 protocol;
		u16 id;
	} tag[TOCSIN_ADAPTER_TAGS];
	bool driver_locks;
	bool behind_iommu;
};

/**
 * tocsin_adapter_find - through which adapter does @dev reach the neighbour @mac?
 * Return: CORE_WORDS_RESET if one fits, else why none does. Context: RCU, which keeps the device.
 */
enum core_words tocsin_adapter_find(const struct net_device *dev, const u8 *mac,
				    struct tocsin_adapter *adapter);

/* Does it send by itself, and has it a link? Context: any; takes no lock. */
bool tocsin_adapter_sends(struct net_device *dev);

#endif
