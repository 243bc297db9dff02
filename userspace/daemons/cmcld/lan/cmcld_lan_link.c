// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_lan_link.h"

#include <fcntl.h>
#include <net/if.h>
#include <net/if_arp.h>

#include <linux/if.h>
#include <linux/rtnetlink.h>

#include <base/base.h>
#include <ip/nl_route.h>

#define REQUEST_MAX	128
#define NEWS_AT_ONCE	1000

static const struct nlattr *inside(const struct nlattr *nest, u16 type)
{
	const struct nlattr *attr;

	if (!nest)
		return NULL;
	mnl_attr_for_each_nested(attr, nest)
		if (mnl_attr_get_type(attr) == type)
			return attr;
	return NULL;
}

static bool is_zero(const struct nlattr *attr)
{
	return attr && !mnl_attr_get_u32(attr);
}

static void kind_take(const struct nlattr *info, struct cmcld_lan_link *link)
{
	const struct nlattr *kind = inside(info, IFLA_INFO_KIND);
	const struct nlattr *master = inside(info, IFLA_INFO_SLAVE_KIND);
	const struct nlattr *data = inside(info, IFLA_INFO_DATA);

	/* A member of a VRF has addresses of its own. */
	if (master && strcmp(mnl_attr_get_str(master), "vrf"))
		link->status = LAN_PORT;
	link->blind_bond = kind && !strcmp(mnl_attr_get_str(kind), "bond") &&
			   is_zero(inside(data, IFLA_BOND_MIIMON)) &&
			   is_zero(inside(data, IFLA_BOND_ARP_INTERVAL));
}

/* IFF_RUNNING follows a lost carrier by up to a second; IFF_LOWER_UP is the carrier itself. */
static int link_take(const struct nlmsghdr *message, void *context)
{
	const unsigned int works = IFF_UP | IFF_RUNNING | IFF_LOWER_UP;
	const struct ifinfomsg *head = mnl_nlmsg_get_payload(message);
	struct cmcld_lan_link *link = context;
	const struct nlattr *attr;

	link->index = (u32)head->ifi_index;
	link->status = (head->ifi_flags & works) == works ? LAN_UP : LAN_NO_LINK;
	link->neighbours = head->ifi_type == ARPHRD_ETHER && !(head->ifi_flags & IFF_NOARP);
	mnl_attr_for_each(attr, message, sizeof(*head))
		if (mnl_attr_get_type(attr) == IFLA_LINKINFO)
			kind_take(attr, link);
	return MNL_CB_STOP;
}

int cmcld_lan_link_read(const char *name, struct cmcld_lan_link *link)
{
	u32 buffer[REQUEST_MAX / 4] = { 0 };
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	int err;

	request->nlmsg_type = RTM_GETLINK;
	request->nlmsg_flags = NLM_F_REQUEST;
	mnl_nlmsg_put_extra_header(request, sizeof(struct ifinfomsg));
	mnl_attr_put_strz(request, IFLA_IFNAME, name);
	err = nl_route_run(request, link_take, link);
	if (err != -ENODEV)
		return err;
	*link = (struct cmcld_lan_link){ .status = LAN_ABSENT };
	return 0;
}

int cmcld_lan_link_raise(u32 index)
{
	u32 buffer[REQUEST_MAX / 4];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct ifinfomsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));

	request->nlmsg_type = RTM_SETLINK;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK;
	head->ifi_index = (int)index;
	head->ifi_flags = IFF_UP;
	head->ifi_change = IFF_UP;
	return nl_route_run(request, NULL, NULL);
}

int cmcld_lan_link_quiet(const char *name)
{
	char path[80], value;
	int fd, err = 0;

	base_str_print(path, sizeof(path), "/proc/sys/net/ipv4/conf/%s/arp_ignore", name);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (read(fd, &value, 1) != 1 || (value == '0' && pwrite(fd, "1", 1, 0) != 1))
		err = -errno;
	close(fd);
	return err;
}

int cmcld_lan_news_open(void)
{
	struct sockaddr_nl groups = {
		.nl_family = AF_NETLINK,
		.nl_groups = RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR,
	};
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE), err;

	if (fd < 0)
		return -errno;
	if (!bind(fd, (struct sockaddr *)&groups, sizeof(groups)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

void cmcld_lan_news_routes(int fd, bool wanted)
{
	static const int groups[] = { RTNLGRP_IPV4_ROUTE, RTNLGRP_IPV6_ROUTE };
	int verb = wanted ? NETLINK_ADD_MEMBERSHIP : NETLINK_DROP_MEMBERSHIP;

	for (int i = 0; i < 2; i++)
		setsockopt(fd, SOL_NETLINK, verb, &groups[i], sizeof(groups[i]));
}

bool cmcld_lan_news_read(int fd)
{
	struct nlmsghdr head;
	bool more = false;

	for (int i = 0; i < NEWS_AT_ONCE; i++) {
		/* ENOBUFS: news was lost. */
		if (recv(fd, &head, sizeof(head), 0) < 0)
			return more || errno == ENOBUFS;
		more |= head.nlmsg_type != RTM_NEWROUTE && head.nlmsg_type != RTM_DELROUTE;
	}
	return more;
}
