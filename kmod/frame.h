/* SPDX-License-Identifier: GPL-2.0 */
/*
 * Frames: last words as whole Ethernet frames, one for each peer and path,
 * ready to be handed to a network device when nothing else works any more.
 */
#ifndef TOCSIN_FRAME_H
#define TOCSIN_FRAME_H

#include <linux/types.h>

#include "core_info.h"

struct tocsin;

/**
 * struct tocsin_frames - what a refresh found
 * @ready, @ready_at_panic: paths that have last words at a TOC, and at any panic
 * @reason: why the first path without any has none
 */
struct tocsin_frames {
	unsigned int paths;
	unsigned int ready;
	unsigned int ready_at_panic;
	enum core_words reason;
};

/**
 * tocsin_frame_init - make room for the frames
 * @at_panic: the panic's notifier sends, too
 * @trust_iommu: it does so even behind an IOMMU
 */
int tocsin_frame_init(bool at_panic, bool trust_iommu);
/* Nobody refreshes, and no panic comes to it. */
void tocsin_frame_uninit(void);

/**
 * tocsin_frame_refresh - write the frames anew
 * @sign: a key or a peer may have changed; otherwise words that are still true are kept
 * @found: or NULL
 * Context: process; one caller at a time.
 */
void tocsin_frame_refresh(struct tocsin *t, bool sign, struct tocsin_frames *found);

/**
 * tocsin_frame_send - hand the frames of this generation to their devices
 * Allocates nothing, waits for nothing, takes a transmit queue's lock only if it
 * is free.
 * @may_lock: also those whose driver or IOMMU takes other locks
 * Context: panic, on the only CPU that runs. Return: how many were taken.
 */
unsigned int tocsin_frame_send(u64 generation, bool may_lock);

#endif
