// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_deploy_options.h"
#include "cmd.h"
#include "cmd_admin_role.h"
#include "cmd_conf_save.h"
#include "cmd_host_fence.h"
#include "cmd_survey.h"

#include <base/base_option.h>

static const struct cmd_help help = {
	.usage = "[-t] [-c NAME] [-q HOST | -L DEVICE] [-w HOW] [--pause SECONDS] [--no-page] "
		 "[--fence-agent NAME] -n NODE...\n"
		 "[-t] --replace NODE\n"
		 "[-t] [-L DEVICE] [--site SITE] [--fence-agent NAME] --add NODE\n"
		 "[-f|-t] {--retire NODE}...\n"
		 "[-t] [--no-page] --restore DIRECTORY",
	.text =
	"Makes a running cluster of machines that have Tocsin installed. Run it as root on one\n"
	"of the nodes; root's ssh to the other hosts must work without a prompt.\n\n"
	"It inspects all hosts first, and changes nothing if one is not ready. Then each node\n"
	"gets the key, missing names in /etc/hosts and the kernel's panic settings, and the\n"
	"quorum server is set up. Last it runs cmquerycl, cmcheckconf, cmapplyconf and\n"
	"cmruncl. After a failure it can be run again.\n\n"
	"Then cmom setup opens the web page on TCP port 5303, and prints its addresses and a\n"
	"first token. If only that fails, the cluster runs and the exit status is 0.\n"
	"On a terminal it finally offers to run cmdrill --fence for each fence device.\n\n"
	"--replace prepares a freshly installed machine that has the name and the addresses of\n"
	"a dead node in the same way, and runs cmsync and cmrunnode. Run it on another node.\n\n"
	"--restore prepares the hosts that a saved configuration names, and gives them its\n"
	"scripts and packages. The result is a new cluster, which is not started.\n\n"
	"  -n NODE   a node, or NODE=ADDRESS if its name does not resolve; once for each\n"
	"  -q HOST   the quorum server, or HOST=ADDRESS. Without it, a lock LUN or fence\n"
	"            devices, two nodes take over from a silent node only by your command\n"
	"  -L DEVICE the lock LUN, an empty shared disk; repeat it after the -n of a node that\n"
	"            has another name for it\n"
	CMD_FENCE_HELP("            ")
	"  -c NAME   the cluster's name; default: " CMD_CLUSTER_DEFAULT "\n"
	"  -w HOW    none, local or full: how cmquerycl probes the networks; default: local\n"
	"  --pause SECONDS\n"
	"            the longest pause of a machine that its node must survive; a failover\n"
	"            takes longer than that. Default: the pause of the cloud, if any\n"
	"  --admin USER\n"
	"            the page's first token is for USER, who gets the role to act; else it is\n"
	"            for the user admin, who may only look\n"
	"  --no-page\n"
	"            do not run cmom setup\n"
	"  --certificates DIRECTORY\n"
	"            the site's own certificates for the page; see cmom --help\n"
	"  --replace NODE\n"
	"            the node to bring back, or NODE=ADDRESS for ssh\n"
	"  --add NODE\n"
	"            as --replace, but also for a new node; see tocsin add\n"
	"  --site SITE\n"
	"            the site of that node\n"
	"  --retire NODE\n"
	"            remove a node for good; may be repeated. See tocsin retire\n"
	"  -f        with --retire: do not ask\n"
	"  --restore DIRECTORY\n"
	"            what cmgetconf --save has written\n"
	"  --sudo USER\n"
	"            log in as USER instead of root, and use sudo there. ssh has the keys of\n"
	"            the user who has run sudo cmdeploycl. It asks for a password if sudo does.\n"
	"  -t        only inspect the hosts\n",
	.examples =
	"  cmdeploycl -n n1 -n n2 -n n3\n"
	"  cmdeploycl --admin ann -n n1 -n n2 -n n3\n"
	"  cmdeploycl -c production -n n1 -n n2=192.168.10.2 -q qshost\n"
	"  cmdeploycl -n n1 -n n2 -L /dev/mapper/lock\n"
	"  cmdeploycl --fence-agent fence_ipmilan --fence-file bmc.secret \\\n"
	"      -n n1 --fence-param ip=10.0.9.1 -n n2 --fence-param ip=10.0.9.2\n"
	"  cmdeploycl --sudo admin -n n1 -n n2 -n n3\n"
	"  cmdeploycl --replace n2\n",
};

/* Does @option go with this form? */
static bool option_fits(int form, int option)
{
	if (option == 't' || option == SUDO || option == form)
		return true;
	if (option == 'f' || option == SITE)
		return form == (option == 'f' ? RETIRE : ADD);
	return !form || (form == ADD && (option == 'L' || option >= CMD_FENCE_AGENT));
}

static int option_take(struct deploy *deploy, int option)
{
	const char **text = option == 'w' ? &deploy->probing : option == PAUSE ? &deploy->pause :
			    option == RESTORE ? &deploy->saved : option == SITE ? &deploy->site :
			    option == SUDO ? &deploy->sudo.user : option == ADMIN ? &deploy->admin :
			    option == CERTIFICATES ? &deploy->certificates : NULL;
	bool names_node = option >= REPLACE && option <= RETIRE;

	if (names_node)
		deploy->form = option;
	if (text)
		*text = optarg;
	else if (option == 't')
		deploy->inspect_only = true;
	else if (option == 'f')
		deploy->force = true;
	else if (option == NO_PAGE)
		deploy->no_page = true;
	else
		return cmd_hosts_option(&deploy->hosts, names_node ? 'n' : option, optarg);
	return 0;
}

int deploy_options_read(int argc, char **argv, struct deploy *deploy)
{
	static const struct option longs[] = {
		{ "replace", required_argument, NULL, REPLACE },
		{ "add", required_argument, NULL, ADD },
		{ "retire", required_argument, NULL, RETIRE },
		{ "site", required_argument, NULL, SITE },
		{ "restore", required_argument, NULL, RESTORE },
		{ "sudo", required_argument, NULL, SUDO },
		{ "admin", required_argument, NULL, ADMIN },
		{ "pause", required_argument, NULL, PAUSE },
		{ "no-page", no_argument, NULL, NO_PAGE },
		{ "certificates", required_argument, NULL, CERTIFICATES }, CMD_FENCE_LONGS, { }
	};
	bool described = false, given[CMD_FENCE_FILE + 1] = { };
	int option, pause_s;

	while ((option = cmd_option(argc, argv, "ftc:n:q:L:w:", longs, &help)) != -1) {
		given[option] = true;
		described |= (option < REPLACE && option != 't') || option >= CMD_FENCE_AGENT;
		if (option_take(deploy, option))
			return CMD_USAGE;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; each node needs -n", argv[optind]);
	for (option = 0; option <= CMD_FENCE_FILE; option++)
		if (given[option] && !option_fits(deploy->form, option))
			return cmd_usage_error("these options do not go together");
	if (deploy->form == RETIRE)
		return 0;
	if (deploy->form && (deploy->hosts.count > 1 || cmd_host_is_local(deploy->hosts.node)))
		return cmd_usage_error("name one node, and give the command on another one");
	if (deploy->form)
		return cmd_fence_settle(&deploy->hosts, NULL);
	if (deploy->no_page && (deploy->certificates || deploy->admin))
		return cmd_usage_error("--no-page and %s exclude each other",
				       deploy->admin ? "--admin" : "--certificates");
	if (deploy->admin && admin_role_check(deploy->admin))
		return CMD_USAGE;
	if (deploy->pause && survey_pause_read(deploy->pause, &pause_s))
		return CMD_USAGE;
	if (deploy->saved && (described || deploy->pause))
		return cmd_usage_error("--restore takes names, addresses and timeouts from %s/%s; "
				       "change them there", deploy->saved, CMD_SAVED_CLUSTER);
	if (deploy->saved)
		return 0;
	if (strcmp(deploy->probing, "none") && strcmp(deploy->probing, "local") &&
	    strcmp(deploy->probing, "full"))
		return cmd_usage_error("-w '%.60s': none, local and full are allowed",
				       deploy->probing);
	for (unsigned int i = 0; i < deploy->hosts.count; i++)
		if (cmd_host_is_local(&deploy->hosts.node[i]))
			return cmd_fence_settle(&deploy->hosts, NULL) ?:
			       cmd_hosts_check(&deploy->hosts);
	return cmd_usage_error("name all nodes with -n; this host, %s, must be one of them",
			       base_host_name());
}
