// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrestartpkg: restart packages, or one service, where they run. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_restart.h"
#include "cmd_view.h"
#include "cmd_wait.h"

#include <base/base_json.h>

static const struct cmd_help help = {
	.usage = "[-ftv] [-n NODE] PACKAGE...\n[-tv] [-n NODE] -s SERVICE PACKAGE",
	.text =
	"Halts running or starting packages, and starts them on the same node with the\n"
	"newest configuration. Packages that need them are restarted, too. AUTO_RUN stays\n"
	"as it is; a start that fails has its usual consequences, and ends the command.\n"
	"Instances go one at a time, the primary last, and each replica has to catch up.\n"
	"If the command is interrupted, the cluster still starts what it has halted.\n\n"
	"  -n NODE     only the instance on this node\n"
	"  -s SERVICE  only this service, as the package was started with it\n"
	"  -f          do not check the scripts, units and disks first\n"
	"  -t          only check, and say what would happen\n"
	"  -v          say what is done\n",
	.examples =
	"  cmrestartpkg web\n"
	"  cmrestartpkg -s httpd web   addresses, storage and other services stay\n",
};

static int service_await(const char *node, json_t *args, json_int_t restarts)
{
	const char *name = view_text(args, "service");
	struct cmd_wait up = cmd_wait_begin(CMD_WAIT_EXIT_NS);

	for (;;) {
		json_auto_t *now = NULL;

		if (cluster_node_call(node, "service-state", json_incref(args), &now))
			return cmd_error("service %s was not seen to come up on %s", name, node);
		if (view_is(now, "state", "down") || base_json_int(now, "restarts") != restarts)
			return cmd_error("service %s has failed on %s; see tocsin why %s", name,
					 node, view_text(args, "package"));
		if (!view_is(now, "state", "up"))
			up = cmd_wait_begin(CMD_WAIT_EXIT_NS);
		if (!cmd_wait_more(&up, "service %s is %s on %s", name, view_text(now, "state"),
				   node))
			return CMD_OK;
	}
}

static int service_restart_on(const char *node, json_t *args, const struct cmd_restart *how)
{
	const char *name = view_text(args, "service"), *package = view_text(args, "package");
	json_auto_t *status = cluster_ask(node, "status", cluster_only(package)), *first = NULL;

	if (cluster_node_call(node, how->preview ? "service-state" : "restart-service",
			      json_incref(args), &first))
		return CMD_FAILED;
	if (view_is(first, "state", "down"))
		return cmd_error("service %s is not running on %s; run tocsin restart %s", name,
				 node, package);
	if (base_json_flag(view_find(status, "packages", package), "changed_since_start"))
		cmd_error("warning: the changes of %s take effect only with tocsin restart %s",
			  package, package);
	if (!how->preview && service_await(node, args, base_json_int(first, "restarts")))
		return CMD_FAILED;
	if (how->preview || how->verbose)
		printf("service %s %s restarted on %s\n", name, how->preview ? "would be" : "was",
		       node);
	return CMD_OK;
}

static int service_restart(const char *name, const char *service, const struct cmd_restart *how)
{
	json_auto_t *args = utf8_pack("{s:s,s:s}", "package", name, "service", service);
	json_auto_t *status = NULL;
	const json_t *package, *node;
	bool runs = false;
	size_t at;

	if (cluster_call("status", cluster_only(name), &status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	if (!package)
		return cmd_error("%s: no package of the cluster has this name", name);
	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		if (!base_json_flag(node, "current") ||
		    (how->node && !view_is(node, "name", how->node)))
			continue;
		runs = true;
		if (service_restart_on(view_text(node, "name"), args, how))
			return CMD_FAILED;
	}
	return runs ? CMD_OK : cmd_error("%s is not running%s%s", name, how->node ? " on " : "",
					 how->node ?: "");
}

int cmrestartpkg_main(int argc, char **argv)
{
	struct cmd_restart how = { 0 };
	const char *service = NULL;
	int option, code;

	while ((option = cmd_option(argc, argv, "ftvn:s:", NULL, &help)) != -1) {
		if ((option == 'n' && how.node) || (option == 's' && service))
			return cmd_usage_error("give -%c once", option);
		if (option == 'n')
			how.node = optarg;
		else if (option == 's')
			service = optarg;
		else if (option == 'f')
			how.force = true;
		else if (option == 't')
			how.preview = true;
		else
			how.verbose = cmd_verbose();
	}
	if (optind == argc || (service && argc - optind > 1))
		return cmd_usage_error("name %s package", service ? "one" : "at least one");
	if (service)
		return service_restart(argv[optind], service, &how);
	code = cmd_restart_packages(argv + optind, argc - optind, &how);
	for (int i = optind; !code && !how.preview && i < argc; i++)
		cluster_warn_started(argv[i]);
	return code;
}
