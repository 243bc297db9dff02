// SPDX-License-Identifier: GPL-2.0-or-later
#include "scenario.h"

#include <stdlib.h>

static const struct scenario *const tables[] = {
	scenario_votes,
	scenario_leases,
	scenario_disks,
	scenario_gasps,
	scenario_changes,
	scenario_edits,
	scenario_halts,
	scenario_away,
	scenario_override,
	scenario_return,
	scenario_sessions,
	scenario_retire,
	scenario_beats,
	scenario_clones,
	scenario_ties,
	scenario_blackouts,
	scenario_isolation,
	scenario_purge,
	scenario_pauses,
	scenario_guests,
	scenario_power,
	scenario_fence,
	scenario_rival,
	scenario_tiers,
};

static struct story the_story;

const struct scenario *scenario_at(u32 index)
{
	const struct scenario *scenario;
	u32 table;

	for (table = 0; table < sizeof(tables) / sizeof(tables[0]); table++)
		for (scenario = tables[table]; scenario->name; scenario++)
			if (!index--)
				return scenario;
	return NULL;
}

/* One package leaves a node idle. With more nodes, some seeds have the real packages and holds. */
static void power_params(const struct scenario *scenario, struct sim_params *params)
{
	params->power = (struct sim_power_params){
		.exists = true, .percent_min = 20, .percent_max = 100,
		.fencing = scenario->arbiter & SCENARIO_REQUIRED ? MEMBER_FENCING_REQUIRED :
								   MEMBER_FENCING_TRIED,
	};
	params->packages = 1;
	params->real_packages = params->nodes > 2 && params->seed % 3 == 1;
	params->holds = params->real_packages;
}

void scenario_params(const struct scenario *scenario, struct sim_params *params, u64 seed)
{
	u32 nodes = scenario->nodes ? scenario->nodes : 1 + seed % SIM_NODES_MAX;
	struct sim_rng rng;
	u32 end;

	sim_params_plain(params, seed, nodes, scenario->arbiter & SCENARIO_ARBITER);
	params->smart_quorum = scenario->arbiter & SCENARIO_SMART;
	params->guests = scenario->arbiter & SCENARIO_GUESTS;
	params->lun = scenario->arbiter & SCENARIO_LUN;
	if (scenario->arbiter & SCENARIO_ISOLATION)
		params->isolation_ns = SIM_ISOLATION_TIMEOUTS * params->timeout_ns;
	params->packages = SIM_PACKAGES;
	params->interval_ns = params->timeout_ns /
			      (scenario->intervals ? scenario->intervals : 20);
	params->safety_ns = 8 * params->timeout_ns;
	params->quality.delay_max_ns = params->interval_ns / 20;
	params->quality.session_max_ns = params->interval_ns / 10;
	params->disk_max_ns = params->interval_ns / 4;
	params->faults_end_ns = 40 * params->timeout_ns;
	if (params->isolation_ns)
		params->faults_end_ns += 5 * params->timeout_ns;
	params->placement = params->undisturbed = scenario->arbiter & SCENARIO_TIERS;
	if (params->undisturbed)
		params->faults_end_ns *= 2;
	params->reboot = false;
	sim_rng_init(&rng, seed, 7);
	for (end = 0; end < SIM_ENDS_MAX; end++)
		params->drift_ppm[end] = (s32)sim_rng_below(&rng, 2001) - 1000;
	params->purge = scenario->arbiter & SCENARIO_PURGE && sim_rng_below(&rng, 4);
	if (scenario->arbiter & SCENARIO_LONG)
		sim_params_stretch(params, 10);
	if (scenario->arbiter & SCENARIO_POWER)
		power_params(scenario, params);
}

struct story *story(struct sim_world *world)
{
	return world->script;
}

static void story_event(struct sim_world *world, struct sim_event *event)
{
	if (!world->nemesis.over)
		story(world)->scenario->then(world, event->arg[0]);
}

void story_later(struct sim_world *world, u64 delay_ns, u32 stage)
{
	struct sim_event event = {
		.fn = story_event, .node = SIM_NOBODY, .at_ns = world->now_ns + delay_ns,
		.arg = { stage },
	};

	sim_queue_put(&world->queue, &event);
}

static void watch(struct sim_world *world, struct sim_event *event)
{
	if (world->nemesis.over)
		memset(world->net.blocked, 0, sizeof(world->net.blocked));
	for (u32 node = 0; node < world->params.nodes; node++)
		story(world)->tell(world, node);
	event->at_ns = world->now_ns + event->arg[0];
	if (!world->nemesis.over)
		sim_queue_put(&world->queue, event);
}

void story_watch(struct sim_world *world, u64 period_ns, void (*tell)(struct sim_world *, u32))
{
	struct sim_event event = {
		.fn = watch, .node = SIM_NOBODY, .at_ns = world->now_ns, .arg = { period_ns },
	};

	story(world)->tell = tell;
	sim_queue_put(&world->queue, &event);
}

void story_deaf(struct sim_world *world, u32 from, u32 to, bool deaf)
{
	u32 path;

	for (path = 0; path < SIM_PATHS_MAX; path++)
		world->net.loss_ppm[from][to][path] = deaf ? SIM_PPM : 0;
	sim_trace(world, from, "story", "n%u %s it", to + 1, deaf ? "no longer hears" : "hears");
}

void story_cut(struct sim_world *world, u32 a, u32 b, bool cut)
{
	sim_net_cut(&world->net, a, b, cut);
	sim_net_cut(&world->net, b, a, cut);
	sim_trace(world, a, "story", "%s %s", cut ? "cut from" : "joined to",
		  b == SIM_ARBITER ? "q" : (const char *[]){ "n1", "n2", "n3", "n4", "n5", "n6",
							     "n7" }[b]);
}

void story_one_way(struct sim_world *world, u32 a, u32 b)
{
	u32 from = world->params.seed & 1 ? a : b, to = from == a ? b : a;

	story_deaf(world, from, to, true);
	if (world->params.seed & 2)
		sim_net_cut(&world->net, from, to, true);
}

static void held_goes(struct sim_world *world, struct sim_event *event)
{
	struct sim_envelope *envelope = event->data;

	event->data = NULL;
	sim_trace(world, event->arg[0], "story", "held message goes to n%u",
		  (u32)event->arg[1] + 1);
	sim_world_deliver(world, event->arg[0], event->arg[1], envelope);
}

void story_hold(struct sim_world *world, u32 from, u32 to, const struct sim_envelope *envelope,
		u64 delay_ns)
{
	struct sim_event event = {
		.fn = held_goes, .node = SIM_NOBODY, .at_ns = world->now_ns + delay_ns,
		.arg = { from, to },
	};

	event.data = malloc(sizeof(*envelope));
	core_assert(event.data);
	memcpy(event.data, envelope, sizeof(*envelope));
	sim_queue_put(&world->queue, &event);
}

void story_stop(struct sim_world *world, u32 node, u32 timeouts)
{
	sim_trace(world, node, "story", "cmcld stops for %u timeouts", timeouts);
	sim_user_stop(world, node, timeouts * world->params.timeout_ns);
}

void story_off(struct sim_world *world, u32 node)
{
	sim_trace(world, node, "story", "off");
	sim_node_power_off(world, node);
}

void story_expect(struct sim_world *world, bool holds, const char *what)
{
	if (!holds)
		check_fail(world, "the story ends as it should", "%s", what);
}

u32 story_owner(struct sim_world *world)
{
	u32 node = 0;

	while (node < world->params.nodes && !world->check.owner[node][0].incarnation)
		node++;
	story_expect(world, node < world->params.nodes, "the package runs");
	return node;
}

u32 story_spared(const struct sim_world *world)
{
	u32 spared = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct sim_gates *gates = &world->node[node].kernel.gates;

		spared |= (u32)(gates->idle || gates->mode == CORE_MODE_PURGE) << node;
	}
	return spared;
}

static bool filter(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	const struct scenario *scenario = story(world)->scenario;

	if (!story(world)->began || world->nemesis.over || !scenario->sees ||
	    envelope->kind != SIM_ENVELOPE_MEMBER)
		return true;
	return scenario->sees(world, from, to, envelope);
}

static void wait_together(struct sim_world *world, struct sim_event *event)
{
	if (world->nemesis.over)
		return;
	/* Weights, modes and the proof of a lock LUN follow a little later. */
	if (story(world)->scenario->arbiter & (SCENARIO_ISOLATION | SCENARIO_POWER) &&
	    !event->arg[0] && check_together(world)) {
		event->arg[0] = true;
		event->at_ns = world->now_ns + 2 * world->params.timeout_ns;
		sim_queue_put(&world->queue, event);
		return;
	}
	if (check_together(world)) {
		story(world)->began = true;
		story(world)->time_ns = world->now_ns;
		sim_trace(world, SIM_NOBODY, "story", "begins");
		if (story(world)->scenario->begin)
			story(world)->scenario->begin(world);
		return;
	}
	event->at_ns = world->now_ns + world->params.interval_ns;
	sim_queue_put(&world->queue, event);
}

void scenario_start(struct sim_world *world, const struct scenario *scenario)
{
	struct sim_event event = { .fn = wait_together, .node = SIM_NOBODY };

	memset(&the_story, 0, sizeof(the_story));
	the_story.scenario = scenario;
	world->script = &the_story;
	world->filter = filter;
	event.at_ns = world->params.boot_ns;
	sim_queue_put(&world->queue, &event);
}
