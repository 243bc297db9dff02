// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_world.h"

#define PERCENT 10000U

/* The arguments of a request's events. */
enum { TARGET, DURATION, TIE, RESULT };

void sim_power_draw(struct sim_params *params)
{
	struct sim_power_params *power = &params->power;
	struct sim_rng rng;

	sim_rng_init(&rng, params->seed, 20);
	if (params->nodes < 2 || !sim_rng_chance(&rng, 20 * PERCENT))
		return;
	power->exists = true;
	power->fencing = sim_rng_below(&rng, MEMBER_FENCING_REQUIRED + 1);
	power->percent_max = sim_rng_log(&rng, 10, 400);
	power->percent_min = sim_rng_range(&rng, 1, power->percent_max);
	if (sim_rng_chance(&rng, 50 * PERCENT))
		power->fail_ppm = sim_rng_range(&rng, 5 * PERCENT, 100 * PERCENT);
	if (sim_rng_chance(&rng, 50 * PERCENT))
		power->late_ppm = 40 * PERCENT;
	if (params->nodes == 2 && sim_rng_chance(&rng, 80 * PERCENT)) {
		params->arbiter = false;
		params->lun = false;
		params->lun_copy_ns = 0;
	}
}

void sim_power_print(const struct sim_power_params *power, FILE *out)
{
	if (power->exists)
		fprintf(out, "  %-14s policy %d, %u to %u %% of the timeout, fail %u late %u "
			"(ppm)\n", "power", power->fencing, power->percent_min,
			power->percent_max, power->fail_ppm, power->late_ppm);
}

bool sim_power_breaks_ties(const struct sim_params *params)
{
	return params->power.exists && params->nodes == 2;
}

static u64 longest_ns(const struct sim_params *params)
{
	return params->timeout_ns * params->power.percent_max / 100;
}

/* A stranded node with fewer packages yields three times. */
u64 sim_power_delay_ns(const struct sim_params *params)
{
	u64 yield_ns = 3 * (longest_ns(params) + CORE_NS_PER_MS) / 2 + 2 * params->interval_ns;

	if (!params->power.exists)
		return 0;
	return longest_ns(params) + params->margin_ns + (params->nodes == 2 ? 3 * yield_ns : 0);
}

/* ---- the regular check ---- */

static void devices_check(struct sim_world *world, struct sim_event *event)
{
	struct member_event news = {
		.type = MEMBER_EVENT_DEVICE,
		.device = { .exists = true, .stop_ns = event->arg[0] },
	};

	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		news.device.id = peer + 1;
		sim_user_event(world, event->node, &news, NULL);
	}
	event->arg[0] = longest_ns(&world->params);
	event->at_ns = world->now_ns + sim_rng_below(&world->power.rng, world->params.timeout_ns);
	sim_queue_put(&world->queue, event);
}

void sim_power_start(struct sim_world *world, u32 node)
{
	struct sim_event event = {
		.fn = devices_check, .node = node, .at_ns = world->now_ns,
		.boot = world->node[node].boot, .life = world->node[node].user.life,
	};

	if (world->params.power.exists)
		sim_queue_put(&world->queue, &event);
}

/* ---- a request ---- */

static void switches_on(struct sim_world *world, struct sim_event *event)
{
	u32 target = event->arg[TARGET];

	if (!world->node[target].powered && !(world->check.lost >> target & 1))
		sim_node_power_on(world, target);
}

static void on_later(struct sim_world *world, u32 target)
{
	struct sim_event event = {
		.fn = switches_on, .node = SIM_NOBODY, .arg = { [TARGET] = target },
		.at_ns = world->now_ns + sim_rng_below(&world->power.rng, world->params.boot_ns),
	};

	sim_queue_put(&world->queue, &event);
}

static void answers(struct sim_world *world, struct sim_event *event)
{
	struct member_event answer = {
		.type = MEMBER_EVENT_POWER, .power = { event->arg[TARGET] + 1, event->arg[RESULT] },
	};

	sim_trace(world, event->node, "device", "n%u: %d", answer.power.id, answer.power.result);
	if (answer.power.result == MEMBER_POWER_OFF)
		on_later(world, event->arg[TARGET]);
	sim_user_event(world, event->node, &answer, NULL);
}

static void strikes(struct sim_world *world, struct sim_event *event)
{
	u32 target = event->arg[TARGET];
	const struct sim_node *n = &world->node[target];
	bool late = event->arg[RESULT] != MEMBER_POWER_OFF;

	if (!n->powered || (n->frozen && world->params.power.lies) || (late && world->nemesis.over))
		return;
	if (world->check.healthy >> target & 1)
		check_fail(world, "no healthy node is killed", "n%u: switched off", target + 1);
	if (world->power.striking)
		world->power.striking(world, target);
	if (event->arg[TIE] && !late && n->kernel.armed) {
		world->power.tie_loser[target] = n->user.incarnation;
		world->power.lost_ns[target] = world->now_ns;
	}
	sim_trace(world, target, "switched-off", "%s", late ? "late" : " ");
	world->power.struck |= 1u << target;
	sim_node_power_off(world, target);
	/* Two nodes that have switched each other off need a person. */
	if (world->nemesis.over)
		on_later(world, target);
}

/* The agent has logged in, and sends its command. The death of its node no longer stops that. */
static void sends(struct sim_world *world, struct sim_event *event)
{
	struct sim_rng *rng = &world->power.rng;
	const struct sim_power_params *power = &world->params.power;
	bool fails = !world->nemesis.over && sim_rng_chance(rng, power->fail_ppm);
	u64 rest_ns = event->arg[DURATION] - event->arg[DURATION] / 4;
	struct sim_event strike;

	event->arg[RESULT] = fails ? MEMBER_POWER_FAILED : MEMBER_POWER_OFF;
	event->fn = answers;
	event->at_ns = world->now_ns + rest_ns;
	strike = *event;
	strike.fn = strikes;
	strike.node = SIM_NOBODY;
	if (fails)
		strike.at_ns += sim_rng_below(rng, 4 * world->params.timeout_ns);
	else if (sim_rng_chance(rng, 50 * PERCENT))
		strike.at_ns -= sim_rng_below(rng, rest_ns);
	if (!fails || sim_rng_chance(rng, power->late_ppm))
		sim_queue_put(&world->queue, &strike);
	sim_queue_put(&world->queue, event);
}

static bool has_nothing(const struct sim_world *world, const struct core_member *member)
{
	u32 node = member->id - 1;

	for (u32 thing = 0; thing < SIM_THINGS_MAX; thing++)
		if (world->check.holds[node][thing])
			return false;
	return !sim_power_has_ended(world, member) && !check_packages_of(world, node);
}

void sim_power_request(struct sim_world *world, u32 node, const struct core_member *target,
		       bool tie)
{
	const struct sim_power_params *power = &world->params.power;
	const struct core_view *view = sim_user_view(world, node);
	u64 duration_ns = world->params.timeout_ns / 100 *
			  sim_rng_range(&world->power.rng, power->percent_min, power->percent_max);
	struct sim_event event = {
		.fn = sends, .node = node, .at_ns = world->now_ns + duration_ns / 4,
		.boot = world->node[node].boot, .life = world->node[node].user.life,
		.arg = { target->id - 1, duration_ns, tie, MEMBER_POWER_NEEDLESS },
	};

	sim_trace(world, node, "asks-off", "n%u%s", target->id, tie ? " in a tie" : "");
	if (!view || (core_view_find(view, target->id) >= 0) != tie)
		check_fail(world, "only a member asks, and for a member only in a tie",
			   "n%u for n%u", node + 1, target->id);
	if (!tie && has_nothing(world, target)) {
		event.fn = answers;
		event.at_ns = world->now_ns;
	} else {
		world->power.requests++;
		world->power.ties += tie;
	}
	sim_queue_put(&world->queue, &event);
}

void sim_power_vouch(struct sim_world *world, u32 node, u32 target)
{
	struct member_event word = {
		.type = MEMBER_EVENT_POWER, .power = { target + 1, MEMBER_POWER_VOUCHED },
	};

	sim_trace(world, node, "word", "n%u is off", target + 1);
	sim_user_event(world, node, &word, NULL);
}

/* ---- properties ---- */

bool sim_power_has_ended(const struct sim_world *world, const struct core_member *member)
{
	const struct sim_node *n = &world->node[member->id - 1];

	if (n->frozen && world->params.power.lies)
		return true;
	return !n->powered || n->user.incarnation != member->incarnation ||
	       (!n->user.alive && !n->kernel.armed);
}

void sim_power_check_view(struct sim_world *world, const struct core_view *view)
{
	const struct sim_params *params = &world->params;

	if (view->arbiter != CORE_ARBITER_POWER)
		return;
	if (view->count != 2 || params->arbiter || !params->power.exists)
		check_fail(world, "power breaks only the tie of two that know it", "%s",
			   sim_view_text(view));
}

/* The loser of a tie had a lease until it lost its power. The clocks may differ a little. */
void sim_power_check_safe(struct sim_world *world, const struct core_member *member)
{
	u32 node = member->id - 1;

	if (world->power.tie_loser[node] == member->incarnation &&
	    world->now_ns - world->power.lost_ns[node] < world->params.margin_ns * 99 / 100)
		check_fail(world, "the margin counts from the power-off", "n%u", member->id);
}
