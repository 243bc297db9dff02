/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Written scenarios: short stories that random search finds too slowly, one for
 * each wording of the rules that fell.  Times and delays still come from the seed.
 *
 * A story begins when all nodes are together and every package runs.  It then sees
 * each message of a session before it is sent, and may lose or hold it.
 */
#ifndef TOCSIN_SIM_SCENARIO_H
#define TOCSIN_SIM_SCENARIO_H

#include "sim_world.h"

enum {
	SCENARIO_ARBITER = true,
	SCENARIO_SMART = 2,
	SCENARIO_LUN = 4,
	SCENARIO_ISOLATION = 8,
	SCENARIO_LONG = 16,	/* the timeout is 10 s instead of 1 s */
	SCENARIO_TIERS = 32,	/* the packages of sim_mix.h, but none of its commands */
	SCENARIO_GUESTS = 64,
	SCENARIO_POWER = 128,	/* each node has a fence device */
	SCENARIO_REQUIRED = 256,	/* no takeover without it */
	SCENARIO_PURGE = 512,	/* with three seeds of four, the nodes can purge */
};

/**
 * struct scenario
 * @nodes, @arbiter: its world; 0 nodes: by the seed; bits SCENARIO_*
 * @intervals: to a timeout; 0: 20, so that phases are told apart
 * @begin: all are together: put the first faults in
 * @sees: a message of pure/member is about to be sent; false: it is lost. NULL: none
 * @then: called with a stage number that story_later() was given
 */
struct scenario {
	const char *name;
	const char *what;
	u32 nodes;
	u32 arbiter;
	u32 intervals;
	void (*begin)(struct sim_world *world);
	bool (*sees)(struct sim_world *world, u32 from, u32 to,
		     struct sim_envelope *envelope);
	void (*then)(struct sim_world *world, u32 stage);
};

/**
 * struct story - a scenario at work; free for the scenario: @count, @flag
 * @began: all were together once
 */
struct story {
	const struct scenario *scenario;
	bool began;
	u32 count;
	u32 flag[8];
	u64 time_ns;
	void (*tell)(struct sim_world *world, u32 node);
};

/* NULL past the last. */
const struct scenario *scenario_at(u32 index);
void scenario_params(const struct scenario *scenario, struct sim_params *params, u64 seed);
void scenario_start(struct sim_world *world, const struct scenario *scenario);

struct story *story(struct sim_world *world);
/* Call @then with @stage, @delay_ns from now. */
void story_later(struct sim_world *world, u64 delay_ns, u32 stage);
/* Call @tell for each node in each period, and once more when the faults end and sessions open. */
void story_watch(struct sim_world *world, u64 period_ns, void (*tell)(struct sim_world *, u32));
/* Datagrams of kernels from one node to another are lost, sessions go on. */
void story_deaf(struct sim_world *world, u32 from, u32 to, bool deaf);
/* Nothing goes between two nodes (or the quorum server). */
void story_cut(struct sim_world *world, u32 a, u32 b, bool cut);
/* The seed decides the direction, and whether sessions are lost together with the heartbeats. */
void story_one_way(struct sim_world *world, u32 a, u32 b);
/* Send a copy of a message (that @sees then loses) after a while. */
void story_hold(struct sim_world *world, u32 from, u32 to, const struct sim_envelope *envelope,
		u64 delay_ns);
/* cmcld of a node stops for so many timeouts. */
void story_stop(struct sim_world *world, u32 node, u32 timeouts);
void story_off(struct sim_world *world, u32 node);
/* The node that runs package 0, frozen or not; it is a violation if there is none. */
u32 story_owner(struct sim_world *world);
/* Bit mask of the nodes that an exclusion must not reset: they are idle, or can purge. */
u32 story_spared(const struct sim_world *world);
/* It is a violation unless @holds. */
void story_expect(struct sim_world *world, bool holds, const char *what);

extern const struct scenario scenario_votes[];
extern const struct scenario scenario_leases[];
extern const struct scenario scenario_disks[];
extern const struct scenario scenario_gasps[];
extern const struct scenario scenario_changes[];
extern const struct scenario scenario_edits[];
extern const struct scenario scenario_halts[];
extern const struct scenario scenario_away[];
extern const struct scenario scenario_override[];
extern const struct scenario scenario_return[];
extern const struct scenario scenario_sessions[];
extern const struct scenario scenario_retire[];
extern const struct scenario scenario_beats[];
extern const struct scenario scenario_clones[];
extern const struct scenario scenario_ties[];
extern const struct scenario scenario_blackouts[];
extern const struct scenario scenario_isolation[];
extern const struct scenario scenario_purge[];
extern const struct scenario scenario_pauses[];
extern const struct scenario scenario_guests[];
extern const struct scenario scenario_power[];
extern const struct scenario scenario_fence[];
extern const struct scenario scenario_rival[];
extern const struct scenario scenario_tiers[];

#endif
