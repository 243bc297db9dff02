// SPDX-License-Identifier: GPL-2.0-or-later
/* The gate does not recognise the cluster's own packets inside a tunnel or IPsec. */
#include "gates_private.h"

#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <linux/rtnetlink.h>
#include <linux/xfrm.h>

#include <conf/conf_address.h>
#include <ip/nl_route.h>
#include <net/net.h>

/* @priority, @wrapped: of the best policy that has @matched */
struct flow {
	const struct conf_address *from, *to;
	u8 protocol;
	u16 port;
	bool matched, wrapped;
	u32 priority;
};

struct flows {
	size_t count;
	struct flow flow[2 * CORE_PATHS_MAX * CONF_NODES_MAX + 2];
};

/* ---- interfaces ---- */

static bool is_tunnel(const char *root, const char *name)
{
	char directory[BASE_PATH_MAX], *uevent;
	bool is;

	base_str_print(directory, sizeof(directory), "%s/sys/class/net/%s", root, name);
	uevent = gates_read(directory, "uevent");
	is = uevent && (gates_number(directory, "type") != ARPHRD_ETHER ||
			strstr(uevent, "DEVTYPE=vxlan") || strstr(uevent, "DEVTYPE=geneve") ||
			strstr(uevent, "DEVTYPE=macsec") || !strncmp(name, "gretap", 6));
	free(uevent);
	return is;
}

static int route_take(const struct nlmsghdr *message, void *name)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	const struct nlattr *attr;

	mnl_attr_for_each(attr, message, sizeof(*head))
		if (mnl_attr_get_type(attr) == RTA_OIF && head->rtm_type == RTN_UNICAST)
			if_indextoname(mnl_attr_get_u32(attr), name);
	return MNL_CB_STOP;
}

static void route_check(struct gates_survey *survey, const struct conf_address *server,
			const char *root)
{
	u32 buffer[32] = { 0 };
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct rtmsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));
	char name[IF_NAMESIZE] = "";

	request->nlmsg_type = RTM_GETROUTE;
	request->nlmsg_flags = NLM_F_REQUEST;
	head->rtm_family = server->family == 6 ? AF_INET6 : AF_INET;
	head->rtm_dst_len = server->family == 6 ? 128 : 32;
	mnl_attr_put(request, RTA_DST, head->rtm_dst_len / 8, server->byte);
	if (!nl_route_run(request, route_take, name) && *name && is_tunnel(root, name))
		gates_object(survey, "the quorum server is behind %s, and only plain Ethernet "
			     "passes the gate; route it over Ethernet", name);
}

/* ---- IPsec ---- */

static bool is_within(const struct conf_address *address, const xfrm_address_t *bytes, u8 prefix)
{
	struct conf_address network = { .family = address->family, .prefix_len = prefix };

	memcpy(network.byte, bytes, address->family == 6 ? 16 : 4);
	network = conf_address_network(&network);
	return !prefix || conf_address_within(address, &network);
}

/* Either end of a session may have the cluster's port. */
static bool selects(const struct xfrm_selector *selector, const struct flow *flow)
{
	return selector->family == (flow->to->family == 6 ? AF_INET6 : AF_INET) &&
	       (!selector->proto || selector->proto == flow->protocol) &&
	       !((selector->sport ^ htons(flow->port)) & selector->sport_mask) &&
	       !((selector->dport ^ htons(flow->port)) & selector->dport_mask) &&
	       is_within(flow->from, &selector->saddr, selector->prefixlen_s) &&
	       is_within(flow->to, &selector->daddr, selector->prefixlen_d);
}

/* A policy with a mark or an interface id belongs to a tunnel's interface. */
static int policy_take(const struct nlmsghdr *message, void *arg)
{
	struct xfrm_userpolicy_info policy;
	const struct nlattr *attr;
	struct flows *flows = arg;
	bool wraps = false;

	if (mnl_nlmsg_get_payload_len(message) < sizeof(policy))
		return MNL_CB_OK;
	memcpy(&policy, mnl_nlmsg_get_payload(message), sizeof(policy));
	mnl_attr_for_each(attr, message, sizeof(policy)) {
		if (mnl_attr_get_type(attr) == XFRMA_MARK || mnl_attr_get_type(attr) == XFRMA_IF_ID)
			return MNL_CB_OK;
		wraps |= mnl_attr_get_type(attr) == XFRMA_TMPL;
	}
	for (size_t i = 0; policy.dir == XFRM_POLICY_OUT && i < flows->count; i++) {
		struct flow *flow = &flows->flow[i];

		if (!selects(&policy.sel, flow))
			continue;
		if (!flow->matched || policy.priority < flow->priority ||
		    (policy.priority == flow->priority && wraps)) {
			flow->matched = true;
			flow->priority = policy.priority;
			flow->wrapped = wraps;
		}
	}
	return MNL_CB_OK;
}

static void policies_check(struct gates_survey *survey, struct flows *flows)
{
	struct nlmsghdr request = {
		.nlmsg_len = NLMSG_HDRLEN, .nlmsg_type = XFRM_MSG_GETPOLICY,
		.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP,
	};
	char text[CONF_ADDRESS_TEXT_MAX];

	if (!flows->count || nl_route_run_on(NETLINK_XFRM, &request, policy_take, flows))
		return;
	for (size_t i = 0; i < flows->count; i++) {
		if (!flows->flow[i].wrapped)
			continue;
		conf_address_print(flows->flow[i].to, text);
		gates_object(survey, "an IPsec policy covers port %u of %s, and IPsec does not "
			     "pass the gate; exempt that port", flows->flow[i].port, text);
	}
}

static void flow_add(struct flows *flows, const struct conf_address *from,
		     const struct conf_address *to, u8 protocol, u16 port)
{
	if (to->family && from->family == to->family)
		flows->flow[flows->count++] = (struct flow){
			.from = from, .to = to, .protocol = protocol, .port = port,
		};
}

void gates_tunnels_survey(struct gates_survey *survey, const struct gates_plan *plan,
			  const struct conf_address source[2], const char *root)
{
	struct flows flows = { 0 };

	for (int i = 0; i < CONF_INTERFACES_MAX; i++)
		if (*plan->heartbeat[i] && is_tunnel(root, plan->heartbeat[i]))
			gates_object(survey, "%s: only heartbeats on plain Ethernet pass the "
				     "gate; make its address a STATIONARY_IP", plan->heartbeat[i]);
	for (int k = 0; k < CORE_PATHS_MAX; k++) {
		for (int i = 0; i < CONF_NODES_MAX; i++) {
			const struct conf_address *peer = &plan->peer[k][i];

			flow_add(&flows, &plan->own[k], peer, IPPROTO_UDP, plan->heartbeat_port);
			flow_add(&flows, &plan->own[k], peer, IPPROTO_TCP, NET_PORT_SESSION);
		}
	}
	for (int i = 0; i < 2; i++) {
		if (plan->server[i].family)
			route_check(survey, &plan->server[i], root);
		flow_add(&flows, &source[i], &plan->server[i], IPPROTO_TCP,
			 plan->rules.server_port);
	}
	policies_check(survey, &flows);
}
