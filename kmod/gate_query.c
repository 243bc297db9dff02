// SPDX-License-Identifier: GPL-2.0
/*
 * Linux asks for a neighbour from the source address of the newest packet that waits for the
 * answer.  Under load that is a package's address, which the gate must stop.  The heartbeats wait
 * for the same answer, so the query gets another sender.
 */
#include "gate_query.h"

#include <linux/etherdevice.h>
#include <linux/if_vlan.h>
#include <linux/inetdevice.h>
#include <net/addrconf.h>
#include <net/bonding.h>

union address {
	__be32 four;
	struct in6_addr six;
};

/* Both functions prefer an address in the target's subnet, because routers may ignore others. */
static const u8 *ipv4_choose(const struct core_gate_rules *rules, const struct net_device *dev,
			     __be32 target)
{
	const struct in_device *in_dev = __in_dev_get_rcu(dev);
	const struct in_ifaddr *each;
	const u8 *best = NULL;

	if (!in_dev)
		return NULL;
	in_dev_for_each_ifa_rcu(each, in_dev) {
		const u8 *address = (const u8 *)&each->ifa_local;

		if (core_gate_is_own(rules, address, 4) && (!best || inet_ifa_match(target, each)))
			best = address;
	}
	return best;
}

static const u8 *ipv6_choose(const struct core_gate_rules *rules, const struct net_device *dev,
			     const struct in6_addr *target)
{
	const struct inet6_dev *in_dev = __in6_dev_get(dev);
	const struct inet6_ifaddr *each;
	const u8 *best = NULL;

	if (!in_dev)
		return NULL;
	list_for_each_entry_rcu(each, &in_dev->addr_list, if_list)
		if (!(READ_ONCE(each->flags) & IFA_F_TENTATIVE) &&
		    core_gate_is_own(rules, each->addr.s6_addr, 16) &&
		    (!best || ipv6_prefix_equal(target, &each->addr, each->prefix_len)))
			best = each->addr.s6_addr;
	return best;
}

static struct net_device *bond_of(struct net_device *port)
{
	struct net_device *master = netdev_master_upper_dev_get_rcu(port);

	return master && netif_is_bond_master(master) ? master : NULL;
}

/* Without an answer from such a target the bond would never use its ports again. */
static bool is_monitored(struct net_device *dev, __be32 target)
{
	struct bonding *bond = netdev_priv(dev);

	return target && bond_get_targets_ip(bond->params.arp_targets, target) >= 0;
}

bool tocsin_query_sign(const struct core_gate_rules *rules, struct sk_buff *skb)
{
	static const u8 nobody[4];
	u8 copy[CORE_GATE_HEADER_SIZE];
	unsigned int size = min_t(unsigned int, skb->len, sizeof(copy));
	const u8 *frame = skb_header_pointer(skb, 0, size, copy), *sender = NULL;
	struct core_gate_query query;
	struct net_device *bond;
	union address target;

	if (!frame || !core_gate_query_find(frame, size, &query) ||
	    core_gate_is_own(rules, frame + query.sender, query.size))
		return false;
	/* A guest's query must not tie the node's address to the guest's MAC address. */
	if (!ether_addr_equal_unaligned(frame + ETH_ALEN, skb->dev->dev_addr))
		return false;
	memcpy(&target, frame + query.target, query.size);
	/* A bond's monitor sends on the ports, past the bond's own hook. */
	bond = bond_of(skb->dev);
	/* A tagged frame belongs to another network. A search for duplicates has no sender. */
	if (!skb_vlan_tagged(skb) && memchr_inv(frame + query.sender, 0, query.size))
		sender = query.size == 4 ? ipv4_choose(rules, bond ?: skb->dev, target.four) :
					   ipv6_choose(rules, bond ?: skb->dev, &target.six);
	if (!sender && bond && query.size == 4 && is_monitored(bond, target.four))
		sender = nobody;
	if (!sender || skb_shared(skb) || skb_ensure_writable(skb, query.target))
		return false;
	core_gate_query_sign(skb->data, &query, sender);
	return sender == nobody;
}
