// SPDX-License-Identifier: GPL-2.0-or-later
#include "route_get.h"
#include "nl_route.h"

#include <errno.h>
#include <linux/rtnetlink.h>

/* @skip: bytes before the address */
static void gateway_take(struct route *route, const struct nlattr *attr, size_t skip)
{
	size_t size = mnl_attr_get_payload_len(attr) - skip;

	if (size != 4 && size != 16)
		return;
	route->gateway.family = size == 4 ? 4 : 6;
	memcpy(route->gateway.byte, (const u8 *)mnl_attr_get_payload(attr) + skip, size);
}

static int route_take(const struct nlmsghdr *message, void *context)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	struct route *route = context;
	const struct nlattr *attr;

	route->found = head->rtm_type == RTN_UNICAST;
	route->prefix_len = head->rtm_dst_len;
	mnl_attr_for_each(attr, message, sizeof(*head)) {
		u16 type = mnl_attr_get_type(attr);

		if (type == RTA_OIF)
			route->link = mnl_attr_get_u32(attr);
		if (type == RTA_GATEWAY || type == RTA_VIA)
			gateway_take(route, attr, type == RTA_VIA ? sizeof(struct rtvia) : 0);
		route->indirect |= type == RTA_GATEWAY || type == RTA_VIA || type == RTA_MULTIPATH;
	}
	return MNL_CB_STOP;
}

static int ask(const struct conf_address *from, const struct conf_address *to, u32 vrf, u32 flags,
	       struct route *route)
{
	u32 buffer[32] = { 0 };
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct rtmsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));
	size_t size = to->family == 4 ? 4 : 16;
	int err;

	request->nlmsg_type = RTM_GETROUTE;
	request->nlmsg_flags = NLM_F_REQUEST;
	head->rtm_family = to->family == 4 ? AF_INET : AF_INET6;
	head->rtm_flags = flags;
	mnl_attr_put(request, RTA_DST, size, to->byte);
	if (from)
		mnl_attr_put(request, RTA_SRC, size, from->byte);
	if (vrf)
		mnl_attr_put_u32(request, RTA_OIF, vrf);
	*route = (struct route){ 0 };
	err = nl_route_run(request, route_take, route);
	/* There is no route, or one of the type unreachable, prohibit or blackhole. */
	if (err == -ENETUNREACH || err == -EHOSTUNREACH || err == -EACCES || err == -EINVAL)
		return 0;
	return err;
}

/* Reserved addresses (RFC 7600, 3849) */
static const struct conf_address far4 = { .family = 4, .byte = { 192, 0, 0, 8 } };
static const struct conf_address far6 = { .family = 6, .byte = { 0x20, 1, 0xd, 0xb8, 0xff, 0xff } };

const struct conf_address *route_far(u8 family)
{
	return family == 4 ? &far4 : &far6;
}

int route_get(const struct conf_address *from, const struct conf_address *to, u32 vrf,
	      struct route *route)
{
	return ask(from, to, vrf, RTM_F_FIB_MATCH, route);
}

int route_hop_get(const struct conf_address *from, const struct conf_address *to, u32 vrf,
		  struct route *route)
{
	return ask(from, to, vrf, 0, route);
}
