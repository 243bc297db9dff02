// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrunserv: start a service from a control script. */
#include "cmd.h"
#include "cmd_service.h"

#include <base/base.h>
#include <base/base_utf8.h>
#include <conf/conf.h>

/* The package manager counts restarts up to UINT16_MAX. */
#define RESTARTS_MAX 65000

static const struct cmd_help help = {
	.usage = "[-v] [-r COUNT | -R] SERVICE COMMAND",
	.text =
	"Starts a service of a package that is starting or running on this node. It is\n"
	"for control scripts. The package file must have a service_name for it, without\n"
	"a service_cmd. COMMAND is one argument; /bin/sh runs it.\n\n"
	"  -r COUNT   restart it this many times before the package fails\n"
	"  -R         restart it without limit\n"
	"  -v         say what is done\n",
	.examples = "  cmrunserv -r 2 web \"/usr/sbin/httpd -f\"\n",
};

int cmrunserv_main(int argc, char **argv)
{
	bool verbose = false;
	u64 restart = 0;
	json_t *result;
	int option;

	while ((option = cmd_option(argc, argv, "r:Rv", NULL, &help)) != -1) {
		if (option == 'v')
			verbose = true;
		else if (option == 'R')
			restart = CONF_RESTART_UNLIMITED;
		else if (base_str_u64(optarg, 0, RESTARTS_MAX, &restart))
			return cmd_usage_error("-r takes a number from 0 to %d", RESTARTS_MAX);
	}
	if (argc - optind != 2)
		return cmd_usage_error("name a service, and give its command as one argument");
	if (!base_utf8_valid(argv[optind + 1], strlen(argv[optind + 1])))
		return cmd_error("the arguments are not valid UTF-8");
	result = cmd_service_call("runserv", utf8_pack("{s:s,s:s,s:I}", "service", argv[optind],
						       "command", argv[optind + 1], "restart",
						       (json_int_t)restart));
	if (!result)
		return CMD_FAILED;
	json_decref(result);
	if (verbose)
		printf("%s is started\n", argv[optind]);
	return CMD_OK;
}
