// SPDX-License-Identifier: GPL-2.0
/*
 * For the tests: adapters that treat a lost link in ways that QEMU's adapters do not.  Writing to
 * the file "carrier" in sysfs sets the link.  With bypass=1 the kernel also calls no egress hook
 * for PACKET_QDISC_BYPASS.
 */
#include <linux/etherdevice.h>
#include <linux/kprobes.h>
#include <linux/module.h>
#include <linux/netfilter.h>

enum kind {
	DROPS,		/* completes its frames also without a link */
	KEEPS,		/* keeps them until the link returns */
	COUNTS,		/* the same, with BQL */
	DISCARDS,	/* keeps the old frames, and frees new ones at once */
	DEFERS,		/* the same, with dev_kfree_skb_irq() */
	KINDS
};

static const char *const names[KINDS] = { "drops", "keeps", "counts", "discards", "defers" };

struct adapter {
	enum kind kind;
	struct sk_buff_head ring;
	struct delayed_work work;
};

static bool bypass;
module_param(bypass, bool, 0444);
static struct net_device *devices[KINDS];

static void ring_complete(struct work_struct *work)
{
	struct adapter *adapter = container_of(work, struct adapter, work.work);
	struct net_device *dev = devices[adapter->kind];
	struct sk_buff *skb;

	netif_tx_lock_bh(dev);
	while ((netif_carrier_ok(dev) || adapter->kind == DROPS) &&
	       (skb = skb_dequeue(&adapter->ring))) {
		if (adapter->kind == COUNTS)
			netdev_completed_queue(dev, 1, skb->len);
		consume_skb(skb);
	}
	netif_tx_unlock_bh(dev);
}

static netdev_tx_t xmit(struct sk_buff *skb, struct net_device *dev)
{
	struct adapter *adapter = netdev_priv(dev);

	if (!netif_carrier_ok(dev) && adapter->kind == DISCARDS) {
		kfree_skb(skb);
	} else if (!netif_carrier_ok(dev) && adapter->kind == DEFERS) {
		dev_kfree_skb_irq(skb);
	} else {
		if (adapter->kind == COUNTS)
			netdev_sent_queue(dev, skb->len);
		skb_queue_tail(&adapter->ring, skb);
		/* A frame of the type that deed sends takes the link with it. */
		if (skb->protocol == htons(0x88b7))
			netif_carrier_off(dev);
		schedule_delayed_work(&adapter->work, 1);
	}
	return NETDEV_TX_OK;
}

static int carrier_change(struct net_device *dev, bool link)
{
	struct adapter *adapter = netdev_priv(dev);

	if (link)
		netif_carrier_on(dev);
	else
		netif_carrier_off(dev);
	schedule_delayed_work(&adapter->work, 1);
	return 0;
}

static const struct net_device_ops operations = {
	.ndo_start_xmit = xmit,
	.ndo_change_carrier = carrier_change,
};

/* dev_queue_xmit() calls the hooks with softirqs off. The fourth argument is the first hook. */
static int hooks_skip(struct kprobe *probe, struct pt_regs *regs)
{
#if defined(CONFIG_X86_64) && defined(CONFIG_NETFILTER_EGRESS)
	const struct nf_hook_state *state = (void *)regs->si;

	if (state->pf == NFPROTO_NETDEV && state->hook == NF_NETDEV_EGRESS && !in_softirq())
		regs->cx = U16_MAX;
#endif
	return 0;
}

static struct kprobe probe = { .symbol_name = "nf_hook_slow", .pre_handler = hooks_skip };

static int adapter_add(enum kind kind)
{
	struct net_device *dev;
	struct adapter *adapter;

	dev = alloc_netdev(sizeof(*adapter), names[kind], NET_NAME_PREDICTABLE, ether_setup);
	if (!dev)
		return -ENOMEM;
	devices[kind] = dev;
	dev->netdev_ops = &operations;
	eth_hw_addr_random(dev);
	adapter = netdev_priv(dev);
	adapter->kind = kind;
	skb_queue_head_init(&adapter->ring);
	INIT_DELAYED_WORK(&adapter->work, ring_complete);
	return register_netdev(dev);
}

/* The module cannot be unloaded, and a warning fails the test. */
static int __init badnet_init(void)
{
	enum kind kind;

	for (kind = 0; kind < KINDS; kind++)
		WARN_ON(adapter_add(kind));
	WARN_ON(bypass && register_kprobe(&probe));
	return 0;
}

module_init(badnet_init);
MODULE_DESCRIPTION("Faulty adapters for the tests of tocsin");
MODULE_LICENSE("GPL");
