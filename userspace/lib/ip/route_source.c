// SPDX-License-Identifier: GPL-2.0-or-later
#include "route_source.h"
#include "nl_route.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <stdlib.h>
#include <sys/socket.h>

#include <conf/conf_address.h>

/* The kernel keeps the routes with the same key in order, and prefers the first. */
struct key {
	struct conf_address destination;
	u32 table, metric, tos;
};

/* @message: as the kernel has listed the route */
struct found {
	struct found *next;
	struct key key;
	u32 link;
	bool is_first, has_nexthop_object;
	u32 message[];
};

struct search {
	const struct conf_address *address;
	struct key previous;
	struct found *list;
};

/* Return: the route has @source. */
static bool route_parse(const struct nlmsghdr *message, const struct conf_address *source,
			struct found *route)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	const struct nlattr *attr;
	bool has_source = false;

	memset(route, 0, sizeof(*route));
	route->key.destination.family = 4;
	route->key.destination.prefix_len = head->rtm_dst_len;
	route->key.tos = head->rtm_tos;
	mnl_attr_for_each(attr, message, sizeof(*head)) {
		u16 type = mnl_attr_get_type(attr);

		if (type == RTA_DST)
			memcpy(route->key.destination.byte, mnl_attr_get_payload(attr), 4);
		else if (type == RTA_TABLE)
			route->key.table = mnl_attr_get_u32(attr);
		else if (type == RTA_PRIORITY)
			route->key.metric = mnl_attr_get_u32(attr);
		else if (type == RTA_OIF)
			route->link = mnl_attr_get_u32(attr);
		else if (type == RTA_NH_ID)
			route->has_nexthop_object = true;
		else if (type == RTA_PREFSRC)
			has_source = !memcmp(mnl_attr_get_payload(attr), source->byte, 4);
	}
	/* The local and broadcast routes belong to the address. */
	return has_source && head->rtm_type == RTN_UNICAST;
}

static int route_take(const struct nlmsghdr *message, void *context)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	struct search *search = context;
	struct found route, *copy;
	bool wanted = route_parse(message, search->address, &route);

	/* The kernel also lists what it has learnt about single hosts. */
	if (head->rtm_flags & RTM_F_CLONED)
		return MNL_CB_OK;
	route.is_first = memcmp(&route.key, &search->previous, sizeof(route.key));
	memcpy(&search->previous, &route.key, sizeof(route.key));
	if (!wanted)
		return MNL_CB_OK;
	copy = malloc(sizeof(*copy) + message->nlmsg_len);
	if (!copy)
		return MNL_CB_ERROR;
	*copy = route;
	memcpy(copy->message, message, message->nlmsg_len);
	copy->next = search->list;
	search->list = copy;
	return MNL_CB_OK;
}

static int routes_find(struct search *search)
{
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct rtmsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));

	request->nlmsg_type = RTM_GETROUTE;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	head->rtm_family = AF_INET;
	return nl_route_run(request, route_take, search);
}

/* The kernel lists the state of a next hop among its flags, and refuses to be told that state. */
static void states_clear(struct nlattr *multipath)
{
	struct rtnexthop *hop = mnl_attr_get_payload(multipath);
	int left = mnl_attr_get_payload_len(multipath);

	while (left >= (int)sizeof(*hop) && RTNH_OK(hop, left)) {
		hop->rtnh_flags &= RTNH_F_ONLINK;
		left -= RTNH_ALIGN(hop->rtnh_len);
		hop = RTNH_NEXT(hop);
	}
}

/* A route with a nexthop object is listed with the object's contents, which it must not repeat. */
static bool describes_hop(u16 type)
{
	return type == RTA_OIF || type == RTA_GATEWAY || type == RTA_VIA || type == RTA_MULTIPATH ||
	       type == RTA_ENCAP || type == RTA_ENCAP_TYPE;
}

/* Sends @route to the kernel with another @source, or with NULL without one. */
static int route_send(const struct found *route, u16 type, u16 flags,
		      const struct conf_address *source)
{
	const struct nlmsghdr *listed = (const struct nlmsghdr *)route->message;
	void *buffer = calloc(1, listed->nlmsg_len);
	const struct nlattr *attr;
	struct nlmsghdr *request;
	struct rtmsg *head;
	int err;

	if (!buffer)
		return -ENOMEM;
	request = mnl_nlmsg_put_header(buffer);
	request->nlmsg_type = type;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK | flags;
	head = mnl_nlmsg_put_extra_header(request, sizeof(*head));
	*head = *(const struct rtmsg *)mnl_nlmsg_get_payload(listed);
	head->rtm_flags &= RTNH_F_ONLINK;
	mnl_attr_for_each(attr, listed, sizeof(*head)) {
		struct nlattr *copy = mnl_nlmsg_get_payload_tail(request);
		u16 kind = mnl_attr_get_type(attr);

		if (kind == RTA_PREFSRC || (route->has_nexthop_object && describes_hop(kind)))
			continue;
		mnl_attr_put(request, attr->nla_type, mnl_attr_get_payload_len(attr),
			     mnl_attr_get_payload(attr));
		if (kind == RTA_MULTIPATH)
			states_clear(copy);
	}
	if (source)
		mnl_attr_put(request, RTA_PREFSRC, 4, source->byte);
	err = nl_route_run(request, NULL, NULL);
	free(buffer);
	return err;
}

/* Return: the address that the kernel would give to this route if it leads to a subnet, or NULL. */
static const struct conf_address *own_address(const struct found *route,
					      const struct conf_address *leaving,
					      const struct nl_route_address *all, int count)
{
	const struct conf_address *subnet = &route->key.destination;

	for (int i = 0; subnet->prefix_len && i < count; i++)
		if (all[i].link == route->link && all[i].address.prefix_len == subnet->prefix_len &&
		    conf_address_within(&all[i].address, subnet) &&
		    !conf_address_same(&all[i].address, leaving))
			return &all[i].address;
	return NULL;
}

/* A replacement always hits the first route of a key. At no moment is the route missing. */
static int route_change(const struct found *route, const struct conf_address *from,
			const struct conf_address *to)
{
	int err = route_send(route, RTM_NEWROUTE,
			     route->is_first ? NLM_F_REPLACE : NLM_F_CREATE | NLM_F_APPEND, to);

	if (err == -EEXIST || (!err && !route->is_first))
		err = route_send(route, RTM_DELROUTE, 0, from);
	return err;
}

int route_source_release(const struct conf_address *address)
{
	struct search search = { .address = address };
	struct nl_route_address *all = NULL;
	int err, count, changed = 0;

	/* An IPv6 route only loses its source. */
	if (address->family != 4)
		return 0;
	err = routes_find(&search);
	count = search.list ? nl_route_addresses(&all) : 0;
	while (search.list) {
		struct found *route = search.list;
		int result = route_change(route, address, own_address(route, address, all, count));

		changed += !result;
		err = err ?: result;
		search.list = route->next;
		free(route);
	}
	free(all);
	return err ?: changed;
}
