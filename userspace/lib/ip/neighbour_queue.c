// SPDX-License-Identifier: GPL-2.0-or-later
#include "neighbour_queue.h"

#include <errno.h>

#include <linux/neighbour.h>
#include <linux/rtnetlink.h>

#include "nl_route.h"

/* Only an entry without an address has a queue, and its deletion empties that. */
static int unresolved_delete(const struct nlmsghdr *message, void *context)
{
	const struct ndmsg *found = mnl_nlmsg_get_payload(message);
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct ndmsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));
	const struct nlattr *attr;

	if (!(found->ndm_state & NUD_INCOMPLETE))
		return MNL_CB_OK;
	request->nlmsg_type = RTM_DELNEIGH;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK;
	head->ndm_family = found->ndm_family;
	head->ndm_ifindex = found->ndm_ifindex;
	mnl_attr_for_each(attr, message, sizeof(*found))
		if (mnl_attr_get_type(attr) == NDA_DST)
			mnl_attr_put_check(request, sizeof(buffer), NDA_DST,
					   mnl_attr_get_payload_len(attr),
					   mnl_attr_get_payload(attr));
	errno = -nl_route_run(request, NULL, NULL);
	return !errno || errno == ENOENT || errno == ENODEV ? MNL_CB_OK : MNL_CB_ERROR;
}

int neighbour_queues_drop(void)
{
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);

	mnl_nlmsg_put_extra_header(request, sizeof(struct ndmsg));
	request->nlmsg_type = RTM_GETNEIGH;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	return nl_route_run(request, unresolved_delete, NULL);
}
