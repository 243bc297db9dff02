// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_lookup.h"
#include "cmd.h"
#include "cmd_times.h"

#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <base/base_json.h>
#include <conf/conf_address.h>

static bool prefix_missing(const struct conf *conf)
{
	for (u16 n = 0; n < conf->cluster.node_count; n++) {
		const struct conf_node *node = &conf->cluster.node[n];

		for (u8 i = 0; i < node->interface_count; i++)
			for (u8 j = 0; j < node->interface[i].address_count; j++)
				if (!node->interface[i].address[j].address.prefix_len)
					return true;
	}
	return false;
}

static u8 installed_prefix(const struct conf *old, const struct conf_address *address)
{
	for (u16 s = 0; old && s < old->cluster.subnet_count; s++)
		if (conf_address_within(address, &old->cluster.subnet[s].network))
			return old->cluster.subnet[s].network.prefix_len;
	return 0;
}

/* The prefix length with which a node has an address; 0: it has it not. A /32 has its subnet's. */
static u8 find_prefix(const json_t *facts, const struct conf_address *wanted,
		      const struct conf *old)
{
	const json_t *interface, *item;
	size_t i, j;

	json_array_foreach(json_object_get(facts, "interfaces"), i, interface) {
		json_array_foreach(json_object_get(interface, "addresses"), j, item) {
			const char *text = json_string_value(json_object_get(item, "address"));
			struct conf_address address;

			if (!text || conf_address_parse(text, strlen(text), &address) ||
			    !conf_address_same(&address, wanted))
				continue;
			if (!json_object_get(item, "subnet_prefix"))
				return (u8)base_json_int(item, "prefix");
			return installed_prefix(old, wanted) ?:
			       (u8)base_json_int(item, "subnet_prefix");
		}
	}
	return 0;
}

static int fill_node(struct conf_node *node, const json_t *facts, const struct conf *old)
{
	int code = CMD_OK;

	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 j = 0; j < node->interface[i].address_count; j++) {
			struct conf_address *address = &node->interface[i].address[j].address;
			char text[CONF_ADDRESS_TEXT_MAX];

			if (!address->prefix_len)
				address->prefix_len = find_prefix(facts, address, old);
			if (address->prefix_len)
				continue;
			conf_address_print(address, text);
			code = cmd_error("node %s does not have the address %s (interface %s)",
					 node->name, text, node->interface[i].name);
		}
	}
	return code;
}

/* For a node that does not answer. Return: false if an address is in no installed subnet. */
static bool fill_node_as_installed(struct conf_node *node, const struct conf *old)
{
	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 j = 0; j < node->interface[i].address_count; j++) {
			struct conf_address *address = &node->interface[i].address[j].address;

			if (!address->prefix_len)
				address->prefix_len = installed_prefix(old, address);
			if (!address->prefix_len)
				return false;
		}
	}
	return true;
}

static int survey(struct cmd_conf *run, const char *facts, json_t **answers)
{
	struct conf_cluster *cluster = &run->conf->cluster;
	json_t *nodes = json_array();

	for (u16 i = 0; i < cluster->node_count; i++)
		json_array_append_new(nodes, cmd_conf_node(&cluster->node[i]));
	return cmd_conf_call("survey", utf8_pack("{s:o,s:[s]}", "nodes", nodes, "facts", facts),
			     answers);
}

static int fill_prefixes(struct cmd_conf *run)
{
	json_t *answers = NULL, *answer;
	size_t i;
	int code;

	if (!prefix_missing(run->conf))
		return CMD_OK;
	code = survey(run, "interfaces", &answers);
	json_array_foreach(json_object_get(answers, "nodes"), i, answer) {
		const char *error = json_string_value(json_object_get(answer, "error"));
		const json_t *facts = json_object_get(answer, "facts");
		struct conf_node *node = &run->conf->cluster.node[i];

		if (i >= run->conf->cluster.node_count)
			break;
		if (error && run->old && fill_node_as_installed(node, run->old))
			continue;
		if (error)
			code = cmd_error("node %s: %s", node->name, error);
		else if (!json_object_get(facts, "interfaces"))
			code = cmd_error("node %s: its kernel does not report its interfaces; see "
					 "dmesg there", node->name);
		else if (fill_node(node, facts, run->old))
			code = CMD_FAILED;
	}
	json_decref(answers);
	return code;
}

static int fill_times(struct cmd_conf *run, bool may_ask)
{
	struct conf_cluster *cluster = &run->conf->cluster;
	json_auto_t *answers = NULL;
	int code;

	if (!(cluster->left_out & (CONF_LEFT_MEMBER | CONF_LEFT_MARGIN)))
		return CMD_OK;
	code = may_ask ? survey(run, "platform", &answers) : CMD_OK;
	cmd_times_fill(cluster, json_object_get(answers, "nodes"),
		       run->old ? &run->old->cluster : NULL);
	return code;
}

static struct conf_address address_of(const struct addrinfo *info)
{
	struct conf_address address = { .family = info->ai_family == AF_INET6 ? 6 : 4 };

	if (address.family == 6)
		memcpy(address.byte, &((struct sockaddr_in6 *)info->ai_addr)->sin6_addr, 16);
	else
		memcpy(address.byte, &((struct sockaddr_in *)info->ai_addr)->sin_addr, 4);
	return address;
}

/* A name server may rotate the addresses of a name; that is no change of the configuration. */
static struct conf_address choose_address(const struct addrinfo *list,
					  const struct conf_address *former)
{
	for (const struct addrinfo *info = list; info && former; info = info->ai_next) {
		struct conf_address address = address_of(info);

		if (conf_address_same(&address, former))
			return address;
	}
	return address_of(list);
}

/* A host's name to its address: daemons look up no names. */
static int resolve(const char *keyword, const char *host, const struct conf_address *former,
		   struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	struct addrinfo *info;
	int err;

	memset(address, 0, sizeof(*address));
	if (!*host || !conf_address_parse(host, strlen(host), address))
		return CMD_OK;
	err = getaddrinfo(host, NULL, &hints, &info);
	if (err && err != EAI_NONAME && former && former->family) {
		*address = *former;
		conf_address_print(address, text);
		fprintf(stderr, "warning: %s %s: %s; %s, as found before, is kept\n", keyword, host,
			gai_strerror(err), text);
		return CMD_OK;
	}
	if (err)
		return cmd_error("%s %s: %s; enter the host in /etc/hosts of all nodes, or give "
				 "its address", keyword, host, gai_strerror(err));
	*address = choose_address(info, former);
	freeaddrinfo(info);
	return CMD_OK;
}

static int resolve_qs(struct conf *conf, const struct conf *old)
{
	const struct conf_qs *had = old ? &old->cluster.qs : NULL;
	struct conf_qs *qs = &conf->cluster.qs;
	const char *host = conf_text(conf, qs->host), *addr = conf_text(conf, qs->addr);
	bool same_host = had && !strcmp(host, conf_text(old, had->host));
	bool same_addr = had && !strcmp(addr, conf_text(old, had->addr));
	int code;

	code = resolve("QS_HOST", host, same_host ? &had->host_address : NULL, &qs->host_address);
	if (!code)
		code = resolve("QS_ADDR", addr, same_addr ? &had->addr_address : NULL,
			       &qs->addr_address);
	return code;
}

int cmd_conf_look_up(struct cmd_conf *run)
{
	int code = run->files_only ? CMD_OK : fill_prefixes(run);

	if (code)
		run->conf->cluster.unread |= CONF_UNREAD_PREFIXES;
	if (fill_times(run, !run->files_only && !code && !run->report->errors))
		code = CMD_FAILED;
	if (!run->files_only && resolve_qs(run->conf, run->old))
		code = CMD_FAILED;
	return code;
}
