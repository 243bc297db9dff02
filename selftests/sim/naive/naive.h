/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A second implementation of placement and of what follows a failure, for comparison
 * with pure/pkg.  It shares no code with it, and has no records, messages or time.
 * Nodes count from 1; 0 is no node.
 */
#ifndef TOCSIN_NAIVE_H
#define TOCSIN_NAIVE_H

#include <stdbool.h>

#define NODES		3
#define PACKAGES	4

#define each_package(p, c)	for (int p = 0; p < (c)->packages; p++)
#define each_node(n)		for (int n = 1; n <= NODES; n++)

enum tie { NO_TIE, UP_SAME, UP_ANY, UP_DIFFERENT, DOWN_SAME, DOWN_ALL, TIES };
enum policy { CONFIGURED, FEWEST, SITE, SITE_MANUAL, POLICIES };
enum wish { NO_WISH, WITH, AWAY };

/* @priority, @capacity: 0 is none; @list ends with 0; @tie[p][q]: what p asks of q */
struct setup {
	int packages;
	enum tie tie[PACKAGES][PACKAGES];
	enum wish wish[PACKAGES][PACKAGES];
	enum policy policy[PACKAGES];
	int priority[PACKAGES];
	int weight[PACKAGES];
	int list[PACKAGES][NODES + 1];
	bool failback[PACKAGES];
	bool node_fail_fast[PACKAGES];
	bool service_fail_fast[PACKAGES];
	bool unready[PACKAGES][NODES + 1];	/* only for the comparison of plans */
	int site[NODES + 1];
	int capacity[NODES + 1];
	bool quorum_server;
};

struct places {
	int at[PACKAGES];
};

/* @stuck: the node on which its halt failed; @last: that of its last start */
struct state {
	struct places runs;
	int stuck[PACKAGES];
	int last[PACKAGES];
	int starts[PACKAGES];
	bool auto_run[PACKAGES];
	bool disabled[PACKAGES][NODES + 1];
	bool unfit[PACKAGES][NODES + 1];
	bool up[NODES + 1];
	bool calm;	/* nothing has happened for some seconds */
};

/* The events of the result table. */
enum fault {
	SERVICE, RUN_1, RUN_2, RUN_TIMEOUT, HALT_1, HALT_TIMEOUT, SUBNET, RESOURCE, FAULTS
};

/* Does @p need @q to be up, directly or not? */
bool naive_needs(const struct setup *c, int p, int q);
bool naive_outranks(const struct setup *c, int p, int q);
/* Is what @p asks of @q true if they are on these nodes? */
bool naive_tie_holds(enum tie tie, int node, int other);
/* Where the packages go after one turn each. */
struct places naive_plan(const struct setup *c, const struct state *s);
/* Halts and starts packages until they are at @goal. Return: there was something to do. */
bool naive_go(const struct setup *c, struct state *s, struct places goal);
/* Plans and goes until nothing changes. Return: false if that has no end. */
bool naive_settle(const struct setup *c, struct state *s);
void naive_lose(const struct setup *c, struct state *s, int node);
/* Applies the row of the result table to @p on @node. Return: the node is reset. */
bool naive_fault(const struct setup *c, struct state *s, int p, int node, enum fault fault);

#endif
