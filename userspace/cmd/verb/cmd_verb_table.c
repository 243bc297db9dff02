// SPDX-License-Identifier: GPL-2.0-or-later
/* The verbs and their help, in the order of "tocsin help". */
#include "cmd_verb_call.h"

#include <string.h>

const struct cmd_verb cmd_verbs[] = {
	{ "status", "show the nodes, the packages, and what is wrong",
	  " -f -l -n -p -S -s -r -c ", verb_status, {
	.usage = "[-v] [-w] [PACKAGE|NODE]...",
	.text =
	"Shows the cluster and each problem with its remedy, or only the named packages and\n"
	"nodes. It calls cmviewcl --explain, and takes its other options, too.\n"
	"\n"
	"  -v  also networks and services\n"
	"  -w  keep showing it until Ctrl-C\n",
	.examples =
	"  tocsin status\n"
	"  tocsin status web   the same as cmviewcl --explain -p web\n",
	} },
	{ "why", "say why a package moved, failed or is down",
	  " -f --since --until --incident ", verb_why, {
	.usage = "[-v] [--list] [PACKAGE]",
	.text =
	"Says why PACKAGE, or the most recent one, moved, failed or is down, and what to do.\n"
	"For a node it lists all incidents. It calls cmwhy, and takes its other options, too.\n"
	"\n"
	"  -v      the whole time line\n"
	"  --list  all incidents, and each package's downtime\n",
	.examples =
	"  tocsin why web\n",
	} },
	{ "logs", "show what a package's scripts and units have printed",
	  " -n -l -p --since --until --limit ", verb_logs, {
	.usage = "[-e] [-f] [--json] [--since TIME] [--limit N] PACKAGE [NODE]",
	.text =
	"Shows what the package's scripts and units have printed, on all nodes or on NODE,\n"
	"in order of time. A time with ~ is estimated. It calls cmreadlog -o.\n"
	"\n"
	"  -e, --events  also Tocsin's events, such as each step of a start\n"
	"  -f, --follow  wait for more, until Ctrl-C\n"
	"  --json        one JSON object a line\n"
	"  --since TIME  look no further back than 03:10, 10min, 2h or 3d\n"
	"  --limit N     on each node the last N lines of the package's log, and as many of\n"
	"                its units (default 200)\n",
	.examples =
	"  tocsin logs -f web   the same as cmreadlog -w -o web\n",
	} },
	{ "start", "start a package, also after a stop or a failure; or a node",
	  " -n -w ", verb_start, {
	.usage = "[-v] PACKAGE... [NODE]\nNODE...",
	.text =
	"Starts packages, on NODE if it is named, and waits until they run. This undoes\n"
	"tocsin stop, so they fail over again. It does what cmmodpkg -e and cmrunpkg do, and\n"
	"also enables the nodes on which a package has failed. A node that cmmodpkg -d has\n"
	"disabled stays so, unless it is named. After a failed halt, the package starts on\n"
	"the node that has its remains.\n"
	"\n"
	"With only nodes it calls cmrunnode: they join the cluster, or leave their standby.\n"
	"\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin start web   after tocsin stop web, or after you have repaired web\n"
	"  tocsin start n2    after tocsin standby n2\n",
	} },
	{ "stop", "halt a package until tocsin start; or a node",
	  " -n ", verb_stop, {
	.usage = "[-tv] PACKAGE... [NODE]\n[-ftv] NODE...",
	.text =
	"Halts packages, and those that depend on them. They stay halted until tocsin start,\n"
	"or until the whole cluster is halted and started. It calls cmhaltpkg, or with only\n"
	"nodes cmhaltnode, and takes their other options, too.\n"
	"\n"
	"  -f  move the packages of the nodes away first\n"
	"  -t  only say what would happen\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin stop web    the same as cmhaltpkg web\n"
	"  tocsin stop -f n2  the same as cmhaltnode -f n2\n",
	} },
	{ "restart", "restart a package where it runs",
	  " -n -s ", verb_restart, {
	.usage = "[-tv] PACKAGE... [NODE]",
	.text =
	"Halts running packages, and starts them on the same node with the newest\n"
	"configuration. It calls cmrestartpkg, and takes its other options, too.\n"
	"\n"
	"  -t  only say what would happen\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin restart web\n",
	} },
	{ "move", "move a package to another node",
	  " -n ", verb_move, {
	.usage = "[-tv] PACKAGE... [NODE]",
	.text =
	"Moves running packages to NODE, or to the next node that may take them. It calls\n"
	"cmmovepkg, and takes its other options, too.\n"
	"\n"
	"  -t  only say what would happen\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin move web n2   the same as cmmovepkg -n n2 web\n",
	} },
	{ "edit", "change the file of a package, or of the cluster",
	  " --if-generation ", verb_edit, {
	.usage = "[-f|-t] [--now] [PACKAGE]",
	.text =
	"Opens the file of PACKAGE, or of the cluster, in $VISUAL or $EDITOR. It then shows\n"
	"the change, asks, and installs it on all nodes. The package is restarted if the change\n"
	"needs that, or started if it had failed. It calls cmapplyconf --restart --edit.\n"
	"\n"
	"  -f     do not ask\n"
	"  -t     only check, and show what would change\n"
	"  --now  start added parts in the running package instead of restarting it\n",
	.examples =
	"  tocsin edit web\n",
	} },
	{ "standby", "move the packages off a node, until tocsin start",
	  " ", verb_standby, {
	.usage = "[-ftv] [NODE]...",
	.text =
	"Moves the packages off the nodes (default: this one). They stay members, and take no\n"
	"package until tocsin start NODE, even after a reboot. It calls cmhaltnode --standby.\n"
	"\n"
	"  -f  go on even if a package would stay down\n"
	"  -t  only say what would happen\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin standby n2   before n2 is patched and rebooted\n",
	} },
	{ "check", "check the nodes and the configuration, or files",
	  " -C -P -p --package --keywords ", verb_check, {
	.usage = "[-v] [PACKAGE|FILE]...",
	.text =
	"Checks installed packages, or cluster and package files, on all nodes, and changes\n"
	"nothing. Without any it checks the nodes against all that is installed. It calls\n"
	"cmcheckconf, and takes its other options, too.\n"
	"\n"
	"  -v  say what was checked; without a name, tick off the checklist for production\n",
	.examples =
	"  tocsin check\n"
	"  tocsin check web.conf   the same as cmcheckconf -P web.conf\n",
	} },
	{ "drill", "test that a package survives moves and crashes",
	  " --settle --port --url --client --write --read --accept --fence ", verb_drill, {
	.usage = "[-ft] PACKAGE",
	.text =
	"Moves a running package to each of its nodes, and kills each of its services, to see\n"
	"that it survives. It calls cmdrill, and takes its other options, too.\n"
	"\n"
	"  -f  do not ask\n"
	"  -t  only list the steps\n",
	.examples =
	"  tocsin drill -t web   what would be interrupted?\n",
	} },
	{ }
};

const struct cmd_verb *cmd_verb_find(const char *name)
{
	for (const struct cmd_verb *verb = cmd_verbs; verb->name; verb++)
		if (!strcmp(verb->name, name))
			return verb;
	return NULL;
}
