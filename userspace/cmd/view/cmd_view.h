/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Views: print cmcld's status document (status.rst).
 *
 * The document is cmcld's own; a missing member prints as "unknown" and never
 * stops the rest, because a half view at night is better than none.
 *
 * Checks and scripts of other makers read tables and lines. Columns, words, attributes and
 * their order are those of HP's ServiceGuard; what is our own stands behind them, in sections
 * of its own, and never in the answer to -l (selftests/unit/cmd/view_readers.py).
 */
#ifndef TOCSIN_CMD_VIEW_H
#define TOCSIN_CMD_VIEW_H

#include <base/base_json.h>
#include <stdio.h>

/* -l: only this kind of thing. */
enum view_level {
	VIEW_ALL,
	VIEW_CLUSTER,
	VIEW_NODE,
	VIEW_PACKAGE,
	VIEW_SITE,
};

/**
 * struct view_filter - what to show
 * @verbose: networks, policies, services, node switching too
 * @brief: without @verbose, lines of parts leave out their name, and for one object their status
 * @piped: no terminal reads it: lines beside the tables do not name a package, because
 *	scripts look for its name
 * @nodes, @packages: only these, up to a NULL; NULL for all
 */
struct view_filter {
	bool verbose;
	bool brief;
	bool piped;
	enum view_level level;
	const char *const *nodes;
	const char *const *packages;
};

/* The layout of the product line: indented tables. */
void view_table_print(FILE *out, const json_t *status,
		      const struct view_filter *filter);

/* Parts of those tables: why this node is no member yet, and the lines below a package. */
void view_waiting_print(FILE *out, const json_t *cluster);
void view_package_notes_print(FILE *out, const json_t *package, const struct view_filter *filter);

/* The layout of "tocsin status", for people: one word for each node, package and replica. */
void view_overview_print(FILE *out, const json_t *status, const struct view_filter *filter);
/* Return: how the cluster is, or the worst named node or package, as an exit status of Nagios. */
int view_nagios_code(const json_t *status, const struct view_filter *filter);
#define VIEW_NAGIOS_UNKNOWN	3

/* What the tables of other makers do not have: behind them. */
void view_more_of_node(FILE *out, const json_t *node);
void view_more(FILE *out, const json_t *status, const struct view_filter *filter);

/* Placement: site and capacities; dependencies and weights; a multi-node package's nodes. */
bool view_is_multi_node(const json_t *package);
void view_node_placement(FILE *out, const json_t *node);
void view_package_placement(FILE *out, const json_t *package);
void view_instances(FILE *out, const json_t *package, const struct view_filter *filter);

/* -l site, as tables or as @lines. A cluster without sites has nothing. */
void view_sites_print(FILE *out, const json_t *status, const struct view_filter *filter,
		      bool lines);

/* One `prefix|attribute=value` a line, for scripts. */
void view_line_print(FILE *out, const json_t *status,
		     const struct view_filter *filter);

/* The next four read the member "problems" of @status: problem_list(). */

/* "ok", "degraded" or "failed"; without a member the object's status. @kind: NULL: the cluster */
const char *view_summary(const json_t *status, const char *kind, const json_t *object);

/* For people: the worst problems and the next step, before the tables. */
void view_lead_print(FILE *out, const json_t *status, const struct view_filter *filter);
/* The sections PROBLEMS and REDUNDANCY_LOST. */
void view_problems_print(FILE *out, const json_t *status, const struct view_filter *filter);
/* Of that only duplicates of nodes, and lost sessions. */
void view_lost_nodes_print(FILE *out, const json_t *status);

/* cmd_view_lan.c: the table Network_Parameters of a node. */
void view_lan_print(FILE *out, const json_t *node);

/* Status of a subnet on this node; NULL: it has no interface in it. */
const char *view_subnet_on(const json_t *node, const char *subnet);
/* Status of a subnet on a node, or on the best of the package's if it has no owner;
 * NULL when no interface in it is known. */
const char *view_subnet_status(const json_t *status, const json_t *package, const char *subnet);
/* What the node knows of its "quorum_server" or "lock_lun"; NULL: not known here, or none. */
const json_t *view_arbiter(const json_t *status, const json_t *node, const char *kind);

/* Is it in a list of names? All are in NULL. */
bool view_wanted(const char *const *names, const char *name);
/* Is this hold one of the nodes, or for a package, that are to be shown? */
bool view_hold_wanted(const json_t *hold, const struct view_filter *filter);

/* The member of a list ("nodes", "packages") with this name, or NULL. */
json_t *view_find(const json_t *status, const char *list, const char *name);
/* Text of a member, "unknown" when it is missing, "-" when null. */
const char *view_text(const json_t *object, const char *member);
/* Is the member this text? */
bool view_is(const json_t *object, const char *member, const char *text);
/* "enabled" or "disabled" by a boolean member. */
const char *view_switch(const json_t *object, const char *member);

/**
 * view_fill - add what only the other nodes know to their entries (status/reports.h)
 * That is the state of interfaces without heartbeat, whether they reach the quorum server, and
 * their disk space. Nodes without a report keep "unknown".
 */
void view_fill(json_t *status, const json_t *reports);

/**
 * view_from_configuration - the same document without a running cmcld
 * @down: it does not run on this node; false: states are not asked for, and not told
 * Return: NULL after a message.
 */
json_t *view_from_configuration(bool down);

/**
 * view_watch - show it again and again, until a signal or the end of the output
 * @print: writes one picture; @arg: for it
 * Return: exit status.
 */
int view_watch(unsigned int seconds, void (*print)(FILE *out, json_t *status, void *arg),
	       void *arg);

#endif
