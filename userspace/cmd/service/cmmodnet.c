// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmmodnet: relocatable addresses for control scripts, and rehearsals of a failed interface.
 * Control scripts look for "heartbeat IP" and "is not configured on the subnet" in messages.
 */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"

#include <stdlib.h>

#include <base/base.h>
#include <conf/conf_address.h>
#include <ip/neighbour.h>
#include <ip/relocatable.h>
#include <ip/route_source.h>

static const struct cmd_help help = {
	.usage = "{-a|-r|-t} [-v] -i ADDRESS SUBNET\n{-d|-e} [-v] INTERFACE",
	.text =
	"Adds or removes a relocatable address on this node. An address that a package's\n"
	"script adds belongs to that package: it is watched, and removed with it.\n"
	"With -d the cluster treats an interface of this node as failed, until -e.\n"
	"Its link stays up, so heartbeats still use it.\n\n"
	"  -a          add the address to the interface that carries SUBNET\n"
	"  -r          remove it\n"
	"  -t          only test whether it could be added\n"
	"  -i ADDRESS  the address\n"
	"  -d          disable INTERFACE: its addresses move to a standby, or packages move\n"
	"  -e          enable it, and move its addresses back\n"
	"  -v          say what is done\n",
	.examples =
	"  cmmodnet -a -i 10.3.0.80 10.3.0.0   in a control script\n"
	"  cmmodnet -d eth0                    rehearse the failure of eth0\n",
};

/* @all, @count: the addresses that this node has. */
struct change {
	int verb;
	bool verbose;
	const char *address_text;
	const char *subnet_text;
	struct conf_address subnet;
	struct relocatable_note note;
	struct nl_route_address *all;
	int count;
};

static const char *state_dir(void)
{
	return cmd_path(CMD_RUN, "packages");
}

static int subnet_check(struct change *change, const struct conf_cluster *cluster)
{
	struct conf_address *address = &change->note.address;

	for (u16 i = 0; i < cluster->subnet_count; i++) {
		const struct conf_address *network = &cluster->subnet[i].network;

		if (!conf_address_same(network, &change->subnet) ||
		    (change->subnet.prefix_len && change->subnet.prefix_len != network->prefix_len))
			continue;
		address->prefix_len = network->prefix_len;
		if (conf_address_within(address, network) && conf_address_is_host(address))
			return CMD_OK;
		return cmd_error("%s is not configured on the subnet %s: it is not a host address "
				 "in it", change->address_text, change->subnet_text);
	}
	return cmd_error("%s is not configured on the subnet %s: the cluster has no such subnet "
			 "(see cmgetconf)", change->address_text, change->subnet_text);
}

static int node_check(const struct change *change, const struct conf_node *node)
{
	for (u8 i = 0; i < node->interface_count; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++)
			if (conf_address_same(&node->interface[i].address[k].address,
					      &change->note.address))
				return cmd_error("%s is a stationary or heartbeat IP of node %s",
						 change->address_text, node->name);
	return CMD_OK;
}

static int package_check(const struct change *change, const struct conf_package *package)
{
	if (!strcmp(package->name, change->note.package))
		return CMD_OK;
	for (u8 i = 0; i < package->address_count; i++)
		if (conf_address_same(&package->address[i].address, &change->note.address))
			return cmd_error("%s is an ip_address of package %s; use tocsin start or "
					 "tocsin stop", change->address_text, package->name);
	return CMD_OK;
}

static int address_check(struct change *change)
{
	struct relocatable_note old;
	struct conf *conf;
	int code = cmd_conf_installed(&conf);

	if (code)
		return code;
	if (!conf)
		return cmd_error("no cluster is configured on this node; see tocsin help deploy");
	code = subnet_check(change, &conf->cluster);
	for (u16 i = 0; i < conf->cluster.node_count && !code; i++)
		code = node_check(change, &conf->cluster.node[i]);
	for (u16 i = 0; i < conf->package_count && !code; i++)
		code = package_check(change, &conf->package[i]);
	free(conf);
	/* An administrator may remove what a script has added. */
	if (code || (change->verb == 'r' && !*change->note.package))
		return code;
	if (!relocatable_note_read(state_dir(), &change->note.address, &old) && *old.package &&
	    strcmp(old.package, change->note.package))
		return cmd_error("%s is in use by package %s", change->address_text, old.package);
	return CMD_OK;
}

static int address_add(const struct change *change)
{
	const struct conf_address *address = &change->note.address;
	u32 link = relocatable_home(change->all, change->count, address, 0);
	int err;

	if (!link)
		return cmd_error("no interface of this node has an address in %s",
				 change->subnet_text);
	if (change->verb == 't')
		return CMD_OK;
	err = relocatable_note_write(state_dir(), &change->note);
	if (err)
		return cmd_error("%s: %s%s", state_dir(), strerror(-err),
				 err == -ENOENT ? "; start the node with tocsin start first" : "");
	err = relocatable_add(address, link);
	if (err) {
		relocatable_note_remove(state_dir(), address);
		return cmd_error("%s cannot be added: %s", change->address_text, strerror(-err));
	}
	neighbour_announce(link, address);
	return CMD_OK;
}

static int address_remove(const struct change *change)
{
	int err = relocatable_note_remove(state_dir(), &change->note.address);

	if (err && err != -ENOENT)
		return cmd_error("%s: %s", state_dir(), strerror(-err));
	for (int i = 0; i < change->count; i++) {
		if (!conf_address_same(&change->all[i].address, &change->note.address))
			continue;
		err = route_source_release(&change->note.address);
		if (err < 0)
			fprintf(stderr, "%s: warning: routes that have %s as their source may "
				"vanish with it: %s\n", cmd_name, change->address_text,
				strerror(-err));
		err = relocatable_remove(&change->all[i]);
		if (err && err != -EADDRNOTAVAIL)
			return cmd_error("%s cannot be removed: %s", change->address_text,
					 strerror(-err));
	}
	return CMD_OK;
}

static int address_change(struct change *change)
{
	const char *package = getenv("SG_PACKAGE");
	int code;

	if (conf_address_parse(change->address_text, strlen(change->address_text),
			       &change->note.address))
		return cmd_usage_error("'%.60s' is not an IP address", change->address_text);
	if (conf_address_parse(change->subnet_text, strlen(change->subnet_text), &change->subnet))
		return cmd_usage_error("'%.60s' is not a subnet", change->subnet_text);
	if (package && base_str_copy(change->note.package, sizeof(change->note.package), package))
		return cmd_error("SG_PACKAGE is too long for the name of a package");
	if (address_check(change))
		return CMD_FAILED;
	change->count = nl_route_addresses(&change->all);
	if (change->count < 0)
		return cmd_error("addresses cannot be listed: %s", strerror(-change->count));
	code = change->verb == 'r' ? address_remove(change) : address_add(change);
	free(change->all);
	if (!code && change->verbose)
		printf("%s %s\n", change->address_text, change->verb == 'r' ? "is removed" :
		       change->verb == 'a' ? "is added" : "can be added");
	return code;
}

static int interface_change(const struct change *change, const char *name)
{
	json_t *args = utf8_pack("{s:s,s:b}", "interface", name, "enable", change->verb == 'e');
	json_t *result;
	const char *text;

	if (!args)
		return cmd_usage_error("the name of the interface is not text");
	if (cluster_call("modnet", args, &result))
		return CMD_FAILED;
	text = json_string_value(json_object_get(result, "message"));
	if (change->verbose && text)
		puts(text);
	json_decref(result);
	return CMD_OK;
}

int cmmodnet_main(int argc, char **argv)
{
	struct change change = { 0 };
	bool interface;
	int option;

	while ((option = cmd_option(argc, argv, "artdevi:", NULL, &help)) != -1) {
		if (option == 'v')
			change.verbose = cmd_verbose();
		else if (option == 'i' && change.address_text)
			return cmd_usage_error("give -i once");
		else if (option == 'i')
			change.address_text = optarg;
		else if (change.verb)
			return cmd_usage_error("give only one of -a, -r, -t, -d and -e");
		else
			change.verb = option;
	}
	if (!change.verb)
		return cmd_usage_error("say -a, -r, -t, -d or -e");
	interface = change.verb == 'd' || change.verb == 'e';
	if (optind != argc - 1 || interface != !change.address_text)
		return cmd_usage_error("-%c takes %s", change.verb,
				       interface ? "one interface" : "-i ADDRESS and one subnet");
	change.subnet_text = argv[optind];
	return interface ? interface_change(&change, argv[optind]) : address_change(&change);
}
