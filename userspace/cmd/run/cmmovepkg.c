// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmovepkg: move packages. The package manager does it; the command checks the target first. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_move.h"
#include "cmd_view.h"

#include <base/base_json.h>

static const struct cmd_help help = {
	.usage = "[-ftv] [-n NODE] PACKAGE...",
	.text =
	"Moves running packages to another node, and waits until they run there.\n"
	"AUTO_RUN stays as it is. Packages that must be on the same node move along.\n"
	"Several packages move at once, so each is halted only once.\n"
	"Nothing is halted if the node may not or cannot take them, or if it lacks one\n"
	"of their scripts, units or disks. If a start there fails, all go back.\n"
	"A virtual machine with live_migration runs on during its move.\n"
	"A virtual machine is not moved during a backup or another job of libvirt.\n"
	"Interrupting the command does not stop a move that has begun.\n\n"
	"  -n NODE  move there (default: the first other node that may take the package)\n"
	"  -f       do not check the scripts, units and disks of the node first;\n"
	"           without live_migration, shut a guest down even during a job\n"
	"  -t       only check, and say what would happen\n"
	"  -v       say what is done\n",
	.examples =
	"  cmmovepkg -n n2 web\n"
	"  cmmovepkg -t web      where would it go, and could it start there?\n",
};

/* Return: NULL after a message. A node's name in place of a package's keeps all where they are. */
static json_t *places_read(char **names, const char *node)
{
	json_auto_t *places = json_object(), *status = NULL;
	bool several = names[1];
	int code = several ? cluster_status(&status) : CMD_OK;

	for (; *names; names++) {
		utf8_object_set_new(places, *names, node ? utf8_string(node) : json_null());
		if (status && !view_find(status, "packages", *names))
			code = cmd_error("%s: no package of the cluster has this name%s", *names,
					 view_find(status, "nodes", *names) ? "; a node needs -n" :
					 "");
	}
	if (code)
		cmd_error("no package was moved");
	return code ? NULL : json_incref(places);
}

int cmmovepkg_main(int argc, char **argv)
{
	struct cmd_move move = { .member = cluster_self(), .warns = true };
	json_auto_t *places = NULL;
	const char *node = NULL;
	int option;

	while ((option = cmd_option(argc, argv, "ftvn:", NULL, &help)) != -1) {
		if (option == 'n' && node)
			return cmd_usage_error("give -n once");
		if (option == 'n')
			node = optarg;
		else if (option == 'f')
			move.force = true;
		else if (option == 't')
			move.preview = true;
		else
			move.verbose = cmd_verbose();
	}
	if (optind == argc)
		return cmd_usage_error("name at least one package");
	places = places_read(argv + optind, node);
	return places ? cmd_move(&move, places) : CMD_FAILED;
}
