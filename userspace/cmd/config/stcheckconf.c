// SPDX-License-Identifier: GPL-2.0-or-later
/* stcheckconf: check a file of tape drives. */
#include "cmd.h"
#include "cmd_conf.h"

static const struct cmd_help help = {
	.usage = "[-v] -C FILE",
	.text =
	"Checks a file of tape drives by itself and on every node: does the node see them?\n"
	"Changes nothing. All faults are reported, with file, line and column.\n\n"
	"  -C FILE   the file; stquerycl writes one\n"
	"  -v        say what was checked\n",
	.examples =
	"  stcheckconf -v -C tapes.ascii\n",
};

int stcheckconf_main(int argc, char **argv)
{
	static struct cmd_conf run = { .all_nodes = true };
	int option, code;

	while ((option = cmd_option(argc, argv, "C:v", NULL, &help)) != -1) {
		if (option == 'C')
			run.tape_file = optarg;
		else
			run.verbose = true;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; the file needs -C", argv[optind]);
	if (!run.tape_file)
		return cmd_usage_error("give the file with -C");
	code = cmd_conf_read(&run);
	if (!code)
		code = cmd_conf_check_nodes(&run);
	if (!code && run.verbose)
		printf("cluster %s, tape drives and libraries: %u: good on all nodes\n",
		       run.conf->cluster.name, run.conf->tape_count);
	cmd_conf_free(&run);
	return code;
}
