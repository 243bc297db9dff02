// SPDX-License-Identifier: GPL-2.0
/*
 * The packet gate lies before the qdisc and the adapter's ring.  What waits there, behind a pause
 * frame or a dead link, could leave after a takeover.  So both must have been emptied once.
 */
#include "gate.h"

#include <linux/etherdevice.h>
#include <linux/rtnetlink.h>

#include "compat_gate.h"

/* Without a link these take no marker. Their host drops what it is given meanwhile. */
static const char *const paravirtual[] = { "virtio_net", "vmxnet3", "hv_netvsc", "vif" };

bool tocsin_rings_counted(struct net_device *dev)
{
	unsigned int i;

	for (i = 0; i < dev->num_tx_queues; i++)
		if (compat_bytes_queued(netdev_get_tx_queue(dev, i)))
			return true;
	return false;
}

/* Under its locks, because a packet on its way to the driver is in no count. */
static bool qdisc_is_flushed(struct netdev_queue *queue)
{
	struct Qdisc *qdisc;
	bool flushed;

	rcu_read_lock_bh();
	qdisc = rcu_dereference_bh(queue->qdisc);
	if (qdisc->flags & TCQ_F_NOLOCK) {
		spin_lock(&qdisc->seqlock);
		flushed = !qdisc_qlen_sum(qdisc);
		spin_unlock(&qdisc->seqlock);
		/* As in qdisc_run_end(): a sender that found the lock taken relies on this. */
		smp_mb();
		if (test_bit(__QDISC_STATE_MISSED, &qdisc->state))
			__netif_schedule(qdisc);
	} else {
		spin_lock(qdisc_lock(qdisc));
		flushed = !qdisc_qlen_sum(qdisc) && !qdisc_is_running(qdisc);
		spin_unlock(qdisc_lock(qdisc));
	}
	rcu_read_unlock_bh();
	return flushed;
}

/* As at the loss of a link. The caller's lock nests inside the RTNL, so that is only tried. */
static bool qdiscs_purge(struct net_device *dev)
{
	if (!rtnl_trylock())
		return false;
	if (dev->flags & IFF_UP)
		compat_qdiscs_restart(dev);
	rtnl_unlock();
	return true;
}

/* A frame to the adapter's own address, which no switch forwards. */
static struct sk_buff *marker_send(struct net_device *dev, unsigned int index)
{
	unsigned int room = LL_RESERVED_SPACE(dev) + NET_SKB_PAD;
	struct sk_buff *marker, *clone;
	struct ethhdr *header;

	marker = alloc_skb(room + ETH_ZLEN + dev->needed_tailroom, GFP_ATOMIC | __GFP_NOWARN);
	if (!marker)
		return NULL;
	skb_reserve(marker, room);
	skb_reset_mac_header(marker);
	skb_set_network_header(marker, ETH_HLEN);
	header = skb_put_zero(marker, ETH_ZLEN);
	ether_addr_copy(header->h_dest, dev->dev_addr);
	ether_addr_copy(header->h_source, dev->dev_addr);
	header->h_proto = htons(ETH_P_LOOPBACK);
	marker->protocol = header->h_proto;
	marker->dev = dev;
	/* The driver may add its header without copying the data. */
	__skb_header_release(marker);
	clone = skb_clone(marker, GFP_ATOMIC | __GFP_NOWARN);
	if (clone && dev_direct_xmit(clone, index) == NETDEV_TX_OK)
		return marker;
	consume_skb(marker);
	return NULL;
}

static bool marker_has_left(struct net_device *dev, unsigned int index, struct tocsin_ring *ring)
{
	if (!netif_carrier_ok(dev))
		return dev->dev.parent && match_string(paravirtual, ARRAY_SIZE(paravirtual),
						       dev_driver_string(dev->dev.parent)) >= 0;
	if (!ring->marker) {
		rcu_read_lock();
		ring->marker = marker_send(dev, index);
		rcu_read_unlock();
	}
	return ring->marker && !skb_cloned(ring->marker);
}

/* A driver that resets its ring sets both counts to 0. */
static bool bytes_have_left(struct netdev_queue *queue, const struct tocsin_ring *ring)
{
	unsigned int completed = compat_bytes_completed(queue);

	return completed == compat_bytes_queued(queue) || (int)(completed - ring->queued) >= 0;
}

enum core_obstacle tocsin_rings_drain(struct net_device *dev, struct tocsin_ring *ring,
				      bool counted)
{
	enum core_obstacle obstacle = CORE_OBSTACLE_NONE;
	bool purged = false;
	unsigned int i;

	for (i = 0; i < READ_ONCE(dev->real_num_tx_queues); i++) {
		struct netdev_queue *queue = netdev_get_tx_queue(dev, i);

		if (!ring[i].flushed) {
			if (!purged && !qdisc_is_flushed(queue)) {
				purged = qdiscs_purge(dev);
				if (!purged)
					return CORE_OBSTACLE_QDISC;
			}
			ring[i].flushed = true;
			ring[i].queued = compat_bytes_queued(queue);
		}
		if (!ring[i].empty)
			ring[i].empty = counted ? bytes_have_left(queue, &ring[i]) :
						  marker_has_left(dev, i, &ring[i]);
		if (!ring[i].empty)
			obstacle = CORE_OBSTACLE_RING;
	}
	return obstacle;
}

void tocsin_rings_forget(struct net_device *dev, struct tocsin_ring *ring)
{
	unsigned int i;

	for (i = 0; i < dev->num_tx_queues; i++)
		consume_skb(ring[i].marker);
	memset(ring, 0, dev->num_tx_queues * sizeof(*ring));
}
