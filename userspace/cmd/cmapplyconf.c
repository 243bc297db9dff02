// SPDX-License-Identifier: GPL-2.0-or-later
/* cmapplyconf: check, show what changes, install on all nodes or on none. */
#include "cmd.h"
#include "cmd_conf.h"

static const struct cmd_help help = {
	.usage = "[-f] [-v] [-C CLUSTER_FILE] [-P PACKAGE_FILE]... [-p LIST]",
	.text =
	"Checks the files as cmcheckconf does, shows what would change, asks, and installs\n"
	"the configuration on all nodes, or on none. Packages that are not named stay as\n"
	"they are. A running cluster takes over changes of packages, nodes, networks, the\n"
	"quorum server, MEMBER_TIMEOUT and HEARTBEAT_INTERVAL at once; what needs the\n"
	"cluster down is refused while it runs.\n\n"
	"  -C FILE   cluster file; without it, the installed cluster is taken\n"
	"  -P FILE   package file; may be repeated\n"
	"  -p FILE   a file with the names of package files, one a line\n"
	"  -f        do not ask\n"
	"  -v        say what is done\n"
	"  -k, -K    taken for compatibility; disks are not probed\n",
	.examples =
	"  cmapplyconf -C cluster.ascii -P web.conf\n"
	"  cmapplyconf -f -P web.conf        add or change one package\n"
	"  cmgetconf now; vi now; cmapplyconf -C now\n",
};

static int read_arguments(int argc, char **argv, struct cmd_conf *run, bool *force)
{
	int option, code = 0;

	while (!code && (option = cmd_option(argc, argv, "C:P:p:fvkK", NULL, &help)) != -1) {
		if (option == 'C')
			run->cluster_file = optarg;
		else if (option == 'P')
			code = cmd_conf_add_package(run, optarg);
		else if (option == 'p')
			code = cmd_conf_add_list(run, optarg);
		else if (option == 'f')
			*force = true;
		else if (option == 'v')
			run->verbose = true;
	}
	if (!code && optind < argc)
		code = cmd_usage_error("'%s' is not expected; package files need -P",
				       argv[optind]);
	if (!code && !run->cluster_file && !run->package_files)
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
