// SPDX-License-Identifier: GPL-2.0
/*
 * The packet gate lies before the qdisc and the adapter's ring.  What waits there, behind a pause
 * frame or a dead link, could leave after a takeover.  So both must have been emptied once.
 */
#include "gate.h"

#include <linux/etherdevice.h>
#include <linux/rtnetlink.h>

#include "compat_gate.h"

/* A marker that a fast adapter has completed at once looks like a discarded one. */
#define MARKER_TRIES	4

/* Without a link these take no marker. Their host drops what it is given meanwhile. */
static const char *const paravirtual[] = { "virtio_net", "vmxnet3", "hv_netvsc", "vif" };

bool tocsin_rings_virtual(const struct net_device *dev)
{
	return dev->dev.parent && match_string(paravirtual, ARRAY_SIZE(paravirtual),
					       dev_driver_string(dev->dev.parent)) >= 0;
}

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

/*
 * dev_direct_xmit() without its demand for a link.  Netpoll also sends without one, and so does a
 * qdisc for up to a second.  A driver may then discard the frame while its ring keeps older ones.
 * Return: the driver has kept the frame.
 */
static bool linkless_xmit(struct sk_buff *marker, struct sk_buff *clone, unsigned int index)
{
	struct net_device *dev = clone->dev;
	struct netdev_queue *queue = netdev_get_tx_queue(dev, index);
	netdev_tx_t result = NETDEV_TX_BUSY;
	bool kept;

	skb_set_queue_mapping(clone, index);
	__netif_tx_lock_bh(queue);
	if (netif_running(dev) && netif_device_present(dev) && index < dev->real_num_tx_queues &&
	    !netif_xmit_frozen_or_drv_stopped(queue))
		result = netdev_start_xmit(clone, dev, queue, false);
	/* dev_kfree_skb_irq() only clears the count. A fast clone lies in the marker's memory. */
	kept = result == NETDEV_TX_OK && skb_cloned(marker) && refcount_read(&clone->users);
	__netif_tx_unlock_bh(queue);
	if (!dev_xmit_complete(result))
		kfree_skb(clone);
	return kept;
}

/* A frame to the adapter's own address, which no switch forwards. */
static struct sk_buff *marker_send(struct net_device *dev, unsigned int index, bool link)
{
	unsigned int room = LL_RESERVED_SPACE(dev) + NET_SKB_PAD;
	struct sk_buff *marker, *clone;
	struct ethhdr *header;

	marker = alloc_skb_fclone(room + ETH_ZLEN + dev->needed_tailroom,
				  GFP_ATOMIC | __GFP_NOWARN);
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
	if (clone && (link ? dev_direct_xmit(clone, index) == NETDEV_TX_OK :
			     linkless_xmit(marker, clone, index)))
		return marker;
	consume_skb(marker);
	return NULL;
}

static bool marker_has_left(struct net_device *dev, unsigned int index, struct tocsin_ring *ring)
{
	bool link = netif_carrier_ok(dev);
	unsigned int i;

	if (!link && tocsin_rings_virtual(dev))
		return true;
	/* A driver also reports no link while it rebuilds its rings under the RTNL. */
	if (!ring->marker && (link || rtnl_trylock())) {
		rcu_read_lock();
		for (i = 0; i < MARKER_TRIES && !ring->marker; i++)
			ring->marker = marker_send(dev, index, link);
		rcu_read_unlock();
		if (!link)
			rtnl_unlock();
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

bool tocsin_rings_empty(struct net_device *dev, struct tocsin_ring *ring, bool counted)
{
	bool empty = true;
	unsigned int i;

	for (i = 0; i < READ_ONCE(dev->real_num_tx_queues); i++) {
		struct netdev_queue *queue = netdev_get_tx_queue(dev, i);

		if (counted ? compat_bytes_completed(queue) != compat_bytes_queued(queue) :
			      !marker_has_left(dev, i, &ring[i]))
			empty = false;
	}
	return empty;
}

void tocsin_rings_forget(struct net_device *dev, struct tocsin_ring *ring)
{
	unsigned int i;

	for (i = 0; i < dev->num_tx_queues; i++)
		consume_skb(ring[i].marker);
	memset(ring, 0, dev->num_tx_queues * sizeof(*ring));
}
