// SPDX-License-Identifier: GPL-2.0
/*
 * The way of netconsole, without its second chances: netpoll_send_skb() polls the
 * device, queues what the device does not take and wakes a worker, and each of
 * these takes locks that a stopped CPU may hold.  Here a queue whose lock is taken
 * or which its driver has stopped is passed over.
 */
#include "frame.h"

#include <linux/etherdevice.h>
#include <linux/if_arp.h>
#include <linux/if_vlan.h>
#include <linux/ip.h>
#include <linux/ipv6.h>
#include <linux/mm.h>
#include <linux/netdevice.h>
#include <linux/pkt_sched.h>
#include <linux/udp.h>
#include <net/ip.h>
#include <net/ip6_checksum.h>
#include <net/neighbour.h>
#include <net/route.h>

#include "adapter.h"
#include "compat.h"
#include "instance.h"
#include "key.h"

#define PLACES_MAX	((CORE_VIEW_MEMBERS_MAX - 1) * CORE_PATHS_MAX)
#define FRAME_BYTES	(ETH_HLEN + TOCSIN_ADAPTER_TAGS * VLAN_HLEN + sizeof(struct ipv6hdr) + \
			 sizeof(struct udphdr) + CORE_GASP_SIZE)
#define FRAME_ROOM	(TOCSIN_ADAPTER_HEADROOM + FRAME_BYTES + TOCSIN_ADAPTER_TAILROOM)
#define FRAME_TOS_CS6	0xc0
#define FRAME_TTL	64

/*
 * @stamp: generation + 1 of what @skb says; 0: it is being written, or nothing
 * @locks: sending it takes a lock that cannot be tried
 */
struct frame {
	u64 stamp;
	int ifindex;
	bool locks;
	struct sk_buff *skb;
};

/* Of one peer and path: one frame is ready while the other is written. */
struct place {
	unsigned int ready;
	struct frame frame[2];
};

/* All that a frame is made of. */
struct draft {
	struct tocsin_address local;
	struct tocsin_address remote;
	u32 scope;
	__be16 port;
	u64 generation;
	struct tocsin_adapter adapter;
	u8 mac[ETH_ALEN];
	u8 own_mac[ETH_ALEN];
	bool sign;
	u8 words[CORE_GASP_SIZE];
};

static struct place *places;
static unsigned int place_count;
static bool notifier_sends;
static bool iommu_trusted;

int tocsin_frame_init(bool at_panic, bool trust_iommu)
{
	notifier_sends = at_panic;
	iommu_trusted = trust_iommu;
	place_count = 0;
	places = kvcalloc(PLACES_MAX, sizeof(*places), GFP_KERNEL);
	return places ? 0 : -ENOMEM;
}

void tocsin_frame_uninit(void)
{
	unsigned int i;

	for (i = 0; i < PLACES_MAX; i++) {
		kfree_skb(places[i].frame[0].skb);
		kfree_skb(places[i].frame[1].skb);
	}
	kvfree(places);
	places = NULL;
}

/* Return: false when there is no such path. */
static bool draft_take(struct tocsin *t, u16 id, u8 index, struct draft *draft)
{
	struct tocsin_path *path = &t->peer[id].path[index];
	unsigned long flags;
	bool taken = false;
	u64 now_ns;

	now_ns = tocsin_lock(t, &flags);
	if (path->socket &&
	    core_gasp_write(t->core, id, index, now_ns, draft->words) == CORE_GASP_SIZE) {
		draft->local = path->local;
		draft->remote = path->remote;
		draft->scope = path->scope;
		draft->port = htons(t->port);
		draft->generation = core_gasp_generation(t->core);
		taken = true;
	}
	tocsin_unlock(t, flags);
	return taken;
}

static struct dst_entry *route_find(struct tocsin *t, const struct draft *draft)
{
	struct flowi4 four = {
		.saddr = draft->local.four.s_addr,
		.daddr = draft->remote.four.s_addr,
		.fl4_sport = draft->port,
		.fl4_dport = draft->port,
		.flowi4_proto = IPPROTO_UDP,
		.flowi4_oif = draft->scope,
	};
	struct rtable *route;
#if IS_ENABLED(CONFIG_IPV6)
	struct flowi6 six = {
		.saddr = draft->local.six,
		.daddr = draft->remote.six,
		.fl6_sport = draft->port,
		.fl6_dport = draft->port,
		.flowi6_proto = IPPROTO_UDP,
		.flowi6_oif = draft->scope,
	};

	if (draft->local.family == AF_INET6)
		return compat_route6(t->net, NULL, &six);
#endif
	route = ip_route_output_flow(t->net, &four, NULL);
	return IS_ERR(route) ? ERR_CAST(route) : &route->dst;
}

static bool neighbour_find(struct dst_entry *dst, const struct net_device *dev,
			   struct draft *draft)
{
	struct neighbour *neighbour = dst_neigh_lookup(dst, draft->remote.family == AF_INET6 ?
						       (void *)&draft->remote.six :
						       (void *)&draft->remote.four);
	bool known;

	if (!neighbour)
		return false;
	known = READ_ONCE(neighbour->nud_state) & NUD_VALID;
	if (known)
		neigh_ha_snapshot(draft->mac, neighbour, dev);
	else
		neigh_event_send(neighbour, NULL);
	neigh_release(neighbour);
	return known;
}

/* Called under RCU, which alone keeps the devices: a route lets go of one when it goes. */
static enum core_words way_find(struct tocsin *t, struct draft *draft)
{
	struct dst_entry *dst = route_find(t, draft);
	const struct net_device *dev;
	enum core_words words;

	if (IS_ERR(dst))
		return CORE_WORDS_ROUTE;
	dev = READ_ONCE(dst->dev);
	if (dst_xfrm(dst) || dst->lwtstate) {
		words = CORE_WORDS_IPSEC;
	} else if (dev->type != ARPHRD_ETHER) {
		words = CORE_WORDS_DEVICE;
	} else if (!neighbour_find(dst, dev, draft)) {
		words = CORE_WORDS_NEIGHBOUR;
	} else {
		ether_addr_copy(draft->own_mac, dev->dev_addr);
		words = tocsin_adapter_find(dev, draft->mac, &draft->adapter);
	}
	dst_release(dst);
	return words;
}

static void udp_write(struct sk_buff *skb, const struct draft *draft)
{
	unsigned int length = sizeof(struct udphdr) + CORE_GASP_SIZE;
	struct udphdr *udp = skb_push(skb, sizeof(*udp));
	__wsum sum;

	udp->source = draft->port;
	udp->dest = draft->port;
	udp->len = htons(length);
	udp->check = 0;
	sum = csum_partial(udp, length, 0);
	if (draft->local.family == AF_INET6)
		udp->check = csum_ipv6_magic(&draft->local.six, &draft->remote.six, length,
					     IPPROTO_UDP, sum);
	else
		udp->check = csum_tcpudp_magic(draft->local.four.s_addr,
					       draft->remote.four.s_addr, length,
					       IPPROTO_UDP, sum);
	if (!udp->check)
		udp->check = CSUM_MANGLED_0;
	skb_reset_transport_header(skb);
}

static void ip_write(struct sk_buff *skb, const struct draft *draft)
{
	unsigned int length = skb->len;
	struct ipv6hdr *six;
	struct iphdr *four;

	if (draft->local.family == AF_INET6) {
		six = skb_push(skb, sizeof(*six));
		memset(six, 0, sizeof(*six));
		six->version = 6;
		six->priority = FRAME_TOS_CS6 >> 4;
		six->payload_len = htons(length);
		six->nexthdr = IPPROTO_UDP;
		six->hop_limit = FRAME_TTL;
		six->saddr = draft->local.six;
		six->daddr = draft->remote.six;
		skb->protocol = htons(ETH_P_IPV6);
	} else {
		four = skb_push(skb, sizeof(*four));
		memset(four, 0, sizeof(*four));
		four->version = 4;
		four->ihl = sizeof(*four) / 4;
		four->tos = FRAME_TOS_CS6;
		four->tot_len = htons(length + sizeof(*four));
		four->frag_off = htons(IP_DF);
		four->ttl = FRAME_TTL;
		four->protocol = IPPROTO_UDP;
		four->saddr = draft->local.four.s_addr;
		four->daddr = draft->remote.four.s_addr;
		four->check = ip_fast_csum(four, four->ihl);
		skb->protocol = htons(ETH_P_IP);
	}
	skb_reset_network_header(skb);
}

static void tags_write(struct sk_buff *skb, const struct tocsin_adapter *adapter)
{
	unsigned int i;

	for (i = 0; i < adapter->tags; i++) {
		struct vlan_hdr *tag = skb_push(skb, VLAN_HLEN);

		tag->h_vlan_TCI = htons(adapter->tag[i].id);
		tag->h_vlan_encapsulated_proto = skb->protocol;
		skb->protocol = adapter->tag[i].protocol;
	}
}

static void skb_write(struct sk_buff *skb, const struct draft *draft)
{
	struct ethhdr *ethernet;
	unsigned int headers = ETH_HLEN + draft->adapter.tags * VLAN_HLEN + sizeof(struct udphdr) +
			       (draft->local.family == AF_INET6 ? sizeof(struct ipv6hdr) :
								  sizeof(struct iphdr));

	/* Rewound: it has never been sent. */
	skb_trim(skb, 0);
	skb->data = skb->head + TOCSIN_ADAPTER_HEADROOM + headers;
	skb_reset_tail_pointer(skb);
	skb_put_data(skb, draft->words, CORE_GASP_SIZE);
	udp_write(skb, draft);
	ip_write(skb, draft);
	tags_write(skb, &draft->adapter);
	ethernet = skb_push(skb, ETH_HLEN);
	ether_addr_copy(ethernet->h_dest, draft->mac);
	ether_addr_copy(ethernet->h_source, draft->own_mac);
	ethernet->h_proto = skb->protocol;
	skb_reset_mac_header(skb);
	skb->mac_len = ETH_HLEN;
	skb->ip_summed = CHECKSUM_NONE;
	skb->priority = TC_PRIO_CONTROL;
}

/* Signing is most of a refresh's cost, so the words of @before are kept while they are true. */
static int words_sign(struct tocsin *t, struct draft *draft, const struct frame *before)
{
	if (draft->sign || before->stamp != draft->generation + 1)
		return tocsin_key_sign(t, draft->words, CORE_GASP_SIZE);
	memcpy(draft->words, skb_tail_pointer(before->skb) - CORE_GASP_SIZE, CORE_GASP_SIZE);
	return 0;
}

/* Called under RCU. */
static enum core_words frame_write(struct tocsin *t, struct frame *frame, struct draft *draft,
				   const struct frame *before)
{
	enum core_words words = way_find(t, draft);

	if (words != CORE_WORDS_RESET)
		return words;
	if (words_sign(t, draft, before))
		return CORE_WORDS_KEY;
	skb_write(frame->skb, draft);
	frame->ifindex = draft->adapter.dev->ifindex;
	frame->locks = draft->adapter.driver_locks ||
		       (draft->adapter.behind_iommu && !iommu_trusted);
	frame->stamp = draft->generation + 1;
	return notifier_sends && !frame->locks ? CORE_WORDS_PANIC : CORE_WORDS_RESET;
}

static enum core_words place_refresh(struct tocsin *t, struct place *place, struct draft *draft)
{
	unsigned int other = !place->ready;
	struct frame *frame = &place->frame[other];
	enum core_words words = CORE_WORDS_MEMORY;

	frame->stamp = 0;
	if (!frame->skb)
		frame->skb = alloc_skb(FRAME_ROOM, GFP_KERNEL | __GFP_NOWARN);
	if (frame->skb) {
		rcu_read_lock();
		words = frame_write(t, frame, draft, &place->frame[!other]);
		rcu_read_unlock();
	}
	/* A panic finds a whole frame before and after this. One that cannot be
	 * made anew is given up, too: it may go to the wrong place.
	 */
	smp_wmb();
	WRITE_ONCE(place->ready, other);
	return words;
}

static void path_refresh(struct tocsin *t, u16 id, u8 index, struct draft *draft,
			 struct tocsin_frames *found)
{
	enum core_words words;

	if (found->paths == PLACES_MAX || !READ_ONCE(t->peer[id].path[index].socket) ||
	    !draft_take(t, id, index, draft))
		return;
	words = place_refresh(t, &places[found->paths++], draft);
	WRITE_ONCE(t->peer[id].path[index].words, words);
	found->ready_at_panic += words == CORE_WORDS_PANIC;
	if (words == CORE_WORDS_PANIC || words == CORE_WORDS_RESET)
		found->ready++;
	else if (!found->reason)
		found->reason = words;
}

void tocsin_frame_refresh(struct tocsin *t, bool sign, struct tocsin_frames *found)
{
	/* One caller at a time, and too large for its stack. */
	static struct draft draft;
	struct tocsin_frames seen = { 0 };
	unsigned int i;
	u8 index;

	draft.sign = sign;
	/* Without the lock the list may change meanwhile: then a peer waits for
	 * the next round.
	 */
	for (i = 0; i < READ_ONCE(t->core->peer_count); i++)
		for (index = 0; index < CORE_PATHS_MAX; index++)
			path_refresh(t, READ_ONCE(t->core->peer_id[i]), index, &draft, &seen);
	WRITE_ONCE(place_count, seen.paths);
	if (found)
		*found = seen;
}

static bool queue_send(struct sk_buff *skb, struct net_device *dev, unsigned int index)
{
	struct netdev_queue *queue = netdev_get_tx_queue(dev, index);
	netdev_tx_t status = NETDEV_TX_BUSY;

	if (!__netif_tx_trylock(queue))
		return false;
	/* The byte queue limit is ignored: no CPU is left to handle completions. */
	if (!netif_xmit_frozen_or_drv_stopped(queue)) {
		skb->dev = dev;
		skb_set_queue_mapping(skb, index);
		status = netdev_start_xmit(skb, dev, queue, false);
	}
	__netif_tx_unlock(queue);
	return dev_xmit_complete(status);
}

static bool frame_send(struct frame *frame)
{
	struct net_device *dev = dev_get_by_index_rcu(&init_net, frame->ifindex);
	unsigned int i, queues, first = raw_smp_processor_id();

	if (!dev || !tocsin_adapter_sends(dev))
		return false;
	queues = READ_ONCE(dev->real_num_tx_queues);
	for (i = 0; i < queues; i++) {
		if (!queue_send(frame->skb, dev, (first + i) % queues))
			continue;
		/* It is the driver's now. */
		frame->skb = NULL;
		frame->stamp = 0;
		return true;
	}
	return false;
}

unsigned int tocsin_frame_send(u64 generation, bool may_lock)
{
	unsigned int i, sent = 0;

	for (i = 0; i < READ_ONCE(place_count); i++) {
		struct frame *frame = &places[i].frame[READ_ONCE(places[i].ready)];

		if (frame->stamp == generation + 1 && (may_lock || !frame->locks))
			sent += frame_send(frame);
	}
	return sent;
}
