// SPDX-License-Identifier: GPL-2.0-or-later
/* The kernel's own messages are sent back with another interface, so no attribute is lost. */
#include "cmcld_lan_move.h"

#include <linux/rtnetlink.h>
#include <stdlib.h>

#include <conf/conf_address.h>
#include <ip/nl_route.h>

#include "cmcld_log.h"

#define MESSAGE_MAX	1024
#define LIST_MAX	(1024 * 1024)
#define DUMPS_MAX	10

#define for_each_message(message, list)							\
	for (size_t at = 0; at < (list)->used &&					\
	     ((message) = (const struct nlmsghdr *)((list)->bytes + at));		\
	     at += NLMSG_ALIGN((message)->nlmsg_len))

struct dump {
	u32 link;
	const struct conf_interface *primary;
	struct cmcld_lan_list *list;
};

void cmcld_lan_list_free(struct cmcld_lan_list *list)
{
	free(list->bytes);
	*list = (struct cmcld_lan_list){ 0 };
}

static int list_add(struct cmcld_lan_list *list, const struct nlmsghdr *message)
{
	size_t size = list->used + NLMSG_ALIGN(message->nlmsg_len);
	char *longer;

	errno = E2BIG;
	if (message->nlmsg_len > MESSAGE_MAX || size > LIST_MAX)
		return MNL_CB_ERROR;
	longer = realloc(list->bytes, size);
	if (!longer)
		return MNL_CB_ERROR;
	memcpy(longer + list->used, message, message->nlmsg_len);
	list->bytes = longer;
	list->used = size;
	return MNL_CB_OK;
}

static int dump_run(u16 type, mnl_cb_t take, struct dump *dump)
{
	u32 buffer[16];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	int err = -EINTR;

	request->nlmsg_type = type;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	mnl_nlmsg_put_extra_header(request, sizeof(struct rtgenmsg));
	for (int i = 0; i < DUMPS_MAX && err == -EINTR; i++) {
		dump->list->used = 0;
		err = nl_route_run(request, take, dump);
	}
	return err;
}

/* A copy of @model, whose own header has @head bytes, without the attribute @skip. */
static struct nlmsghdr *copy_without(void *buffer, const struct nlmsghdr *model, size_t head,
				     u16 skip)
{
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	const struct nlattr *attr;

	memcpy(mnl_nlmsg_put_extra_header(request, head), mnl_nlmsg_get_payload(model), head);
	mnl_attr_for_each(attr, model, head)
		if (mnl_attr_get_type(attr) != skip)
			mnl_attr_put(request, attr->nla_type, mnl_attr_get_payload_len(attr),
				     mnl_attr_get_payload(attr));
	return request;
}

/* What is as it should be already is no error. */
static int request_run(struct nlmsghdr *request, u16 type)
{
	bool add = type == RTM_NEWADDR || type == RTM_NEWROUTE;
	int err;

	request->nlmsg_type = type;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK | (add ? NLM_F_CREATE : 0);
	err = nl_route_run(request, NULL, NULL);
	return err == (add ? -EEXIST : -EADDRNOTAVAIL) ? 0 : err;
}

static struct nlattr *attr_find(const struct nlmsghdr *message, size_t head, u16 type)
{
	struct nlattr *attr;

	mnl_attr_for_each(attr, message, head)
		if (mnl_attr_get_type(attr) == type)
			return attr;
	return NULL;
}

/* ---- routes ---- */

/* The kernel and routing daemons make their own routes again. */
static int route_take(const struct nlmsghdr *message, void *context)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	const struct nlattr *link = attr_find(message, sizeof(*head), RTA_OIF);
	struct dump *dump = context;

	if ((head->rtm_family != AF_INET && head->rtm_family != AF_INET6) ||
	    head->rtm_type != RTN_UNICAST || head->rtm_flags & RTM_F_CLONED ||
	    !link || mnl_attr_get_u32(link) != dump->link ||
	    attr_find(message, sizeof(*head), RTA_NH_ID))
		return MNL_CB_OK;
	if (head->rtm_protocol != RTPROT_BOOT && head->rtm_protocol != RTPROT_STATIC &&
	    head->rtm_protocol != RTPROT_DHCP)
		return MNL_CB_OK;
	return list_add(dump->list, message);
}

int cmcld_lan_routes_read(u32 link, struct cmcld_lan_list *routes)
{
	struct dump dump = { .link = link, .list = routes };

	return dump_run(RTM_GETROUTE, route_take, &dump);
}

/* Return: 0, or the last error. */
static int routes_send(const struct cmcld_lan_list *routes, u16 type, u32 link)
{
	const struct nlmsghdr *model;
	int last = 0;

	for_each_message(model, routes) {
		u32 buffer[MESSAGE_MAX / 4] = { 0 };
		struct nlmsghdr *request = copy_without(buffer, model, sizeof(struct rtmsg),
							RTA_OIF);
		struct rtmsg *head = mnl_nlmsg_get_payload(request);
		int err;

		/* The other flags tell its state, and are refused in a request. */
		head->rtm_flags &= RTNH_F_ONLINK;
		mnl_attr_put_u32(request, RTA_OIF, link);
		err = request_run(request, type);
		last = err ? err : last;
	}
	return last;
}

static void routes_add(const struct conf_interface *primary, const struct cmcld_lan_list *routes,
		       u32 link)
{
	int err = routes_send(routes, RTM_NEWROUTE, link);

	/* A gateway may be reachable only by a route that comes later in the list. */
	if (err)
		err = routes_send(routes, RTM_NEWROUTE, link);
	if (err)
		cmcld_log(LOG_WARNING, "A route of interface %s could not be moved: %s; see "
			  "\"ip route\"", primary->name, strerror(-err));
}

/* ---- addresses ---- */

static int address_take(const struct nlmsghdr *message, void *context)
{
	const struct ifaddrmsg *head = mnl_nlmsg_get_payload(message);
	struct nl_route_address found;
	struct dump *dump = context;
	bool moves;

	if (!nl_route_address_take(message, &found) || found.link != dump->link)
		return MNL_CB_OK;
	if (found.address.family == 4)
		moves = found.address.prefix_len != 32;
	else
		moves = found.address.prefix_len != 128 && head->ifa_scope < RT_SCOPE_LINK &&
			head->ifa_flags & IFA_F_PERMANENT;
	for (u8 k = 0; k < dump->primary->address_count; k++)
		moves |= conf_address_same(&dump->primary->address[k].address, &found.address);
	return moves ? list_add(dump->list, message) : MNL_CB_OK;
}

/* For an address of the configuration, which the failed interface may have lost. */
static int address_append(struct cmcld_lan_list *list, const struct conf_address *address)
{
	u32 buffer[32] = { 0 };
	struct nlmsghdr *message = mnl_nlmsg_put_header(buffer);
	struct ifaddrmsg *head = mnl_nlmsg_put_extra_header(message, sizeof(*head));

	head->ifa_family = address->family == 4 ? AF_INET : AF_INET6;
	head->ifa_prefixlen = address->prefix_len;
	mnl_attr_put(message, IFA_LOCAL, address->family == 4 ? 4 : 16, address->byte);
	mnl_attr_put_u32(message, IFA_FLAGS, 0);
	return list_add(list, message) == MNL_CB_OK ? 0 : -errno;
}

/* Return: 0, or the last error. */
static int addresses_send(const struct cmcld_lan_list *addresses, u16 type, u32 link)
{
	const struct nlmsghdr *model;
	int last = 0;

	for_each_message(model, addresses) {
		u32 buffer[MESSAGE_MAX / 4] = { 0 };
		struct nlmsghdr *request = copy_without(buffer, model, sizeof(struct ifaddrmsg),
							IFA_LABEL);
		struct ifaddrmsg *head = mnl_nlmsg_get_payload(request);
		struct nlattr *flags = attr_find(request, sizeof(*head), IFA_FLAGS);
		int err;

		head->ifa_index = link;
		/*
		 * Duplicate detection would find the old interface.  noprefixroute is dropped:
		 * who has set it adds no route for the new interface.
		 */
		if (flags)
			*(u32 *)mnl_attr_get_payload(flags) =
				head->ifa_family == AF_INET6 ? IFA_F_NODAD : 0;
		err = request_run(request, type);
		last = err ? err : last;
	}
	return last;
}

int cmcld_lan_move(const struct conf_interface *primary, u32 from, u32 to,
		   const struct cmcld_lan_list *saved)
{
	struct cmcld_lan_list addresses = { 0 }, routes = { 0 };
	struct dump dump = { from, primary, &addresses };
	bool leaves = from && from != to;
	int err = dump_run(RTM_GETADDR, address_take, &dump);

	for (u8 k = 0; k < primary->address_count && !err; k++)
		err = address_append(&addresses, &primary->address[k].address);
	if (!err)
		err = cmcld_lan_routes_read(from, &routes);
	if (err)
		goto out;
	/* Added first: connections, and routes with it as their source, never miss an address. */
	err = addresses_send(&addresses, RTM_NEWADDR, to);
	if (err) {
		if (leaves)
			addresses_send(&addresses, RTM_DELADDR, to);
		goto out;
	}
	if (leaves) {
		routes_send(&routes, RTM_DELROUTE, from);
		addresses_send(&addresses, RTM_DELADDR, from);
	}
	routes_add(primary, saved, to);
	routes_add(primary, &routes, to);
out:
	cmcld_lan_list_free(&addresses);
	cmcld_lan_list_free(&routes);
	return err;
}
