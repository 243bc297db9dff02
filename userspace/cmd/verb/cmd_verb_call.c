// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_verb_call.h"
#include "cmd_cluster.h"
#include "cmd_start.h"
#include "cmd_view.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <base/base.h>

/* What a verb adds on its own: the command's name, a few options, and the final NULL. */
#define OWN_WORDS	8

/**
 * struct verb_call
 * @words: the command's arguments so far. They begin with room for its name, and the given options.
 * @operands: the other given words, ended by NULL
 * @status: has the names of nodes and packages, once they are needed
 */
struct verb_call {
	cmd_runner_t runner;
	char **words, **operands;
	int word_count, operand_count;
	json_t *status;
};

/* ---- the given words ---- */

static bool is_listed(const char *list, const char *option)
{
	char word[40];

	base_str_print(word, sizeof(word), " %s ", option);
	return strstr(list, word);
}

/* Is the next word the value of @option? Letters may be joined, as in -vn NODE and -nNODE. */
static bool takes_next(const struct cmd_verb *verb, const char *option, const char *next)
{
	if (option[1] == '-')
		return is_listed(verb->valued, option);
	for (const char *letter = option + 1; *letter; letter++)
		if (is_listed(verb->valued, (char[]){ '-', *letter, '\0' }))
			return !letter[1];
	/* The SECONDS of cmviewcl -w are optional. */
	return option[strlen(option) - 1] == 'w' && *next && !next[strspn(next, "0123456789")];
}

static void add(struct verb_call *call, const char *word)
{
	call->words[call->word_count++] = (char *)word;
}

/* Return: -1, or the exit status after the help or a message. */
static int split(struct verb_call *call, const struct cmd_verb *verb, char **word)
{
	bool options = true;

	for (; *word; word++) {
		if (!options || **word != '-' || !(*word)[1]) {
			call->operands[call->operand_count++] = *word;
		} else if (!strcmp(*word, "--")) {
			options = false;
		} else if (!strcmp(*word, "--help") || !strcmp(*word, "-h")) {
			return cmd_help_print(&verb->help);
		} else if (!takes_next(verb, *word, word[1] ?: "")) {
			add(call, *word);
		} else if (word[1]) {
			add(call, *word++);
			add(call, *word);
		} else {
			return cmd_usage_error("%s needs an argument", *word);
		}
	}
	return -1;
}

static bool has_option(const struct verb_call *call, const char *option)
{
	for (int i = 1; i < call->word_count; i++)
		if (!strcmp(call->words[i], option))
			return true;
	return false;
}

/* A package hides a node of the same name. The command complains of a name that is neither. */
static bool is_node(struct verb_call *call, const char *name)
{
	if (!call->status)
		call->status = cluster_ask(cluster_self(), "status",
					   cluster_only_these(call->operands, call->operand_count));
	if (!call->status && !access(cmd_path(CMD_ETC, "cmclconfig"), R_OK))
		call->status = view_from_configuration(false);
	return view_find(call->status, "nodes", name) && !view_find(call->status, "packages", name);
}

static bool are_nodes(struct verb_call *call)
{
	for (char **name = call->operands; *name; name++)
		if (!is_node(call, *name))
			return false;
	return call->operand_count;
}

/*
 * "web n2" stands for "-n n2 web". After a typo in "n2", the command would act on web anywhere.
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
static int last_node_take(struct verb_call *call)
{
	if (call->operand_count < 2)
		return CMD_OK;
	if (is_node(call, call->operands[call->operand_count - 1])) {
		add(call, "-n");
		add(call, call->operands[--call->operand_count]);
		call->operands[call->operand_count] = NULL;
	}
	for (char **name = call->operands; call->status && *name; name++)
		if (!view_find(call->status, "packages", *name))
			return cmd_error("%s is %s, so nothing was done; tocsin status has the "
					 "names", *name, is_node(call, *name) ?
					 "a node, and must come last" : "no package and no node");
	return CMD_OK;
}

/* ---- the command ---- */

static int finish(struct verb_call *call, const char *command)
{
	call->words[0] = (char *)command;
	add(call, "--");
	for (int i = 0; i < call->operand_count; i++)
		add(call, call->operands[i]);
	return call->runner(call->word_count, call->words);
}

/* The operands have become values of options. */
static int finish_without_operands(struct verb_call *call, const char *command)
{
	call->operand_count = 0;
	return finish(call, command);
}

/* Scripts use cmviewcl, so "tocsin status | less" has a reader who wants the explanations. */
int verb_status(struct verb_call *call)
{
	for (char **name = call->operands; *name; name++) {
		add(call, is_node(call, *name) ? "-n" : "-p");
		add(call, *name);
	}
	add(call, "--explain");
	return finish_without_operands(call, "cmviewcl");
}

int verb_why(struct verb_call *call)
{
	if (!are_nodes(call))
		return finish(call, "cmwhy");
	add(call, "--list");
	return finish_without_operands(call, "cmwhy");
}

/* Other tools follow a log with -f, which is the format here. */
int verb_logs(struct verb_call *call)
{
	for (int i = 1; i < call->word_count; i++) {
		char **word = &call->words[i];

		if (!strcmp(*word, "-f") || !strcmp(*word, "--follow"))
			*word = (char *)"-w";
		else if (!strcmp(*word, "--events"))
			*word = (char *)"-e";
		else if (!strcmp(*word, "--json"))
			*word = (char *)"-fjson";
	}
	if (last_node_take(call))
		return CMD_FAILED;
	if (call->operand_count != 1)
		return cmd_usage_error("name one package; cmreadlog -a shows the daemons' log");
	add(call, "-o");
	add(call, call->operands[0]);
	return finish_without_operands(call, "cmreadlog");
}

static int start_packages(int argc, char **argv)
{
	return cmd_start_main(argc, argv, &cmd_verb_find("start")->help);
}

int verb_start(struct verb_call *call)
{
	if (!call->operand_count)
		return cmd_usage_error("name a package or a node; cmruncl starts the cluster");
	if (are_nodes(call))
		return finish(call, "cmrunnode");
	call->runner = start_packages;
	return last_node_take(call) ?: finish(call, cmd_name);
}

int verb_stop(struct verb_call *call)
{
	if (!call->operand_count)
		return cmd_usage_error("name a package or a node; cmhaltcl halts the cluster");
	if (are_nodes(call))
		return finish(call, "cmhaltnode");
	return last_node_take(call) ?: finish(call, "cmhaltpkg");
}

int verb_restart(struct verb_call *call)
{
	return last_node_take(call) ?: finish(call, "cmrestartpkg");
}

int verb_move(struct verb_call *call)
{
	return last_node_take(call) ?: finish(call, "cmmovepkg");
}

int verb_edit(struct verb_call *call)
{
	if (!has_option(call, "--now"))
		add(call, "--restart");
	add(call, "--edit");
	return finish(call, "cmapplyconf");
}

int verb_standby(struct verb_call *call)
{
	add(call, "--standby");
	return finish(call, "cmhaltnode");
}

static bool is_cluster_file(const char *path)
{
	char *text, *rest, *line;
	bool found = false;

	if (base_file_read(path, 1 << 24, &text) < 0)
		return false;
	for (rest = text; !found && (line = strsep(&rest, "\n")); )
		found = !strncasecmp(base_str_trim(line), "CLUSTER_NAME", strlen("CLUSTER_NAME"));
	free(text);
	return found;
}

/* Each check includes all nodes, so their names add nothing. */
int verb_check(struct verb_call *call)
{
	int code;

	for (char **name = call->operands; *name; name++) {
		struct stat file;

		if (!stat(*name, &file) && S_ISREG(file.st_mode))
			add(call, is_cluster_file(*name) ? "-C" : "-P");
		else if (is_node(call, *name))
			continue;
		else
			add(call, view_find(call->status, "packages", *name) ? "--package" : "-P");
		add(call, *name);
	}
	code = finish_without_operands(call, "cmcheckconf");
	if (!code)
		cmd_note("no error was found");
	return code;
}

int verb_drill(struct verb_call *call)
{
	return finish(call, "cmdrill");
}

int cmd_verb_run(const struct cmd_verb *verb, int argc, char **argv, cmd_runner_t runner)
{
	static char name[40];
	struct verb_call call = {
		.runner = runner, .word_count = 1,
		.words = calloc(2 * (size_t)argc + OWN_WORDS, sizeof(char *)),
		.operands = calloc((size_t)argc, sizeof(char *)),
	};
	int code;

	base_str_print(name, sizeof(name), "tocsin %s", verb->name);
	cmd_name = name;
	code = call.words && call.operands ? split(&call, verb, argv + 1) :
					     cmd_error("out of memory");
	if (code < 0)
		code = verb->call(&call);
	json_decref(call.status);
	free(call.words);
	free(call.operands);
	return code;
}
