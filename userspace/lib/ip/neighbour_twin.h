/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Ethernet broadcasts by which two machines find that both run as the same node
 * (protocol.rst).  IP cannot carry them: both have the same addresses.
 */
#ifndef TOCSIN_NEIGHBOUR_TWIN_H
#define TOCSIN_NEIGHBOUR_TWIN_H

#include <base/base_key.h>

#define NEIGHBOUR_TWIN_TYPE	0x88b6	/* IEEE 802, local experimental 2 */
#define NEIGHBOUR_TWIN_SIZE	48

/* Of two machines the one of the lower rank gives way. */
enum neighbour_rank {
	NEIGHBOUR_STARTS,
	NEIGHBOUR_RUNS,
	NEIGHBOUR_ARMED,
};

enum neighbour_step {
	NEIGHBOUR_ASK,
	NEIGHBOUR_ANSWER,
	NEIGHBOUR_CONFIRM,
};

/* @nonce: drawn at the sender's start.  @echo: that of the frame that is answered, or 0. */
struct neighbour_twin {
	u64 cluster;
	u64 nonce;
	u64 echo;
	u16 node;
	u8 rank;
	u8 step;
};

/* @key: base_key_derive(.., BASE_KEY_TWIN, ..) */
void neighbour_twin_encode(const struct neighbour_twin *twin, const u8 key[BASE_KEY_SIZE],
			   u8 frame[NEIGHBOUR_TWIN_SIZE]);
/* Return: false: it is none, or was not made with @key.  Padding is ignored. */
bool neighbour_twin_decode(const u8 *frame, size_t size, const u8 key[BASE_KEY_SIZE],
			   struct neighbour_twin *twin);

/* A non-blocking packet socket that receives the frames about @node only; -errno. */
int neighbour_twin_open(u16 node);

#endif
