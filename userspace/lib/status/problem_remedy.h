/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The next step for a package that has failed, or lacks a node. */
#ifndef TOCSIN_PROBLEM_REMEDY_H
#define TOCSIN_PROBLEM_REMEDY_H

#include "problem_error.h"
#include "problem_private.h"

#include <conf/conf.h>

/* @command: enables the @nodes, which are given for a sentence */
struct problem_enabling {
	char command[(CONF_NODES_MAX + 2) * (CONF_NAME_MAX + 1)];
	char nodes[STATUS_NAMES_MAX];
};

/* How to enable the package's @node. If a failure has disabled it, all such nodes go with it. */
struct problem_enabling problem_enabling_of(const json_t *package, const json_t *node);

/* Adds @found with the command that gives the package one more node, if there is one. */
void problem_add_with_node(const struct problem_search *search, const json_t *package,
			   struct problem_found found, const struct problem_error *error);
/* Adds package_failed. */
void problem_add_failed(const struct problem_search *search, const json_t *package,
			const char *why);

/* The field "until" of a package's @node, to follow that word; NULL: it is not known. */
const char *problem_until(const json_t *node);

#endif
