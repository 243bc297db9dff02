/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration of each node: the same on all, unless a scenario changes it. */
#ifndef TOCSIN_SIM_CONF_H
#define TOCSIN_SIM_CONF_H

#include <conf/conf_step.h>
#include <member/member.h>

struct sim_world;

/* @absent: bit mask of the world's nodes that are not configured; @change: which has made it */
struct sim_conf {
	struct conf_timing timing;
	u32 absent, change;
	u64 generation;
};

struct sim_conf sim_conf_first(const struct sim_world *world);
/* For pure/member; all but the seed. */
void sim_conf_fill(const struct sim_world *world, u32 node, struct member_config *config);
/* Install @conf, and let a running cmcld take it over. false: it cannot yet. */
bool sim_conf_take(struct sim_world *world, u32 node, const struct sim_conf *conf);
/* MEMBER_ACTION_ASK_GENERATION: cmclconfd fetches the newest one that is in reach. */
void sim_conf_ask(struct sim_world *world, u32 node);

#endif
