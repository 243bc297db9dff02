/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether two nodes have the same files and accounts for a package, and how to make it so. */
#ifndef TOCSIN_STATUS_DRIFT_H
#define TOCSIN_STATUS_DRIFT_H

#include <base/jsontext.h>

/* @report: the answer of its cmclconfd to "standby" */
struct status_drift_node {
	const char *name;
	const json_t *report;
};

/**
 * status_drift_find - how @own differs from @model, the node where @package runs
 * There is a command only if it is known which file is the right one.
 * Return: a new {why, remedy, command}; NULL if nothing differs that both nodes report.
 */
json_t *status_drift_find(const char *package, const struct status_drift_node *own,
			  const struct status_drift_node *model);

/**
 * status_drift_synced - how @nodes[@own] differs in the paths that cmsync has copied
 * Of two nodes, the one with the older file differs. If the times do not tell, the later one does.
 * Return: as status_drift_find().
 */
json_t *status_drift_synced(const struct status_drift_node *nodes, size_t count, size_t own);

#endif
