/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of a configuration that decides where packages run (placement.rst). */
#ifndef TOCSIN_CONF_PLACEMENT_H
#define TOCSIN_CONF_PLACEMENT_H

#include "conf_fault.h"

#define CONF_LABEL_SIZE		40	/* a name and its NUL */
#define CONF_DEPENDENCIES_MAX	16	/* of one package */
#define CONF_AFTER_MAX		8	/* lines start_after of one package */
#define CONF_PREFERENCES_MAX	8	/* of one package, of both kinds together */
#define CONF_CAPACITIES_MAX	4	/* names in the cluster */
#define CONF_SITES_MAX		16
#define CONF_INSTANCES_MAX	1024	/* nodes of all multi-node packages together */

/* Weights and capacities are kept in thousandths. */
#define CONF_AMOUNT_ONE		1000U
#define CONF_AMOUNT_MAX		(1000000U * CONF_AMOUNT_ONE)
#define CONF_NO_AMOUNT		UINT32_MAX

/* successor_halt_timeout 0; the number 0 stands for no_timeout. */
#define CONF_NO_WAIT_NS		1

enum conf_package_type {
	CONF_FAILOVER,
	CONF_MULTI_NODE,
	CONF_SYSTEM_MULTI_NODE,
};

enum conf_failover_policy {
	CONF_CONFIGURED_NODE,
	CONF_MIN_PACKAGE_NODE,
	CONF_SITE_PREFERRED,
	CONF_SITE_PREFERRED_MANUAL,
};

enum conf_failback_policy {
	CONF_FAILBACK_MANUAL,
	CONF_FAILBACK_AUTOMATIC,
};

enum conf_recovery_policy {
	CONF_RECOVERY_MANUAL,
	CONF_RECOVERY_AUTOMATIC,
	CONF_RECOVERY_ABSENT,		/* as manual; installed without the keyword, before 0.7 */
};

enum conf_location {
	CONF_SAME_NODE,
	CONF_ANY_NODE,
	CONF_DIFFERENT_NODE,
	CONF_ALL_NODES,
};

/* The words of the files, by these enums; each list ends with NULL. */
extern const char *const conf_type_names[];
extern const char *const conf_failover_names[];
extern const char *const conf_location_names[];

/**
 * struct conf_dependency
 * @condition: a text of the pool, "db = UP"
 * @location: enum conf_location
 * @package, @down: derived from @condition: the other package's index, and DOWN or UP
 */
struct conf_dependency {
	char name[CONF_LABEL_SIZE];
	u32 condition;
	u8 location;
	bool down;
	u16 package;
	struct conf_place place;
};

/* start_after. @package: derived from @name: its index */
struct conf_after {
	char name[CONF_LABEL_SIZE];
	u16 package;
	struct conf_place place;
};

/* prefer_with or prefer_away_from. @package: derived from @name: its index */
struct conf_preference {
	char name[CONF_LABEL_SIZE];
	bool away;
	u16 package;
	struct conf_place place;
};

/* A capacity of a node, a weight of a package, or a default weight. */
struct conf_amount {
	char name[CONF_LABEL_SIZE];
	u32 value;
	struct conf_place place;
};

struct conf_amounts {
	u8 count;
	struct conf_amount entry[CONF_CAPACITIES_MAX];
};

/* @capacities: derived: every name that a node has, with the default weight as its value */
struct conf_cluster_placement {
	u8 site_count;
	char site[CONF_SITES_MAX][CONF_LABEL_SIZE];
	struct conf_amounts defaults;
	struct conf_amounts capacities;
};

/**
 * struct conf_node_placement
 * @site_number: derived: from 1; 0: the cluster has no sites
 * @capacity: derived, in the order of the cluster's capacities; CONF_NO_AMOUNT: unlimited
 */
struct conf_node_placement {
	char site[CONF_LABEL_SIZE];
	struct conf_amounts capacities;
	u8 site_number;
	u32 capacity[CONF_CAPACITIES_MAX];
};

/**
 * struct conf_package_placement
 * @dependency, @after, @preference: point into the conf_lists of its configuration
 * @weight: derived, in the order of the cluster's capacities
 */
struct conf_package_placement {
	u8 dependency_count, after_count, preference_count;
	struct conf_dependency *dependency;
	struct conf_after *after;
	struct conf_preference *preference;
	struct conf_amounts weights;
	u32 weight[CONF_CAPACITIES_MAX];
};

#endif
