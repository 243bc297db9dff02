// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_platform.h"
#include "cmclconfd_cloud.h"

#include <net/if.h>
#include <linux/rtnetlink.h>
#include <conf/conf_address.h>
#include <gates/gates.h>
#include <ip/nl_route.h>
#include <bytes/previous_release.h>

static int take_port(const struct nlmsghdr *message, void *ports)
{
	const struct ifinfomsg *link = mnl_nlmsg_get_payload(message);
	char name[IF_NAMESIZE], master[IF_NAMESIZE];
	const struct nlattr *attribute;

	mnl_attr_for_each(attribute, message, sizeof(*link)) {
		if (mnl_attr_get_type(attribute) == IFLA_MASTER &&
		    if_indextoname((unsigned int)link->ifi_index, name) &&
		    if_indextoname(mnl_attr_get_u32(attribute), master))
			utf8_object_set_new(ports, name, utf8_string(master));
	}
	return MNL_CB_OK;
}

static int take_expiring(const struct nlmsghdr *message, void *expiring)
{
	const struct ifaddrmsg *head = mnl_nlmsg_get_payload(message);
	bool temporary = head->ifa_family == AF_INET6 && head->ifa_flags & IFA_F_TEMPORARY;
	char text[CONF_ADDRESS_TEXT_MAX];
	struct nl_route_address found;

	if (head->ifa_flags & IFA_F_PERMANENT || !nl_route_address_take(message, &found))
		return MNL_CB_OK;
	conf_address_print(&found.address, text);
	utf8_object_set_new(expiring, text, utf8_string(temporary ? "temporary" : "dynamic"));
	return MNL_CB_OK;
}

static json_t *dump(struct ipc_job *job, u16 type, size_t head_size, mnl_cb_t take)
{
	json_t *found = json_object();
	int err = -EINTR;

	for (int tries = 0; err == -EINTR && tries < 10; tries++) {
		u32 buffer[32] = { 0 };
		struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);

		request->nlmsg_type = type;
		request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
		mnl_nlmsg_put_extra_header(request, head_size);
		err = nl_route_run(request, take, found);
	}
	if (err)
		ipc_job_fail(job, err, "rtnetlink: %s", strerror(-err));
	return found;
}

void clconfd_platform_run(struct ipc_job *job)
{
	static const char *const detect[] = { "systemd-detect-virt", "--vm", NULL };
	char said[CLCONFD_SAID_MAX], why[GATES_WHY_MAX];

	gates_obstacle_find(NULL, NULL, why);
	job->result = utf8_pack("{s:b,s:o,s:b,s:s,s:o,s:o}", PREVIOUS_SMART_QUORUM, 1,
		"isolation_obstacle", utf8_string(why),
		"virtual", !clconfd_exec(detect, NULL, 8 * BASE_NS_PER_S, said),
		"cloud", clconfd_cloud(""),
		"ports", dump(job, RTM_GETLINK, sizeof(struct ifinfomsg), take_port),
		"expiring", dump(job, RTM_GETADDR, sizeof(struct ifaddrmsg), take_expiring));
}
