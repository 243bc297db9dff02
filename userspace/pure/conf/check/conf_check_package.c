// SPDX-License-Identifier: GPL-2.0-or-later
/* Packages against the cluster and against each other. */
#include "conf_relation.h"
#include "conf_storage.h"
#include <conf/conf_address.h>
#include <conf/conf_item.h>
#include <conf/conf_subnet.h>
#include <conf/keyword/conf_service_value.h>
#include <conf/keyword/conf_store.h>

struct check {
	struct conf *conf;
	struct conf_package *package;
	struct conf_report *report;
	bool reached[CONF_SUBNETS_MAX];		/* subnets that were looked at */
	bool refused[CONF_SUBNETS_MAX];		/* and lack a node */
};

static struct conf_error start(const struct check *check, enum conf_severity severity,
			       struct conf_place place, const char *what)
{
	struct conf_error error = conf_error_start(severity, place);

	/* A package that is not from a file of this run has no place: name it. */
	if (place.line)
		CONF_SAY(error.what, what);
	else
		CONF_SAY(error.what, "package ", check->package->name, ": ", what);
	return error;
}

static void say_address(char *field, size_t size, const struct conf_address *address)
{
	struct conf_out out = conf_out_start(field, size);

	conf_out_address(&out, address);
}

/* ---- nodes ---- */

static void take_all_nodes(struct check *check)
{
	const struct conf_cluster *cluster = &check->conf->cluster;
	struct conf_package *package = check->package;

	package->node = check->conf->lists.node;
	package->node_count = cluster->node_count;
	for (u16 i = 0; i < cluster->node_count; i++) {
		struct conf_package_node *node = &package->node[i];

		memset(node, 0, sizeof(*node));
		node->id = cluster->node[i].id;
		memcpy(node->name, cluster->node[i].name, sizeof(node->name));
	}
}

static void resolve_nodes(struct check *check)
{
	struct conf_package *package = check->package;

	if (package->all_nodes) {
		take_all_nodes(check);
		return;
	}
	for (u16 i = 0; i < package->node_count; i++) {
		struct conf_package_node *own = &package->node[i];
		const struct conf_node *node = conf_node_by_name(check->conf, own->name);
		struct conf_error error;

		own->id = node ? node->id : 0;
		if (node || check->conf->cluster.unread & CONF_UNREAD_NODES)
			continue;
		error = start(check, CONF_ERROR, own->place, "node_name");
		CONF_SAY(error.found, "\"", own->name, "\"");
		CONF_SAY(error.allowed, "the cluster has no node of this name");
		CONF_SAY(error.remedy, "names are those of NODE_NAME in the cluster file");
		conf_report_add(check->report, &error);
	}
}

/* ---- addresses ---- */

/* Are the nodes or their addresses not all known? */
static bool is_doubtful(const struct check *check)
{
	return check->conf->cluster.unread & CONF_UNREAD_ADDRESSES ||
	       check->package->unread & CONF_UNREAD_NODES;
}

/* A node of the package without an address in the subnet, or NULL. @listed: by ip_subnet_node. */
static const struct conf_node *node_outside(const struct check *check, u8 subnet, bool listed)
{
	const struct conf_address *network = &check->conf->cluster.subnet[subnet].network;

	for (u16 i = 0; i < check->package->node_count; i++) {
		const struct conf_node *node = conf_node_by_id(check->conf,
							       check->package->node[i].id);

		if (node && !(conf_node_subnets(node) >> subnet & 1) &&
		    (!listed ||
		     conf_subnet_applies(check->conf, check->package, network, node->name)))
			return node;
	}
	return NULL;
}

/* Said once for each subnet of a package. */
static void check_subnet_reach(struct check *check, struct conf_place place, u8 subnet,
			       bool monitored)
{
	const struct conf_node *node = NULL;
	struct conf_error error;

	if (!check->refused[subnet] && !is_doubtful(check))
		node = node_outside(check, subnet, !monitored);
	if (!node)
		return;
	check->refused[subnet] = true;
	error = start(check, CONF_ERROR, place, monitored ? "monitored_subnet" : "ip_subnet");
	say_address(error.found, sizeof(error.found),
		    &check->conf->cluster.subnet[subnet].network);
	CONF_SAY(error.allowed, "node ", node->name, " has no address in this subnet");
	CONF_SAY(error.remedy, "leave the node out of the package, add its address to the "
		 "cluster file, or ", monitored ? "add monitored_subnet_access PARTIAL" :
		 "name only the subnet's nodes with ip_subnet_node");
	conf_report_add(check->report, &error);
}

static void check_subnet_nodes(struct check *check, const struct conf_address *subnet)
{
	const struct conf_package *package = check->package;
	const struct conf_item *item = NULL;
	const char *name;

	while ((name = conf_subnet_node_next(check->conf, package, subnet, &item))) {
		bool known = is_doubtful(check);
		struct conf_error error;

		for (u16 i = 0; i < package->node_count; i++)
			known |= !strcmp(package->node[i].name, name);
		if (known)
			continue;
		error = start(check, CONF_ERROR, item->place, "ip_subnet_node");
		CONF_SAY(error.found, "\"", name, "\"");
		CONF_SAY(error.allowed, "the package has no node of this name");
		CONF_SAY(error.remedy, "names are those of its node_name lines");
		conf_report_add(check->report, &error);
	}
}

/* Subnet of the cluster for an ip_subnet or monitored_subnet; sets its prefix. */
static u8 find_subnet(struct check *check, struct conf_address *subnet,
		      struct conf_place place, const char *what)
{
	u8 index = conf_subnet_find(check->conf, subnet);
	struct conf_address bare = *subnet;
	struct conf_error error;

	if (index != CONF_NO_SUBNET) {
		*subnet = check->conf->cluster.subnet[index].network;
		return index;
	}
	if (check->conf->cluster.unread & CONF_UNREAD_ADDRESSES)
		return CONF_NO_SUBNET;
	error = start(check, CONF_ERROR, place, what);
	say_address(error.found, sizeof(error.found), subnet);
	CONF_SAY(error.allowed, "not a subnet of the cluster");
	bare.prefix_len = 0;
	if (conf_subnet_find(check->conf, &bare) != CONF_NO_SUBNET)
		CONF_SAY(error.remedy, "leave out the prefix length: the cluster file has another");
	else
		CONF_SAY(error.remedy, "add the nodes' addresses in it to the cluster file as "
			 "STATIONARY_IP or HEARTBEAT_IP");
	conf_report_add(check->report, &error);
	return CONF_NO_SUBNET;
}

static void say_address_fault(struct check *check, const struct conf_package_address *own,
			      const char *why)
{
	struct conf_error error = start(check, CONF_ERROR, own->place, "ip_address");

	say_address(error.found, sizeof(error.found), &own->address);
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, "give the package an address of its own in its ip_subnet");
	conf_report_add(check->report, &error);
}

static void check_address(struct check *check, struct conf_package_address *own)
{
	struct conf_address address = own->address;

	own->subnet_index = find_subnet(check, &own->subnet, own->place, "ip_subnet");
	if (own->subnet_index != CONF_NO_SUBNET && !check->reached[own->subnet_index]) {
		check->reached[own->subnet_index] = true;
		check_subnet_nodes(check, &own->subnet);
		check_subnet_reach(check, own->place, own->subnet_index, false);
	}
	if (own->subnet_index == CONF_NO_SUBNET || !own->subnet.prefix_len)
		return;
	if (!conf_address_within(&own->address, &own->subnet)) {
		say_address_fault(check, own, "not within its ip_subnet");
		return;
	}
	if (!own->address.prefix_len)
		own->address.prefix_len = own->subnet.prefix_len;
	address.prefix_len = own->subnet.prefix_len;
	if (own->address.prefix_len != own->subnet.prefix_len &&
	    own->address.prefix_len != (own->address.family == 4 ? 32 : 128))
		say_address_fault(check, own, "its prefix length is not that of its ip_subnet");
	else if (!conf_address_is_host(&address))
		say_address_fault(check, own, "the first or last address of the subnet");
}

static void check_monitored(struct check *check, struct conf_monitored_subnet *own)
{
	own->subnet_index = CONF_NO_SUBNET;
	/* The default follows an ip_subnet, whose faults have been reported. */
	if (check->package->place.line && !own->place.line &&
	    conf_subnet_find(check->conf, &own->subnet) == CONF_NO_SUBNET)
		return;
	own->subnet_index = find_subnet(check, &own->subnet, own->place, "monitored_subnet");
	if (own->subnet_index == CONF_NO_SUBNET)
		return;
	/* PARTIAL is stored only where it matters. */
	if (own->partial)
		own->partial = node_outside(check, own->subnet_index, false);
	else
		check_subnet_reach(check, own->place, own->subnet_index, true);
}

/* ---- services ---- */

static bool has_step(const struct check *check)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, NULL)))
		if (conf_item_role(item) == CONF_ITEM_STEP)
			return true;
	return false;
}

static void check_content(struct check *check)
{
	const struct conf_package *package = check->package;
	struct conf_error error;

	if (package->service_count || package->address_count || has_step(check) ||
	    package->run_script || package->halt_script || package->unread)
		return;
	error = start(check, CONF_WARNING, package->place, "package_name");
	CONF_SAY(error.found, "\"", package->name, "\"");
	CONF_SAY(error.allowed, "it has no service, address or script: it does nothing");
	CONF_SAY(error.remedy, "add service_name and service_cmd, or external_script");
	conf_report_add(check->report, &error);
}

static void check_package(struct check *check)
{
	struct conf_package *package = check->package;

	memset(check->reached, 0, sizeof(check->reached));
	memset(check->refused, 0, sizeof(check->refused));
	resolve_nodes(check);
	check_content(check);
	conf_check_services(check->conf, package, check->report);
	for (u8 i = 0; i < package->address_count; i++) {
		struct conf_package_address *own = &package->address[i];

		own->subnet_index = CONF_NO_SUBNET;
		/* An ip_subnet that is not there is said once, not for each address in it. */
		if (!i || own[-1].subnet_index != CONF_NO_SUBNET ||
		    !conf_address_same(&own->subnet, &own[-1].subnet))
			check_address(check, own);
	}
	for (u8 i = 0; i < package->monitored_count; i++)
		check_monitored(check, &package->monitored[i]);
	conf_check_storage(check->conf, package, check->report);
}

static void check_counts(struct check *check)
{
	const struct conf *conf = check->conf;
	struct conf_place nowhere = { 0 };
	struct conf_error error;
	u32 services = 0, addresses = 0;

	for (u16 i = 0; i < conf->package_count; i++) {
		services += conf->package[i].service_count;
		addresses += conf->package[i].address_count;
	}
	if (addresses > CONF_ALL_ADDRESSES_MAX) {
		error = conf_error_start(CONF_ERROR, nowhere);
		CONF_SAY(error.what, "ip_address");
		CONF_SAY(error.allowed, "more than 19200 relocatable addresses in the cluster");
		conf_report_add(check->report, &error);
	}
	if (services > CONF_ALL_SERVICES_MAX) {
		error = conf_error_start(CONF_ERROR, nowhere);
		CONF_SAY(error.what, "service_name");
		CONF_SAY(error.allowed, "more than 3000 services in the cluster");
		CONF_SAY(error.remedy, "start several programs by one service_cmd");
		conf_report_add(check->report, &error);
	}
	if (conf->package_count > conf->cluster.max_packages) {
		error = conf_error_start(CONF_ERROR, nowhere);
		CONF_SAY(error.what, "MAX_CONFIGURED_PACKAGES");
		CONF_SAY(error.allowed, "there are more packages than it allows");
		CONF_SAY(error.remedy, "raise it in the cluster file");
		conf_report_add(check->report, &error);
	}
}

void conf_check_packages(struct conf *conf, struct conf_report *report)
{
	struct check check = { .conf = conf, .report = report };

	for (u16 i = 0; i < conf->package_count; i++) {
		check.package = &conf->package[i];
		check_package(&check);
	}
	check_counts(&check);
}
