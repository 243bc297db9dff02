/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the package manager keeps of the configuration. */
#ifndef PKG_SETTINGS_H
#define PKG_SETTINGS_H

#include <pkg/pkg_data.h>
#include <pkg/pkg_run.h>

#include "pkg_local.h"

/* Ranks beside the priorities 1 to 3000. The smaller number wins. */
#define PKG_RANK_MULTI_NODE	0
#define PKG_RANK_NONE		0xffff

/**
 * struct pkg_edge - a dependency of package @from on package @to
 * @next: the next UP dependency on @to; see pkg_edge_at()
 */
struct pkg_edge {
	u16 from;
	u16 to;
	u16 next;
	u8 location;
	bool down;
};

/* What the attributes say of a replica.  @role: enum conf_replica_role, of its instance's @run */
struct pkg_replica {
	s32 score;
	u32 run;
	u8 role;
	bool behind;	/* attr_is_behind() */
	u8 lacks;	/* see pkg_primary_lack_count() */
};

/**
 * struct pkg_settings - a package as the configuration has it
 * @slot: of its record; of a multi-node package, the one for what is common
 * @turn: its position in pkg->by_turn
 * @depth: length of the longest chain of packages that it needs
 * @successors: the first UP dependency on it; see pkg_edge_at()
 * @after: its lines start_after. @followers: the first of those that name it
 * @preference: their @down stands for prefer_away_from. @avoiders: the first of these on it
 * @instance: by node id: the slot of its instance there, or PKG_NOBODY
 * @promotable: number of that service, from 1; @replica: in the order of @node
 * @replicas, @primary: index plus 1 of the other package of such a pair; 0: none
 */
struct pkg_settings {
	bool multi;
	bool system;
	bool auto_run;
	bool recovers;			/* recovery_policy automatic */
	bool migrates;			/* live_migration */
	bool added;			/* a record that it lacks is due to a reconfiguration */
	bool storage;			/* it has some */
	bool attaches;			/* a script may attach it during the start */
	bool attributes;		/* it needs their table */
	bool escapes;			/* its commands may start work outside their cgroups */
	enum pkg_writes writes;
	u8 promotable;
	u16 replicas;
	u16 primary;
	u16 slot;			/* PKG_NOBODY: no record yet */
	u16 instance_count;
	u16 rank;
	u16 turn;
	u16 depth;
	u16 successors;
	u16 node_count;
	u16 edge_count;
	u16 after_count;
	u16 followers;
	u16 preference_count;
	u16 avoiders;
	u16 reset_limit;
	u32 probed;			/* pkg_probe_digest() */
	u32 reset_memory_s;		/* a reset of a node is forgotten after so long */
	enum conf_failover_policy failover;
	enum conf_failback_policy failback;
	u32 weight[CONF_CAPACITIES_MAX];
	u64 successor_timeout_ns;
	u64 failure_timeout_ns;
	struct pkg_edge edge[CONF_DEPENDENCIES_MAX];
	struct pkg_edge after[CONF_AFTER_MAX];
	struct pkg_edge preference[CONF_PREFERENCES_MAX];
	char name[CONF_NAME_MAX + 1];
	u16 node[CONF_NODES_MAX];
	u16 instance[CORE_NODE_ID_MAX + 1];
	struct pkg_replica replica[CONF_NODES_MAX];
	struct pkg_data data;
	struct pkg_rules rules;		/* for the next run */
	struct pkg_local local;
};

/* What pkg_configure() carries over to the new configuration. */
struct pkg_former {
	char name[CONF_NAME_MAX + 1];
	bool added;
	struct pkg_local local;
};

struct pkg_node_settings {
	bool configured;
	u8 site;
	u32 capacity[CONF_CAPACITIES_MAX];
};

/* The number and the weight of the packages on a node. @has: a bit for each */
struct pkg_load {
	u16 count;
	u64 weight[CONF_CAPACITIES_MAX];
	u8 has[(CONF_PACKAGES_MAX + 7) / 8];
};

#define pkg_for_each_edge(edge_, settings_) \
	for (const struct pkg_edge *edge_ = (settings_)->edge; \
	     edge_ < (settings_)->edge + (settings_)->edge_count; edge_++)

#define pkg_for_each_successor(edge_, pkg_, settings_) \
	for (const struct pkg_edge *edge_ = pkg_edge_at(pkg_, (settings_)->successors); \
	     edge_; edge_ = pkg_edge_at(pkg_, edge_->next))

/* pkg_run.c */

void pkg_rules_fill(struct pkg_rules *rules, const struct conf_package *from);
/* Clears settings->local for @run, but for what outlasts a run: needs, remains and their rules. */
void pkg_run_begin(struct pkg_settings *settings, u32 run, enum pkg_phase phase);
/* settings->local was carried over to a new configuration. */
void pkg_run_configure(struct pkg_settings *settings);
/* Position + 1 of the service whose name has this digest; 0: there is none. */
u8 pkg_rules_number(const struct pkg_rules *rules, u32 name);

/* pkg_graph.c */

/* Edge @number counts through all packages' edges. Return: NULL for PKG_NOBODY. */
const struct pkg_edge *pkg_edge_at(const struct pkg *pkg, u16 number);
/* Takes over dependencies, weights, capacities and sites, and sorts the packages. */
void pkg_graph_build(struct pkg *pkg, const struct conf *conf);

#endif
