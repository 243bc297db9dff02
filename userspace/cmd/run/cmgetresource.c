// SPDX-License-Identifier: GPL-2.0-or-later
/* cmgetresource: print a generic resource. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"

#include <conf/conf_resource.h>

static const struct cmd_help help = {
	.usage = "-r RESOURCE [-n NODE] [-p PACKAGE]",
	.text =
	"Prints the status of a simple generic resource (up, down or unknown), or the\n"
	"value of an extended one, which packages judge by generic_resource_up_criteria.\n\n"
	"  -r RESOURCE  its generic_resource_name\n"
	"  -n NODE      on that node instead of this one\n"
	"  -p PACKAGE   print the status by the criteria of this package\n",
	.examples = "  cmgetresource -r free_gb -n n2\n",
};

static int print(const json_t *status, const char *name, const char *node, const char *package)
{
	const json_t *there = view_find(status, "nodes", node), *value, *use = NULL;
	struct conf_resource resource = { 0 };

	if (!there)
		return cmd_error("%s: no node of the cluster has this name", node);
	value = json_object_get(view_find(there, "generic_resources", name), "value");
	if (!value)
		return cmd_error("%s: no package has a generic resource of this name, nor the "
				 "cluster file", name);
	if (package)
		use = view_find(view_find(status, "packages", package), "generic_resources", name);
	if (package && !use)
		return cmd_error("%s is not a generic resource of package %s", name, package);
	resource.criteria = json_string_value(json_object_get(use, "up_criteria"));
	if (json_is_string(value))
		puts(json_string_value(value));
	else if (use)
		puts(conf_resource_status_name(
			conf_resource_status(&resource, (s32)json_integer_value(value))));
	else
		printf("%lld\n", json_integer_value(value));
	return CMD_OK;
}

int cmgetresource_main(int argc, char **argv)
{
	const char *name = NULL, *node = cluster_self(), *package = NULL;
	json_t *status;
	int option, code;

	while ((option = cmd_option(argc, argv, "r:n:p:", NULL, &help)) != -1) {
		if (option == 'r')
			name = optarg;
		else if (option == 'n')
			node = optarg;
		else
			package = optarg;
	}
	if (!name || optind < argc)
		return cmd_usage_error("name one resource, with -r");
	if (cluster_call("status", NULL, &status))
		return CMD_FAILED;
	code = print(status, name, node, package);
	json_decref(status);
	return code;
}
