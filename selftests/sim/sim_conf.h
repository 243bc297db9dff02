/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration of each node: the same on all, unless a scenario changes it. */
#ifndef TOCSIN_SIM_CONF_H
#define TOCSIN_SIM_CONF_H

#include <conf/conf_step.h>
#include <member/member.h>

struct sim_world;

/**
 * struct sim_conf
 * @absent: bit mask of the world's nodes that are not configured
 * @change: which has made it; @parent: which has made the one before; @steps: changes in all
 * @prepared: the newest generation that members take over only after they have agreed to it
 */
struct sim_conf {
	struct conf_timing timing;
	u32 absent, change, parent, steps;
	u64 generation, prepared;
};

struct sim_conf sim_conf_first(const struct sim_world *world);
/* What a change makes of @conf. */
struct sim_conf sim_conf_next(struct sim_world *world, const struct sim_conf *conf, u64 generation);
/* cmapplyconf on the member @node, in one moment; sim_confd.c has the steps. It may be refused. */
void sim_conf_edit(struct sim_world *world, u32 node, bool prepared);
/* cmclconfd fetches the newest configuration that is in reach. */
void sim_conf_fetch(struct sim_world *world, u32 node);
/* For pure/member; all but the seed. */
void sim_conf_fill(const struct sim_world *world, u32 node, struct member_config *config);
/* Install @conf, and let a running cmcld take it over. false: it cannot yet. */
bool sim_conf_take(struct sim_world *world, u32 node, const struct sim_conf *conf);
/* MEMBER_ACTION_ASK_GENERATION: it does so, and offers the result to the members. */
void sim_conf_ask(struct sim_world *world, u32 node);

#endif
