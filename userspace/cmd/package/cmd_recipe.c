// SPDX-License-Identifier: GPL-2.0-or-later
/* The package file of cmmakepkg's options. It has what they ask for, and no defaults. */
#include "cmd_recipe.h"
#include "cmd.h"
#include "cmd_balance.h"
#include "cmd_conf.h"
#include "cmd_guest.h"
#include "cmd_sync.h"
#include "cmd_unit_files.h"

#include <ctype.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/child.h>
#include <conf/conf_address.h>
#include <conf/conf_out.h>
#include <conf/conf_path.h>
#include <conf/conf_subnet.h>

#define VALUE_COLUMN	24
/* The agents kill a container 10 s before this. */
#define CONTAINER_STOP	"40"

const struct option recipe_options[] = {
	{ "unit", required_argument, NULL, RECIPE_UNIT },
	{ "command", required_argument, NULL, RECIPE_COMMAND },
	{ "agent", required_argument, NULL, RECIPE_AGENT },
	{ "container", required_argument, NULL, RECIPE_CONTAINER },
	{ "engine", required_argument, NULL, RECIPE_ENGINE },
	{ "replicas", required_argument, NULL, RECIPE_REPLICAS },
	{ "primary-of", required_argument, NULL, RECIPE_PRIMARY_OF },
	{ "param", required_argument, NULL, RECIPE_PARAM },
	{ "probe", required_argument, NULL, RECIPE_PROBE },
	{ "address", required_argument, NULL, RECIPE_ADDRESS },
	{ "volume", required_argument, NULL, RECIPE_VOLUME },
	{ "directory", required_argument, NULL, RECIPE_DIRECTORY },
	{ "fs-type", required_argument, NULL, RECIPE_FS_TYPE },
	{ "node", required_argument, NULL, RECIPE_NODE },
	{ "after", required_argument, NULL, RECIPE_AFTER },
	{ "needs", required_argument, NULL, RECIPE_NEEDS },
	{ "needs-local", required_argument, NULL, RECIPE_NEEDS_LOCAL },
	{ "checks-of", required_argument, NULL, RECIPE_CHECKS_OF },
	{ "listen", required_argument, NULL, RECIPE_LISTEN },
	{ "lag", required_argument, NULL, RECIPE_LAG },
	{ "read-only-of", required_argument, NULL, RECIPE_READ_ONLY_OF },
	{ "guest", required_argument, NULL, RECIPE_GUEST },
	{ "agents", no_argument, NULL, RECIPE_AGENTS },
	{ "describe", required_argument, NULL, RECIPE_DESCRIBE },
	/* Abbreviations that later options would make ambiguous. */
	{ "r", required_argument, NULL, RECIPE_REPLICAS },
	{ "re", required_argument, NULL, RECIPE_REPLICAS },
	{ "ag", required_argument, NULL, RECIPE_AGENT },
	{ "age", required_argument, NULL, RECIPE_AGENT },
	{ "agen", required_argument, NULL, RECIPE_AGENT },
	{ "n", required_argument, NULL, RECIPE_NODE },
	{ "d", required_argument, NULL, RECIPE_DIRECTORY },
	{ }
};

/**
 * struct writer
 * @installed: NULL: there is no configuration, or this user may not read it
 * @network: of each part that is an address
 * @subnets: a bit for each of those in @installed
 * @spread: no node is in all of them, so each gets the addresses of its own subnets
 */
struct writer {
	const struct recipe *recipe;
	const char *name;
	struct conf *installed;
	struct conf_out out;
	struct conf_address network[RECIPE_PARTS_MAX];
	u32 subnets;
	bool spread;
	unsigned int services;
	char service[RECIPE_PARTS_MAX][CONF_NAME_MAX + 1];
};

#define each_part(recipe, at) \
	for (const struct recipe_part *at = (recipe)->part; \
	     at < (recipe)->part + (recipe)->count; at++)

/* ---- options ---- */

static bool is_agent(enum recipe_kind kind)
{
	return kind == RECIPE_AGENT || kind == RECIPE_REPLICAS || kind == RECIPE_CONTAINER;
}

static bool is_service(enum recipe_kind kind)
{
	return kind == RECIPE_UNIT || kind == RECIPE_COMMAND || is_agent(kind);
}

/* May an option of kind @owner have one of kind @detail? */
static bool owns(enum recipe_kind owner, enum recipe_kind detail)
{
	if (detail == RECIPE_PARAM || detail == RECIPE_PROBE)
		return is_service(owner);
	if (detail == RECIPE_ENGINE)
		return owner == RECIPE_CONTAINER;
	return owner == RECIPE_VOLUME && (detail == RECIPE_DIRECTORY || detail == RECIPE_FS_TYPE);
}

/* The last possible owner before a detail, else the first one behind it; NULL: none. */
static const struct recipe_part *owner_of(const struct recipe *recipe,
					  const struct recipe_part *detail)
{
	const struct recipe_part *owner = NULL;

	each_part(recipe, at)
		if (owns(at->kind, detail->kind) && (at < detail || !owner))
			owner = at;
	return owner;
}

static const char *detail_of(const struct recipe *recipe, const struct recipe_part *owner,
			     enum recipe_kind kind)
{
	each_part(recipe, at)
		if (at->kind == kind && owner_of(recipe, at) == owner)
			return at->text;
	return NULL;
}

/* @prefix: NAME= */
static bool has_param(const struct recipe *recipe, const struct recipe_part *owner,
		      const char *prefix)
{
	each_part(recipe, at)
		if (at->kind == RECIPE_PARAM && owner_of(recipe, at) == owner &&
		    !strncmp(at->text, prefix, strlen(prefix)))
			return true;
	return false;
}

static const char *option_name(enum recipe_kind kind)
{
	return recipe_options[kind - RECIPE_UNIT].name;
}

int recipe_add(struct recipe *recipe, enum recipe_kind kind, const char *text)
{
	if (recipe->count == RECIPE_PARTS_MAX)
		return cmd_usage_error("more than %d options; write a file", RECIPE_PARTS_MAX);
	if (!*text || !strncmp(text, "--", 2))
		return cmd_usage_error("--%s needs a value", option_name(kind));
	for (const char *c = text; *c; c++)
		if (iscntrl((unsigned char)*c) && *c != '\t')
			return cmd_usage_error("--%s: the value must be one line without control "
					       "characters", option_name(kind));
	if (kind == RECIPE_ENGINE && strcasecmp(text, "docker") && strcasecmp(text, "podman"))
		return cmd_usage_error("--engine takes docker or podman");
	if (kind == RECIPE_CONTAINER &&
	    (!isalnum((unsigned char)*text) || strpbrk(text, " \t*?[$;&|'\"`\\")))
		return cmd_usage_error("--container takes only the name of an image; add the rest "
				       "with --param run_opts=OPTIONS and --param run_cmd=COMMAND");
	recipe->part[recipe->count++] = (struct recipe_part){ kind, text };
	return CMD_OK;
}

static int details_check(const struct recipe *recipe)
{
	each_part(recipe, at) {
		const struct recipe_part *owner = owner_of(recipe, at);

		if (at->kind == RECIPE_PARAM && (!owner || !is_agent(owner->kind)))
			return cmd_usage_error("--param belongs behind --agent or --replicas, or "
					       "behind --container");
		if (at->kind == RECIPE_ENGINE && !owner)
			return cmd_usage_error("--engine needs --container");
		if ((at->kind == RECIPE_REPLICAS || at->kind == RECIPE_PRIMARY_OF ||
		     at->kind >= RECIPE_CHECKS_OF) &&
		    detail_of(recipe, NULL, at->kind) != at->text)
			return cmd_usage_error("--%s is given twice", option_name(at->kind));
		if ((at->kind == RECIPE_ADDRESS || at->kind == RECIPE_PRIMARY_OF) &&
		    detail_of(recipe, NULL, RECIPE_REPLICAS))
			return cmd_usage_error("--%s does not go with --replicas; make a second "
					       "package with --primary-of and the address",
					       option_name(at->kind));
		if (!owner && owns(RECIPE_UNIT, at->kind))
			return cmd_usage_error("--probe needs --unit, --command or --agent");
		if (!owner && owns(RECIPE_VOLUME, at->kind))
			return cmd_usage_error("--%s needs --volume", option_name(at->kind));
		if (owner && at->kind != RECIPE_PARAM &&
		    detail_of(recipe, owner, at->kind) != at->text)
			return cmd_usage_error("--%s is given twice for %s", option_name(at->kind),
					       owner->text);
		if (at->kind == RECIPE_VOLUME && !detail_of(recipe, at, RECIPE_DIRECTORY))
			return cmd_usage_error("--volume %s needs --directory", at->text);
	}
	return CMD_OK;
}

/* ---- lines ---- */

static void line(struct writer *writer, const char *keyword, const char *value)
{
	char head[2 * VALUE_COLUMN];

	base_str_print(head, sizeof(head), "%-*s ", VALUE_COLUMN - 1, keyword);
	conf_out_text(&writer->out, head);
	conf_out_quoted(&writer->out, value, strlen(value), false);
	conf_out_text(&writer->out, "\n");
}

static void details_print(struct writer *writer, const struct recipe_part *owner,
			  enum recipe_kind kind, const char *keyword)
{
	each_part(writer->recipe, at)
		if (at->kind == kind && owner_of(writer->recipe, at) == owner)
			line(writer, keyword, at->text);
}

/* ---- addresses and nodes ---- */

static int network_find(struct writer *writer, const char *text, struct conf_address *network)
{
	const struct conf *conf = writer->installed;
	struct conf_address address;

	if (conf_address_parse(text, strlen(text), &address))
		return cmd_usage_error("--address '%.60s' is not an IP address", text);
	for (u16 i = 0; conf && i < conf->cluster.subnet_count; i++) {
		if (!conf_address_within(&address, &conf->cluster.subnet[i].network))
			continue;
		*network = conf->cluster.subnet[i].network;
		writer->subnets |= 1U << i;
		return CMD_OK;
	}
	if (address.prefix_len) {
		*network = conf_address_network(&address);
		return CMD_OK;
	}
	if (conf)
		return cmd_error("--address %s is in no subnet of cluster %s; cmgetconf shows the "
				 "nodes' addresses", text, conf->cluster.name);
	return cmd_error("--address %s: no configuration can be read here, so its subnet is not "
			 "known; add the prefix length, as in %s/%d", text, text,
			 address.family == 4 ? 24 : 64);
}

static bool has_subnets(const struct writer *writer, const struct conf_node *node)
{
	u32 own = conf_node_subnets(node) & writer->subnets;

	return writer->spread ? own != 0 : own == writer->subnets;
}

static u16 fit_count(const struct writer *writer)
{
	u16 fit = 0;

	for (u16 i = 0; i < writer->installed->cluster.node_count; i++)
		fit += has_subnets(writer, &writer->installed->cluster.node[i]);
	return fit;
}

static void nodes_print(struct writer *writer)
{
	const struct conf *conf = writer->installed;

	writer->spread = conf && !fit_count(writer);
	details_print(writer, NULL, RECIPE_NODE, "node_name");
	if (detail_of(writer->recipe, NULL, RECIPE_NODE))
		return;
	if (!conf || fit_count(writer) == conf->cluster.node_count) {
		line(writer, "node_name", "*");
		return;
	}
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (has_subnets(writer, &conf->cluster.node[i]))
			line(writer, "node_name", conf->cluster.node[i].name);
	if (conf_has_routed_path(conf))
		cmd_error("warning: the package can run on only %u of %u nodes; for the others, "
			  "add an --address in their subnet", fit_count(writer),
			  conf->cluster.node_count);
}

static bool is_wanted(const struct recipe *recipe, const char *node)
{
	each_part(recipe, at)
		if (at->kind == RECIPE_NODE && (!strcmp(at->text, node) || !strcmp(at->text, "*")))
			return true;
	return !detail_of(recipe, NULL, RECIPE_NODE);
}

static void subnet_nodes_print(struct writer *writer, const struct conf_address *network)
{
	const struct conf_cluster *cluster = &writer->installed->cluster;

	for (u16 s = 0; s < cluster->subnet_count; s++)
		for (u16 n = 0; n < cluster->node_count; n++)
			if (conf_address_same(&cluster->subnet[s].network, network) &&
			    conf_node_subnets(&cluster->node[n]) >> s & 1 &&
			    is_wanted(writer->recipe, cluster->node[n].name))
				line(writer, "  ip_subnet_node", cluster->node[n].name);
}

static void addresses_print(struct writer *writer)
{
	const struct recipe *recipe = writer->recipe;

	for (unsigned int i = 0; i < recipe->count; i++) {
		const struct conf_address *network = &writer->network[i];
		char text[CONF_ADDRESS_TEXT_MAX];
		bool first = network->family;

		for (unsigned int k = 0; k < i; k++)
			first &= !conf_address_same(&writer->network[k], network);
		if (!first)
			continue;
		conf_address_print(network, text);
		conf_out_text(&writer->out, "\n");
		line(writer, "ip_subnet", text);
		if (writer->spread)
			subnet_nodes_print(writer, network);
		for (unsigned int k = i; k < recipe->count; k++)
			if (conf_address_same(&writer->network[k], network))
				line(writer, "  ip_address", recipe->part[k].text);
	}
}

/* ---- storage ---- */

/* Of /dev/GROUP/VOLUME, and of /dev/mapper/GROUP-VOLUME, where a name's own - is doubled. */
static void group_of(const char *device, char *group, size_t size)
{
	static const char *const others[] = { "disk/", "md/", "zvol/", "drbd/", "block/" };
	size_t used = 0;

	*group = '\0';
	if (strncmp(device, "/dev/", strlen("/dev/")))
		return;
	device += strlen("/dev/");
	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		if (!strncmp(device, others[i], strlen(others[i])))
			return;
	if (strncmp(device, "mapper/", strlen("mapper/"))) {
		if (strchr(device, '/'))
			base_str_print(group, size, "%.*s", (int)strcspn(device, "/"), device);
		return;
	}
	for (device += strlen("mapper/"); *device && used < size - 1; device++) {
		if (*device == '-' && *++device != '-') {
			group[used] = '\0';
			return;
		}
		group[used++] = *device;
	}
	*group = '\0';
}

static void groups_print(struct writer *writer)
{
	each_part(writer->recipe, at) {
		char group[128] = "", other[128];

		if (at->kind == RECIPE_VOLUME)
			group_of(at->text, group, sizeof(group));
		for (const struct recipe_part *before = writer->recipe->part; before < at;
		     before++) {
			group_of(before->text, other, sizeof(other));
			if (before->kind == RECIPE_VOLUME && !strcmp(other, group))
				*group = '\0';
		}
		if (!*group)
			continue;
		conf_out_text(&writer->out, "\n");
		line(writer, "vg", group);
	}
}

static int type_print(struct writer *writer, const char *device)
{
	const char *const argv[] = { "blkid", "-p", "-s", "TYPE", "-o", "value", device, NULL };
	struct child_run run = { .timeout_ns = 10 * BASE_NS_PER_S, .output_max = CONF_NAME_MAX };
	bool found = *device == '/' && !child_exec(&run, argv, NULL) && run.output;

	if (found)
		line(writer, "  fs_type", base_str_trim(run.output));
	free(run.output);
	return found ? CMD_OK : cmd_error("--volume %s is not active here, or has no file system; "
					  "add its type, as in --fs-type ext4", device);
}

static int volume_print(struct writer *writer, const struct recipe_part *volume)
{
	conf_out_text(&writer->out, "\n");
	line(writer, "fs_name", volume->text);
	details_print(writer, volume, RECIPE_DIRECTORY, "  fs_directory");
	details_print(writer, volume, RECIPE_FS_TYPE, "  fs_type");
	return detail_of(writer->recipe, volume, RECIPE_FS_TYPE) ? CMD_OK :
	       type_print(writer, volume->text);
}

/* ---- services ---- */

/* Names of services are unique in a cluster: PACKAGE_PROGRAM, or else PACKAGE_NUMBER. */
static const char *service_name(struct writer *writer, const struct recipe_part *service)
{
	char *name = writer->service[writer->services++];
	const char *stem = service->text;
	size_t length = 0;
	bool good;

	for (const char *c = stem; *c && *c != ' '; c++)
		if (*c == '/' || (*c == ':' && service->kind != RECIPE_CONTAINER))
			stem = c + 1;
	while (isalnum((unsigned char)stem[length]))
		length++;
	good = length && strlen(writer->name) + 1 + length <= CONF_NAME_MAX &&
	       !isdigit((unsigned char)*stem);
	base_str_print(name, CONF_NAME_MAX + 1, "%s_%.*s", writer->name, (int)length, stem);
	for (unsigned int i = 0; i + 1 < writer->services; i++)
		good &= strcmp(writer->service[i], name) != 0;
	if (!good)
		base_str_print(name, CONF_NAME_MAX + 1, "%.*s_%u", CONF_NAME_MAX - 3, writer->name,
			       writer->services);
	return name;
}

/* Return: @text, the name of @unit with its type. */
static const char *unit_name(const char *unit, char text[CONF_TEXT_MAX])
{
	static const char *const kinds[] = {
		".service", ".socket", ".target", ".timer", ".mount", ".path",
	};
	const char *dot = strrchr(unit, '.'), *suffix = kinds[0];

	for (size_t i = 0; dot && i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (!strcmp(dot, kinds[i]))
			suffix = "";
	base_str_print(text, CONF_TEXT_MAX, "%s%s", unit, suffix);
	return text;
}

static bool is_on_volume(const struct recipe *recipe, const char *path)
{
	each_part(recipe, at)
		if (at->kind == RECIPE_DIRECTORY && installed_is_below(path, at->text))
			return true;
	return false;
}

static void sync_paths_print(struct writer *writer)
{
	json_auto_t *paths = json_object();
	const char *path, *before = "\n";
	char unit[CONF_TEXT_MAX];
	json_t *value;

	each_part(writer->recipe, at)
		if (at->kind == RECIPE_UNIT)
			unit_files_find(unit_name(at->text, unit), paths);
	json_object_foreach(paths, path, value) {
		if (is_on_volume(writer->recipe, path))
			continue;
		conf_out_text(&writer->out, before);
		line(writer, "sync_path", path);
		before = "";
	}
}

/* The program docker may be Podman's stand-in, so Docker is known by its daemon. */
static bool has_only_podman(void)
{
	return !access("/usr/bin/podman", X_OK) && access("/usr/bin/dockerd", X_OK) &&
	       access("/usr/sbin/dockerd", X_OK);
}

static void container_print(struct writer *writer, const struct recipe_part *service)
{
	const char *engine = detail_of(writer->recipe, service, RECIPE_ENGINE);
	bool podman = engine ? !strcasecmp(engine, "podman") : has_only_podman();
	char text[2 * CONF_TEXT_MAX];

	line(writer, "  ocf_agent", podman ? "ocf:heartbeat:podman" : "ocf:heartbeat:docker");
	base_str_print(text, sizeof(text), "image=%s", service->text);
	line(writer, "  ocf_param", text);
	base_str_print(text, sizeof(text), "name=%s", writer->service[writer->services - 1]);
	if (!has_param(writer->recipe, service, "name="))
		line(writer, "  ocf_param", text);
	details_print(writer, service, RECIPE_PARAM, "  ocf_param");
	line(writer, "  service_halt_timeout", CONTAINER_STOP);
}

static void service_print(struct writer *writer, const struct recipe_part *service)
{
	char unit[CONF_TEXT_MAX];

	conf_out_text(&writer->out, "\n");
	line(writer, "service_name", service_name(writer, service));
	if (service->kind == RECIPE_UNIT) {
		line(writer, "  service_unit", unit_name(service->text, unit));
	} else if (service->kind == RECIPE_CONTAINER) {
		container_print(writer, service);
	} else if (is_agent(service->kind)) {
		line(writer, "  ocf_agent", service->text);
		if (service->kind == RECIPE_REPLICAS)
			line(writer, "  ocf_promotable", "yes");
		details_print(writer, service, RECIPE_PARAM, "  ocf_param");
	} else {
		line(writer, "  service_cmd", service->text);
	}
	details_print(writer, service, RECIPE_PROBE, "  service_probe");
}

/* ---- the file ---- */

static void dependencies_print(struct writer *writer)
{
	char condition[CONF_TEXT_MAX];

	details_print(writer, NULL, RECIPE_AFTER, "start_after");
	each_part(writer->recipe, at) {
		if (at->kind != RECIPE_NEEDS && at->kind != RECIPE_NEEDS_LOCAL)
			continue;
		base_str_print(condition, sizeof(condition), "%s = UP", at->text);
		conf_out_text(&writer->out, "\n");
		line(writer, "dependency_name", at->text);
		line(writer, "  dependency_condition", condition);
		line(writer, "  dependency_location",
		     at->kind == RECIPE_NEEDS ? "any_node" : "same_node");
	}
}

static int file_print(struct writer *writer, const char *placement)
{
	const struct recipe *recipe = writer->recipe;
	int code = CMD_OK;

	each_part(recipe, at) {
		if (code || at->kind != RECIPE_ADDRESS)
			continue;
		if (!writer->installed && !access(cmd_path(CMD_ETC, "cmclconfig"), R_OK))
			code = cmd_conf_installed(&writer->installed);
		code = code ?: network_find(writer, at->text, &writer->network[at - recipe->part]);
	}
	line(writer, "package_name", writer->name);
	if (detail_of(recipe, NULL, RECIPE_REPLICAS) || detail_of(recipe, NULL, RECIPE_CHECKS_OF))
		line(writer, "package_type", "multi_node");
	details_print(writer, NULL, RECIPE_PRIMARY_OF, "primary_of");
	nodes_print(writer);
	conf_out_text(&writer->out, placement);
	dependencies_print(writer);
	groups_print(writer);
	each_part(recipe, at)
		if (!code && at->kind == RECIPE_VOLUME)
			code = volume_print(writer, at);
	addresses_print(writer);
	sync_paths_print(writer);
	each_part(recipe, at)
		if (is_service(at->kind))
			service_print(writer, at);
	return !code && writer->out.cut ? cmd_error("the package is too large") : code;
}

int recipe_print(const struct recipe *recipe, const char *name, char *text, size_t size)
{
	struct recipe whole = *recipe;
	const char *placement = "";
	struct writer writer = { &whole, name, .out = conf_out_start(text, size) };
	int code = guest_expand(&whole, &placement) ?: details_check(&whole) ?:
		   balance_expand(&whole, name, &placement) ?: file_print(&writer, placement);

	free(writer.installed);
	return code;
}
