/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of problems, and what the files that look for them share. */
#ifndef TOCSIN_PROBLEM_PRIVATE_H
#define TOCSIN_PROBLEM_PRIVATE_H

#include "problem.h"

/* For remedies. The package's log file lacks what its units print. */
#define PROBLEM_OUTPUT	"its output (tocsin logs {object})"

/**
 * struct problem_row - one kind of problem
 * @id: never changes once it is released
 * @flags: enum problem_flag, or-ed
 * @text, @remedy, @command: {object}, {part} and {node} are replaced
 * @meaning: for problems.rst
 */
struct problem_row {
	const char *id;
	enum problem_severity severity;
	const char *kind;
	enum problem_takeover takeover;
	unsigned int flags;
	const char *text;
	const char *remedy;
	const char *command;
	const char *meaning;
};

/* A value of a column: its name in JSON, and its meaning for problems.rst. */
struct problem_word {
	const char *name, *meaning;
};

extern const struct problem_word problem_takeovers[TAKEOVER_VALUES];

/* Ends with a row without @id. */
extern const struct problem_row problem_table[];

/* @status: a member's, if any is known; @own: this node's; @list: the result */
struct problem_search {
	const json_t *status;
	const json_t *own;
	const json_t *reports;
	json_t *list;
};

/**
 * struct problem_found - one problem; all but @id may be NULL
 * @object: default: the cluster's name
 * @node: default: @object, if that is a node
 * @text, @remedy, @command: replace those of the table
 * @nodes: taken over
 * @error: it is put before @why
 */
struct problem_found {
	const char *id;
	const char *object, *part, *node, *why;
	const char *text, *remedy, *command;
	json_t *nodes;
	const char *error;
};

void problem_append(const struct problem_search *search, const struct problem_found *found);
#define problem_add(search, ...) \
	problem_append(search, &(struct problem_found){ .id = __VA_ARGS__ })

/* Could the package start on the node @name, apart from the packages that it needs? */
bool problem_may_take(const struct problem_search *search, const json_t *package, const char *name);
/* Is the package down only because its start has not begun yet? */
bool problem_is_about_to_start(const struct problem_search *search, const json_t *package);

/* The node of that name in the status that is judged, or NULL. */
const json_t *problem_node(const struct problem_search *search, const char *name);
bool problem_is_member(const struct problem_search *search, const char *name);
size_t problem_member_count(const struct problem_search *search);
/* The status that the member @name has given itself, or NULL. */
const json_t *problem_status_of(const struct problem_search *search, const char *name);
/* What the member @name has found in its last check of the package, or NULL. */
const json_t *problem_findings(const struct problem_search *search, const json_t *package,
			       const char *name);
/* A generic resource or monitored subnet that @node lacks to run or @start @package; or NULL. */
const char *problem_lack(const json_t *package, const json_t *node, bool start);
/* Is the package up on the node @name, and would no other node take it over? */
bool problem_needs_node(const json_t *package, const char *name);

/* For a node on which the last start of a package has failed. */
#define PROBLEM_START_REMEDY	"Read the log on {node} (tocsin logs {object}), and fix the " \
				"cause. The node is ready again when a start has succeeded there."
#define PROBLEM_START_COMMAND	"tocsin move {object} {node}"

/* Return: true if the judged node is isolated; all its other problems follow from that. */
bool problem_find_isolation(const struct problem_search *search);
/* Does the quorum server answer, but not serve this node? That can be why it is isolated. */
bool problem_server_declines(const json_t *status);
/* The field kept_out of the node @name, or NULL. */
const json_t *problem_kept_out(const struct problem_search *search, const char *name);
/* These two return whether they have added a problem. */
bool problem_find_kept_out(const struct problem_search *search, const char *name);
bool problem_find_refusal(const struct problem_search *search);
/* While no member answers, only the first and the last are called. */
void problem_find_no_member(const struct problem_search *search);
void problem_find_cluster(const struct problem_search *search);
void problem_find_nodes(const struct problem_search *search);
void problem_find_packages(const struct problem_search *search);
void problem_find_standbys(const struct problem_search *search);
void problem_find_disks(const struct problem_search *search);

#endif
