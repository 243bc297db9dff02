// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdeploycl: from installed machines to a running cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_files.h"
#include "cmd_conf_load.h"
#include "cmd_conf_save.h"
#include "cmd_deploy.h"
#include "cmd_deploy_drill.h"
#include "cmd_deploy_node.h"
#include "cmd_deploy_options.h"
#include "cmd_host_fence.h"
#include "cmd_setup.h"
#include "cmd_ssh.h"

#include <netdb.h>
#include <stdlib.h>
#include <base/base_json.h>
#include <base/base_key.h>
#include <base/base_option.h>
#include <base/child.h>
#include <unistd.h>

#define CLUSTER_FILE	CMD_ETC "/deployed.ascii"
#define SCRIPTS_MAX	(32 << 20)
#define PING_NS		(30 * BASE_NS_PER_S)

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
		return cmd_error("no cluster was made; correct the cause and run the command "
				 "again");
	if (!deploy->saved && run(start))
		return cmd_error("the cluster is configured but did not start; correct the cause "
				 "and run tocsin start --cluster");
	if (!deploy->no_page)
		page_open(deploy, NULL);
	if (deploy->saved)
		printf("cluster %s is restored. It does not know whether the original runs its "
		       "packages; when that is off for good, run tocsin start --cluster\n",
		       deploy->hosts.cluster);
	else
		printf("cluster %s is running; tocsin status shows it\n", deploy->hosts.cluster);
	return deploy->saved ? CMD_OK : deploy_drills_offer(&deploy->hosts, run);
}

/* ---- single nodes ---- */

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

static int scripts_read(struct deploy *deploy, const char *directory)
{
	struct child_run encoder = { .timeout_ns = 60 * BASE_NS_PER_S, .output_max = SCRIPTS_MAX };
	char path[BASE_PATH_MAX];
	const char *const argv[] = { "base64", "--", path, NULL };
	int code;

	base_str_print(path, sizeof(path), "%s/%s", directory, CMD_SAVED_SCRIPTS);
	code = child_exec(&encoder, argv, NULL);
	deploy->scripts = encoder.output;
	return code ? cmd_error("%s: %s", path, code < 0 ? strerror(-code) : encoder.said) : 0;
}

/* A node is accepted only with the packages' scripts, and cmsync knows only accepted nodes. */
static int scripts_gather(struct deploy *deploy, const struct conf *conf)
{
	char directory[] = "/var/tmp/cmdeploycl.XXXXXX";
	unsigned int count;
	int code;

	if (!mkdtemp(directory))
		return cmd_error("/var/tmp: %s", strerror(errno));
	code = cmd_conf_save_scripts(conf, directory, &count) ?: scripts_read(deploy, directory);
	cmd_conf_directory_remove(directory);
	return code;
}

static int hosts_fill(struct deploy *deploy, const struct conf *conf)
{
	struct cmd_host *named = &deploy->hosts.node[0];
	const struct conf_node *node = conf_node_by_name(conf, named->name);
	const struct conf_node *model = node ?: &conf->cluster.node[0];

	deploy->replace = node;
	if (!node && deploy->form != ADD)
		return cmd_error("node '%s' is not configured; tocsin status names the nodes",
				 named->name);
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		struct cmd_host other = { 0 };
		struct cmd_host *host = node == &conf->cluster.node[i] ? named : &other;

		host_fill(host, &conf->cluster.node[i]);
		add_name(deploy, host);
	}
	if (node || !deploy->hosts.lock_lun)
		named->lock_lun = model->lock_lun ? conf_text(conf, model->lock_lun) : NULL;
	named->lock_lun = cmd_hosts_lock_lun(&deploy->hosts, 0);
	add_agents(deploy, conf);
	if (node)
		return 0;
	if (cmd_hosts_resolve(&deploy->hosts))
		return CMD_FAILED;
	add_name(deploy, named);
	return scripts_gather(deploy, conf);
}

/* A machine that has been a member may have newer files than this one. */
static bool is_blank(const char *node)
{
	json_auto_t *state = cluster_answer(node, "cmclconfd", "ping", NULL, PING_NS);

	return state && !base_json_int(state, "generation");
}

/* Prepares one machine, configures it if it is new, and lets it join. */
static int node_join(struct deploy *deploy, const struct conf *conf)
{
	const char *name = deploy->hosts.node[0].name;
	const char *const start[] = { "cmrunnode", "-v", name, NULL };
	const char *const copy[] = { "cmsync", "-n", name, NULL };
	int code;

	if (hosts_fill(deploy, conf) || read_key(deploy) ||
	    (!deploy->key[0] && cmd_error("%s is missing", BASE_KEY_FILE)) ||
	    on_all(deploy, "inspecting", deploy_node_inspect, NULL))
		return cmd_error("nothing was changed");
	if (deploy->inspect_only) {
		printf("%s is ready; nothing was changed\n", name);
		return CMD_OK;
	}
	if (deploy->replace && deploy->form == ADD)
		printf("node %s is configured already, and keeps its settings\n", name);
	code = on_all(deploy, "preparing", deploy_node_prepare, NULL);
	if (!code && !deploy->replace)
		code = deploy_node_enter(deploy->hosts.node, deploy->site);
	if (!code && (!deploy->replace || is_blank(name)) && run(copy))
		cmd_error("warning: %s lacks files; run tocsin copy on a node that has them", name);
	if (code || run(start))
		return cmd_error("%s is not a member; correct the cause, and repeat the command",
				 name);
	if (setup_is_in_use())
		page_open(deploy, name);
	printf("node %s is %s; tocsin status shows it\n", name,
	       deploy->form == ADD ? "a member" : "replaced");
	return CMD_OK;
}

static int nodes_change(struct deploy *deploy)
{
	const struct deploy_retirement retirement = {
		&deploy->hosts, &deploy->sudo, deploy->inspect_only, deploy->force, run
	};
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	int code = !conf ? CMD_FAILED : deploy->form == RETIRE ?
		   deploy_nodes_retire(&retirement, conf) : node_join(deploy, conf);

	free(conf);
	return code;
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

static int restore_cluster(struct deploy *deploy)
{
	static char path[BASE_PATH_MAX];
	static struct cmd_conf saved = { .cluster_file = path, .files_only = true };
	int code;

	if (!access(CMD_ETC "/cmclconfig", F_OK))
		return cmd_error("this node is in a cluster already; to give that the saved "
				 "configuration, run tocsin apply --no-restart %s", deploy->saved);
	base_str_print(path, sizeof(path), "%s/%s", deploy->saved, CMD_SAVED_CLUSTER);
	if (cmd_conf_read(&saved) || saved_hosts_fill(deploy, saved.conf) ||
	    scripts_read(deploy, deploy->saved))
		code = CMD_FAILED;
	else
		code = deploy_cluster(deploy);
	cmd_conf_free(&saved);
	return code;
}

int cmdeploycl_main(int argc, char **argv)
{
	struct deploy deploy = { .hosts.cluster = CMD_CLUSTER_DEFAULT, .probing = "local" };
	int code = deploy_options_read(argc, argv, &deploy);

	if (!code && geteuid())
		code = cmd_error("only root may deploy a cluster");
	if (!code && strcmp(cmd_path(CMD_ETC, "key"), BASE_KEY_FILE))
		code = cmd_error("TOCSIN_ETC is set, but the hosts are prepared in " CMD_ETC);
	if (!code)
		code = deploy.form ? nodes_change(&deploy) :
		       deploy.saved ? restore_cluster(&deploy) : deploy_cluster(&deploy);
	free(deploy.scripts);
	cmd_fence_free(&deploy.hosts);
	base_key_wipe(&deploy, sizeof(deploy));
	return code;
}
