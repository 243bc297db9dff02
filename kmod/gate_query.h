/* SPDX-License-Identifier: GPL-2.0 */
/* ARP requests and neighbour solicitations behind the closed packet gate. */
#ifndef TOCSIN_GATE_QUERY_H
#define TOCSIN_GATE_QUERY_H

#include "core_gates.h"

struct sk_buff;

/**
 * tocsin_query_sign - let a query of skb->dev ask from a stationary address of that interface
 * @rules: has the stationary addresses
 * @skb: any Ethernet frame; other frames stay as they are
 *
 * Context: an egress hook.
 * Return: true if the frame is now a probe of a bond's ARP monitor without a sender's address.
 * That frame may pass; core_gate_passes() decides on all others.
 */
bool tocsin_query_sign(const struct core_gate_rules *rules, struct sk_buff *skb);

#endif
