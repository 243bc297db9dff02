// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_hold.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim_world.h"

#define PERCENT		10000U
/* A request that takes so much more than the takeover wait is stuck; some messages are lost. */
#define PATIENCE_NS	(2000 * SIM_NS_PER_MS)

enum stage {
	IDLE,
	ASKED,
	HELD,
	RELEASING,
};

/* Somebody who wants a thing on a node, in one life of its cmcld. */
struct user {
	enum stage stage;
	u64 since_ns;
	u64 ask;
};

/* One for each place of a node; begun anew with each life of its cmcld. */
static struct place {
	struct hold *hold;
	bool fresh;
	u64 asks;
	struct user user[SIM_THINGS_MAX];
} place[SIM_NODES_MAX];

static u64 takeover_ns(const struct sim_world *world)
{
	return world->params.timeout_ns * CORE_DRIFT_NUMERATOR / CORE_DRIFT_DENOMINATOR +
	       world->params.margin_ns;
}

void sim_hold_reset(struct sim_world *world, u32 node)
{
	place[node].fresh = true;
}

/* The incarnation is drawn after the reset: the library starts with the first event. */
static struct hold *hold_of(struct sim_world *world, u32 node)
{
	struct place *p = &place[node];

	if (!p->hold)
		p->hold = aligned_alloc(64, (hold_size() + 63) / 64 * 64);
	core_assert(p->hold);
	if (p->fresh) {
		hold_init(p->hold, (u16)(node + 1), world->node[node].user.incarnation,
			  takeover_ns(world));
		memset(p->user, 0, sizeof(p->user));
		p->asks = 0;
		p->fresh = false;
	}
	return p->hold;
}

/* ---- actions ---- */

static void propose(struct sim_world *world, u32 node, const struct hold_action *action)
{
	struct member_event event = { .type = MEMBER_EVENT_UPDATE };

	event.update.key = action->key;
	event.epoch = world->node[node].user.epoch;
	event.update.sequence = world->node[node].user.told;
	event.update.length = action->length;
	memcpy(event.update.value, action->data, action->length);
	sim_trace(world, node, "propose", "hold %u length %u", action->key - HOLD_KEY_FIRST,
		  action->length);
	sim_user_event(world, node, &event, NULL);
}

static void send(struct sim_world *world, u32 node, const struct hold_action *action)
{
	struct sim_envelope *envelope = calloc(1, sizeof(*envelope));

	core_assert(envelope);
	core_assert(action->node != node + 1);
	envelope->kind = SIM_ENVELOPE_HOLD;
	envelope->hold.length = action->length;
	memcpy(envelope->hold.data, action->data, action->length);
	sim_net_post(world, node, action->node - 1, envelope, sizeof(*envelope));
}

static void result(struct sim_world *world, u32 node, const struct hold_action *action)
{
	u32 thing = (u32)(action->thing.id[0] - 'a');
	struct user *user = &place[node].user[thing];

	core_assert(thing < SIM_THINGS_MAX);
	sim_trace(world, node, "answer", "thing %u: %u, n%u, former n%u", thing, action->result,
		  action->node, action->former);
	if (user->ask != action->id)
		return;
	user->stage = IDLE;
	if (action->result != HOLD_DONE || user->ask % 2)
		return;
	user->stage = HELD;
	check_granted(world, node, thing);
}

static void act(struct sim_world *world, u32 node, const struct hold_action *action)
{
	switch (action->type) {
	case HOLD_PROPOSE:
		propose(world, node, action);
		break;
	case HOLD_SEND:
		send(world, node, action);
		break;
	case HOLD_CHANGED:
		sim_trace(world, node, "hold", "thing %s %s n%u", action->thing.id,
			  action->free ? "free" : hold_state_name(action->state), action->node);
		break;
	case HOLD_PROGRESS:
		sim_trace(world, node, "waits", "%u for n%u", action->wait, action->node);
		break;
	case HOLD_RESULT:
		result(world, node, action);
		break;
	}
}

/* What an action brings at once may come back here; the library allows it. */
static void give(struct sim_world *world, u32 node, const struct hold_event *event)
{
	struct sim_user *user = &world->node[node].user;
	struct hold_action action;
	u32 life = user->life;

	if (!world->params.holds || !user->alive)
		return;
	hold_step(hold_of(world, node), sim_node_clock(world, node), event);
	while (user->alive && user->life == life && hold_next(place[node].hold, &action))
		act(world, node, &action);
}

/* ---- events ---- */

void sim_hold_committed(struct sim_world *world, u32 node, const struct member_record *record)
{
	struct hold_event event = { .type = HOLD_COMMITTED };

	event.committed.key = record->key;
	event.committed.data = record->value;
	event.committed.length = record->length;
	if (hold_owns_key(record->key))
		give(world, node, &event);
}

void sim_hold_loaded(struct sim_world *world, u32 node)
{
	const struct member_record *record;
	unsigned int i;

	for (i = 0; (record = member_record_at(world->node[node].user.member, i)); i++)
		sim_hold_committed(world, node, record);
}

void sim_hold_view(struct sim_world *world, u32 node, const struct core_view *view)
{
	struct hold_event event = { .type = HOLD_VIEW, .view = view };
	struct member_wait wait[MEMBER_WAITS_MAX];

	event.missed = member_fence_missed(world->node[node].user.member);
	event.no_waits = !member_waits(world->node[node].user.member,
				       sim_node_clock(world, node), wait, MEMBER_WAITS_MAX);
	give(world, node, &event);
}

void sim_hold_await_fencing(struct sim_world *world, u32 node, const struct member_wait *wait)
{
	hold_await_fencing(hold_of(world, node), wait->id, wait->incarnation);
}

void sim_hold_safe(struct sim_world *world, u32 node, const struct core_member *member)
{
	struct hold_event event = { .type = HOLD_SAFE };

	event.missed = member_fence_missed(world->node[node].user.member);
	event.safe.node = member->id;
	event.safe.incarnation = member->incarnation;
	give(world, node, &event);
}

void sim_hold_message(struct sim_world *world, u32 from, u32 node,
		      const struct sim_hold_message *message)
{
	struct hold_event event = { .type = HOLD_MESSAGE };

	event.message.from = (u16)(from + 1);
	event.message.data = message->data;
	event.message.length = message->length;
	give(world, node, &event);
}

void sim_hold_failed(struct sim_world *world, u32 node, u32 key)
{
	struct hold_event event = { .type = HOLD_FAILED };

	event.failed.key = key;
	give(world, node, &event);
}

/* ---- who asks ---- */

/* Requests for a hold have even numbers, releases odd ones. */
static void ask(struct sim_world *world, u32 node, u32 thing, bool release)
{
	struct place *p = &place[node];
	struct user *user = &p->user[thing];
	const struct hold_thing what = { .kind = HOLD_VG, .id = { (char)('a' + thing) } };
	struct hold_event event = { .type = HOLD_ASK };

	if (!hold_room(hold_of(world, node)))
		return;
	user->ask = ++p->asks * 2 + release;
	user->stage = release ? RELEASING : ASKED;
	user->since_ns = world->now_ns;
	event.ask.id = user->ask;
	event.ask.release = release;
	event.ask.thing = &what;
	sim_trace(world, node, release ? "release" : "ask", "thing %u", thing);
	if (release)
		check_released(world, node, thing);
	give(world, node, &event);
}

/* Who asked is gone, perhaps when it is granted already. */
static void cancel(struct sim_world *world, u32 node, u32 thing)
{
	struct user *user = &place[node].user[thing];
	struct hold_event event = { .type = HOLD_CANCEL };

	sim_trace(world, node, "cancel", "thing %u", thing);
	event.ask.id = user->ask;
	user->stage = IDLE;
	user->ask = 0;
	give(world, node, &event);
}

static void user_tick(struct sim_world *world, u32 node, u32 thing)
{
	struct sim_rng *rng = &world->rng_user;

	switch (place[node].user[thing].stage) {
	case IDLE:
		if (sim_rng_chance(rng, 10 * PERCENT))
			ask(world, node, thing, false);
		break;
	case ASKED:
		if (sim_rng_chance(rng, PERCENT))
			cancel(world, node, thing);
		break;
	case HELD:
		if (sim_rng_chance(rng, 10 * PERCENT))
			ask(world, node, thing, true);
		break;
	case RELEASING:
		break;
	}
}

void sim_hold_tick(struct sim_world *world, u32 node)
{
	struct sim_user *user = &world->node[node].user;
	struct hold_event timer = { .type = HOLD_TIMER };
	u32 life = user->life;

	if (!world->params.holds)
		return;
	timer.may_update = member_may_update(user->member);
	hold_solo_allow(hold_of(world, node), member_power_blocked(user->member));
	if (hold_deadline_ns(hold_of(world, node)) <= sim_node_clock(world, node))
		give(world, node, &timer);
	for (u32 thing = 0; thing < SIM_THINGS_MAX; thing++)
		if (user->alive && user->life == life && !user->left &&
		    sim_user_view(world, node))
			user_tick(world, node, thing);
}

const char *sim_hold_trouble(struct sim_world *world, u32 node, char *text, size_t size)
{
	u64 patience_ns = takeover_ns(world) + PATIENCE_NS;
	struct hold_status status;

	if (!world->params.holds)
		return NULL;
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		if (!hold_status_get(hold_of(world, node), n, &status) ||
		    status.state != HOLD_WAITING)
			continue;
		snprintf(text, size, "n%u: thing %s is still that of n%u", node + 1,
			 status.thing.id, status.node);
		return text;
	}
	for (u32 thing = 0; thing < SIM_THINGS_MAX; thing++) {
		const struct user *user = &place[node].user[thing];

		if ((user->stage != ASKED && user->stage != RELEASING) ||
		    world->now_ns - user->since_ns < patience_ns)
			continue;
		snprintf(text, size, "n%u: a request for thing %u has no end", node + 1, thing);
		return text;
	}
	return NULL;
}
