// SPDX-License-Identifier: GPL-2.0-or-later
/* cmapplyconf: check, show what changes, install on all nodes or on none. */
#include "cmd.h"
#include "cmd_conf.h"

#define POWERED_OFF	1000

static const struct cmd_help help = {
	.usage = "[-f|-t] [-v] [-C CLUSTER_FILE] [-P PACKAGE_FILE]... [-p LIST]\n"
		 "[-f] [-v] -C CLUSTER_FILE [-P PACKAGE_FILE]... --powered-off NODE...",
	.text =
	"Checks the files as cmcheckconf does, shows what would change, asks, and installs\n"
	"the configuration on all nodes, or on none. Packages that are not named stay as\n"
	"they are. A running cluster applies changes of packages, nodes, networks, the\n"
	"quorum server, timeouts, TOC_MARGIN and HEARTBEAT_INTERVAL at once; what needs the\n"
	"cluster down is refused while it runs. Nodes with an older or no configuration\n"
	"get the installed one even if nothing else changes; -f without files does only that.\n\n"
	"  -C FILE   cluster file; without it, the installed cluster is taken\n"
	"  -P FILE   package file; may be repeated. One FILE may be -, standard input\n"
	"  -p FILE   a file with the names of package files, one a line\n"
	"  -f        do not ask\n"
	"  -t        only check, and show what would change\n"
	"  -v        say what is done\n"
	"  --powered-off NODE\n"
	"            disaster recovery: remove NODE from a halted cluster although the others\n"
	"            are not a majority. You state that it is off and stays off; if it is not,\n"
	"            packages run twice. An isolated node answers no ping, but is not off.\n"
	"            May be repeated\n"
	"  -k, -K    accepted for compatibility; disks are not probed\n\n"
	"Exit status: 0 done, or nothing to change; 1 failed; 2 wrong options; 3 with -t:\n"
	"something would change.\n",
	.examples =
	"  cmapplyconf -C cluster.ascii -P web.conf\n"
	"  cmapplyconf -f -P web.conf        add or change one package\n"
	"  cmapplyconf -t -P web.conf        is this file what is installed?\n"
	"  cmmakepkg -n web --unit nginx | cmapplyconf -P -\n"
	"  cmgetconf now; vi now; cmapplyconf -C now\n",
};

static int read_arguments(int argc, char **argv, struct cmd_conf *run, bool *force)
{
	static const struct option longs[] = {
		{ "powered-off", required_argument, NULL, POWERED_OFF }, { }
	};
	int option, code = 0;

	while (!code && (option = cmd_option(argc, argv, "C:P:p:ftvkK", longs, &help)) != -1) {
		if (option == 'C')
			run->cluster_file = optarg;
		else if (option == 'P')
			code = cmd_conf_add_package(run, optarg);
		else if (option == 'p')
			code = cmd_conf_add_list(run, optarg);
		else if (option == POWERED_OFF && run->powered_off_count == CONF_NODES_MAX)
			code = cmd_usage_error("more than %d nodes", CONF_NODES_MAX);
		else if (option == POWERED_OFF)
			run->powered_off[run->powered_off_count++] = optarg;
		else if (option == 'f')
			*force = true;
		else if (option == 't')
			run->preview = true;
		else if (option == 'v')
			run->verbose = true;
	}
	if (!code && optind < argc)
		code = cmd_usage_error("'%s' is not expected; package files need -P",
				       argv[optind]);
	if (!code && !run->cluster_file && !run->package_files && !*force && !run->preview)
		code = cmd_usage_error("give a cluster file with -C or package files with -P");
	return code;
}

int cmapplyconf_main(int argc, char **argv)
{
	static struct cmd_conf run;
	bool force = false;
	int code = read_arguments(argc, argv, &run, &force);

	if (!code)
		code = cmd_conf_apply(&run, force);
	cmd_conf_free(&run);
	return code;
}
