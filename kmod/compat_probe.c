// SPDX-License-Identifier: GPL-2.0
/*
 * Not part of the module. Kbuild compiles this file once for each name in tocsin-probes, with
 * PROBE_name defined. If that succeeds, compat_probed.h defines HAVE_name.
 * Warnings are off, so a probe must fail with an error.
 */
#if defined(PROBE_HRTIMER_SETUP)
#include <linux/hrtimer.h>
static_assert(sizeof(&hrtimer_setup));

#elif defined(PROBE_FORWARD_PATH_CONTEXT)
#include <linux/netdevice.h>
typedef int with_context(struct net_device_path_ctx *, struct net_device_path_stack *);
static_assert(__same_type(dev_fill_forward_path, with_context));

#elif defined(PROBE_FORWARD_PATH_RELEASE)
#include <linux/netdevice.h>
static_assert(sizeof(&dev_fill_forward_path_release));

#elif defined(PROBE_RESV_START_OP)
#include <net/genetlink.h>
static_assert(sizeof_field(struct genl_family, resv_start_op));

#elif defined(PROBE_IPV6_STUB)
#include <net/udp_tunnel.h>
static_assert(sizeof(ipv6_stub->ipv6_dst_lookup_flow));

#elif defined(PROBE_TUNNEL_SETUP_SOCK)
#include <net/udp_tunnel.h>
typedef void with_sock(struct net *, struct sock *, struct udp_tunnel_sock_cfg *);
static_assert(__same_type(setup_udp_tunnel_sock, with_sock));

#elif defined(PROBE_TUNNEL_RELEASE_SOCK)
#include <net/udp_tunnel.h>
typedef void with_sock(struct sock *);
static_assert(__same_type(udp_tunnel_sock_release, with_sock));

#elif defined(PROBE_TUNNEL_XMIT_FLAGS)
#include <net/udp_tunnel.h>
static void probe(void)
{
	udp_tunnel_xmit_skb(NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 0, false, false, 0);
}

#elif defined(PROBE_CLASS_INTERFACE_ARGUMENT)
#include <linux/device.h>
typedef int with_interface(struct device *, struct class_interface *);
static_assert(__same_type(*((struct class_interface *)NULL)->add_dev, with_interface));

#elif defined(PROBE_DISK_LIMITS)
#include <linux/blkdev.h>
typedef struct gendisk *with_limits(struct queue_limits *, int, struct lock_class_key *);
static_assert(__same_type(__blk_alloc_disk, with_limits));

#elif defined(PROBE_QUIESCE_NESTS)
#include <linux/blk-mq.h>
static_assert(sizeof_field(struct request_queue, quiesce_depth));
static_assert(sizeof(&blk_mq_wait_quiesce_done));

#elif defined(PROBE_QUIESCE_TAG_SET)
#include <linux/blk-mq.h>
typedef void with_tag_set(struct blk_mq_tag_set *);
static_assert(__same_type(blk_mq_wait_quiesce_done, with_tag_set));

#elif defined(PROBE_TAG_RESERVED_ARGUMENT)
#include <linux/blk-mq.h>
typedef bool with_reserved(struct request *, void *, bool);
static_assert(__same_type(busy_tag_iter_fn, with_reserved));

#elif defined(PROBE_DEACTIVATE_RESET)
#include <net/sch_generic.h>
typedef void with_reset(struct net_device *, bool);
static_assert(__same_type(dev_deactivate, with_reset));

#elif defined(PROBE_NETDEV_LOCK_OPS)
#include <linux/build_bug.h>
#if __has_include(<net/netdev_lock.h>)
#include <net/netdev_lock.h>
#endif
static_assert(sizeof(&netdev_lock_ops));

#else
#error "Kbuild names a probe that is not here"
#endif
