/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The exemptions from this node's gates, and the obstacles to waiting behind them. */
#ifndef TOCSIN_GATES_H
#define TOCSIN_GATES_H

#include <base/base.h>
#include <conf/conf_lun.h>

#include "core_gates.h"

/* More disks that no other node uses: a path or a pattern on each line. */
#define GATES_OWN_DISKS		"/etc/tocsin/own-disks"
#define GATES_WHY_MAX		200
#define GATES_SHARED_BYTES	(128 * 1024)

struct nl_status;

/**
 * struct gates_plan - a copy of what a survey needs of the configuration; all zero without one
 * @own, @peer: heartbeat addresses, by path
 * @heartbeat: names of interfaces
 * @shared: patterns for the devices of packages; each ends with NUL, and the last is empty
 */
struct gates_plan {
	struct core_gate_rules rules;
	struct conf_address server[2];
	struct conf_address own[CORE_PATHS_MAX], peer[CORE_PATHS_MAX][CONF_NODES_MAX];
	u16 heartbeat_port;
	char heartbeat[CONF_INTERFACES_MAX][16];
	char lock_lun[CONF_LUN_PATH_LONGEST + 1];
	char obstacle[GATES_WHY_MAX];
	char shared[GATES_SHARED_BYTES];
};

/**
 * struct gates_survey - two equal results have equal bytes
 * @stamp: changes when another device has got the name of a @disk
 * @obstacle: why the node must be reset instead; or empty
 * @foreign: a writable mount whose data the gates would hold back; or empty
 * @unsafe: it concerns disks or devices; otherwise it only keeps the quorum from returning
 */
struct gates_survey {
	struct core_gate_rules rules;
	u16 disk_count;
	char disk[CORE_GATE_DISKS_MAX][CORE_GATE_NAME_SIZE];
	u64 stamp;
	bool unsafe;
	char foreign[GATES_WHY_MAX / 2];
	char obstacle[GATES_WHY_MAX];
};

/* Makes no system call. */
void gates_plan_fill(struct gates_plan *plan, const struct conf *conf,
		     const struct conf_node *self);

/* @root: "", or a test's directory with sys, proc and etc. It may block on the node's own disk. */
void gates_survey_run(struct gates_survey *survey, const struct gates_plan *plan, const char *root);

/* Leaves @why as it is unless the module reports a lasting obstacle. */
void gates_module_explain(const struct nl_status *status, char why[GATES_WHY_MAX]);

/* A survey, and the module's own; @conf and @self may be NULL. Return: there is an obstacle. */
bool gates_obstacle_find(const struct conf *conf, const struct conf_node *self,
			 char why[GATES_WHY_MAX]);

/* Would the kernel panic over a task that waits for a shut disk for so long? */
bool gates_hung_task_panics(u64 timeout_ns);

#endif
