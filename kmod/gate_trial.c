// SPDX-License-Identifier: GPL-2.0
/*
 * A vendor's kernel may have the egress hook, but not call it for a packet socket with
 * PACKET_QDISC_BYPASS.  No header shows that, so the module sends a frame each way.  The frames go
 * to the loopback interface, where one that escapes does no harm.
 */
#include "gate_trial.h"

#include <linux/if_packet.h>
#include <linux/netdevice.h>
#include <linux/netfilter.h>
#include <linux/workqueue.h>
#include <net/sock.h>

static struct socket *sender;
static bool caught, decided;
static struct tocsin_obstacle result;

static unsigned int egress(void *data, struct sk_buff *skb, const struct nf_hook_state *state)
{
	if (skb->sk != data)
		return NF_ACCEPT;
	caught = true;
	consume_skb(skb);
	return NF_STOLEN;
}

/* Netfilter looks at this until a grace period after its removal. */
static struct nf_hook_ops hook = {
	.hook = egress, .pf = NFPROTO_NETDEV, .hooknum = NF_NETDEV_EGRESS, .priority = INT_MIN,
};

/* The release waits for a grace period, for which cmcld has no time. */
static void sender_release(struct work_struct *work)
{
	sock_release(sender);
}

static DECLARE_WORK(release, sender_release);

/* Return: the trial of this way has a result. */
static bool way_try(int bypass, const char *name)
{
	struct sockaddr_ll to = {
		.sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_LOOPBACK),
		.sll_ifindex = LOOPBACK_IFINDEX, .sll_halen = ETH_ALEN,
	};
	struct msghdr message = {
		.msg_name = &to, .msg_namelen = sizeof(to), .msg_flags = MSG_DONTWAIT,
	};
	u8 payload[ETH_ZLEN] = { };
	struct kvec vector = { payload, sizeof(payload) };
	int sent;

	if (sender->ops->setsockopt(sender, SOL_PACKET, PACKET_QDISC_BYPASS,
				    KERNEL_SOCKPTR(&bypass), sizeof(bypass)))
		return false;
	caught = false;
	sent = kernel_sendmsg(sender, &message, &vector, 1, sizeof(payload));
	if (sent > 0 && !caught)
		tocsin_obstacle_note(&result, CORE_OBSTACLE_KERNEL, name);
	return sent > 0 || caught;
}

static bool trial_run(struct net_device *dev)
{
	bool done = false;
	int err;

	if (!netif_running(dev) || work_busy(&release))
		return false;
	err = sock_create_kern(&init_net, AF_PACKET, SOCK_DGRAM, 0, &sender);
	/* A kernel without packet sockets has no such bypass. */
	if (err)
		return err == -EAFNOSUPPORT;
	hook.dev = dev;
	hook.priv = sender->sk;
	if (!nf_register_net_hook(&init_net, &hook)) {
		done = way_try(false, "AF_PACKET") && way_try(true, "PACKET_QDISC_BYPASS");
		nf_unregister_net_hook(&init_net, &hook);
	}
	schedule_work(&release);
	return done;
}

void tocsin_trial_survey(struct tocsin_obstacle *found)
{
	decided = decided || trial_run(init_net.loopback_dev);
	tocsin_obstacle_note(found, result.kind, result.device);
	if (!decided)
		tocsin_obstacle_note(found, CORE_OBSTACLE_UNTRIED, init_net.loopback_dev->name);
}

void tocsin_trial_exit(void)
{
	flush_work(&release);
}
