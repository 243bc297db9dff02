// SPDX-License-Identifier: GPL-2.0-or-later
/* Preloaded into cmcld, so that many of them can run in one machine. */
#include <libmnl/libmnl.h>
#include <linux/genetlink.h>
#include <linux/tocsin.h>
#include <sys/mman.h>

/* cmcld asks for the action "panic", which the module refuses in a network namespace. */
void mnl_attr_put_u8(struct nlmsghdr *request, uint16_t type, uint8_t value)
{
	const struct genlmsghdr *header = mnl_nlmsg_get_payload(request);

	if (header->cmd == TOCSIN_CMD_ATTACH && type == TOCSIN_A_ACTION)
		value = TOCSIN_ACTION_REPORT;
	mnl_attr_put(request, type, sizeof(value), &value);
}

/* Pages that are never used need no memory. The machine has no swap. */
int mlockall(int flags)
{
	return 0;
}
