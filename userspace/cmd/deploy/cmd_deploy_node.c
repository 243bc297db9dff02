// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_deploy_node.h"
#include "cmd_cluster.h"
#include "cmd_conf_edit.h"
#include "cmd_conf_files.h"
#include "cmd_conf_history.h"
#include "cmd_deploy.h"
#include "cmd_survey.h"

#include <stdlib.h>
#include <base/base_key.h>
#include <ipc/ipc.h>

#define REKEY_NS	(120 * BASE_NS_PER_S)

static int apply(int (*compose)(struct cmd_conf *run), const void *arg, bool preview)
{
	struct cmd_conf run = { .preview = preview };
	int code = cmd_conf_apply_with(&run, compose, (void *)arg, true);

	cmd_conf_free(&run);
	fflush(stdout);
	return code == CMD_DIFFERENT ? CMD_OK : code;
}

/* Return: the address that @node has in the subnet of @address, or NULL. */
static const struct conf_interface_address *address_beside(const struct conf_node *node,
							   const struct conf_address *address)
{
	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 k = 0; k < node->interface[i].address_count; k++) {
			const struct conf_interface_address *own = &node->interface[i].address[k];
			struct conf_address network = conf_address_network(&own->address);

			if (conf_address_within(address, &network))
				return own;
		}
	}
	return NULL;
}

/* ---- a new node ---- */

/* The new node is the first of @survey. */
struct entry {
	struct survey survey;
	const char *site;
};

/* Return: what the configured nodes use the subnet of @address for, or NULL. */
static const char *installed_use(const struct conf *conf, const struct conf_address *address)
{
	const struct conf_interface_address *found = NULL;

	for (u16 i = 0; !found && i < conf->cluster.node_count; i++)
		found = address_beside(&conf->cluster.node[i], address);
	return !found ? NULL : found->heartbeat ? "heartbeat" : "stationary";
}

/* Gives @node the networks of the cluster, and of its own only those for routed heartbeats. */
static void uses_adopt(const struct survey *survey, const json_t *node)
{
	each_address(survey, at)
		if (at->node == node)
			json_object_set_new(at->interface, "use", utf8_string("none"));
	each_address(survey, at) {
		const char *use = installed_use(survey->installed, &at->address);

		if (at->node != node)
			continue;
		if (!use && view_is(at->item, "use", "heartbeat") &&
		    json_array_size(json_object_get(at->subnet, "nodes")) == 1)
			use = "heartbeat";
		json_object_set_new(at->item, "use", utf8_string(use ?: "none"));
		if (use)
			json_object_set_new(at->interface, "use", utf8_string(use));
	}
}

static int entry_compose(struct cmd_conf *run)
{
	const struct entry *entry = run->arg;
	const json_t *node = json_array_get(json_object_get(entry->survey.report, "nodes"), 0);
	char *installed = cmd_conf_text(run->old, NULL), *text = NULL;
	size_t size;
	FILE *out = installed ? open_memstream(&text, &size) : NULL;
	int code = CMD_FAILED;

	if (out) {
		uses_adopt(&entry->survey, node);
		fputs(installed, out);
		survey_node_print(out, node, entry->survey.hosts.node);
		if (entry->site)
			fprintf(out, "SITE %s\n", entry->site);
		code = fclose(out) ? cmd_error("out of memory") : CMD_OK;
	}
	if (!code)
		conf_parse_cluster(run->conf, text, size, 0, run->report);
	free(installed);
	free(text);
	return code;
}

static int entry_survey(struct survey *survey)
{
	if (cmd_conf_installed(&survey->installed) || !survey->installed)
		return CMD_FAILED;
	survey->hosts.cluster = survey->installed->cluster.name;
	for (u16 i = 0; i < survey->installed->cluster.node_count; i++)
		if (cmd_hosts_option(&survey->hosts, 'n', survey->installed->cluster.node[i].name))
			return CMD_FAILED;
	if (survey_facts_gather(survey) || survey_subnets_find(survey) || survey_probe(survey))
		return CMD_FAILED;
	/* A subnet that the cluster does not use must not take the place of a routed one. */
	each_address(survey, at)
		if (json_array_size(json_object_get(at->subnet, "nodes")) == survey->hosts.count)
			json_object_set_new(at->subnet, "use", utf8_string(
				installed_use(survey->installed, &at->address) ?: "none"));
	survey_subnets_choose(survey);
	return survey_routes_choose(survey);
}

int deploy_node_enter(const struct cmd_host *host, const char *site)
{
	struct entry entry = {
		.survey = { .probing = SURVEY_LOCAL, .skip_lvm = true, .hosts.count = 1 },
		.site = site,
	};
	int code;

	entry.survey.hosts.node[0] = *host;
	code = entry_survey(&entry.survey) ?: apply(entry_compose, &entry, false);
	json_decref(entry.survey.report);
	free(entry.survey.address);
	free(entry.survey.installed);
	return code;
}

/* ---- nodes that leave ---- */

static bool is_leaving(const struct cmd_hosts *hosts, const char *name)
{
	for (unsigned int i = 0; i < hosts->count; i++)
		if (!strcmp(hosts->node[i].name, name))
			return true;
	return false;
}

static u16 leaving_count(const struct cmd_hosts *hosts, const struct conf_package *package)
{
	u16 count = 0;

	for (u16 i = 0; !package->all_nodes && i < package->node_count; i++)
		count += is_leaving(hosts, package->node[i].name);
	return count;
}

static bool is_deserted(const struct conf_cluster *cluster, const struct cmd_hosts *hosts,
			const struct conf_subnet *subnet)
{
	for (u16 i = 0; i < cluster->node_count; i++)
		if (!is_leaving(hosts, cluster->node[i].name) &&
		    address_beside(&cluster->node[i], &subnet->network))
			return false;
	return true;
}

/* Settings that remove lines. */
struct removals {
	unsigned int count;
	char text[CONF_NODES_MAX + CONF_SUBNETS_MAX][CONF_NAME_MAX + CONF_ADDRESS_TEXT_MAX];
	struct conf_setting setting[CONF_NODES_MAX + CONF_SUBNETS_MAX + 1];
};

static void removal_add(struct removals *all, const char *keyword, const char *value)
{
	char *text = all->text[all->count];

	base_str_print(text, sizeof(*all->text), "%s=%s", keyword, value);
	all->setting[all->count++] = (struct conf_setting){ .text = text, .unset = true };
}

/* Takes the nodes and their own subnets out of the cluster file, and the nodes out of packages. */
static int removal_compose(struct cmd_conf *run)
{
	const struct conf_cluster *cluster = &run->old->cluster;
	const struct cmd_hosts *hosts = run->arg;
	const struct conf_setting *settings;
	char network[CONF_ADDRESS_TEXT_MAX];
	struct removals all = { };
	int code;

	for (unsigned int i = 0; i < cluster->subnet_count; i++) {
		conf_address_print(&cluster->subnet[i].network, network);
		if (is_deserted(cluster, hosts, &cluster->subnet[i]))
			removal_add(&all, "subnet", network);
	}
	settings = &all.setting[all.count];
	for (unsigned int i = 0; i < hosts->count; i++)
		removal_add(&all, "node_name", hosts->node[i].name);
	code = cmd_conf_set_file(run, NULL, all.setting);
	for (u16 i = 0; !code && i < run->old->package_count; i++) {
		const struct conf_package *package = &run->old->package[i];
		u16 leaving = leaving_count(hosts, package);

		if (leaving && leaving == package->node_count)
			code = cmd_error("nothing was changed: package %s would have no node; give "
					 "it another with tocsin edit %s, or delete it",
					 package->name, package->name);
		else if (leaving)
			code = cmd_conf_set_file(run, package->name, settings);
	}
	return code;
}

static bool has_node(const struct conf *conf, const void *name)
{
	return conf_node_by_name(conf, name);
}

/* Counts the nodes that are still @configured. The history tells a repetition from a typo. */
static int names_check(const struct cmd_hosts *hosts, const struct conf *conf,
		       unsigned int *configured)
{
	struct conf *earlier = malloc(sizeof(*earlier));
	int code = earlier ? CMD_OK : cmd_error("out of memory");

	for (unsigned int i = 0; !code && i < hosts->count; i++) {
		const char *name = hosts->node[i].name;

		if (cmd_host_is_local(&hosts->node[i]))
			code = cmd_error("%s is this node; give the command on one that stays",
					 name);
		else if (has_node(conf, name))
			++*configured;
		else if (cmd_history_find(earlier, has_node, name))
			printf("node %s is removed already\n", name);
		else
			code = cmd_error("%s is no node, so nothing was done; tocsin status has "
					 "the names", name);
	}
	free(earlier);
	return code;
}

/* Runs cmhaltnode with these options for each of the nodes that is a member, or has a cmcld. */
static int nodes_halt(const struct deploy_retirement *how, const struct conf *conf, bool standby,
		      const char *option)
{
	for (unsigned int i = 0; i < how->hosts->count; i++) {
		const char *name = how->hosts->node[i].name;
		const char *const argv[] = {
			"cmhaltnode", option, standby ? "--standby" : "-f", name, NULL
		};
		json_auto_t *answer = has_node(conf, name) && !cluster_silent(name) ?
				      cluster_ask(name, "ping", NULL) : NULL;

		if (answer && (!standby || cluster_is_member(name)) && how->run(argv))
			return CMD_FAILED;
	}
	return CMD_OK;
}

/* No node is halted before the nodes that stay have accepted the new configuration. */
static int nodes_remove(const struct deploy_retirement *how, const struct conf *conf)
{
	if (apply(removal_compose, how->hosts, true) || nodes_halt(how, conf, true, "-t"))
		return CMD_FAILED;
	if (how->preview)
		return CMD_OK;
	if (!how->force && !cmd_confirm("Retire from cluster %s, and change its key?",
					conf->cluster.name))
		return cmd_error("nothing was changed");
	if (nodes_halt(how, conf, true, "-v") || nodes_halt(how, conf, false, "-v") ||
	    apply(removal_compose, how->hosts, false))
		return cmd_error("the retirement is not finished; correct the cause, and repeat "
				 "the command");
	return CMD_OK;
}

/* Replaces the former key by the new one on the quorum server. */
static void server_rekey(const struct conf *conf, struct cmd_sudo *sudo)
{
	char error[512], text[2][2 * BASE_KEY_SIZE + 1];
	const char *const variables[] = { "key", text[0], "former", text[1], NULL };
	static struct cmd_hosts hosts;
	u8 derived[BASE_KEY_SIZE];
	struct base_key key[2];

	if (base_key_read_pair(BASE_KEY_FILE, &key[0], &key[1], error, sizeof(error)))
		return;
	for (int i = 0; i < 2; i++) {
		base_key_derive(&key[i], BASE_KEY_QUORUM_SERVER, derived);
		base_hex_write(text[i], derived, sizeof(derived));
	}
	if (!cmd_hosts_option(&hosts, 'q', conf_text(conf, conf->cluster.qs.host)) &&
	    !cmd_hosts_resolve(&hosts))
		cmd_ssh(&hosts.server, sudo, deploy_server_rekey, variables);
	base_key_wipe(key, sizeof(key));
	base_key_wipe(derived, sizeof(derived));
	base_key_wipe(text, sizeof(text));
}

/* cmkeygen finishes a change that has stopped, or says what is in its way. */
static int key_change(const struct deploy_retirement *how, const struct conf *conf)
{
	static const char *const finish[] = { "cmkeygen", "-r", NULL };
	const struct ipc_call call = {
		.op = "change-key", .args = json_object(), .timeout_ns = REKEY_NS,
	};
	json_auto_t *reply = NULL;
	int err = cluster_request(NULL, "cmclconfd", &call, &reply);

	/* All nodes use the new key, and only the quorum server lacks it. */
	if (err == -EINPROGRESS)
		server_rekey(conf, how->sudo);
	if (err && how->run(finish))
		return cmd_error("the nodes are removed, but the cluster still accepts their key");
	return CMD_OK;
}

int deploy_nodes_retire(const struct deploy_retirement *how, const struct conf *conf)
{
	unsigned int configured = 0;
	int code = names_check(how->hosts, conf, &configured);

	if (!code && configured)
		code = nodes_remove(how, conf);
	if (!code && !how->preview)
		code = key_change(how, conf);
	for (unsigned int i = 0; !code && !how->preview && i < how->hosts->count; i++)
		printf("node %s is retired, and its key is no longer accepted\n",
		       how->hosts->node[i].name);
	return code;
}
