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

#else
#error "Kbuild names a probe that is not here"
#endif
