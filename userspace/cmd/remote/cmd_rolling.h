/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmdo --rolling. One cmdo leads the run, and saves a record on all nodes before each step. Every
 * step can be repeated, so a cmdo on any node can go on from the newest record:
 *
 *	serial			grows with each save
 *	argv, timeout_s		the command
 *	reboot, force, settle_s	the options
 *	done, todo		names of nodes; it is the turn of the first of todo
 *	turn			absent until that begins: step, boot, standby, packages, problems
 *	wait			what the leader was waiting for at this save
 *	aborted			the run was given up
 *	failed_on, why		the leader that has stopped at a failure, and a text for the alert
 */
#ifndef TOCSIN_CMD_ROLLING_H
#define TOCSIN_CMD_ROLLING_H

#include "cmd_remote_run.h"

/* Of a step, beside CMD_OK and CMD_FAILED: another node leads from here on. */
#define ROLLING_HANDED_OVER	(-1)
/* The node has not rebooted since its command began, and is not shutting down. */
#define ROLLING_NOT_REBOOTED	(-2)
/* For a node to boot, and for its data to catch up. */
#define ROLLING_WAIT_S		1800

enum rolling_verb { ROLLING_NONE, ROLLING_BEGIN, ROLLING_CONTINUE, ROLLING_STATUS, ROLLING_ABORT };

/* @run.argv: may be empty, except with ROLLING_BEGIN */
struct rolling_options {
	enum rolling_verb verb;
	struct remote_names names;
	struct remote_run run;
	u64 settle_s;		/* 0: not given */
	bool reboot;
	bool force;
	bool preview;
};

/* @remote: the nodes that keep the record are chosen; @leader: another cmdo leads there */
struct rolling {
	struct remote remote;
	json_t *record;
	const char *leader;
	int lock_fd;
};

/* Unless noted, functions return CMD_OK, or CMD_FAILED after a message. */
int rolling_main(const struct rolling_options *options);

/* cmd_rolling_record.c */

/* Finds the newest record. With @lead, no other cmdo leads until rolling_unlock(). */
int rolling_open(struct rolling *rolling, bool lead);
void rolling_unlock(struct rolling *rolling);
void rolling_close(struct rolling *rolling);
int rolling_save(struct rolling *rolling);
/* Return: "leads", "boot" and "record" of @node, as remote_call() does. */
json_t *rolling_ask(struct remote_node *node);
/* Return: the node whose turn it is; NULL: no run is unfinished. */
const char *rolling_current(const struct rolling *rolling);

/* cmd_rolling_ready.c */

/* Return: the status that a member gives; NULL after a message. */
json_t *rolling_status(void);
/* Can the cluster do without @node now, and would @node return from a reboot? */
int rolling_check(json_t *record, const json_t *status, const char *node);
/* Return: by name, a new object for each package that runs: node, run, enabled, instances. */
json_t *rolling_places(const json_t *status);
/* Return: a new turn of @node, with what is to be the same after it. */
json_t *rolling_turn_new(const json_t *status, const char *node);
/* Waits until all runs again that ran before @turn, and no node is less ready. */
int rolling_ready_await(struct rolling *rolling, const json_t *turn);

/* cmd_rolling_turn.c */

/* Takes the current node through its remaining steps. */
int rolling_turn(struct rolling *rolling);
/* If the current node is past its command, its turn goes on with that step again. */
void rolling_command_repeat(struct rolling *rolling);
/* Return: the present step in words. */
const char *rolling_step_text(const struct rolling *rolling);

/* cmd_rolling_boot.c */

/* Does the newest kernel of @node have the module? If not, sets "why" in @record. */
int rolling_kernel_check(json_t *record, const char *node);
/* Waits for the end of a reboot that has begun. Return: also ROLLING_NOT_REBOOTED. */
int rolling_boot_await(struct remote_node *node, const json_t *turn);
/* Reboots @node, and waits for it. Return: also ROLLING_HANDED_OVER. */
int rolling_reboot(struct rolling *rolling, struct remote_node *node, const json_t *turn);
/* rolling_check() with the present status. A node that is no member passes. */
int rolling_reboot_check(struct rolling *rolling, const struct remote_node *node);

#endif
