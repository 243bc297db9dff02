// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdlib.h>

#include "sim_world.h"

static struct place {
	struct attr *attr;
	u8 file[ATTR_FILE_MAX];
	const void *saving;
	size_t saving_size;
} place[SIM_NODES_MAX];

void sim_attr_reset(struct sim_world *world, u32 node)
{
	struct sim_replica *own = &world->replicas.node[node];

	*own = (struct sim_replica){ .rows = own->rows, .file_size = own->file_size };
}

/* The incarnation is drawn after the reset: the library starts with the first event. */
struct attr *sim_attr_of(struct sim_world *world, u32 node)
{
	struct sim_replica *own = &world->replicas.node[node];
	struct place *p = &place[node];

	if (own->begun)
		return p->attr;
	own->begun = true;
	p->attr = p->attr ?: malloc(attr_size());
	core_assert(p->attr);
	attr_init(p->attr, (u16)(node + 1), world->node[node].user.incarnation, SIM_CLUSTER);
	attr_configure(p->attr, world->mix.conf);
	if (own->file_size && !attr_recall(p->attr, p->file, own->file_size))
		check_fail(world, "a saved file can be read", "n%u", node + 1);
	return p->attr;
}

/* A write that has not ended when its cmcld does is lost. */
static void save_ends(struct sim_world *world, struct sim_event *event)
{
	struct place *p = &place[event->node];

	memcpy(p->file, p->saving, p->saving_size);
	world->replicas.node[event->node].file_size = p->saving_size;
	sim_trace(world, event->node, "saved", "%u attributes",
		  (u32)(p->saving_size / ATTR_RECORD_MAX - 1));
	sim_attr_give(world, event->node, &(struct attr_event){ .type = ATTR_SAVED, .ok = true });
}

static void save(struct sim_world *world, u32 node, const struct attr_action *action)
{
	const struct sim_node *n = &world->node[node];
	struct sim_event event = {
		.fn = save_ends, .node = node, .boot = n->boot, .life = n->user.life,
		.at_ns = world->now_ns + sim_rng_range(&world->rng_user, SIM_NS_PER_MS,
			world->nemesis.over ? world->params.interval_ns :
					      world->params.timeout_ns * 2),
	};

	place[node].saving = action->file;
	place[node].saving_size = action->size;
	sim_queue_put(&world->queue, &event);
}

static void propose(struct sim_world *world, u32 node, const struct attr_action *action)
{
	struct member_event event = { .type = MEMBER_EVENT_UPDATE };

	event.update.key = action->key;
	event.epoch = world->node[node].user.epoch;
	event.update.sequence = world->node[node].user.told;
	event.update.length = action->length;
	memcpy(event.update.value, action->data, action->length);
	sim_trace(world, node, "propose", "attribute %u", action->key - ATTR_KEY_FIRST);
	sim_user_event(world, node, &event, NULL);
}

static void send(struct sim_world *world, u32 node, const struct attr_action *action)
{
	struct sim_envelope *envelope = calloc(1, sizeof(*envelope));

	core_assert(envelope);
	envelope->kind = SIM_ENVELOPE_ATTRIBUTE;
	envelope->attribute.length = action->length;
	memcpy(envelope->attribute.data, action->data, action->length);
	sim_net_post(world, node, action->node - 1, envelope, sizeof(*envelope));
}

static void act(struct sim_world *world, u32 node, const struct attr_action *action)
{
	switch (action->type) {
	case ATTR_PROPOSE:
		propose(world, node, action);
		break;
	case ATTR_SEND:
		send(world, node, action);
		break;
	case ATTR_SAVE:
		save(world, node, action);
		break;
	case ATTR_CHANGED:
		sim_pkg_attributes(world, node, place[node].attr);
		break;
	case ATTR_PROGRESS:
		break;
	case ATTR_RESULT:
		sim_replica_written(world, node, action);
		break;
	}
}

void sim_attr_give(struct sim_world *world, u32 node, const struct attr_event *event)
{
	const struct sim_user *user = &world->node[node].user;
	struct attr_action action;
	u32 life = user->life;

	if (!world->params.replicas || !user->alive)
		return;
	attr_step(sim_attr_of(world, node), sim_node_clock(world, node), event);
	while (user->alive && user->life == life && attr_next(place[node].attr, &action))
		act(world, node, &action);
}

void sim_attr_committed(struct sim_world *world, u32 node, const struct member_record *record)
{
	if (record->key - ATTR_KEY_FIRST < ATTR_KEYS)
		sim_attr_give(world, node, &(struct attr_event){ .type = ATTR_COMMITTED,
			.key = record->key, .data = record->value, .length = record->length });
}

void sim_attr_loaded(struct sim_world *world, u32 node)
{
	const struct member_record *record;

	for (u32 i = 0; (record = member_record_at(world->node[node].user.member, i)); i++)
		sim_attr_committed(world, node, record);
}

void sim_attr_failed(struct sim_world *world, u32 node, u32 key)
{
	if (key - ATTR_KEY_FIRST < ATTR_KEYS)
		sim_attr_give(world, node, &(struct attr_event){ .type = ATTR_FAILED });
}

void sim_attr_tick(struct sim_world *world, u32 node)
{
	const struct sim_user *user = &world->node[node].user;
	u32 life = user->life;

	if (!world->params.replicas || !user->alive)
		return;
	if (attr_deadline_ns(sim_attr_of(world, node)) <= sim_node_clock(world, node))
		sim_attr_give(world, node, &(struct attr_event){
			.type = ATTR_TIMER, .ok = member_may_update(user->member) });
	if (user->alive && user->life == life && !user->left)
		sim_replica_tick(world, node);
}
