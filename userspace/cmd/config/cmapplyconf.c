// SPDX-License-Identifier: GPL-2.0-or-later
/* cmapplyconf: check, show what changes, install on all nodes or on none. */
#include "cmd.h"
#include "cmd_conf_edit.h"
#include "cmd_conf_history.h"
#include "cmd_conf_save.h"

#define SETTINGS_MAX	256

enum {
	POWERED_OFF = 1000, IF_GENERATION, RESTART, NOW, ALL_NODES, EDIT, SET, UNSET, UNDO, RESTORE
};

static const struct cmd_help help = {
	.usage = "[-f|-t] [-v] [-C CLUSTER_FILE] [-P PACKAGE_FILE]... [-p LIST]\n"
		 "[-f|-t] [--restart] --edit [PACKAGE]\n"
		 "[-f|-t] [--restart] {--set SETTING|--unset SETTING}... [PACKAGE]\n"
		 "[-f|-t] [--restart] --undo [GENERATION]\n"
		 "[-f|-t] [--restart] --restore DIRECTORY\n"
		 "[-f|-t] --now [PACKAGE]...\n"
		 "[-f] [-v] -C CLUSTER_FILE [-P PACKAGE_FILE]... --powered-off NODE...",
	.text =
	"Checks the files as cmcheckconf does, shows what would change, asks, and installs\n"
	"the configuration on all nodes, or on none. Packages that are not named stay as\n"
	"they are. A running cluster applies changes of packages, nodes, networks, the\n"
	"quorum server, timeouts, TOC_MARGIN and HEARTBEAT_INTERVAL at once; what needs the\n"
	"cluster down is refused while it runs. Nodes with an older or no configuration\n"
	"get the installed one even if nothing else changes; -f without files does only that.\n"
	"A running cluster goes on without nodes that are away, unless nodes or networks\n"
	"change. Such a node fetches the configuration before it joins.\n\n"
	"  -C FILE   cluster file; without it, the installed cluster is taken\n"
	"  -P FILE   package file; may be repeated. One FILE may be -, standard input\n"
	"  -p FILE   a file with the names of package files, one a line\n"
	"  -f        do not ask\n"
	"  -t        only check, and show what would change\n"
	"  -v        say what is done\n"
	"  --edit    open the file of PACKAGE, or of the cluster, in $VISUAL or $EDITOR\n"
	"  --set SETTING\n"
	"            KEYWORD=VALUE, in the file of PACKAGE or of the cluster; may be repeated.\n"
	"            KEYWORD+=VALUE adds to a list. NAME:KEYWORD=VALUE chooses one of several\n"
	"            services, nodes or other blocks\n"
	"  --unset SETTING\n"
	"            remove KEYWORD, or only its line KEYWORD=VALUE, with what belongs to it\n"
	"  --undo    take back the last change; given again, the one before. With a\n"
	"            GENERATION of cmgetconf --history, return to that one\n"
	"  --restore DIRECTORY\n"
	"            return to what cmgetconf --save has written; other packages are deleted\n"
	"  --restart\n"
	"            restart the packages that need it for the change, and start those changed\n"
	"            packages that have failed\n"
	"  --now     start added file systems, addresses and services in the running packages,\n"
	"            and take the change back if that fails or is interrupted. A change that\n"
	"            needs a restart is refused. Goes with all forms, instead of --restart;\n"
	"            alone, it starts what was added earlier\n"
	"  --all-nodes\n"
	"            fail if a node is away\n"
	"  --if-generation GENERATION\n"
	"            fail unless this generation is the installed one\n"
	"  --powered-off NODE\n"
	"            disaster recovery: remove NODE from a halted cluster although the others\n"
	"            are not a majority. You state that it is off and stays off; if it is not,\n"
	"            packages run twice. An isolated node answers no ping, but is not off.\n"
	"            May be repeated\n"
	"  -k, -K    accepted for compatibility; disks are not probed\n\n"
	"Exit status: 0 done, or nothing to change; 1 failed; 2 wrong options; 3 with -t:\n"
	"something would change, or a node has another generation.\n",
	.examples =
	"  cmapplyconf -C cluster.ascii -P web.conf\n"
	"  cmapplyconf -f -P web.conf        add or change one package\n"
	"  cmapplyconf -t -P web.conf        is this file what is installed?\n"
	"  cmmakepkg -n web --unit nginx | cmapplyconf -P -\n"
	"  cmapplyconf --now -P web.conf     add parts to web while it runs\n"
	"  cmapplyconf --edit web\n"
	"  cmapplyconf -f --set MEMBER_TIMEOUT=2s\n"
	"  cmapplyconf -f --restart --set ocf_param=port=8080 web\n"
	"  cmapplyconf --undo --restart\n",
};

/* @form: EDIT, SET, UNDO, RESTORE, or 0 for files; @operand: what that works on, or NULL */
struct options {
	int form;
	const char *operand;
	bool force;
	unsigned int setting_count;
	struct conf_setting settings[SETTINGS_MAX + 1];
};

static int form_take(struct options *options, int option)
{
	int form = option == UNSET ? SET : option;

	if (options->form && (options->form != SET || form != SET))
		return cmd_usage_error("give only one of --edit, --set, --undo and --restore");
	if (options->setting_count == SETTINGS_MAX)
		return cmd_usage_error("more than %d settings", SETTINGS_MAX);
	options->form = form;
	if (form == SET)
		options->settings[options->setting_count++] = (struct conf_setting){
			.text = optarg, .unset = option == UNSET };
	else
		options->operand = optarg;
	return 0;
}

static int read_options(int argc, char **argv, struct cmd_conf *run, struct options *options)
{
	static const struct option longs[] = {
		{ "powered-off", required_argument, NULL, POWERED_OFF },
		{ "if-generation", required_argument, NULL, IF_GENERATION },
		{ "restart", no_argument, NULL, RESTART },
		{ "now", no_argument, NULL, NOW },
		{ "all-nodes", no_argument, NULL, ALL_NODES },
		{ "edit", optional_argument, NULL, EDIT },
		{ "set", required_argument, NULL, SET },
		{ "unset", required_argument, NULL, UNSET },
		{ "undo", optional_argument, NULL, UNDO },
		{ "restore", required_argument, NULL, RESTORE }, { }
	};
	int option, code = 0;

	while (!code && (option = cmd_option(argc, argv, "C:P:p:ftvkK", longs, &help)) != -1) {
		if (option == 'C')
			run->cluster_file = optarg;
		else if (option == 'P')
			code = cmd_conf_add_package(run, optarg);
		else if (option == 'p' && options->form)
			code = cmd_usage_error("-p names a list of files; leave it out here");
		else if (option == 'p')
			code = cmd_conf_add_list(run, optarg);
		else if (option == POWERED_OFF && run->powered_off_count == CONF_NODES_MAX)
			code = cmd_usage_error("more than %d nodes", CONF_NODES_MAX);
		else if (option == POWERED_OFF)
			run->powered_off[run->powered_off_count++] = optarg;
		else if (option == IF_GENERATION)
			code = cmd_history_number(optarg, &run->expected);
		else if (option == RESTART)
			run->restart = true;
		else if (option == NOW)
			run->now = true;
		else if (option == ALL_NODES)
			run->all_nodes = true;
		else if (option >= EDIT)
			code = form_take(options, option);
		else if (option == 'f')
			options->force = true;
		else if (option == 't')
			run->preview = true;
		else if (option == 'v')
			run->verbose = true;
	}
	return code;
}

static int read_operands(char **operands, struct cmd_conf *run, struct options *options)
{
	bool files = run->cluster_file || run->package_files;

	if (run->now && run->restart)
		return cmd_usage_error("give only one of --now and --restart");
	if (run->now && !options->form && !files) {
		run->named = operands;
		return 0;
	}
	if (options->form && !options->operand && *operands)
		options->operand = *operands++;
	if (*operands)
		return cmd_usage_error("'%s' is not expected%s", *operands,
				       !options->form ? "; package files need -P" :
				       options->form == SET ? "; name one package, give --set for "
				       "each keyword, and quote a value with blanks" : "");
	if (options->form && files)
		return cmd_usage_error("--edit, --set, --undo and --restore take no -C, -P or -p");
	if (!options->form && !files && (run->restart || (!options->force && !run->preview)))
		return cmd_usage_error("give a cluster file with -C or package files with -P");
	return 0;
}

static int apply(struct cmd_conf *run, const struct options *options)
{
	u64 generation = 0;

	switch (options->form) {
	case EDIT:
		return cmd_conf_edit(run, options->operand, options->force);
	case SET:
		return cmd_conf_set(run, options->operand, options->settings, options->force);
	case UNDO:
		if (options->operand && cmd_history_number(options->operand, &generation))
			return CMD_USAGE;
		return cmd_history_undo(run, generation, options->force);
	case RESTORE:
		return cmd_conf_restore(run, options->operand, options->force);
	default:
		return cmd_conf_apply(run, options->force);
	}
}

int cmapplyconf_main(int argc, char **argv)
{
	static struct cmd_conf run;
	struct options options = { 0 };
	int code = read_options(argc, argv, &run, &options);

	if (!code)
		code = read_operands(argv + optind, &run, &options);
	if (!code)
		code = apply(&run, &options);
	cmd_conf_free(&run);
	return code;
}
