// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_mtu.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <conf/conf_address.h>
#include <ip/path_mtu.h>

#include "cmcld_aside.h"
#include "cmcld_log.h"

/* One node is tried after each pause, so a large cluster costs a node no more than a small one. */
#define PAUSE_NS	(3 * BASE_NS_PER_S)
#define TEXT_MAX	128

/* @id: 0 if the node is not tried.  @address: one for each subnet; family 0: none. */
struct target {
	u16 id;
	char name[CONF_NAME_MAX + 1];
	struct conf_address address[CONF_SUBNETS_MAX];
	char lost[TEXT_MAX];
};

/* All of it is used with the lock.  @target has the order of conf_cluster.node. */
struct cmcld_mtu {
	struct cmcld_aside aside;
	u16 turn;
	struct target target[CONF_NODES_MAX];
};

static void target_try(struct target *target)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	target->lost[0] = '\0';
	for (u8 s = 0; s < CONF_SUBNETS_MAX && !*target->lost; s++) {
		int size = target->address[s].family ? path_mtu_lost(&target->address[s]) : 0;

		if (!size)
			continue;
		conf_address_print(&target->address[s], text);
		base_str_print(target->lost, TEXT_MAX, "%.*s answers small packets, but none of %d "
			       "bytes", (int)strcspn(text, "/"), text, size);
	}
}

static u64 try_next(struct cmcld_aside *aside)
{
	struct cmcld_mtu *mtu = (struct cmcld_mtu *)aside;
	struct target *target, copy;
	u16 left = CONF_NODES_MAX;

	pthread_mutex_lock(&aside->lock);
	do {
		mtu->turn = (u16)((mtu->turn + 1) % CONF_NODES_MAX);
		target = &mtu->target[mtu->turn];
	} while (!target->id && --left);
	copy = *target;
	pthread_mutex_unlock(&aside->lock);
	target_try(&copy);
	pthread_mutex_lock(&aside->lock);
	/* After the end there is no log. */
	if (target->id == copy.id && !aside->ended) {
		if (*copy.lost && !*target->lost)
			cmcld_log(LOG_WARNING, "Large packets to or from node %s are lost: %s. "
				  "Check the MTU of the interfaces and switch ports.", copy.name,
				  copy.lost);
		memcpy(target->lost, copy.lost, TEXT_MAX);
	}
	pthread_mutex_unlock(&aside->lock);
	return PAUSE_NS;
}

static bool has_subnet(const struct conf_node *node, u8 subnet)
{
	for (u8 i = 0; i < node->interface_count; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++)
			if (node->interface[i].address[k].subnet == subnet)
				return true;
	return false;
}

/* Beyond the subnets of @self, only heartbeat addresses are known to be reachable. */
static void target_fill(struct target *target, const struct conf_node *node,
			const struct conf_node *self)
{
	if (!node || node->id != target->id)
		memset(target, 0, sizeof(*target));
	if (!node)
		return;
	target->id = node->id;
	memcpy(target->name, node->name, sizeof(target->name));
	memset(target->address, 0, sizeof(target->address));
	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *link = &node->interface[i];

		for (u8 k = 0; k < link->address_count; k++)
			if (link->address[k].heartbeat || has_subnet(self, link->address[k].subnet))
				target->address[link->address[k].subnet] = link->address[k].address;
	}
}

void cmcld_mtu_look(struct cmcld_mtu *mtu, const struct cmcld_snapshot *snapshot)
{
	pthread_mutex_lock(&mtu->aside.lock);
	for (u16 i = 0; snapshot && i < CONF_NODES_MAX; i++) {
		const struct conf_node *node = &snapshot->conf->cluster.node[i];
		bool tried = snapshot->node[i].connected && node->id != snapshot->self;

		target_fill(&mtu->target[i], tried ? node : NULL,
			    conf_node_by_id(snapshot->conf, snapshot->self));
	}
	pthread_mutex_unlock(&mtu->aside.lock);
}

void cmcld_mtu_report(struct cmcld_mtu *mtu, json_t *status)
{
	json_t *node;
	size_t i;

	pthread_mutex_lock(&mtu->aside.lock);
	json_array_foreach(json_object_get(status, "nodes"), i, node)
		if (*mtu->target[i].lost && base_json_is(node, "name", mtu->target[i].name))
			json_object_set_new(node, "large_packets_lost",
					    utf8_string(mtu->target[i].lost));
	pthread_mutex_unlock(&mtu->aside.lock);
}

static void release(struct cmcld_aside *aside)
{
	free(aside);
}

struct cmcld_mtu *cmcld_mtu_create(void)
{
	struct cmcld_mtu *mtu = calloc(1, sizeof(*mtu));

	if (!mtu)
		return NULL;
	mtu->aside.work = try_next;
	mtu->aside.release = release;
	if (!cmcld_aside_start(&mtu->aside, "cmcld-mtu"))
		return mtu;
	free(mtu);
	return NULL;
}

void cmcld_mtu_destroy(struct cmcld_mtu *mtu)
{
	cmcld_aside_end(mtu ? &mtu->aside : NULL);
}
