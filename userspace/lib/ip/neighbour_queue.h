/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The packets that the kernel holds back until it knows a neighbour's hardware address. */
#ifndef TOCSIN_NEIGHBOUR_QUEUE_H
#define TOCSIN_NEIGHBOUR_QUEUE_H

/* Drops them, on all interfaces. Needs CAP_NET_ADMIN. Return: 0 or -errno. */
int neighbour_queues_drop(void);

#endif
