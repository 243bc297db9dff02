// SPDX-License-Identifier: GPL-2.0-or-later
#include <member/member_state.h>

#include "sim_world.h"

#define PERCENT 10000U

/* An agent gives up after so many timeouts of the membership, or up to twice as many. */
#define AGENT_TIMEOUTS	4
/* A soft device takes so many times as long as at its drill. */
#define SOFT_FACTOR	6

/* The arguments of a request's events. VALUE is the agent's deadline, and then its result. */
enum { TARGET, DURATION, KIND, VALUE };
/* KIND is an enum member_turn with this bit. */
#define TIE	4U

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
	power->behind = sim_rng_chance(&rng, 50 * PERCENT);
	power->shared = sim_rng_chance(&rng, 25 * PERCENT);
	power->soft = sim_rng_chance(&rng, 15 * PERCENT);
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
			"(ppm)%s%s%s\n", "power", power->fencing, power->percent_min,
			power->percent_max, power->fail_ppm, power->late_ppm,
			power->behind ? ", behind" : "", power->shared ? ", shared" : "",
			power->soft ? ", soft" : "");
}

bool sim_power_breaks_ties(const struct sim_params *params)
{
	return params->nodes == 2 && !params->arbiter;
}

static u64 longest_ns(const struct sim_params *params)
{
	return params->timeout_ns * params->power.percent_max / 100;
}

/* A device says at once that a dead node is off, so nobody waits for its turn. */
u64 sim_power_delay_ns(const struct sim_params *params)
{
	if (!params->power.exists && !sim_power_breaks_ties(params))
		return 0;
	return longest_ns(params) + params->margin_ns;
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

/* An administrator who sees a blocked tie looks at the silent machine. */
static void administrator_looks(struct sim_world *world, u32 node, u32 target)
{
	if (!world->node[target].powered &&
	    (world->nemesis.over ||
	     (!world->script && sim_rng_chance(&world->power.rng, 30 * PERCENT))))
		sim_power_vouch(world, node, target);
}

static void answers(struct sim_world *world, struct sim_event *event)
{
	struct member_event answer = {
		.type = MEMBER_EVENT_POWER, .power = { event->arg[TARGET] + 1, event->arg[VALUE] },
	};

	sim_trace(world, event->node, "device", "n%u: %d", answer.power.id, answer.power.result);
	if (answer.power.result == MEMBER_POWER_OFF)
		on_later(world, event->arg[TARGET]);
	sim_user_event(world, event->node, &answer, NULL);
	if (answer.power.result == MEMBER_POWER_FAILED && event->arg[KIND] & TIE)
		administrator_looks(world, event->node, event->arg[TARGET]);
}

static void answer_at(struct sim_world *world, struct sim_event *event, u64 at_ns,
		      enum member_power_result result)
{
	event->fn = answers;
	event->at_ns = at_ns;
	event->arg[VALUE] = result;
	sim_queue_put(&world->queue, event);
}

static bool looks_off(const struct sim_world *world, u32 target)
{
	return !world->node[target].powered ||
	       (world->node[target].frozen && world->params.power.lies);
}

static void strikes(struct sim_world *world, struct sim_event *event)
{
	u32 target = event->arg[TARGET];
	const struct sim_node *n = &world->node[target];
	bool late = event->arg[VALUE] != MEMBER_POWER_OFF;

	world->power.stopping &= ~(1u << target);
	if (looks_off(world, target) || (late && world->nemesis.over))
		return;
	check_somebody_left(world, target);
	if (world->check.healthy >> target & 1)
		check_fail(world, "no healthy node is killed", "n%u: switched off", target + 1);
	if (world->power.striking)
		world->power.striking(world, target);
	if (event->arg[KIND] & TIE && !late && n->kernel.armed) {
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

/* The agent sends "off". The death of its node no longer stops that. */
static void sends(struct sim_world *world, struct sim_event *event)
{
	struct sim_rng *rng = &world->power.rng;
	const struct sim_power_params *power = &world->params.power;
	bool fails = !world->nemesis.over && sim_rng_chance(rng, power->fail_ppm);
	bool soft = power->soft && !world->nemesis.over && !fails;
	u64 rest_ns = soft ? SOFT_FACTOR * longest_ns(&world->params) :
			     event->arg[DURATION] - event->arg[DURATION] / 4;
	struct sim_event strike;

	sim_trace(world, event->node, "sends-off", "n%u", (u32)event->arg[TARGET] + 1);
	world->power.login_ns = world->now_ns + event->arg[DURATION] / 4;
	answer_at(world, event, world->now_ns + rest_ns,
		  fails ? MEMBER_POWER_FAILED : MEMBER_POWER_OFF);
	strike = *event;
	strike.fn = strikes;
	strike.node = SIM_NOBODY;
	strike.at_ns--;
	if (fails)
		strike.at_ns += sim_rng_below(rng, 4 * world->params.timeout_ns);
	else if (soft)
		world->power.stopping |= 1u << event->arg[TARGET];
	else if (sim_rng_chance(rng, 50 * PERCENT))
		strike.at_ns -= sim_rng_below(rng, rest_ns);
	if (soft)
		world->power.stopped_ns = strike.at_ns;
	if (!fails || sim_rng_chance(rng, power->late_ppm))
		sim_queue_put(&world->queue, &strike);
}

/* As cmcld has it from the kernel's events. Without a quorum any incarnation counts. */
static bool is_heard(struct sim_world *world, const struct sim_event *event)
{
	struct member *member = world->node[event->node].user.member;

	return event->arg[KIND] & TIE && member_peer_find(member, event->arg[TARGET] + 1)->heard;
}

static bool is_reachable(const struct sim_world *world, u32 node)
{
	return !world->params.power.behind || world->nemesis.over ||
	       (!(world->nemesis.ports_down >> node & 1) && world->now_ns >= world->power.dark_ns);
}

/* The device has answered the request for the status, or has refused the login. */
static void status_known(struct sim_world *world, struct sim_event *event)
{
	const struct sim_power_params *power = &world->params.power;
	enum member_turn turn = event->arg[KIND] & ~TIE;
	bool fails = !world->nemesis.over &&
		     (sim_rng_chance(&world->power.rng, power->fail_ppm) ||
		      (power->shared && world->now_ns < world->power.login_ns));

	if (!fails && looks_off(world, event->arg[TARGET]))
		answer_at(world, event, world->now_ns, MEMBER_POWER_OFF);
	else if (fails || is_heard(world, event) || turn == MEMBER_TURN_NEVER)
		answer_at(world, event, world->now_ns, MEMBER_POWER_FAILED);
	else if (turn == MEMBER_TURN_LATER)
		answer_at(world, event, world->now_ns, MEMBER_POWER_ON);
	else
		sends(world, event);
}

/* The agent tries to reach its device until it is killed. */
static void connects(struct sim_world *world, struct sim_event *event)
{
	if (is_heard(world, event) || world->now_ns >= event->arg[VALUE]) {
		answer_at(world, event, world->now_ns, MEMBER_POWER_FAILED);
		return;
	}
	event->at_ns = world->now_ns + world->params.interval_ns;
	if (is_reachable(world, event->node)) {
		event->fn = status_known;
		event->at_ns = world->now_ns + event->arg[DURATION] / 4;
	}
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

void sim_power_request(struct sim_world *world, u32 node, const struct member_request *request)
{
	const struct sim_params *params = &world->params;
	const struct core_view *view = sim_user_view(world, node);
	const struct core_member *target = &request->peer;
	u64 percent = sim_rng_range(&world->power.rng, params->power.percent_min,
				    params->power.percent_max);
	u64 limit_ns = AGENT_TIMEOUTS * params->timeout_ns;
	struct sim_event event = {
		.fn = connects, .node = node, .at_ns = world->now_ns,
		.boot = world->node[node].boot, .life = world->node[node].user.life,
		.arg = {
			[TARGET] = target->id - 1, [DURATION] = params->timeout_ns / 100 * percent,
			[KIND] = request->turn | (request->tie ? TIE : 0),
			[VALUE] = world->now_ns +
				  sim_rng_range(&world->power.rng, limit_ns, 2 * limit_ns),
		},
	};

	sim_trace(world, node, "asks-device", "n%u%s, turn %d", target->id,
		  request->tie ? " in a tie" : "", request->turn);
	if (!view || (core_view_find(view, target->id) >= 0) != request->tie)
		check_fail(world, "only a member asks, and for a member only in a tie",
			   "n%u for n%u", node + 1, target->id);
	if (!params->power.exists) {
		answer_at(world, &event, world->now_ns, MEMBER_POWER_FAILED);
	} else if (!request->tie && !request->formed && has_nothing(world, target)) {
		answer_at(world, &event, world->now_ns, MEMBER_POWER_NEEDLESS);
	} else {
		world->power.requests++;
		world->power.ties += request->tie;
		sim_queue_put(&world->queue, &event);
	}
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
	if (view->count != 2 || params->arbiter)
		check_fail(world, "power breaks only the tie of two without an arbiter", "%s",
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
