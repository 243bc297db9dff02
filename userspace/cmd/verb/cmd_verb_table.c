// SPDX-License-Identifier: GPL-2.0-or-later
/* The verbs and their help, in the order of "tocsin help". */
#include "cmd_verb_call.h"

#include <string.h>

#define FENCE_VALUED	"--fence-agent --fence-param --fence-file "

const struct cmd_verb cmd_verbs[] = {
	{ "status", "show the nodes, the packages, and what is wrong",
	  " -f -l -n -p -S -s -r -c ", verb_status, .help = {
	.usage = "[-v] [-w|--nagios] [PACKAGE|NODE]...",
	.text =
	"Shows the cluster and each problem with its remedy, or only the named packages and\n"
	"nodes. It calls cmviewcl --overview, and takes its other options, too.\n"
	"\n"
	"  -v        the full tables, with networks and services\n"
	"  -w        keep showing it until Ctrl-C\n"
	"  --nagios  exit with 0 if the summary is ok, 1 degraded, 2 worse, 3 not known; with\n"
	"            names, by the worst of them\n",
	.examples =
	"  tocsin status\n"
	"  tocsin status --nagios web   a check for the monitoring system\n",
	} },
	{ "why", "say why a package moved, failed or is down",
	  " -f --since --until --incident ", verb_why, .help = {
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
	  " -n -l -p --since --until --limit ", verb_logs, .help = {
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
	  " -n -w --powered-off ", verb_start, .help = {
	.usage = "[-v] PACKAGE... [NODE]\n[-v] --enable PACKAGE... [NODE]...\nNODE...\n--cluster",
	.text =
	"Starts packages, on NODE if it is named, and waits until they run. This undoes\n"
	"tocsin stop, so they fail over again. It does what cmmodpkg -e and cmrunpkg do, and\n"
	"also enables the nodes on which a package has failed. A node that cmmodpkg -d has\n"
	"disabled stays so, unless it is named. After a failed halt, the package starts on\n"
	"the node that has its remains.\n"
	"\n"
	"With only nodes it calls cmrunnode: they join the cluster, or leave their standby.\n"
	"\n"
	"  -v         say what is done\n"
	"  --enable   only enable AUTO_RUN, or the named nodes, also while the package runs\n"
	"             elsewhere. It calls cmmodpkg -e, and does not wait for a start\n"
	"  --bring-back\n"
	"             with nodes: then move back the packages that left for the standby\n"
	"  --cluster  start the whole cluster; it calls cmruncl, and takes its options, too\n",
	.examples =
	"  tocsin start web   after tocsin stop web, or after you have repaired web\n"
	"  tocsin start n2    after tocsin standby n2\n",
	} },
	{ "stop", "halt a package until tocsin start; or a node",
	  " -n ", verb_stop, .help = {
	.usage = "[-tv] PACKAGE... [NODE]\n[-ftv] NODE...\n[-ftv] --cluster",
	.text =
	"Halts packages, and those that depend on them. They stay halted until tocsin start,\n"
	"also when the cluster restarts. It calls cmhaltpkg, or with only nodes cmhaltnode,\n"
	"and takes their other options, too.\n"
	"\n"
	"  -d         detach the packages of the nodes or the cluster: they keep running,\n"
	"             unmonitored, until their node rejoins\n"
	"  -f         move the packages of the nodes away first, or halt those of the cluster\n"
	"  -t         only say what would happen\n"
	"  -v         say what is done\n"
	"  --abandon  count the package as halted; if a part of it is left, it runs twice.\n"
	"             After a failed halt, first end all of it by hand. If it is detached,\n"
	"             first power its node off\n"
	"  --cluster  halt the whole cluster, with cmhaltcl\n",
	.examples =
	"  tocsin stop web    the same as cmhaltpkg web\n"
	"  tocsin stop -f n2  the same as cmhaltnode -f n2\n",
	} },
	{ "restart", "restart a package where it runs",
	  " -n -s ", verb_restart, .help = {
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
	{ "reload", "let a package's units read their files again",
	  " ", verb_reload, .help = {
	.usage = "PACKAGE",
	.text =
	"Runs systemctl reload for the units of a running package, on each node where it runs,\n"
	"with cmdo. It fails if a reload fails, or if no unit can reload. Only root may use it.\n",
	.examples =
	"  tocsin copy web && tocsin reload web   after an edit in /etc/nginx\n",
	} },
	{ "move", "move a package to another node",
	  " -n ", verb_move, .help = {
	.usage = "[-tv] PACKAGE... [NODE]",
	.text =
	"Moves running packages to NODE, or to the next node that may take them. For a package\n"
	"of replicas it moves their primary. It calls cmmovepkg, and takes its other options.\n"
	"\n"
	"  -t  only say what would happen\n"
	"  -v  say what is done\n",
	.examples =
	"  tocsin move web n2   the same as cmmovepkg -n n2 web\n",
	} },
	{ "standby", "move the packages off a node, until tocsin start",
	  " ", verb_standby, .help = {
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
	{ "maintain", "let the cluster ignore a package while you work on it",
	  " -n ", verb_maintain, .help = {
	.usage = "[-tv] [--end] PACKAGE... [NODE]",
	.text =
	"Puts packages into maintenance mode: the cluster does not watch, start or move them,\n"
	"not even if their node fails. Their units can be started by hand on their node, or for\n"
	"a halted package on NODE (default: this one). It calls cmmodpkg -m.\n"
	"\n"
	"  --end  end the mode\n"
	"  -t     only say what would happen\n"
	"  -v     say what is done\n",
	.examples =
	"  tocsin maintain web\n"
	"  tocsin maintain --end web\n",
	} },
	{ "make", "write a package's file",
	  " -n -m -t -i -u -v --unit --command --agent --container --engine --guest --replicas"
	  " --primary-of --checks-of --listen --lag --read-only-of --param --probe --address"
	  " --volume --directory --fs-type --node --after --needs --needs-local"
	  " --describe ", verb_make, .help = {
	.usage = "[-f] NAME [--PART VALUE]... [FILE]",
	.text =
	"Writes the file of a new package to FILE or to standard output, for tocsin apply.\n"
	"Without parts it is a template. It calls cmmakepkg, which has further parts, such as\n"
	"containers, virtual machines and replicas. Each part may be repeated.\n"
	"\n"
	"  --unit UNIT      a service that is a systemd unit\n"
	"  --command LINE   a service that is a command, with its absolute path\n"
	"  --agent AGENT    a service that is an OCF agent, such as ocf:heartbeat:pgsql\n"
	"  --probe PROBE    a check of the service before it: a URL or a command\n"
	"  --address ADDRESS\n"
	"                   an address that moves with the package\n"
	"  --volume DEVICE  a file system on a shared disk\n"
	"  --directory DIRECTORY\n"
	"                   where the volume before it is mounted\n"
	"  --node NODE      a node to run on; default: all in the addresses' subnets\n"
	"  --after PACKAGE  it starts after that package, and keeps running when that halts\n"
	"  --needs PACKAGE  it runs only while that package runs\n"
	"  -f               replace FILE if it exists\n",
	.examples =
	"  tocsin make web --unit nginx --address 192.0.2.80 | tocsin apply -\n"
	"  tocsin make shop --unit shop --after db shop.conf\n",
	} },
	{ "check", "check the nodes and the configuration, or files",
	  " -C -P -p --package --keywords ", verb_check, .help = {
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
	{ "apply", "install files, or a whole directory, on all nodes",
	  " -C -P -p --if-generation --powered-off ", verb_apply, .help = {
	.usage = "[-f|-t] [--now|--no-restart] FILE...\n[-f|-t] [--now|--no-restart] DIRECTORY",
	.text =
	"Checks cluster and package files, shows the change, asks, and installs it on all nodes.\n"
	"One FILE may be -, a package on standard input. Packages are restarted if the change\n"
	"needs that, or started if they had failed. It calls cmapplyconf --restart.\n"
	"\n"
	"A DIRECTORY is the whole configuration, as tocsin save writes it: cluster.ascii, and\n"
	"packages/NAME.conf. Packages that have no file there are deleted; stop them first.\n"
	"\n"
	"  -f            do not ask\n"
	"  -t            only check, and show what would change\n"
	"  --now         start added parts in the running package instead of restarting it\n"
	"  --no-restart  leave running packages as they are until their next start\n"
	"\n"
	"Exit status: 0 done, or nothing to change; 1 failed; 2 wrong options; 3 with -t:\n"
	"something would change.\n",
	.examples =
	"  tocsin apply web.conf db.conf\n"
	"  git pull && tocsin apply .\n",
	} },
	{ "edit", "change the file of a package, or of the cluster",
	  " --if-generation --set --unset ", verb_edit, .help = {
	.usage = "[-f|-t] [--now|--no-restart] [--set SETTING]... [PACKAGE]",
	.text =
	"Opens the file of PACKAGE, or of the cluster, in $VISUAL or $EDITOR. It then shows\n"
	"the change, asks, and installs it on all nodes. The package is restarted if the change\n"
	"needs that, or started if it had failed. It calls cmapplyconf --restart --edit.\n"
	"\n"
	"  --set SETTING\n"
	"                change KEYWORD=VALUE without an editor; KEYWORD+=VALUE adds to a list\n"
	"  --unset SETTING\n"
	"                remove KEYWORD, or only its line KEYWORD=VALUE\n"
	"  -f            do not ask\n"
	"  -t            only check, and show what would change\n"
	"  --now         start added parts in the running package instead of restarting it\n"
	"  --no-restart  leave running packages as they are until their next start\n",
	.examples =
	"  tocsin edit web\n"
	"  tocsin edit --set node_name+=n3 web\n"
	"  tocsin edit --set node_name=n2 --set node_name=n1 web   replaces the whole list\n"
	"  tocsin edit --set web-a:service_restart=3 web           one of several services\n"
	"  tocsin edit --set n1:eth1:HEARTBEAT_IP=10.1.0.1         a block inside a block\n",
	} },
	{ "undo", "take back the last change of the configuration",
	  " --if-generation ", verb_undo, .help = {
	.usage = "[-f|-t] [--no-restart] [GENERATION]\n--list [GENERATION]",
	.text =
	"Takes back the last change; given again, the one before. With a GENERATION it returns\n"
	"to that one. Packages are restarted if they need that, or started if they had failed.\n"
	"It calls cmapplyconf --restart --undo.\n"
	"\n"
	"  --list        list the generations, or show what GENERATION has changed\n"
	"  -f            do not ask\n"
	"  -t            only check, and show what would change\n"
	"  --no-restart  leave running packages as they are until their next start\n",
	.examples =
	"  tocsin undo\n"
	"  tocsin undo 7\n",
	} },
	{ "save", "write the whole configuration into a directory",
	  " -c ", verb_save, .help = {
	.usage = "DIRECTORY",
	.text =
	"Writes the files of the cluster and its packages, and an archive of their scripts, for\n"
	"tocsin apply and tocsin deploy --restore. They may contain passwords and private keys.\n"
	"It calls cmgetconf --save.\n"
	"\n"
	"DIRECTORY may exist. The saved files then replace those of the same name, whose comments\n"
	"are lost. Other package files in packages/ are renamed to .NAME.old; all else stays.\n",
	.examples =
	"  tocsin save . && git add -A && git commit\n",
	}, .operand_option = "--save" },
	{ "delete", "delete halted packages, or the halted cluster",
	  " -c ", verb_delete, .help = {
	.usage = "[-fv] PACKAGE...\n[-fv] --cluster",
	.text =
	"Deletes halted packages from the configuration; tocsin undo brings them back. Their data\n"
	"stay as they are. It calls cmdeleteconf.\n"
	"\n"
	"  --cluster  delete the halted cluster from all nodes\n"
	"  -f         do not ask\n"
	"  -v         say what is done\n",
	.examples =
	"  tocsin stop web && tocsin delete web\n",
	}, .operand_option = "-p" },
	{ "drill", "test that a package survives moves and crashes",
	  " --settle --port --url --client --write --read --accept --fence ", verb_drill, .help = {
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
	{ "copy", "copy the packages' files from this node to the others",
	  " -n -p ", verb_copy, .help = {
	.usage = "[-tv] [-n NODE]... [PACKAGE|FILE]...",
	.text =
	"Copies the scripts, units in /etc and sync_path of packages (default: all), or files and\n"
	"directories, to the same place on the other nodes. It deletes nothing. It calls cmsync,\n"
	"and takes its other options, too.\n"
	"\n"
	"  -n NODE  only to this node; may be repeated\n"
	"  -t       only say what would be copied\n"
	"  -v       also name what is the same, or left out\n",
	.examples =
	"  tocsin copy web\n"
	"  tocsin copy /etc/nginx\n",
	} },
	{ "patch", "run a command on one emptied node after the other",
	  " -n --settle --timeout ", verb_patch, .help = {
	.usage = "[-t] [--reboot] [-n NODE]... PROGRAM...\n--continue|--status|--abort",
	.text =
	"Takes one node at a time, this one last: moves its packages away, runs PROGRAM as root,\n"
	"and brings them back when the node is ready. The first failure stops the run. It calls\n"
	"cmdo --rolling, and takes its other long options, too.\n"
	"\n"
	"  --reboot    reboot each node after the command\n"
	"  -n NODE     only this node; may be repeated\n"
	"  -f          packages that have no other node are down during their node's turn\n"
	"  -t          only check, and say what would happen\n"
	"  --timeout SECONDS\n"
	"              end the command after this time\n"
	"  --continue  go on after a failure or an interruption, from any node\n"
	"  --status    show how far the run is\n"
	"  --abort     give an unfinished run up; a node in standby stays so\n",
	.examples =
	"  tocsin patch --reboot 'apt-get update && apt-get -y --with-new-pkgs upgrade'\n",
	}, .runs_program = true },
	{ "deploy", "make a running cluster of installed machines",
	  " -c -n -q -L -w --pause --admin --certificates --restore --replace --sudo "
	  FENCE_VALUED, verb_deploy, .help = {
	.usage = "[-t] [-c NAME] [-q HOST | -L DEVICE] NODE...\n[-t] --restore DIRECTORY",
	.text =
	"Makes a running cluster of machines that have Tocsin installed. Run it as root on one\n"
	"of them; root's ssh to the other hosts must work without a prompt. Write NODE=ADDRESS if\n"
	"a name does not resolve. It calls cmdeploycl, and takes its other options, too, such as\n"
	"those for fence devices and the web page.\n"
	"\n"
	"  -c NAME      the cluster's name\n"
	"  -q HOST      the quorum server\n"
	"  -L DEVICE    the lock LUN, an empty shared disk\n"
	"  --restore DIRECTORY\n"
	"               give new machines what tocsin save has written, and do not start them\n"
	"  --sudo USER  log in as USER instead of root, and use sudo there\n"
	"  -t           only inspect the hosts\n",
	.examples =
	"  tocsin deploy n1 n2 n3\n"
	"  tocsin deploy -q qshost n1 n2\n",
	}, .operand_option = "-n" },
	{ "add", "add a node, or replace a dead one",
	  " -L --site --sudo " FENCE_VALUED, verb_add_or_retire, .help = {
	.usage = "[-t] [-L DEVICE] [--site SITE] [--fence-agent NAME] NODE",
	.text =
	"Prepares a machine through ssh, enters it with the cluster's networks, gives it the\n"
	"packages' files, and lets it join. Install Tocsin and the applications there first. Run\n"
	"it on a member, while all nodes answer. Packages with node_name * may then run there.\n"
	"After a failure or an interruption it can be repeated. It calls cmdeploycl --add.\n"
	"\n"
	"A freshly installed machine with the name and the addresses of a dead node replaces that\n"
	"node, with its settings. A machine that has a configuration already keeps its files.\n"
	"If a new node's networks are not recognised, enter it with tocsin edit, and repeat this.\n"
	"\n"
	"  -L DEVICE    its name for the lock LUN; default: that of the first node\n"
	"  --site SITE  its site\n"
	"  --fence-agent NAME\n"
	"               its fence device, with --fence-param and --fence-file as in cmdeploycl\n"
	"  --sudo USER  log in as USER instead of root, and use sudo there\n"
	"  -t           only inspect the machine\n",
	.examples =
	"  tocsin add n4\n"
	"  tocsin add n4=192.168.10.4   if its name does not resolve\n",
	}, .operand_option = "--add" },
	{ "retire", "remove nodes from the cluster for good",
	  " --sudo ", verb_add_or_retire, .help = {
	.usage = "[-f|-t] NODE...",
	.text =
	"Moves the packages off the nodes, halts them, removes them from the cluster and from all\n"
	"packages, and changes the cluster's key; on the quorum server through ssh. The nodes may\n"
	"be dead. All others must answer, and no package may be left without a node; otherwise\n"
	"nothing is halted. Run it on a node that stays. After a failure or an interruption it\n"
	"can be repeated. It calls cmdeploycl --retire.\n"
	"\n"
	"  -f           do not ask\n"
	"  -t           only check, and show what would change\n"
	"  --sudo USER  log in to the quorum server as USER, and use sudo there\n",
	.examples =
	"  tocsin retire n3\n",
	}, .operand_option = "--retire" },
	{ }
};

const struct cmd_verb *cmd_verb_find(const char *name)
{
	for (const struct cmd_verb *verb = cmd_verbs; verb->name; verb++)
		if (!strcmp(verb->name, name))
			return verb;
	return NULL;
}
