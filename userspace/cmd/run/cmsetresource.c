// SPDX-License-Identifier: GPL-2.0-or-later
/* cmsetresource: set a generic resource on this node. */
#include "cmd.h"
#include "cmd_cluster.h"

#include <base/base.h>
#include <conf/conf_resource.h>

static const struct cmd_help help = {
	.usage = "-r RESOURCE -s STATUS\n-r RESOURCE VALUE\n-r RESOURCE -R",
	.text =
	"Sets the status of a simple generic resource on this node, or the value of an\n"
	"extended one, which packages judge by generic_resource_up_criteria. A package whose\n"
	"resource goes down is halted here, and started on a node where it is not down.\n\n"
	"  -r RESOURCE  its generic_resource_name\n"
	"  -s STATUS    up, down or unknown\n"
	"  -R           reset the restart counter of its GENERIC_RESOURCE_CMD on this node,\n"
	"               and start that monitor again if it has failed\n",
	.examples =
	"  cmsetresource -r san -s down\n"
	"  cmsetresource -r free_gb 120\n",
};

int cmsetresource_main(int argc, char **argv)
{
	const char *name = NULL, *status = NULL;
	u64 value = 0;
	bool reset = false;
	int option;

	while ((option = cmd_option(argc, argv, "r:s:R", NULL, &help)) != -1) {
		if (option == 'r')
			name = optarg;
		else if (option == 'R')
			reset = true;
		else
			status = optarg;
	}
	if (!name)
		return cmd_usage_error("name the resource with -r");
	if (reset && (status || optind < argc))
		return cmd_usage_error("-R takes neither a status nor a value");
	if (reset)
		return cluster_call("runmonitor", utf8_pack("{s:s}", "resource", name), NULL);
	if (argc - optind != !status)
		return cmd_usage_error("give either -s STATUS or one value");
	if (!status && base_str_u64(argv[optind], 0, CONF_RESOURCE_VALUE_MAX, &value))
		return cmd_usage_error("'%s' is not a number from 0 to %d; a status needs -s",
				       argv[optind], CONF_RESOURCE_VALUE_MAX);
	return cluster_call("setresource", utf8_pack("{s:s, s:o}", "resource", name, "value",
			    status ? utf8_string(status) : json_integer((json_int_t)value)), NULL);
}
