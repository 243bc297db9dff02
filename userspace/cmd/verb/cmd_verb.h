/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "tocsin VERB": the words that people try who do not know the commands. */
#ifndef TOCSIN_CMD_VERB_H
#define TOCSIN_CMD_VERB_H

#include "cmd.h"

/* Runs the command @argv[0]. */
typedef int (*cmd_runner_t)(int argc, char **argv);

struct verb_call;

/**
 * struct cmd_verb
 * @summary: for the list of verbs, and the first line of the manual page
 * @valued: the command's options that take a value, each between blanks
 * @call: calls the command
 * @operand_option: if set, each operand becomes a value of this option, in its place among them
 * @runs_program: the first operand ends the options, because a program's own options follow
 */
struct cmd_verb {
	const char *name;
	const char *summary;
	const char *valued;
	int (*call)(struct verb_call *call);
	struct cmd_help help;
	const char *operand_option;
	bool runs_program;
};

/* The last one has no name. */
extern const struct cmd_verb cmd_verbs[];

/* Return: the verb, or NULL. */
const struct cmd_verb *cmd_verb_find(const char *name);

/* @argv[0] is the verb. Return: the exit status. */
int cmd_verb_run(const struct cmd_verb *verb, int argc, char **argv, cmd_runner_t runner);

/**
 * cmd_verb_explain - print each problem, keyword and event of this name, or one of their lists
 * @known: a verb of this name has been explained already
 * Return: the exit status; CMD_USAGE after a message with similar names.
 */
int cmd_verb_explain(const char *typed, bool known);

#endif
