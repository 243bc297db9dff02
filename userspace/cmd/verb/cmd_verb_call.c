// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_verb_call.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"
#include "cmd_start.h"
#include "cmd_view.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <base/base.h>
#include <base/base_shell.h>
#include <conf/conf_item.h>

/* What a verb adds on its own: the command's name, a few options, and the final NULL. */
#define OWN_WORDS	(8 + 2 * CONF_NODES_MAX)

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

static void operand_take(struct verb_call *call, const struct cmd_verb *verb, char *word)
{
	call->operands[call->operand_count++] = word;
	if (!verb->operand_option)
		return;
	add(call, verb->operand_option);
	add(call, word);
}

/* Return: -1, or the exit status after the help or a message. */
static int split(struct verb_call *call, const struct cmd_verb *verb, char **word)
{
	bool options = true;

	for (; *word; word++) {
		if (!options || **word != '-' || !(*word)[1]) {
			options &= !verb->runs_program;
			operand_take(call, verb, *word);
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

/* Removes an option that only the verb knows. Return: it was given. */
static bool option_take(struct verb_call *call, const char *option)
{
	int given = call->word_count;

	call->word_count = 1;
	for (int i = 1; i < given; i++) {
		char *word = call->words[i];

		call->words[i] = NULL;
		if (strcmp(word, option))
			add(call, word);
	}
	return call->word_count < given;
}

/* Gives an option the name that it has in the command. */
static void option_rename(struct verb_call *call, const char *option, const char *name)
{
	for (int i = 1; i < call->word_count; i++)
		if (!strcmp(call->words[i], option))
			call->words[i] = (char *)name;
}

static const json_t *status_of(struct verb_call *call)
{
	if (!call->status)
		call->status = cluster_ask(cluster_self(), "status",
					   cluster_only_these(call->operands, call->operand_count));
	if (!call->status && !access(cmd_path(CMD_ETC, "cmclconfig"), R_OK))
		call->status = view_from_configuration(false);
	return call->status;
}

/* A package hides a node of the same name. The command complains of a name that is neither. */
static bool is_node(struct verb_call *call, const char *name)
{
	const json_t *status = status_of(call);

	return view_find(status, "nodes", name) && !view_find(status, "packages", name);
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
 * @most: how many nodes may follow the packages
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
static int last_nodes_take(struct verb_call *call, int most)
{
	const int given = call->operand_count;

	if (given < 2)
		return CMD_OK;
	while (call->operand_count > 1 && given - call->operand_count < most &&
	       is_node(call, call->operands[call->operand_count - 1]))
		call->operand_count--;
	for (int i = call->operand_count; i < given; i++) {
		add(call, "-n");
		add(call, call->operands[i]);
	}
	call->operands[call->operand_count] = NULL;
	for (char **name = call->operands; call->status && *name; name++)
		if (!view_find(call->status, "packages", *name))
			return cmd_error("%s is %s, so nothing was done; tocsin status has the "
					 "names", *name, is_node(call, *name) ?
					 "a node, and must come last" : "no package and no node");
	return CMD_OK;
}

static int last_node_take(struct verb_call *call)
{
	return last_nodes_take(call, 1);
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
	add(call, "--overview");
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
	option_rename(call, "-f", "-w");
	option_rename(call, "--follow", "-w");
	option_rename(call, "--events", "-e");
	option_rename(call, "--json", "-fjson");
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
	if (option_take(call, "--cluster"))
		return finish(call, "cmruncl");
	if (!call->operand_count)
		return cmd_usage_error("name a package or a node, or give --cluster");
	if (option_take(call, "--enable")) {
		add(call, "-e");
		return last_nodes_take(call, CONF_NODES_MAX) ?: finish(call, "cmmodpkg");
	}
	if (are_nodes(call))
		return finish(call, "cmrunnode");
	call->runner = start_packages;
	return last_node_take(call) ?: finish(call, cmd_name);
}

int verb_stop(struct verb_call *call)
{
	if (option_take(call, "--cluster"))
		return finish(call, "cmhaltcl");
	if (!call->operand_count)
		return cmd_usage_error("name a package or a node, or give --cluster");
	if (are_nodes(call))
		return finish(call, "cmhaltnode");
	return last_node_take(call) ?: finish(call, "cmhaltpkg");
}

int verb_restart(struct verb_call *call)
{
	return last_node_take(call) ?: finish(call, "cmrestartpkg");
}

/* The name of a package of replicas stands for that of their primary. */
int verb_move(struct verb_call *call)
{
	if (last_node_take(call))
		return CMD_FAILED;
	for (char **name = call->operands; *name; name++) {
		const json_t *packages = json_object_get(status_of(call), "packages");

		*name = (char *)base_json_text_or(base_json_find(packages, "primary_of", *name),
						  "name", *name);
	}
	return finish(call, "cmmovepkg");
}

#define RELOAD \
	"code=1; for unit in%s; do " \
	"if [ \"$(systemctl show -P CanReload -- \"$unit\")\" = yes ]; then " \
	"systemctl reload -- \"$unit\" || exit; code=0; echo \"$unit is reloaded\"; " \
	"else echo \"$unit cannot reload\"; fi; done; exit $code"

/* Makes a shell command that reloads those units of @package that can. Return: NULL without one. */
static char *reload_script(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;
	char units[4096] = "", word[1024], *script;

	while ((item = conf_item_next(conf, package, item, "service_unit")))
		base_str_print(units + strlen(units), sizeof(units) - strlen(units), " %s",
			       base_shell_word(conf_text(conf, item->value), word, sizeof(word)));
	return !*units || asprintf(&script, RELOAD, units) < 0 ? NULL : script;
}

static void running_node_add(struct verb_call *call, const json_t *run, const char *member)
{
	if (!view_is(run, "status", "up"))
		return;
	add(call, "-n");
	add(call, view_text(run, member));
}

static int reload(struct verb_call *call, const struct conf *conf, const char *name)
{
	const json_t *instance, *package = view_find(status_of(call), "packages", name);
	const json_t *instances = json_object_get(package, "instances");
	char *script;
	size_t at;
	int code;

	if (!conf_package_by_name(conf, name))
		return cmd_error("%s is no package; tocsin status has the names", name);
	if (!instances)
		running_node_add(call, package, "node");
	json_array_foreach(instances, at, instance)
		running_node_add(call, instance, "name");
	if (call->word_count == 1)
		return cmd_error("%s is not known to run; see tocsin status %s", name, name);
	script = reload_script(conf, conf_package_by_name(conf, name));
	if (!script)
		return cmd_error("%s has no systemd unit to reload; tocsin restart %s restarts it",
				 name, name);
	call->operands[0] = script;
	code = finish(call, "cmdo");
	free(script);
	return code;
}

int verb_reload(struct verb_call *call)
{
	struct conf *conf;
	int code;

	if (call->operand_count != 1 || call->word_count > 1)
		return cmd_usage_error("name one package, and no option");
	conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	code = conf ? reload(call, conf, call->operands[0]) : CMD_FAILED;
	free(conf);
	return code;
}

int verb_maintain(struct verb_call *call)
{
	add(call, option_take(call, "--end") ? "-moff" : "-mon");
	return last_node_take(call) ?: finish(call, "cmmodpkg");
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
		else if (view_find(call->status, "packages", *name))
			add(call, "--package");
		else if (!strcmp(*name, "-") || !access(*name, F_OK) || errno != ENOENT)
			add(call, "-P");
		else
			return cmd_error("%s is no package, node or file; tocsin status has the "
					 "names", *name);
		add(call, *name);
	}
	code = finish_without_operands(call, "cmcheckconf");
	if (!code && !has_option(call, "--keywords"))
		cmd_note("no error was found");
	return code;
}

int verb_drill(struct verb_call *call)
{
	return finish(call, "cmdrill");
}

/* ---- changes of the configuration ---- */

/* Lets the change take effect in the running packages, unless the user has chosen another way. */
static void restart_add(struct verb_call *call)
{
	if (!option_take(call, "--no-restart") && !has_option(call, "--now"))
		add(call, "--restart");
}

int verb_make(struct verb_call *call)
{
	if (!call->operand_count)
		return finish(call, "cmmakepkg");
	add(call, "-n");
	add(call, call->operands[0]);
	memmove(call->operands, call->operands + 1, (size_t)call->operand_count-- * sizeof(char *));
	return finish(call, "cmmakepkg");
}

int verb_apply(struct verb_call *call)
{
	struct stat file;

	if (!call->operand_count)
		return cmd_usage_error("name files, or a directory");
	for (char **name = call->operands; *name; name++) {
		bool exists = !stat(*name, &file);

		if (exists && S_ISDIR(file.st_mode) && call->operand_count > 1)
			return cmd_usage_error("%s is a directory, and must stand alone", *name);
		if (exists && S_ISDIR(file.st_mode))
			add(call, "--restore");
		else if (!exists || !S_ISREG(file.st_mode) || !is_cluster_file(*name))
			add(call, "-P");
		else if (has_option(call, "-C"))
			return cmd_usage_error("%s is a second cluster file", *name);
		else
			add(call, "-C");
		add(call, *name);
	}
	restart_add(call);
	return finish_without_operands(call, "cmapplyconf");
}

int verb_edit(struct verb_call *call)
{
	restart_add(call);
	if (!has_option(call, "--set") && !has_option(call, "--unset"))
		add(call, "--edit");
	return finish(call, "cmapplyconf");
}

int verb_undo(struct verb_call *call)
{
	if (option_take(call, "--list")) {
		add(call, "--history");
		return finish(call, "cmgetconf");
	}
	restart_add(call);
	add(call, "--undo");
	return finish(call, "cmapplyconf");
}

int verb_save(struct verb_call *call)
{
	if (call->operand_count != 1)
		return cmd_usage_error("name one directory");
	return finish_without_operands(call, "cmgetconf");
}

/* Without a package, the command deletes the cluster. A script's empty variable must not. */
int verb_delete(struct verb_call *call)
{
	if (option_take(call, "--cluster") == !!call->operand_count)
		return cmd_usage_error("either name packages, or give --cluster");
	return finish_without_operands(call, "cmdeleteconf");
}

/* ---- machines ---- */

int verb_deploy(struct verb_call *call)
{
	return finish_without_operands(call, "cmdeploycl");
}

int verb_add_or_retire(struct verb_call *call)
{
	return call->operand_count ? verb_deploy(call) : cmd_usage_error("name a node");
}

int verb_copy(struct verb_call *call)
{
	int files = 0;

	status_of(call);
	for (char **name = call->operands; *name; name++) {
		if (view_find(call->status, "packages", *name)) {
			add(call, "-p");
			add(call, *name);
		} else {
			call->operands[files++] = *name;
		}
	}
	call->operand_count = files;
	return finish(call, "cmsync");
}

/* As in the other verbs, -t asks for a preview. cmdo has that letter for its timeout. */
int verb_patch(struct verb_call *call)
{
	option_rename(call, "-t", "--preview");
	option_rename(call, "--timeout", "-t");
	add(call, "--rolling");
	return finish(call, "cmdo");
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
