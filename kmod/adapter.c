// SPDX-License-Identifier: GPL-2.0
/*
 * VLANs, bridges and bonds pass a frame on through queues and locks that a stopped CPU may hold.
 * So their work is done in advance: the frame gets its tags, and goes straight to the adapter.
 */
#include "adapter.h"

#include <linux/if_arp.h>
#include <linux/iommu.h>
#include <linux/netdevice.h>
#include <net/bonding.h>

#include "compat.h"

/*
 * Drivers whose ndo_start_xmit() takes no lock of its own, as their sources say (of 6.12).
 * Nobody is trusted who was not looked at. tg3 does take one on chips of 2002 (BCM5703 behind an
 * ICH), some others for packets that ask for a time stamp, which these do not.
 */
static const char *const lockless_drivers[] = {
	"virtio_net", "e1000", "e1000e", "igb", "igbvf", "igc", "ixgbe", "ixgbevf",
	"i40e", "iavf", "ice", "mlx4_core", "mlx5_core", "bnxt_en", "bnx2x", "tg3",
	"r8169", "ena", "be2net",
};

/*
 * These take a lock, but wait for nothing else. hv_netvsc holds that of its ring only with
 * interrupts off. vmxnet3 also holds its tx_lock for a few instructions in a soft interrupt.
 */
static const char *const locking_drivers[] = { "vmxnet3", "hv_netvsc" };

static bool driver_is_among(const struct net_device *dev, const char *const *names, size_t count)
{
	return dev->dev.parent &&
	       match_string(names, count, dev_driver_string(dev->dev.parent)) >= 0;
}

static struct net_device *lower_next(const struct net_device *dev, struct list_head **iter)
{
	struct net_device *upper = (struct net_device *)dev;

	if (!*iter)
		*iter = &upper->adj_list.lower;
	return netdev_next_lower_dev_rcu(upper, iter);
}

bool tocsin_adapter_sends(struct net_device *dev)
{
	return netif_running(dev) && netif_carrier_ok(dev) && netif_device_present(dev) &&
	       list_empty(&dev->adj_list.lower);
}

static bool tag_push(struct tocsin_adapter *adapter, __be16 protocol, u16 id)
{
	if (adapter->tags == TOCSIN_ADAPTER_TAGS)
		return false;
	adapter->tag[adapter->tags].protocol = protocol;
	adapter->tag[adapter->tags++].id = id;
	return true;
}

static bool bridge_pass(struct tocsin_adapter *adapter, const struct net_device_path *step)
{
	switch (step->bridge.vlan_mode) {
	case DEV_PATH_BR_VLAN_KEEP:
		return true;
	case DEV_PATH_BR_VLAN_TAG:
		return tag_push(adapter, step->bridge.vlan_proto, step->bridge.vlan_id);
	case DEV_PATH_BR_VLAN_UNTAG:
		if (!adapter->tags)
			return false;
		adapter->tags--;
		return true;
	default:
		return false;
	}
}

static bool step_pass(struct tocsin_adapter *adapter, const struct net_device_path *step)
{
	adapter->dev = step->dev;
	if (step->type == DEV_PATH_VLAN)
		return tag_push(adapter, step->encap.proto, step->encap.id);
	if (step->type == DEV_PATH_BRIDGE)
		return bridge_pass(adapter, step);
	return step->type == DEV_PATH_ETHERNET;
}

/* Through VLANs and bridges. A bridge has learnt the neighbour's port from its heartbeats. */
static enum core_words descend(const struct net_device *dev, const u8 *mac,
			       struct tocsin_adapter *adapter)
{
	struct net_device_path_stack stack;
	bool passed = true;
	int i;

	if (compat_forward_path(dev, mac, &stack))
		return CORE_WORDS_PORT;
	for (i = 0; i < stack.num_paths && passed; i++)
		passed = step_pass(adapter, &stack.path[i]);
	compat_forward_path_release(&stack);
	return passed && adapter->dev ? CORE_WORDS_RESET : CORE_WORDS_DEVICE;
}

/* A port that leaves its bond loses its data before it leaves the bond's list. */
static bool port_sends(const struct net_device *port)
{
	struct slave *slave;

	if (!rcu_access_pointer(port->rx_handler))
		return false;
	slave = bond_slave_get_rcu(port);
	return slave && bond_slave_can_tx(slave);
}

/* In every mode the switch takes a frame from any port that the bond sends on. */
static const struct net_device *bond_port(const struct net_device *bond)
{
	struct list_head *iter = NULL;
	struct net_device *port;

	while ((port = lower_next(bond, &iter)))
		if (port_sends(port))
			return port;
	return NULL;
}

/* hv_netvsc would queue the frame for its virtual function, if it has one. */
static const struct net_device *virtual_function(const struct net_device *dev)
{
	struct list_head *iter = NULL;

	if (!driver_is_among(dev, locking_drivers, ARRAY_SIZE(locking_drivers)))
		return NULL;
	return lower_next(dev, &iter);
}

/* The parent of a virtio adapter is not the device that does its DMA. */
static bool is_behind_iommu(struct device *device)
{
	const struct iommu_domain *domain;

	while (device && !device_iommu_mapped(device))
		device = device->parent;
	domain = device ? iommu_get_domain_for_dev(device) : NULL;
	return domain && domain->type != IOMMU_DOMAIN_IDENTITY;
}

static enum core_words examine(struct tocsin_adapter *adapter)
{
	const struct net_device *dev = adapter->dev;

	if (dev->type != ARPHRD_ETHER || !dev->dev.parent || dev->priv_flags & IFF_NO_QUEUE ||
	    !list_empty(&dev->adj_list.lower))
		return CORE_WORDS_DEVICE;
	adapter->driver_locks = driver_is_among(dev, locking_drivers, ARRAY_SIZE(locking_drivers));
	if (!adapter->driver_locks &&
	    !driver_is_among(dev, lockless_drivers, ARRAY_SIZE(lockless_drivers)))
		return CORE_WORDS_DRIVER;
	if (dev->priv_flags & IFF_DISABLE_NETPOLL ||
	    LL_RESERVED_SPACE(dev) > TOCSIN_ADAPTER_HEADROOM ||
	    dev->needed_tailroom > TOCSIN_ADAPTER_TAILROOM)
		return CORE_WORDS_DRIVER;
	adapter->behind_iommu = is_behind_iommu(dev->dev.parent);
	return CORE_WORDS_RESET;
}

enum core_words tocsin_adapter_find(const struct net_device *dev, const u8 *mac,
				    struct tocsin_adapter *adapter)
{
	enum core_words words;

	*adapter = (struct tocsin_adapter){ };
	words = descend(dev, mac, adapter);
	if (words != CORE_WORDS_RESET)
		return words;
	if (netif_is_bond_master(adapter->dev))
		adapter->dev = bond_port(adapter->dev);
	if (!adapter->dev)
		return CORE_WORDS_PORT;
	adapter->dev = virtual_function(adapter->dev) ?: adapter->dev;
	return examine(adapter);
}
