// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_address.h"

#include <net/if.h>
#include <net/if_arp.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <conf/conf_address.h>
#include <ip/neighbour.h>

#include "cmcld_log.h"
#include "cmcld_publish.h"

/* What a NET_SESSION_ADDRESS is about: its first byte. Others are skipped. */
enum kind {
	KIND_MACS = 1,		/* hardware addresses of the sender, 6 bytes each */
	KIND_STATE,		/* struct wire */
};

/* One address of a package that the sender runs. */
struct wire {
	u8 kind;
	u8 state;		/* enum assist_address_state */
	u8 holder[2];		/* big-endian, as is the run */
	u8 run[4];
	u8 family;
	u8 byte[16];
	char text[CMCLD_ADDRESS_TEXT];
};

static_assert(sizeof(struct wire) == 25 + CMCLD_ADDRESS_TEXT, "no hidden padding");

struct macs {
	u16 count;
	u8 mac[CONF_INTERFACES_MAX][NEIGHBOUR_MAC];
};

struct cmcld_addresses {
	struct cmcld_address_list list;
	struct macs macs[CORE_NODE_ID_MAX + 1];		/* by id of the node */
};

/* ---- the list ---- */

static void list_remove(struct cmcld_address_list *list, u16 i)
{
	list->entry[i] = list->entry[--list->count];
}

/* One entry for each address and node: the former owner's last words change nothing. */
static void list_put(struct cmcld_address_list *list, const struct cmcld_address *entry)
{
	for (u16 i = list->count; i--; )
		if (list->entry[i].node == entry->node &&
		    conf_address_same(&list->entry[i].address, &entry->address))
			list_remove(list, i);
	if (entry->state == ASSIST_ADDRESS_UP || entry->state == ASSIST_ADDRESS_NOT_SOURCE)
		return;
	/* A list is full of what former runs have left behind. */
	if (list->count == CMCLD_ADDRESSES_MAX)
		list_remove(list, 0);
	list->entry[list->count++] = *entry;
}

static void list_forget(struct cmcld_address_list *list, u16 node)
{
	for (u16 i = list->count; i--; )
		if (list->entry[i].node == node)
			list_remove(list, i);
}

void cmcld_address_snapshot(const struct cmcld *cmcld, struct cmcld_address_list *out)
{
	const struct cmcld_address_list *list = &cmcld->addresses->list;

	out->count = list->count;
	memcpy(out->entry, list->entry, list->count * sizeof(list->entry[0]));
}

/* ---- from cmsrvassistd ---- */

/* The node that has an interface with this hardware address; 0: none that is known. */
static u16 node_by_mac(const struct cmcld *cmcld, const char *text)
{
	char own[NEIGHBOUR_MAC_TEXT];

	for (u16 id = 1; id <= CORE_NODE_ID_MAX; id++)
		for (u16 i = 0; i < cmcld->addresses->macs[id].count; i++) {
			neighbour_mac_print(cmcld->addresses->macs[id].mac[i], own);
			if (!strcmp(own, text))
				return id;
		}
	return 0;
}

static void state_send(struct cmcld *cmcld, u16 peer, const struct cmcld_address *entry)
{
	struct wire wire = {
		.kind = KIND_STATE, .state = entry->state, .family = entry->address.family,
		.holder = { (u8)(entry->holder >> 8), (u8)entry->holder },
		.run = { (u8)(entry->run >> 24), (u8)(entry->run >> 16), (u8)(entry->run >> 8),
			 (u8)entry->run },
	};

	memcpy(wire.byte, entry->address.byte, sizeof(wire.byte));
	memcpy(wire.text, entry->text, sizeof(wire.text));
	cmcld_send(cmcld, peer, NET_SESSION_ADDRESS, &wire, sizeof(wire));
}

static void state_withdraw(struct cmcld *cmcld, struct cmcld_address entry)
{
	entry.state = ASSIST_ADDRESS_UP;
	state_send(cmcld, CMCLD_EVERY_PEER, &entry);
}

void cmcld_address_news(struct cmcld *cmcld, u16 package, const struct assist_message *news)
{
	struct cmcld_address entry = {
		.address = news->address[0].address, .node = cmcld->self,
		.run = news->head.run, .state = (u8)news->head.number,
	};
	char text[CONF_ADDRESS_TEXT_MAX];

	base_str_print(entry.text, sizeof(entry.text), "%s", news->text ? news->text : "");
	if (entry.state == ASSIST_ADDRESS_CONFLICT)
		entry.holder = node_by_mac(cmcld, entry.text);
	if (entry.holder) {
		conf_address_print(&entry.address, text);
		cmcld_log(LOG_ERR, "Package %s runs here, and node %s (hardware address %s) still "
			  "has its address %s: remove it there with \"ip address del\"",
			  cmcld->conf->package[package].name,
			  cmcld_node_name(cmcld, entry.holder), entry.text, text);
	}
	list_put(&cmcld->addresses->list, &entry);
	state_send(cmcld, CMCLD_EVERY_PEER, &entry);
	cmcld_publish_mark(cmcld);
}

void cmcld_address_forget(struct cmcld *cmcld)
{
	struct cmcld_address_list *list = &cmcld->addresses->list;

	for (u16 i = 0; i < list->count; i++)
		if (list->entry[i].node == cmcld->self)
			state_withdraw(cmcld, list->entry[i]);
	list_forget(list, cmcld->self);
}

/* ---- between nodes ---- */

void cmcld_address_greet(struct cmcld *cmcld, u16 peer)
{
	struct cmcld_address_list *list = &cmcld->addresses->list;
	const struct macs *own = &cmcld->addresses->macs[cmcld->self];
	u8 message[1 + sizeof(own->mac)] = { KIND_MACS };

	list_forget(list, peer);
	memcpy(message + 1, own->mac, own->count * sizeof(own->mac[0]));
	cmcld_session_send(cmcld->session, peer, NET_SESSION_ADDRESS, message,
			   1 + own->count * sizeof(own->mac[0]));
	for (u16 i = 0; i < list->count; i++)
		if (list->entry[i].node == cmcld->self)
			state_send(cmcld, peer, &list->entry[i]);
}

static void macs_take(struct macs *macs, const u8 *data, size_t size)
{
	if (size % NEIGHBOUR_MAC || size > sizeof(macs->mac))
		return;
	macs->count = (u16)(size / NEIGHBOUR_MAC);
	memcpy(macs->mac, data, size);
}

static void state_take(struct cmcld *cmcld, u16 peer, const struct wire *wire)
{
	struct cmcld_address entry = {
		.address.family = wire->family, .node = peer, .state = wire->state,
		.holder = (u16)(wire->holder[0] << 8 | wire->holder[1]),
		.run = (u32)wire->run[0] << 24 | (u32)wire->run[1] << 16 |
		       (u32)wire->run[2] << 8 | wire->run[3],
	};

	if ((wire->family != 4 && wire->family != 6) || wire->state >= ASSIST_ADDRESS_STATES)
		return;
	/* It becomes JSON: plain text, or none. */
	for (size_t i = 0; i < sizeof(entry.text) - 1 && wire->text[i]; i++)
		entry.text[i] = wire->text[i] >= ' ' && wire->text[i] <= '~' ? wire->text[i] : '?';
	memcpy(entry.address.byte, wire->byte, sizeof(wire->byte));
	list_put(&cmcld->addresses->list, &entry);
	cmcld_publish_mark(cmcld);
}

void cmcld_address_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	const u8 *bytes = data;
	struct wire wire;

	if (!size || !peer || peer > CORE_NODE_ID_MAX)
		return;
	if (bytes[0] == KIND_MACS)
		macs_take(&cmcld->addresses->macs[peer], bytes + 1, size - 1);
	if (bytes[0] == KIND_STATE && size == sizeof(wire)) {
		memcpy(&wire, data, sizeof(wire));
		state_take(cmcld, peer, &wire);
	}
}

/* ---- create ---- */

static void macs_read(const struct conf_node *self, struct macs *macs)
{
	int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	for (u8 i = 0; fd >= 0 && i < self->interface_count; i++) {
		struct ifreq request = { 0 };

		base_str_print(request.ifr_name, sizeof(request.ifr_name), "%s",
			       self->interface[i].name);
		if (!ioctl(fd, SIOCGIFHWADDR, &request) &&
		    request.ifr_hwaddr.sa_family == ARPHRD_ETHER)
			memcpy(macs->mac[macs->count++], request.ifr_hwaddr.sa_data,
			       NEIGHBOUR_MAC);
	}
	if (fd >= 0)
		close(fd);
}

int cmcld_address_create(struct cmcld *cmcld)
{
	cmcld->addresses = calloc(1, sizeof(*cmcld->addresses));
	if (!cmcld->addresses)
		return -ENOMEM;
	macs_read(cmcld->config->self, &cmcld->addresses->macs[cmcld->self]);
	return 0;
}

void cmcld_address_destroy(struct cmcld *cmcld)
{
	free(cmcld->addresses);
	cmcld->addresses = NULL;
}
