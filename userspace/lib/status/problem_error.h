/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The error of a package, and the nodes that have had it, as a problem begins with them. */
#ifndef TOCSIN_PROBLEM_ERROR_H
#define TOCSIN_PROBLEM_ERROR_H

#include "status_names.h"

/* @text: "ERROR (on n1 and n2)", or "" if none is known; @nodes: "n1 and n2" */
struct problem_error {
	char text[1400];
	char nodes[STATUS_NAMES_MAX];
};

/* That of the failure that @package is about, or its @instance if that is not NULL. */
struct problem_error problem_error_of(const json_t *package, const json_t *instance);
/* That which has disabled switching on another node than the package's own. */
struct problem_error problem_error_elsewhere(const json_t *package);

#endif
