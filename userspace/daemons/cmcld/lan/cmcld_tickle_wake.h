/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tickles the former clients of one address, each as soon as its port accepts connections. A tickle
 * is an ACK with a wrong sequence number. The client answers with the right one and gets a reset; a
 * connection that still exists takes no harm.
 */
#ifndef CMCLD_TICKLE_WAKE_H
#define CMCLD_TICKLE_WAKE_H

#include <lan/lan_clients.h>

/* All zero: nobody is left. Clients that have had all their tickles are removed. */
struct cmcld_wake {
	u64 since_ns;
	u32 count;
	struct cmcld_sleeper {
		struct lan_client client;
		u8 tickles;
		u64 due_ns;
	} *sleeper;
};

void cmcld_wake_start(struct cmcld_wake *wake, const struct lan_client *client, u32 count);
void cmcld_wake_stop(struct cmcld_wake *wake);
/* Sends what is due, but at most @budget packets. Return: how many. */
u32 cmcld_wake_step(struct cmcld_wake *wake, const struct conf_address *address, u32 budget);

#endif
