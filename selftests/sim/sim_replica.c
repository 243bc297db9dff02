// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The primary acknowledges a row only when each node that may have a score has it.  It takes the
 * score of a node that it cannot reach, durably, before it goes on without that node.  Such a write
 * may take effect after that node's promotion, so a primary restores its own score.
 */
#include <stdio.h>

#include <conf/base/conf_tag.h>

#include "sim_world.h"

#define SCORE		CONF_ATTR_SCORE "s"
#define STREAM		53

enum { REPLICAS, PRIMARY };

void sim_replica_configure(const struct sim_params *params, struct conf *conf)
{
	struct conf_package *replicas = &conf->package[REPLICAS];
	struct conf_package *primary = &conf->package[PRIMARY];

	conf->cluster.node_count = (u16)params->nodes;
	for (u32 n = 0; n < params->nodes; n++)
		conf->cluster.node[n].id = (u16)(n + 1);
	memcpy(conf->pool + 1, replicas->name, sizeof(replicas->name));
	conf->pool_used = 1 + sizeof(replicas->name);
	conf->item[0] = (struct conf_item){ .tag = CONF_TAG_OCF_PROMOTABLE, .service = 1 };
	conf->item[1] = (struct conf_item){ .tag = CONF_TAG_PRIMARY_OF, .value = 1 };
	replicas->type = CONF_MULTI_NODE;
	replicas->item_count = 1;
	replicas->service[0] = (struct conf_service){ "s", .restart = UINT16_MAX };
	primary->item_first = 1;
	primary->item_count = 1;
	primary->placement.dependency_count = 1;
}

static bool runs(const struct sim_world *world, u32 node, u32 package)
{
	return world->check.owner[node][package].incarnation;
}

void sim_replica_act(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct sim_replica *own = &world->replicas.node[node];

	if (action->package == REPLICAS) {
		if (runs(world, node, PRIMARY))
			check_fail(world, "a replica is demoted before it stops", "n%u", node + 1);
		own->run = action->type == PKG_HALT ? 0 : action->run;
		world->node[node].user.app.service_ended = false;
	} else if (action->type == PKG_START) {
		if (own->rows != world->replicas.acknowledged &&
		    (check_may_resume(world, node) || !sim_gates_block(world, node)))
			check_fail(world, "a stale replica is never promoted",
				   "n%u has %u of %u rows", node + 1, own->rows,
				   world->replicas.acknowledged);
		own->synchronous = ((1U << world->params.nodes) - 1) & ~(1U << node);
		own->leaving = 0;
	}
}

static void set(struct sim_world *world, u32 node, u32 about, const char *name, const char *value,
		bool if_unset)
{
	struct sim_replica *own = &world->replicas.node[node];
	struct attr_write write = {
		.entry = { .node = (u16)(about + 1), .durable = !strcmp(name, SCORE) },
		.compare = if_unset,
	};

	attr_entry_fill(&write.entry, "p0", name, value);
	own->asked = ++own->asks;
	sim_trace(world, node, "set", "%s of n%u to '%s'", name, about + 1, value);
	sim_attr_give(world, node,
		      &(struct attr_event){ ATTR_ASK, .id = own->asked, .write = &write });
}

void sim_replica_written(struct sim_world *world, u32 node, const struct attr_action *result)
{
	struct sim_replica *own = &world->replicas.node[node];

	sim_trace(world, node, "written", "result %u", result->result);
	core_assert(result->id == own->asked);
	if (result->result == ATTR_DONE)
		own->synchronous &= ~own->leaving;
	own->asked = 0;
	own->leaving = 0;
}

/* Besides the world's faults, the link to each replica fails for seconds at a time. */
static bool reaches(const struct sim_world *world, u32 node, u32 other)
{
	struct sim_rng rng;

	sim_rng_init(&rng, world->params.seed + world->now_ns / (8 * world->params.timeout_ns),
		     STREAM + other);
	return sim_node_runs(world, other) && runs(world, other, REPLICAS) &&
	       !sim_gates_block(world, other) &&
	       !world->net.cut[node][other][0] && (world->nemesis.over || sim_rng_below(&rng, 2));
}

static s32 score_of(struct sim_world *world, u32 node, u32 about)
{
	return conf_score_read(attr_get(sim_attr_of(world, node), "p0", (u16)(about + 1), SCORE));
}

static void primary_tick(struct sim_world *world, u32 node)
{
	struct sim_replicas *all = &world->replicas;
	struct sim_replica *own = &all->node[node];
	bool complete = true;

	if (score_of(world, node, node) < 0) {
		if (!own->asked)
			set(world, node, node, SCORE, "1000", false);
		return;
	}
	for (u32 other = 0; other < world->params.nodes; other++) {
		bool reached = other != node && reaches(world, node, other);

		if (reached && !(own->leaving >> other & 1)) {
			all->node[other].rows = own->rows;
			own->synchronous |= 1U << other;
			if (!own->asked && score_of(world, node, other) < 0)
				set(world, node, other, SCORE, "1000", false);
		} else if (own->synchronous >> other & 1) {
			complete = false;
			if (own->asked)
				continue;
			own->leaving = 1U << other;
			set(world, node, other, SCORE, "-1", false);
		}
	}
	if (!complete)
		return;
	own->rows = ++all->acknowledged;
	for (u32 other = 0; other < world->params.nodes; other++)
		if (own->synchronous >> other & 1)
			all->node[other].rows = own->rows;
}

void sim_replica_tick(struct sim_world *world, u32 node)
{
	const struct sim_replica *own = &world->replicas.node[node];
	const struct attr *attr = sim_attr_of(world, node);
	char role[32] = "";

	if (own->run)
		snprintf(role, sizeof(role), "%s %u", runs(world, node, PRIMARY) ? "primary" :
			 "replica", own->run);
	if (own->asked || !attr_is_open(attr) || !sim_user_view(world, node))
		;	/* a primary goes on without the cluster, for as long as it lives */
	else if (strcmp(role, attr_get(attr, "p0", (u16)(node + 1), CONF_ATTR_ROLE)))
		set(world, node, node, CONF_ATTR_ROLE, role, false);
	else if (own->run && score_of(world, node, node) == CONF_NO_SCORE)
		set(world, node, node, SCORE, "1000", true);
	if (runs(world, node, PRIMARY) && !sim_gates_block(world, node))
		primary_tick(world, node);
}

const char *sim_replica_trouble(struct sim_world *world, u32 node, char *text, size_t size)
{
	if (!world->params.replicas ||
	    (runs(world, node, REPLICAS) && score_of(world, node, node) >= 0 &&
	     *attr_get(sim_attr_of(world, node), "p0", (u16)(node + 1), CONF_ATTR_ROLE)))
		return NULL;
	snprintf(text, size, "the replica on n%u could not take over", node + 1);
	return text;
}
