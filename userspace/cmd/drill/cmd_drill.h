/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of a drill, and what all its parts use.
 *
 * A step is a JSON object, as cmdrill --json prints it (scripting.rst, Drills).
 */
#ifndef TOCSIN_CMD_DRILL_H
#define TOCSIN_CMD_DRILL_H

#include "cmd_drill_text.h"
#include "cmd_remote.h"
#include "cmd_view.h"

#include <signal.h>

/* For a boot, a start after a crash, or a replica that catches up. */
#define DRILL_LONG_S	3600
/* The result in place of "passed" if the drill has had no --write and --read. */
#define DRILL_UNTESTED	"data_not_tested"

/**
 * struct drill
 * @home: where the package ran at first
 * @probe: the client, in the form of a service_probe; empty: none
 * @write, @read: the commands that test the data, or NULL
 * @values: for each value that was written, the node on which the package ran
 * @changed: for each file that fails the drill, a node on which the services have changed it
 * @first, @status: the cluster's status at the beginning, and at the last look
 * @party: names of the packages that a move interrupts
 * @before: the places and switches of all packages that the drill may change, by name
 * @barred: "PACKAGE NODE" for each switch that the drill may disable
 * @profile: facts about the running package, from @home
 * @marks: by node, where its logs ended when @step began
 * @running, @accepted, @warnings, @remarks: see struct drill_usage
 * @unseen, @unwatched: by node, why its sockets, or its changed files, are not known
 * @checked: a text on what the drill has checked
 * @clientless: by node, why the client cannot run there
 * @last: the package's entry in the record; @digest: of its definition
 * @boot: the boot id of the node that is being reset
 * @restoring: an interruption no longer ends a wait
 * @halted: the drill itself has halted the package, after an interruption
 * @error: why the last request has failed
 */
struct drill {
	const char *name, *home, *write, *read;
	const struct conf_package *package;
	char probe[CONF_TEXT_MAX];
	unsigned int settle_s;
	bool reset, json, restoring, halted;
	struct remote remote;
	json_t *first, *status, *party, *before, *barred, *steps, *step, *notes;
	json_t *profile, *marks, *last, *digest, *boot;
	json_t *running, *unseen, *accepted, *warnings, *remarks, *checked, *clientless;
	json_t *values, *changed, *unwatched;
	struct drill_watcher *watchers;
	char error[DRILL_TEXT_MAX];
};

static inline bool drill_has_passed(const char *result)
{
	return !strcmp(result, "passed") || !strcmp(result, DRILL_UNTESTED);
}

/* Asks this node's cmcld, or with @node the cmclconfd there. Return: the answer, or NULL. */
json_t *drill_call(struct drill *drill, const char *node, const char *op, json_t *args);
/* A request to this node's cmcld whose answer is not needed. */
bool drill_order(struct drill *drill, const char *op, json_t *args);
/* Renews @drill->status. Return: false if this node is no member. */
bool drill_look(struct drill *drill);

const json_t *drill_package(const struct drill *drill, const char *name);
/* Return: the node on which the package runs, or "". The text outlasts the status. */
const char *drill_owner(struct drill *drill, const char *name);
bool drill_is_member(const struct drill *drill, const char *node);
/* Return: NULL if no node has that name. */
struct remote_node *drill_node(struct drill *drill, const char *name);

/* The step has failed on @node, unless it has a result already. Return: false. */
bool drill_fail(struct drill *drill, const char *fault, const char *node, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* From now on SIGINT, SIGTERM and SIGHUP only make drill_interrupted() true. */
void drill_signals_block(sigset_t *signals);
/* If true, that becomes the result of the step. */
bool drill_interrupted(struct drill *drill);
/* The same question from any thread; it changes nothing. */
bool drill_is_signalled(void);

#endif
