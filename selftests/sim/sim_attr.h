/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * --replicas: pure/attr with a file on each node (sim_attr.c), and a synchronously replicated
 * database whose agent keeps its scores there (sim_replica.c).  Package 0 has the replicas, and
 * package 1 is their primary.
 */
#ifndef TOCSIN_SIM_ATTR_H
#define TOCSIN_SIM_ATTR_H

#include <attr/attr.h>
#include <member/member.h>
#include <pkg/pkg.h>

#include "sim_params.h"

struct sim_world;

/* What pure/attr sends to another node. */
struct sim_attr_message {
	u16 length;
	u8 data[ATTR_MESSAGE_MAX];
};

/**
 * struct sim_replica - one node; only @rows and @file_size outlive its cmcld
 * @rows: how many of the acknowledged ones it has
 * @run: of its instance, while the agent has started it
 * @synchronous: as primary, the nodes for which a commit waits, a bit each
 * @asked: the write that is under way, 0: none; @leaving: the node whose score it takes away
 */
struct sim_replica {
	u32 rows;
	size_t file_size;
	bool begun;
	u32 run;
	u32 synchronous;
	u64 asks;
	u64 asked;
	u32 leaving;
};

struct sim_replicas {
	u32 acknowledged;
	struct sim_replica node[SIM_NODES_MAX];
};

/* sim_attr.c */
void sim_attr_reset(struct sim_world *world, u32 node);
struct attr *sim_attr_of(struct sim_world *world, u32 node);
void sim_attr_give(struct sim_world *world, u32 node, const struct attr_event *event);
void sim_attr_committed(struct sim_world *world, u32 node, const struct member_record *record);
void sim_attr_loaded(struct sim_world *world, u32 node);
void sim_attr_failed(struct sim_world *world, u32 node, u32 key);
void sim_attr_tick(struct sim_world *world, u32 node);

/* sim_replica.c */
void sim_replica_configure(const struct sim_params *params, struct conf *conf);
/* The package manager starts or halts a package, or restarts the service of the replica. */
void sim_replica_act(struct sim_world *world, u32 node, const struct pkg_action *action);
void sim_replica_written(struct sim_world *world, u32 node, const struct attr_action *result);
void sim_replica_tick(struct sim_world *world, u32 node);
/* Why the replica of this node could not take over, or NULL. */
const char *sim_replica_trouble(struct sim_world *world, u32 node, char *text, size_t size);

#endif
