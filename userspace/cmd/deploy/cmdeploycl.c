// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdeploycl: from installed machines to a running cluster. */
#include "cmd.h"
#include "cmd_admin_role.h"
#include "cmd_conf_load.h"
#include "cmd_conf_save.h"
#include "cmd_deploy.h"
#include "cmd_deploy_drill.h"
#include "cmd_host_fence.h"
#include "cmd_setup.h"
#include "cmd_ssh.h"
#include "cmd_survey.h"

#include <netdb.h>
#include <stdlib.h>
#include <base/base_key.h>
#include <base/base_option.h>
#include <base/child.h>
#include <conf/conf_lun.h>
#include <unistd.h>

#define CLUSTER_FILE	CMD_ETC "/deployed.ascii"
#define REPLACE		1000
#define NO_PAGE		1001
#define CERTIFICATES	1002
#define RESTORE		1003
#define SUDO		1004
#define ADMIN		1005
#define PAUSE		1006
#define SCRIPTS_MAX	(32 << 20)
#define KEY_FILE_MAX	4096
#define AGENT_LINE_MAX	(CONF_NAME_MAX + CONF_FENCE_AGENT_MAX + 2)
#define PAIR_MAX	(CMD_HOST_MAX + CONF_ADDRESS_TEXT_MAX + 2)

static const struct cmd_help help = {
	.usage = "[-t] [-c NAME] [-q HOST | -L DEVICE] [-w HOW] [--pause SECONDS] [--no-page] "
		 "[--fence-agent NAME] -n NODE...\n"
		 "[-t] --replace NODE\n"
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
	"a dead node in the same way, and runs cmrunnode. Run it on another node.\n\n"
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

/* @key, @server_key: empty while there is no key */
struct deploy {
	struct cmd_hosts hosts;
	struct cmd_sudo sudo;
	const char *probing;
	const char *pause;
	const char *certificates;
	const char *admin;
	bool no_page;
	bool inspect_only;
	bool replace;
	const char *saved;	/* the directory of --restore */
	char *scripts;		/* its archive, in base64 */
	char names[(CONF_NODES_MAX + 1) * PAIR_MAX];
	char agents[CONF_NODES_MAX * CONF_FENCE_DEVICES_MAX * AGENT_LINE_MAX + 1];
	char lock_lun[CONF_LUN_PATH_LONGEST + 1];	/* of a node that is replaced */
	char key[KEY_FILE_MAX + 1];
	char server_key[2 * BASE_KEY_SIZE + 1];
};

static int read_options(int argc, char **argv, struct deploy *deploy)
{
	static const struct option longs[] = {
		{ "replace", required_argument, NULL, REPLACE },
		{ "restore", required_argument, NULL, RESTORE },
		{ "sudo", required_argument, NULL, SUDO },
		{ "admin", required_argument, NULL, ADMIN },
		{ "pause", required_argument, NULL, PAUSE },
		{ "no-page", no_argument, NULL, NO_PAGE },
		{ "certificates", required_argument, NULL, CERTIFICATES }, CMD_FENCE_LONGS, { }
	};
	unsigned int options = 0;
	bool described = false;
	int option, pause_s;

	while ((option = cmd_option(argc, argv, "tc:n:q:L:w:", longs, &help)) != -1) {
		options += option != 't' && option != SUDO;
		deploy->replace |= option == REPLACE;
		described |= (option < REPLACE && option != 't') || option >= CMD_FENCE_AGENT;
		if (option == 't')
			deploy->inspect_only = true;
		else if (option == 'w')
			deploy->probing = optarg;
		else if (option == PAUSE)
			deploy->pause = optarg;
		else if (option == RESTORE)
			deploy->saved = optarg;
		else if (option == SUDO)
			deploy->sudo.user = optarg;
		else if (option == ADMIN)
			deploy->admin = optarg;
		else if (option == NO_PAGE)
			deploy->no_page = true;
		else if (option == CERTIFICATES)
			deploy->certificates = optarg;
		else if (cmd_hosts_option(&deploy->hosts, option == REPLACE ? 'n' : option, optarg))
			return CMD_USAGE;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; each node needs -n", argv[optind]);
	if (deploy->replace && (options > 1 || cmd_host_is_local(&deploy->hosts.node[0])))
		return cmd_usage_error("--replace takes one node, not this one, and no other "
				       "option but -t and --sudo");
	if (deploy->replace)
		return 0;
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

static void add_name(struct deploy *deploy, const struct cmd_host *host)
{
	size_t used = strlen(deploy->names);

	if (host->address[0] && strcmp(host->address, host->name) && !strchr(host->name, ':'))
		base_str_print(deploy->names + used, sizeof(deploy->names) - used, "%s %s\n",
			       host->address, host->name);
}

static void add_agent(struct deploy *deploy, const char *node, const char *agent)
{
	size_t used = strlen(deploy->agents);

	if (agent)
		base_str_print(deploy->agents + used, sizeof(deploy->agents) - used, "%s %s\n",
			       node, agent);
}

static void add_agents(struct deploy *deploy, const struct conf *conf)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		for (u8 k = 0; k < node->fence_count; k++)
			add_agent(deploy, node->name, conf_text(conf, node->fence[k].agent));
	}
}

/* ---- the key ---- */

static int read_key(struct deploy *deploy)
{
	u8 derived[BASE_KEY_SIZE];
	char error[512], *text;
	struct base_key key;
	ssize_t size;
	int err = base_key_read(BASE_KEY_FILE, &key, error, sizeof(error));

	if (err)
		return err == -ENOENT ? 0 : cmd_error("%s", error);
	base_key_derive(&key, BASE_KEY_QUORUM_SERVER, derived);
	base_hex_write(deploy->server_key, derived, sizeof(derived));
	base_key_wipe(derived, sizeof(derived));
	base_key_wipe(&key, sizeof(key));
	size = base_file_read(BASE_KEY_FILE, KEY_FILE_MAX, &text);
	if (size < 0)
		return cmd_error("%s: %s", BASE_KEY_FILE, strerror((int)-size));
	memcpy(deploy->key, text, (size_t)size);
	base_key_wipe(text, (size_t)size);
	free(text);
	return 0;
}

static int make_key(struct deploy *deploy)
{
	struct base_key key;
	int err;

	base_key_generate(1, &key);
	base_key_print(&key, deploy->key);
	base_key_wipe(&key, sizeof(key));
	err = base_file_write(BASE_KEY_FILE, deploy->key, strlen(deploy->key), 0600);
	return err ? cmd_error("%s: %s", BASE_KEY_FILE, strerror(-err)) : read_key(deploy);
}

/* ---- steps ---- */

/* Goes on after a failure, so that one run names all hosts that need attention. */
static int on_all(struct deploy *deploy, const char *doing, const char *node_script,
		  const char *server_script)
{
	const struct cmd_hosts *hosts = &deploy->hosts;
	int code = 0;

	for (unsigned int i = 0; i <= hosts->count; i++) {
		bool is_node = i < hosts->count;
		const struct cmd_host *host = is_node ? &hosts->node[i] : &hosts->server;
		const char *const variables[] = {
			"name", host->name, "cluster", hosts->cluster, "names", deploy->names,
			"key", is_node ? deploy->key : deploy->server_key,
			"replace", deploy->replace ? "yes" : "",
			"saved", deploy->saved ?: "", "agents", deploy->agents,
			"scripts", is_node && node_script == deploy_node_prepare ?
				   deploy->scripts ?: "" : "",
			"lock_lun", (is_node ? cmd_hosts_lock_lun(hosts, i) : NULL) ?: "", NULL
		};

		if (!host->name[0])
			continue;
		printf("%s %s %s\n", doing, is_node ? "node" : "quorum server", host->name);
		fflush(stdout);
		if (cmd_ssh(host, &deploy->sudo, is_node ? node_script : server_script, variables))
			code = CMD_FAILED;
	}
	return code;
}

static int become_command(const void *arg)
{
	const char *const *argv = arg;

	return cmd_error("%s: %s", argv[0], strerror(-child_become("/proc/self/exe", argv, NULL)));
}

/* Shows and runs another command of this program. */
static int run(const char *const *argv)
{
	pid_t pid;

	for (const char *const *word = argv; *word; word++)
		printf("%s%c", *word, word[1] ? ' ' : '\n');
	fflush(stdout);
	pid = child_start(&(struct child_setup){ 0 }, become_command, argv);
	if (pid < 0)
		return cmd_error("%s: %s", argv[0], strerror(-pid));
	return child_wait(pid) ? CMD_FAILED : 0;
}

/* @file: for each node with a fence device, a descriptor with its parameters */
static int query_with(const struct deploy *deploy, const int *file)
{
	const struct cmd_hosts *hosts = &deploy->hosts;
	const char *argv[8 * CONF_NODES_MAX + 16] = {
		"cmquerycl", "-v", "-w", deploy->probing, "-c", hosts->cluster, "-C", CLUSTER_FILE
	};
	char pair[CONF_NODES_MAX + 1][PAIR_MAX], path[CONF_NODES_MAX][40];
	size_t used = 8;

	if (deploy->pause) {
		argv[used++] = "--pause";
		argv[used++] = deploy->pause;
	}
	for (unsigned int i = 0; i <= hosts->count; i++) {
		const struct cmd_host *host = i < hosts->count ? &hosts->node[i] : &hosts->server;

		if (!host->name[0])
			continue;
		base_str_print(pair[i], PAIR_MAX, "%s=%s", host->name, host->address);
		argv[used++] = i < hosts->count ? "-n" : "-q";
		argv[used++] = host->given ? pair[i] : host->name;
		if (hosts->lock_lun) {
			argv[used++] = "-L";
			argv[used++] = cmd_hosts_lock_lun(hosts, i);
		}
		if (host->fence->agent) {
			argv[used++] = "--fence-agent";
			argv[used++] = host->fence->agent;
		}
		if (host->fence->param_count) {
			base_str_print(path[i], sizeof(path[i]), "/proc/%d/fd/%d", getpid(),
				       file[i]);
			argv[used++] = "--fence-file";
			argv[used++] = path[i];
		}
	}
	return run(argv);
}

/* A password must be neither on a command line, nor in a file that a crash would leave behind. */
static int run_query(const struct deploy *deploy)
{
	int file[CONF_NODES_MAX], code = 0;
	unsigned int count;

	for (count = 0; !code && count < deploy->hosts.count; count++) {
		const struct cmd_fence *fence = deploy->hosts.node[count].fence;

		file[count] = fence->agent ? cmd_fence_file(fence) : -ENOENT;
		if (fence->agent && file[count] < 0)
			code = cmd_error("the fence parameters: %s", strerror(-file[count]));
	}
	code = code ?: query_with(deploy, file);
	while (count--)
		if (file[count] >= 0)
			close(file[count]);
	return code;
}

/* The cluster does not need the page. @node: the only one to set up, or NULL */
static void page_open(const struct deploy *deploy, const char *node)
{
	const char *const options[][2] = {
		{ "-n", node }, { "--admin", deploy->admin },
		{ "--certificates", deploy->certificates },
	};
	const char *argv[2 + 2 * 3 + 1] = { "cmom", "setup" };
	char given[2 * BASE_PATH_MAX] = "";

	for (size_t i = 0, used = 2; i < sizeof(options) / sizeof(options[0]); i++) {
		if (!options[i][1])
			continue;
		argv[used++] = options[i][0];
		argv[used++] = options[i][1];
		base_str_print(given + strlen(given), sizeof(given) - strlen(given), " %s %s",
			       options[i][0], options[i][1]);
	}
	if (run(argv))
		cmd_error("warning: the web page is not set up on all nodes; correct the cause and "
			  "run cmom setup%s", given);
}

static int deploy_cluster(struct deploy *deploy)
{
	static const char *const check[] = { "cmcheckconf", "-C", CLUSTER_FILE, NULL };
	static const char *const apply[] = { "cmapplyconf", "-f", "-C", CLUSTER_FILE, NULL };
	static const char *const start[] = { "cmruncl", "-v", NULL };
	const char *const restore[] = { "cmapplyconf", "-f", "--restore", deploy->saved, NULL };

	for (unsigned int i = 0; i < deploy->hosts.count; i++)
		add_agent(deploy, deploy->hosts.node[i].name, deploy->hosts.node[i].fence->agent);
	if (cmd_hosts_resolve(&deploy->hosts) || read_key(deploy) ||
	    on_all(deploy, "inspecting", deploy_node_inspect, deploy_server_inspect))
		return cmd_error("nothing was changed");
	if (deploy->inspect_only) {
		puts("all hosts are ready; nothing was changed");
		return CMD_OK;
	}
	for (unsigned int i = 0; i < deploy->hosts.count; i++)
		add_name(deploy, &deploy->hosts.node[i]);
	add_name(deploy, &deploy->hosts.server);
	if ((!deploy->key[0] && make_key(deploy)) ||
	    on_all(deploy, "preparing", deploy_node_prepare, deploy_server_prepare) ||
	    (deploy->saved ? run(restore) : run_query(deploy) || run(check) || run(apply)))
		return cmd_error("no cluster was made; correct the cause and run cmdeploycl again");
	if (!deploy->saved && run(start))
		return cmd_error("the cluster is configured but did not start; correct the cause "
				 "and run cmruncl");
	if (!deploy->no_page)
		page_open(deploy, NULL);
	if (deploy->saved)
		printf("cluster %s is restored. It does not know whether the original runs its "
		       "packages; when that is off for good, run cmruncl\n", deploy->hosts.cluster);
	else
		printf("cluster %s is running; cmviewcl shows it\n", deploy->hosts.cluster);
	return deploy->saved ? CMD_OK : deploy_drills_offer(&deploy->hosts, run);
}

/* ---- replacing a node ---- */

/* The address that this host's name service has for a node, else the first configured one. */
static void host_fill(struct cmd_host *host, const struct conf_node *node)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	struct addrinfo *info;

	base_str_print(host->name, sizeof(host->name), "%s", node->name);
	if (host->given)
		return;
	if (strcmp(node->name, base_host_name()) && !getaddrinfo(node->name, NULL, &hints, &info)) {
		getnameinfo(info->ai_addr, info->ai_addrlen, host->address, sizeof(host->address),
			    NULL, 0, NI_NUMERICHOST);
		freeaddrinfo(info);
	}
	for (u8 i = 0; i < node->interface_count && !host->address[0]; i++) {
		if (!node->interface[i].address_count)
			continue;
		conf_address_print(&node->interface[i].address[0].address, host->address);
		host->given = true;
	}
}

static int hosts_fill(struct deploy *deploy)
{
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	struct cmd_host *replaced = &deploy->hosts.node[0];
	bool found = false;

	if (!conf)
		return CMD_FAILED;
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		bool is = !strcmp(conf->cluster.node[i].name, replaced->name);
		struct cmd_host other = { 0 }, *host = is ? replaced : &other;

		host_fill(host, &conf->cluster.node[i]);
		add_name(deploy, host);
		found |= is;
		if (is)
			base_str_print(deploy->lock_lun, sizeof(deploy->lock_lun), "%s",
				       conf_text(conf, conf->cluster.node[i].lock_lun));
	}
	replaced->lock_lun = deploy->lock_lun;
	add_agents(deploy, conf);
	free(conf);
	return found ? 0 : cmd_error("node '%s' is not configured; cmviewcl names the nodes",
				     replaced->name);
}

static int replace_node(struct deploy *deploy)
{
	const char *name = deploy->hosts.node[0].name;
	const char *const start[] = { "cmrunnode", "-v", name, NULL };

	if (hosts_fill(deploy) || read_key(deploy) ||
	    (!deploy->key[0] && cmd_error("%s is missing", BASE_KEY_FILE)) ||
	    on_all(deploy, "inspecting", deploy_node_inspect, NULL))
		return cmd_error("nothing was changed");
	if (deploy->inspect_only) {
		printf("%s is ready; nothing was changed\n", name);
		return CMD_OK;
	}
	if (on_all(deploy, "preparing", deploy_node_prepare, NULL) || run(start))
		return cmd_error("%s is not a member; correct the cause and run cmdeploycl "
				 "--replace %s%s%s again", name, name,
				 deploy->sudo.user ? " --sudo " : "", deploy->sudo.user ?: "");
	if (setup_is_in_use())
		page_open(deploy, name);
	printf("node %s is replaced; cmviewcl shows it\n", name);
	return CMD_OK;
}

/* ---- restoring a saved configuration ---- */

static int saved_hosts_fill(struct deploy *deploy, const struct conf *conf)
{
	struct cmd_hosts *hosts = &deploy->hosts;

	if (!conf_node_by_name(conf, base_host_name()))
		return cmd_error("this host, %s, is not a node in %s/%s", base_host_name(),
				 deploy->saved, CMD_SAVED_CLUSTER);
	hosts->cluster = conf->cluster.name;
	hosts->count = conf->cluster.node_count;
	for (unsigned int i = 0; i < hosts->count; i++) {
		host_fill(&hosts->node[i], &conf->cluster.node[i]);
		hosts->node[i].lock_lun = conf_text(conf, conf->cluster.node[i].lock_lun);
	}
	add_agents(deploy, conf);
	if (!conf->cluster.qs.host)
		return 0;
	return cmd_hosts_option(hosts, 'q', conf_text(conf, conf->cluster.qs.host));
}

static int scripts_read(struct deploy *deploy)
{
	struct child_run encoder = { .timeout_ns = 60 * BASE_NS_PER_S, .output_max = SCRIPTS_MAX };
	char path[BASE_PATH_MAX];
	const char *const argv[] = { "base64", "--", path, NULL };
	int code;

	base_str_print(path, sizeof(path), "%s/%s", deploy->saved, CMD_SAVED_SCRIPTS);
	code = child_exec(&encoder, argv, NULL);
	deploy->scripts = encoder.output;
	return code ? cmd_error("%s: %s", path, code < 0 ? strerror(-code) : encoder.said) : 0;
}

static int restore_cluster(struct deploy *deploy)
{
	static char path[BASE_PATH_MAX];
	static struct cmd_conf saved = { .cluster_file = path, .files_only = true };
	int code;

	if (!access(CMD_ETC "/cmclconfig", F_OK))
		return cmd_error("this node is in a cluster already; to give that the saved "
				 "configuration, run cmapplyconf --restore %s", deploy->saved);
	base_str_print(path, sizeof(path), "%s/%s", deploy->saved, CMD_SAVED_CLUSTER);
	if (cmd_conf_read(&saved) || saved_hosts_fill(deploy, saved.conf) || scripts_read(deploy))
		code = CMD_FAILED;
	else
		code = deploy_cluster(deploy);
	free(deploy->scripts);
	cmd_conf_free(&saved);
	return code;
}

int cmdeploycl_main(int argc, char **argv)
{
	struct deploy deploy = { .hosts.cluster = CMD_CLUSTER_DEFAULT, .probing = "local" };
	int code = read_options(argc, argv, &deploy);

	if (!code && geteuid())
		code = cmd_error("only root may deploy a cluster");
	if (!code && strcmp(cmd_path(CMD_ETC, "key"), BASE_KEY_FILE))
		code = cmd_error("TOCSIN_ETC is set, but the hosts are prepared in " CMD_ETC);
	if (!code)
		code = deploy.replace ? replace_node(&deploy) :
		       deploy.saved ? restore_cluster(&deploy) : deploy_cluster(&deploy);
	cmd_fence_free(&deploy.hosts);
	base_key_wipe(&deploy, sizeof(deploy));
	return code;
}
