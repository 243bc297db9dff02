// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_tickle_wake.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/base.h>
#include <conf/conf_address.h>
#include <ip/tcp_sockets.h>

#include "cmcld_log.h"

/* After 0, 1, 3 and 7 s: a packet may be lost, or a router may not know the new node yet. */
#define TICKLES		4
/* Nothing will ever listen on the port of an outgoing connection. */
#define LISTEN_WAIT_NS	(60 * BASE_NS_PER_S)

struct listeners {
	const struct conf_address *address;
	u8 port[(UINT16_MAX + 1) / 8];
};

void cmcld_wake_start(struct cmcld_wake *wake, const struct lan_client *client, u32 count)
{
	wake->sleeper = calloc(count, sizeof(*wake->sleeper));
	wake->count = wake->sleeper ? count : 0;
	wake->since_ns = base_clock_ns();
	for (u32 i = 0; i < wake->count; i++)
		wake->sleeper[i].client = client[i];
}

void cmcld_wake_stop(struct cmcld_wake *wake)
{
	free(wake->sleeper);
	*wake = (struct cmcld_wake){ 0 };
}

static void listener_note(void *arg, const struct tcp_socket *found)
{
	struct listeners *open = arg;
	const struct conf_address any = { .family = open->address->family };

	if (conf_address_same(&found->local, open->address) ||
	    conf_address_same(&found->local, &any))
		open->port[found->local_port / 8] |= (u8)(1 << found->local_port % 8);
}

static int tickle(int fd, const struct conf_address *address, const struct lan_client *client)
{
	struct tcp_socket connection = {
		.local = *address, .remote = *address,
		.local_port = client->server_port, .remote_port = client->port };

	memcpy(connection.remote.byte, client->byte, sizeof(client->byte));
	return fd < 0 ? fd : tcp_tickle_send(fd, &connection);
}

static bool is_due(const struct cmcld_wake *wake, u64 now_ns)
{
	for (u32 i = 0; i < wake->count; i++)
		if (now_ns >= wake->sleeper[i].due_ns)
			return true;
	return false;
}

u32 cmcld_wake_step(struct cmcld_wake *wake, const struct conf_address *address, u32 budget)
{
	struct listeners open = { .address = address };
	char text[CONF_ADDRESS_TEXT_MAX];
	u64 now_ns = base_clock_ns();
	u32 sent = 0, left = 0;
	int fd, err = 0;

	if (!budget || !is_due(wake, now_ns))
		return 0;
	if (now_ns - wake->since_ns > LISTEN_WAIT_NS ||
	    tcp_sockets_visit(true, listener_note, &open))
		memset(open.port, 0xff, sizeof(open.port));
	fd = tcp_tickle_open(address);
	for (u32 i = 0; i < wake->count; i++) {
		struct cmcld_sleeper one = wake->sleeper[i];
		u16 port = one.client.server_port;

		if (sent < budget && now_ns >= one.due_ns && open.port[port / 8] >> port % 8 & 1) {
			int result = tickle(fd, address, &one.client);

			err = result ? result : err;
			one.due_ns = now_ns + (BASE_NS_PER_S << one.tickles++);
			sent++;
		}
		if (one.tickles < TICKLES)
			wake->sleeper[left++] = one;
	}
	if (fd >= 0)
		close(fd);
	conf_address_print(address, text);
	if (err && left < wake->count)
		cmcld_log(LOG_WARNING, "Not all former clients of address %s could be tickled: %s",
			  text, strerror(-err));
	wake->count = left;
	if (!left)
		cmcld_wake_stop(wake);
	return sent;
}
