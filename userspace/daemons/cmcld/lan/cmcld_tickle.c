// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A round lists the connections, and then sends each list that has changed to each of its nodes,
 * one message at a time. The next round waits for that, so more load only makes the lists older.
 */
#include "cmcld_tickle.h"

#include <poll.h>
#include <stdlib.h>
#include <time.h>

#include <base/base.h>
#include <bytes/bytes_sum.h>
#include <conf/conf_address.h>
#include <ip/tcp_sockets.h>

#include "cmcld_log.h"
#include "cmcld_queue.h"
#include "cmcld_realtime.h"
#include "cmcld_tickle_wake.h"

#define MARK_STOP	0
#define LISTS_MAX	(2 * CMCLD_TICKLE_ADDRESSES_MAX)
#define PER_LIST_MAX	16384
#define CLIENTS_MAX	65536
#define ROUND_NS	BASE_NS_PER_S
#define CPU_SHARE	100
#define SEND_NS		(10 * BASE_NS_PER_MS)
#define WAKE_NS		(100 * BASE_NS_PER_MS)
#define WAKE_BUDGET	1000
#define REPEAT_NS	(30 * BASE_NS_PER_S)
#define KEEP_NS		(3600 * BASE_NS_PER_S)

/**
 * struct list - the connections of one address
 * @here: it is in the plan
 * @renewed_ns: when the list last arrived, or was last due to be sent
 * @owed: those of @nodes that have not got it yet; the first has got @sent connections
 */
struct list {
	struct conf_address address;
	bool here, planned;
	u32 count, sent;
	struct lan_client *client;
	u64 digest, renewed_ns;
	u64 nodes, owed;
	struct cmcld_wake wake;
};

/* @list: sorted by address. @clients: in all of them. */
struct cmcld_tickle {
	pthread_t thread;
	struct cmcld_queue *plans, *inbox, *outbox;
	u32 sessions;
	u16 peer[CONF_NODES_MAX];
	u64 round_ns, send_ns, wake_ns;
	bool full, blind;
	u32 count, clients;
	struct list *list[LISTS_MAX];
};

/* ---- lists ---- */

static void full_warn(struct cmcld_tickle *tickle)
{
	if (!tickle->full)
		cmcld_log(LOG_WARNING, "There are too many connections for ip_tickle, so a "
			  "takeover will not wake all clients");
	tickle->full = true;
}

static int list_compare(const void *key, const void *entry)
{
	const struct conf_address *a = key, *b = &(*(struct list *const *)entry)->address;

	return a->family - b->family ?: memcmp(a->byte, b->byte, sizeof(a->byte));
}

static struct list *list_find(struct cmcld_tickle *tickle, const struct conf_address *address)
{
	struct list **found = bsearch(address, tickle->list, tickle->count, sizeof(*found),
				      list_compare);

	return found ? *found : NULL;
}

static struct list *list_get(struct cmcld_tickle *tickle, const struct conf_address *address)
{
	struct list *list = list_find(tickle, address);
	u32 at;

	if (list)
		return list;
	list = tickle->count < LISTS_MAX ? calloc(1, sizeof(*list)) : NULL;
	if (!list) {
		full_warn(tickle);
		return NULL;
	}
	list->address = *address;
	for (at = tickle->count++; at && list_compare(address, &tickle->list[at - 1]) < 0; at--)
		tickle->list[at] = tickle->list[at - 1];
	tickle->list[at] = list;
	return list;
}

static void list_add(struct cmcld_tickle *tickle, struct list *list,
		     const struct lan_client *client)
{
	struct lan_client *room = list->client;

	/* The room doubles at each power of two. */
	if (list->count == PER_LIST_MAX || tickle->clients == CLIENTS_MAX)
		room = NULL;
	else if (!(list->count & (list->count - 1)))
		room = reallocarray(list->client, list->count ? 2 * list->count : 1, sizeof(*room));
	if (!room) {
		full_warn(tickle);
		return;
	}
	list->client = room;
	list->client[list->count++] = *client;
	tickle->clients++;
}

static void list_clear(struct cmcld_tickle *tickle, struct list *list)
{
	tickle->clients -= list->count;
	free(list->client);
	list->client = NULL;
	list->count = 0;
}

static void list_free(struct cmcld_tickle *tickle, struct list *list)
{
	list_clear(tickle, list);
	cmcld_wake_stop(&list->wake);
	free(list);
}

static void lists_expire(struct cmcld_tickle *tickle, u64 now_ns)
{
	u32 left = 0;

	for (u32 i = 0; i < tickle->count; i++) {
		struct list *list = tickle->list[i];

		if (list->here || (list->count && now_ns < list->renewed_ns + KEEP_NS))
			tickle->list[left++] = list;
		else
			list_free(tickle, list);
	}
	tickle->count = left;
}

/* ---- what arrives ---- */

static void message_take(struct cmcld_tickle *tickle, const void *data, size_t size)
{
	struct lan_clients message;
	struct list *list;

	if (lan_clients_decode(&message, data, size))
		return;
	list = list_get(tickle, &message.address);
	if (!list || list->here)
		return;
	if (message.first)
		list_clear(tickle, list);
	for (u8 i = 0; i < message.count; i++)
		list_add(tickle, list, &message.client[i]);
	list->renewed_ns = base_clock_ns();
}

static void list_plan(struct list *list, u64 nodes, bool again)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	if (!list->here && list->count) {
		conf_address_print(&list->address, text);
		cmcld_log(LOG_NOTICE, "Waking the former clients of address %s (connections: %u)",
			  text, list->count);
		cmcld_wake_start(&list->wake, list->client, list->count);
	}
	if (again || nodes != list->nodes) {
		list->owed = list->owed || list->count ? nodes : 0;
		list->sent = 0;
	}
	list->nodes = nodes;
	list->here = true;
	list->planned = true;
}

/* An address that leaves keeps its list, because the package may start here again. */
static void plan_take(struct cmcld_tickle *tickle, const struct cmcld_tickle_plan *plan)
{
	for (u32 i = 0; i < plan->count; i++) {
		struct list *list = list_get(tickle, &plan->entry[i].address);

		if (list)
			list_plan(list, plan->entry[i].nodes, plan->sessions != tickle->sessions);
	}
	tickle->sessions = plan->sessions;
	memcpy(tickle->peer, plan->peer, sizeof(tickle->peer));
	for (u32 i = 0; i < tickle->count; i++) {
		struct list *list = tickle->list[i];

		list->here = list->planned;
		list->planned = false;
		if (list->here)
			continue;
		list->nodes = 0;
		list->owed = 0;
		cmcld_wake_stop(&list->wake);
	}
}

static void queues_read(struct cmcld_tickle *tickle)
{
	struct cmcld_block *block;

	cmcld_queue_clear(tickle->inbox);
	cmcld_queue_clear(tickle->plans);
	while ((block = cmcld_queue_receive(tickle->inbox))) {
		message_take(tickle, block->data, block->size);
		cmcld_queue_return(tickle->inbox, block);
	}
	while ((block = cmcld_queue_receive(tickle->plans))) {
		plan_take(tickle, (const struct cmcld_tickle_plan *)block->data);
		cmcld_queue_return(tickle->plans, block);
	}
}

/* ---- rounds ---- */

static void connection_note(void *arg, const struct tcp_socket *found)
{
	struct lan_client client = { .port = found->remote_port, .server_port = found->local_port };
	struct list *list = list_find(arg, &found->local);

	/* A client on this node, such as a probe, ends with it. */
	if (!list || !list->here || conf_address_same(&found->local, &found->remote))
		return;
	memcpy(client.byte, found->remote.byte, sizeof(client.byte));
	list_add(arg, list, &client);
}

static void list_finish(struct cmcld_tickle *tickle, struct list *list, u64 now_ns)
{
	u64 digest;

	/* This node may fail, too, before it has woken them. */
	for (u32 i = 0; i < list->wake.count; i++)
		list_add(tickle, list, &list->wake.sleeper[i].client);
	digest = bytes_fnv64(list->count, list->client, list->count * sizeof(*list->client));
	if (digest == list->digest && (!list->count || now_ns < list->renewed_ns + REPEAT_NS))
		return;
	list->digest = digest;
	list->renewed_ns = now_ns;
	list->owed = list->nodes;
	list->sent = 0;
}

static u64 cpu_ns(void)
{
	struct timespec used;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
	return (u64)used.tv_sec * BASE_NS_PER_S + (u64)used.tv_nsec;
}

static void round_start(struct cmcld_tickle *tickle, u64 now_ns)
{
	u64 before_ns = cpu_ns(), pause_ns;
	int err;

	for (u32 i = 0; i < tickle->count; i++)
		if (tickle->list[i]->here)
			list_clear(tickle, tickle->list[i]);
	err = tcp_sockets_visit(false, connection_note, tickle);
	if (err && !tickle->blind)
		cmcld_log(LOG_WARNING, "TCP connections cannot be listed for ip_tickle: %s; the "
			  "kernel needs the module tcp_diag", strerror(-err));
	tickle->blind = err;
	for (u32 i = 0; i < tickle->count && !err; i++)
		if (tickle->list[i]->here)
			list_finish(tickle, tickle->list[i], now_ns);
	pause_ns = (cpu_ns() - before_ns) * CPU_SHARE;
	tickle->round_ns = now_ns + (pause_ns > ROUND_NS ? pause_ns : ROUND_NS);
}

static void message_send(struct cmcld_tickle *tickle, struct list *list)
{
	struct lan_clients message = { .address = list->address, .first = !list->sent };
	struct cmcld_block *block = cmcld_queue_take(tickle->outbox);

	if (!block)
		return;
	while (message.count < LAN_CLIENTS_MAX && list->sent < list->count)
		message.client[message.count++] = list->client[list->sent++];
	block->size = (u32)lan_clients_encode(&message, block->data);
	block->tag = tickle->peer[__builtin_ctzll(list->owed)];
	cmcld_queue_send(tickle->outbox, block);
	if (list->sent < list->count)
		return;
	list->sent = 0;
	list->owed &= list->owed - 1;
}

/* ---- the thread: each step returns when it is due again ---- */

static u64 round_step(struct cmcld_tickle *tickle, u64 now_ns)
{
	bool any = false;

	if (now_ns < tickle->send_ns)
		return tickle->send_ns;
	for (u32 i = 0; i < tickle->count; i++) {
		any |= tickle->list[i]->here;
		if (!tickle->list[i]->owed)
			continue;
		message_send(tickle, tickle->list[i]);
		tickle->send_ns = now_ns + SEND_NS;
		return tickle->send_ns;
	}
	if (!any)
		return now_ns + KEEP_NS;
	if (now_ns < tickle->round_ns)
		return tickle->round_ns;
	round_start(tickle, now_ns);
	return now_ns;
}

static u64 wake_step(struct cmcld_tickle *tickle, u64 now_ns)
{
	u32 budget = WAKE_BUDGET;

	if (now_ns < tickle->wake_ns)
		return tickle->wake_ns;
	for (u32 i = 0; i < tickle->count; i++) {
		struct list *list = tickle->list[i];

		if (!list->wake.count)
			continue;
		budget -= cmcld_wake_step(&list->wake, &list->address, budget);
		tickle->wake_ns = base_clock_ns() + WAKE_NS;
	}
	return now_ns < tickle->wake_ns ? tickle->wake_ns : UINT64_MAX;
}

static void listener_ignore(void *arg, const struct tcp_socket *found)
{
}

static void *run(void *arg)
{
	struct cmcld_tickle *tickle = arg;
	struct pollfd fds[2] = {
		{ cmcld_queue_fd(tickle->plans), POLLIN, 0 },
		{ cmcld_queue_fd(tickle->inbox), POLLIN, 0 },
	};

	/* The kernel loads two modules at the first use, which should not be in a takeover. */
	tcp_sockets_visit(true, listener_ignore, NULL);
	for (;;) {
		u64 now_ns = base_clock_ns(), wake_ns, due_ns;

		lists_expire(tickle, now_ns);
		queues_read(tickle);
		if (cmcld_queue_marked(tickle->plans) == MARK_STOP)
			return NULL;
		wake_ns = wake_step(tickle, now_ns);
		due_ns = round_step(tickle, now_ns);
		due_ns = wake_ns < due_ns ? wake_ns : due_ns;
		if (due_ns > now_ns)
			poll(fds, 2, (int)((due_ns - now_ns) / BASE_NS_PER_MS) + 1);
	}
}

/* ---- for the other thread ---- */

bool cmcld_tickle_plan(struct cmcld_tickle *tickle, const struct cmcld_tickle_plan *plan)
{
	return cmcld_queue_post(tickle->plans, plan, sizeof(*plan));
}

void cmcld_tickle_message(struct cmcld_tickle *tickle, const void *data, size_t size)
{
	cmcld_queue_post(tickle->inbox, data, size < LAN_CLIENTS_BYTES ? size : LAN_CLIENTS_BYTES);
}

struct cmcld_queue *cmcld_tickle_outbox(const struct cmcld_tickle *tickle)
{
	return tickle->outbox;
}

static void tickle_free(struct cmcld_tickle *tickle)
{
	for (u32 i = 0; i < tickle->count; i++)
		list_free(tickle, tickle->list[i]);
	cmcld_queue_destroy(tickle->plans);
	cmcld_queue_destroy(tickle->inbox);
	cmcld_queue_destroy(tickle->outbox);
	free(tickle);
}

int cmcld_tickle_start(struct cmcld_tickle **out)
{
	struct cmcld_tickle *tickle = calloc(1, sizeof(*tickle));
	int err = -ENOMEM;

	if (!tickle)
		return err;
	tickle->plans = cmcld_queue_create(2, sizeof(struct cmcld_tickle_plan));
	tickle->inbox = cmcld_queue_create(32, LAN_CLIENTS_BYTES);
	tickle->outbox = cmcld_queue_create(2, LAN_CLIENTS_BYTES);
	if (tickle->plans && tickle->inbox && tickle->outbox)
		err = cmcld_realtime_thread(&tickle->thread, 0, "cmcld-tickle", run, tickle);
	if (err)
		tickle_free(tickle);
	else
		*out = tickle;
	return err;
}

void cmcld_tickle_stop(struct cmcld_tickle *tickle)
{
	cmcld_queue_mark(tickle->plans, MARK_STOP);
	pthread_join(tickle->thread, NULL);
	tickle_free(tickle);
}
