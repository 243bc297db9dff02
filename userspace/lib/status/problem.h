/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The list of problems: the one verdict on the cluster's health (problems.rst). cmviewcl, the
 * page, SNMP and the metrics show it, and do not judge by themselves. No I/O, no clock.
 *
 * A problem is a JSON object of texts, each of which may be empty:
 *
 *	id, severity, kind	from the table; kind is cluster, node or package
 *	takeover		from the table: could another node take over?
 *	object, part		the name of that cluster, node or package, and which part of it
 *	node			the node to look at
 *	text, why		the sentence, and its end after the colon: the cause
 *	remedy, command		what to do, and a command for it
 *
 * and of the list "nodes": the other nodes that it affects, if there are any.  If a script, service
 * or step of a package has failed with an error, why begins with that, and "error" has that part.
 */
#ifndef TOCSIN_PROBLEM_H
#define TOCSIN_PROBLEM_H

#include <base/base_json.h>
#include <stdio.h>

/* In ascending order; the numbers are those of TOCSIN-MIB. */
enum problem_severity {
	PROBLEM_OK = 1,
	PROBLEM_NOTICE,
	PROBLEM_WARNING,
	PROBLEM_CRITICAL,
};

/* Properties of a kind of problem, for programs that group or count them. */
enum problem_flag {
	PROBLEM_NO_MEMBER	= 0x1,	/* no member answers: nodes and packages are not judged */
	PROBLEM_OUTAGE		= 0x2,	/* a package should run, and does not */
	PROBLEM_REDUNDANCY	= 0x4,	/* cmviewcl lists it under REDUNDANCY_LOST */
	PROBLEM_MEMBERSHIP	= 0x8,	/* cmviewcl -l node lists it, too */
	PROBLEM_LASTING		= 0x10,	/* waiting does not end the problem */
	PROBLEM_SLOW		= 0x20,	/* the problem may end when data have been copied */
};

/* What a problem means for the next takeover. problem_table.c explains the values. */
enum problem_takeover {
	TAKEOVER_UNAFFECTED,
	TAKEOVER_WEAKENED,
	TAKEOVER_DOUBTFUL,
	TAKEOVER_UNFIT,
	TAKEOVER_STALLED,
	TAKEOVER_TIE,
	TAKEOVER_NONE,
	TAKEOVER_VALUES,
};

/**
 * problem_list - find all problems
 * @status: the status document of this node, or one made from the configuration
 * @reports: what the nodes say of themselves (reports.h); may be NULL or incomplete
 *
 * If this node is no member, the status of a member in @reports is judged instead.
 * Return: a new array, worst first; NULL without memory.
 */
json_t *problem_list(const json_t *status, const json_t *reports);

enum problem_severity problem_severity(const json_t *problem);
const char *problem_severity_name(enum problem_severity severity);
enum problem_takeover problem_takeover(const json_t *problem);
bool problem_has(const json_t *problem, enum problem_flag flag);

/* The worst severity that affects the node or package @name; with @kind NULL, of all. */
enum problem_severity problem_worst(const json_t *list, const char *kind, const char *name);

/* Is @problem one of the package @name, of its replicas, or of a package that it waits for? */
bool problem_concerns(const json_t *problem, const json_t *status, const char *name);

/* Return: the id of the kind of problem with this number; NULL for the one after the last. */
const char *problem_kind_name(size_t index);
/* Explains that kind at a terminal. */
void problem_kind_print(FILE *out, size_t index);

/* Writes Documentation/reference/problems.rst. */
void problem_page_print(FILE *out);

#endif
