// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_clients.h"

#include <stdlib.h>
#include <sys/epoll.h>

#include <conf/conf_item.h>
#include <conf/conf_subnet.h>

#include "cmcld_log.h"
#include "cmcld_nodes.h"
#include "cmcld_runs.h"
#include "cmcld_tickle.h"

static_assert(CONF_NODES_MAX <= 64, "a set of nodes is a u64");

/* @changed: the thread does not have @plan yet. @run: room for a run whose package was changed. */
struct cmcld_clients {
	struct cmcld_tickle *thread;
	bool changed, warned;
	struct cmcld_tickle_plan plan;
	struct conf_unpacked run;
};

static void address_add(struct cmcld_clients *clients, const struct conf_address *address,
			u64 nodes)
{
	struct cmcld_tickle_address *entry;

	if (clients->plan.count == CMCLD_TICKLE_ADDRESSES_MAX) {
		if (!clients->warned)
			cmcld_log(LOG_WARNING, "ip_tickle covers only %d addresses of this node",
				  CMCLD_TICKLE_ADDRESSES_MAX);
		clients->warned = true;
		return;
	}
	entry = &clients->plan.entry[clients->plan.count++];
	if (entry->nodes != nodes || memcmp(&entry->address, address, sizeof(*address)))
		clients->changed = true;
	*entry = (struct cmcld_tickle_address){ *address, nodes };
}

/* @bit: by node id; 0 for a node that gets no lists. */
static void package_add(struct cmcld *cmcld, u16 index, const u64 *bit)
{
	const struct conf_package *package = &cmcld->conf->package[index];
	const struct conf_item *tickle = conf_item_next(cmcld->conf, package, NULL, "ip_tickle");
	const char *self = cmcld_node_name(cmcld, cmcld->self);
	struct conf_outline run;
	u64 nodes = 0;

	if (!tickle || !tickle->value)
		return;
	for (u16 i = 0; i < package->node_count; i++)
		nodes |= bit[package->node[i].id];
	run = cmcld_runs_outline(cmcld, index);
	if (run.size)
		package = conf_outline_unpack(run, &cmcld->clients->run);
	for (u8 i = 0; i < package->address_count; i++)
		if (conf_subnet_applies(cmcld->conf, package, &package->address[i].subnet, self))
			address_add(cmcld->clients, &package->address[i].address, nodes);
}

void cmcld_clients_look(struct cmcld *cmcld, const struct cmcld_snapshot *snapshot)
{
	struct cmcld_clients *clients = cmcld->clients;
	u64 bit[CORE_NODE_ID_MAX + 1] = { 0 };
	u32 before;

	if (!clients)
		return;
	/* Messages for a node without a session would pile up. */
	for (u16 i = 0; i < snapshot->view.count; i++) {
		u16 id = snapshot->view.member[i].id;

		if (id != cmcld->self && cmcld_nodes_has_session(cmcld, id))
			bit[id] = 1ULL << i;
		if (clients->plan.peer[i] != id)
			cmcld_clients_greet(cmcld);
		clients->plan.peer[i] = id;
	}
	before = clients->plan.count;
	clients->plan.count = 0;
	for (u16 i = 0; i < cmcld->conf->package_count; i++)
		if (snapshot->package[i].node == cmcld->self &&
		    snapshot->package[i].state == PKG_RUNNING)
			package_add(cmcld, i, bit);
	if (clients->changed || clients->plan.count != before)
		clients->changed = !cmcld_tickle_plan(clients->thread, &clients->plan);
}

void cmcld_clients_greet(struct cmcld *cmcld)
{
	if (!cmcld->clients)
		return;
	cmcld->clients->plan.sessions++;
	cmcld->clients->changed = true;
}

void cmcld_clients_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	if (cmcld->clients)
		cmcld_tickle_message(cmcld->clients->thread, data, size);
}

static void on_outbox(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	struct cmcld_queue *outbox = cmcld_tickle_outbox(cmcld->clients->thread);
	struct cmcld_block *block;

	cmcld_queue_clear(outbox);
	while ((block = cmcld_queue_receive(outbox))) {
		cmcld_session_send(cmcld->session, (u16)block->tag, NET_SESSION_CLIENTS,
				   block->data, block->size);
		cmcld_queue_return(outbox, block);
	}
}

int cmcld_clients_create(struct cmcld *cmcld)
{
	struct cmcld_clients *clients = calloc(1, sizeof(*clients));

	if (!clients)
		return -ENOMEM;
	cmcld->clients = clients;
	return cmcld_tickle_start(&clients->thread) ?:
	       cmcld_loop_watch(cmcld->loop, cmcld_queue_fd(cmcld_tickle_outbox(clients->thread)),
				EPOLLIN, on_outbox, cmcld);
}

void cmcld_clients_destroy(struct cmcld *cmcld)
{
	if (cmcld->clients && cmcld->clients->thread)
		cmcld_tickle_stop(cmcld->clients->thread);
	free(cmcld->clients);
	cmcld->clients = NULL;
}
