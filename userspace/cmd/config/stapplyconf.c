// SPDX-License-Identifier: GPL-2.0-or-later
/* stapplyconf: install a file of tape drives on all nodes or on none. */
#include "cmd.h"
#include "cmd_conf.h"

static const struct cmd_help help = {
	.usage = "[-f] [-v] -C FILE",
	.text =
	"Checks a file of tape drives as stcheckconf does, shows what would change, asks, and\n"
	"installs it on all nodes of the cluster, or on none. The cluster may run. Drives that\n"
	"the file does not name are no longer the cluster's.\n\n"
	"  -C FILE   the file; stquerycl writes one\n"
	"  -f        do not ask\n"
	"  -v        say what is done\n",
	.examples =
	"  stquerycl -C tapes.ascii; vi tapes.ascii; stapplyconf -C tapes.ascii\n",
};

int stapplyconf_main(int argc, char **argv)
{
	static struct cmd_conf run = { .all_nodes = true };
	bool force = false;
	int option, code;

	while ((option = cmd_option(argc, argv, "C:fv", NULL, &help)) != -1) {
		if (option == 'C')
			run.tape_file = optarg;
		else if (option == 'f')
			force = true;
		else
			run.verbose = true;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; the file needs -C", argv[optind]);
	if (!run.tape_file)
		return cmd_usage_error("give the file with -C");
	code = cmd_conf_apply(&run, force);
	cmd_conf_free(&run);
	return code;
}
