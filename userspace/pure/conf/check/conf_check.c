// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The cluster as a whole: derives subnets and heartbeat paths, and checks what
 * spans nodes.  The packages are in conf_check_package.c.
 */
#include "conf_relation.h"
#include <conf/base/conf_pool.h>
#include <conf/conf_address.h>
#include <conf/conf_check.h>
#include <conf/conf_container.h>
#include <conf/conf_fence.h>
#include <conf/conf_lun.h>
#include <conf/conf_path.h>
#include <conf/conf_resource.h>
#include <conf/conf_twin.h>
#include <conf/keyword/conf_placing.h>

struct check {
	struct conf *conf;
	struct conf_report *report;
};

static struct conf_error start(enum conf_severity severity, struct conf_place place,
			       const char *what, const char *of)
{
	struct conf_error error = conf_error_start(severity, place);

	CONF_SAY(error.what, what, *of ? " " : "", of);
	return error;
}

static void say_address(char *field, size_t size, const struct conf_address *address)
{
	struct conf_out out = conf_out_start(field, size);

	conf_out_address(&out, address);
}

u8 conf_subnet_find(const struct conf *conf, const struct conf_address *network)
{
	for (u16 i = 0; i < conf->cluster.subnet_count; i++) {
		const struct conf_address *own = &conf->cluster.subnet[i].network;

		if (conf_address_same(own, network) &&
		    (!network->prefix_len || network->prefix_len == own->prefix_len))
			return (u8)i;
	}
	return CONF_NO_SUBNET;
}

/* ---- subnets ---- */

/* A SUBNET line without prefix gets the one of the first address that fits. */
static u8 subnet_of(struct conf_cluster *cluster, const struct conf_address *network)
{
	for (u16 i = 0; i < cluster->subnet_count; i++) {
		struct conf_subnet *subnet = &cluster->subnet[i];

		if (!conf_address_same(&subnet->network, network))
			continue;
		if (!subnet->network.prefix_len)
			subnet->network.prefix_len = network->prefix_len;
		if (subnet->network.prefix_len == network->prefix_len)
			return (u8)i;
	}
	return CONF_NO_SUBNET;
}

static void join_subnet(struct check *check, struct conf_interface_address *address)
{
	struct conf_cluster *cluster = &check->conf->cluster;
	struct conf_address network = conf_address_network(&address->address);
	struct conf_error error;

	address->subnet = CONF_NO_SUBNET;
	if (!address->address.prefix_len) {
		cluster->unread |= CONF_UNREAD_ADDRESSES;
		if (cluster->unread & CONF_UNREAD_PREFIXES)
			return;
		error = start(CONF_ERROR, address->place,
			      address->heartbeat ? "HEARTBEAT_IP" : "STATIONARY_IP", "");
		say_address(error.found, sizeof(error.found), &address->address);
		CONF_SAY(error.allowed, "its prefix length is not known");
		CONF_SAY(error.remedy, "write address/length, or check while the node can be "
			 "reached");
		conf_report_add(check->report, &error);
		return;
	}
	address->subnet = subnet_of(cluster, &network);
	if (address->subnet != CONF_NO_SUBNET)
		return;
	if (cluster->subnet_count == CONF_SUBNETS_MAX) {
		error = start(CONF_ERROR, address->place, "subnet", "");
		say_address(error.found, sizeof(error.found), &network);
		CONF_SAY(error.allowed, "more than 32 subnets");
		conf_report_add_once(check->report, &error);
		return;
	}
	address->subnet = (u8)cluster->subnet_count;
	cluster->subnet[cluster->subnet_count++] = (struct conf_subnet){
		.network = network,
		.path = CONF_NO_PATH,
		.ip_monitor = CONF_IP_MONITOR_GATEWAY,
		.place = address->place,
	};
}

typedef void (*address_visit_t)(struct check *check, struct conf_node *node,
				struct conf_interface_address *address);

static void each_address(struct check *check, address_visit_t visit)
{
	struct conf_cluster *cluster = &check->conf->cluster;

	for (u16 n = 0; n < cluster->node_count; n++)
		for (u8 i = 0; i < cluster->node[n].interface_count; i++)
			for (u8 j = 0; j < cluster->node[n].interface[i].address_count; j++)
				visit(check, &cluster->node[n],
				      &cluster->node[n].interface[i].address[j]);
}

static void derive_one(struct check *check, struct conf_node *node,
		       struct conf_interface_address *address)
{
	join_subnet(check, address);
}

static void derive_paths(struct check *check)
{
	struct conf_cluster *cluster = &check->conf->cluster;

	for (u32 beyond = conf_paths_derive(cluster); beyond; beyond &= beyond - 1) {
		const struct conf_subnet *subnet = &cluster->subnet[__builtin_ctz(beyond)];
		struct conf_error error = start(CONF_ERROR, subnet->place, "SUBNET", "");

		say_address(error.found, sizeof(error.found), &subnet->network);
		CONF_SAY(error.allowed, "more than 8 heartbeat networks");
		CONF_SAY(error.remedy, "write STATIONARY_IP for addresses of the slower ones");
		conf_report_add(check->report, &error);
	}
}

static bool subnet_in_use(const struct conf_cluster *cluster, u8 index)
{
	for (u16 n = 0; n < cluster->node_count; n++)
		for (u8 i = 0; i < cluster->node[n].interface_count; i++)
			for (u8 j = 0; j < cluster->node[n].interface[i].address_count; j++)
				if (cluster->node[n].interface[i].address[j].subnet == index)
					return true;
	return false;
}

static void check_overlap(struct check *check, const struct conf_subnet *a,
			  const struct conf_subnet *b)
{
	bool a_wider = a->network.prefix_len < b->network.prefix_len;
	const struct conf_subnet *wide = a_wider ? a : b;
	const struct conf_subnet *narrow = a_wider ? b : a;
	struct conf_error error;

	if (!conf_address_within(&narrow->network, &wide->network))
		return;
	error = start(CONF_ERROR, narrow->place, "subnet", "");
	say_address(error.found, sizeof(error.found), &narrow->network);
	CONF_SAY(error.allowed, "it overlaps a wider subnet: the nodes' prefix lengths differ");
	CONF_SAY(error.remedy, "give the interfaces of one network the same prefix length");
	conf_report_add(check->report, &error);
}

static void check_subnet(struct check *check, const struct conf_subnet *subnet)
{
	struct conf_error error;

	for (u8 i = 0; i < subnet->target_count; i++) {
		if (!subnet->network.prefix_len ||
		    conf_address_within(&subnet->target[i], &subnet->network))
			continue;
		error = start(CONF_ERROR, subnet->place, "POLLING_TARGET", "");
		say_address(error.found, sizeof(error.found), &subnet->target[i]);
		CONF_SAY(error.allowed, "not an address of this SUBNET");
		CONF_SAY(error.remedy, "give the subnet's gateway");
		conf_report_add(check->report, &error);
	}
}

static void check_subnets(struct check *check)
{
	struct conf_cluster *cluster = &check->conf->cluster;
	struct conf_error error;

	for (u16 i = 0; i < cluster->subnet_count; i++) {
		const struct conf_subnet *subnet = &cluster->subnet[i];

		check_subnet(check, subnet);
		if (!subnet_in_use(cluster, (u8)i)) {
			if (cluster->unread & CONF_UNREAD_ADDRESSES)
				continue;
			error = start(CONF_ERROR, subnet->place, "SUBNET", "");
			say_address(error.found, sizeof(error.found), &subnet->network);
			CONF_SAY(error.allowed, "no node has an address in it");
			CONF_SAY(error.remedy, "remove the SUBNET block, or correct the address");
			conf_report_add(check->report, &error);
			continue;
		}
		for (u16 j = 0; j < i; j++)
			if (subnet_in_use(cluster, (u8)j))
				check_overlap(check, subnet, &cluster->subnet[j]);
	}
}

/* ---- nodes ---- */

static bool has_path(const struct conf *conf, const struct conf_node *node)
{
	for (u8 path = 0; path < conf_path_count(conf); path++)
		if (conf_node_path_address(conf, node, path))
			return true;
	return false;
}

static bool have_common_path(const struct conf *conf, const struct conf_node *a,
			     const struct conf_node *b)
{
	for (u8 path = 0; path < conf_path_count(conf); path++)
		if (conf_node_path_address(conf, a, path) && conf_node_path_address(conf, b, path))
			return true;
	return false;
}

/* Against the nodes before it; the first that it does not reach is named. */
static void check_reach(struct check *check, const struct conf_node *node)
{
	const struct conf_node *other = check->conf->cluster.node;
	struct conf_error error = start(CONF_ERROR, node->place, "NODE_NAME", node->name);

	if (!has_path(check->conf, node)) {
		CONF_SAY(error.allowed, "it has no HEARTBEAT_IP");
		CONF_SAY(error.remedy, "give it one that reaches the other nodes");
		conf_report_add(check->report, &error);
		return;
	}
	while (other < node && (have_common_path(check->conf, other, node) ||
				!has_path(check->conf, other)))
		other++;
	if (other == node)
		return;
	CONF_SAY(error.allowed, "no heartbeat network in common with node ", other->name);
	CONF_SAY(error.remedy, "give all nodes the same number of HEARTBEAT_IP lines, of the same "
		 "address families");
	conf_report_add(check->report, &error);
}

static void check_paths(struct check *check)
{
	struct conf_cluster *cluster = &check->conf->cluster;
	struct conf_error error;

	if (cluster->unread & CONF_UNREAD_ADDRESSES)
		return;
	if (cluster->node_count < 2)
		return;
	for (u16 i = 0; i < cluster->node_count; i++)
		check_reach(check, &cluster->node[i]);
	if (conf_path_count(check->conf) == 1) {
		bool routed = conf_has_routed_path(check->conf);

		error = start(CONF_WARNING, cluster->node[0].place, "HEARTBEAT_IP", "");
		CONF_SAY(error.found, "one heartbeat ", routed ? "network" : "subnet");
		CONF_SAY(error.allowed, routed ? "the failure of a switch or router can reset nodes"
					       : "a single switch failure resets nodes");
		CONF_SAY(error.remedy, "add a HEARTBEAT_IP in a second subnet to each node, or "
			 "use a bond", routed ? " and redundant routers" : "");
		conf_report_add(check->report, &error);
	}
}

static void check_arbiter(struct check *check)
{
	struct conf_cluster *cluster = &check->conf->cluster;
	const char *host = conf_text(check->conf, cluster->qs.host);
	struct conf_error error;

	if (*host && conf_node_by_name(check->conf, host)) {
		error = start(CONF_ERROR, cluster->node[0].place, "QS_HOST", "");
		CONF_SAY(error.found, "\"", host, "\"");
		CONF_SAY(error.allowed, "a node of the cluster cannot be its quorum server");
		CONF_SAY(error.remedy, "run qs on a host outside the cluster");
		conf_report_add(check->report, &error);
	}
	/* A QS_ADDR without QS_HOST is a fault of its own. Two nodes keep what they have. */
	if (conf_arbiter_name(check->conf) || cluster->qs.addr || cluster->node_count % 2 ||
	    cluster->node_count <= 2 || cluster->unread & (CONF_UNREAD_ARBITER | CONF_UNREAD_NODES))
		return;
	error = start(CONF_WARNING, cluster->node[0].place, "QS_HOST", "");
	CONF_SAY(error.found, "nothing");
	CONF_SAY(error.allowed, "an even number of nodes: a split into halves stops all");
	CONF_SAY(error.remedy, "run qs on a host outside the cluster and name it in QS_HOST, or "
		 "give each node a CLUSTER_LOCK_LUN");
	conf_report_add(check->report, &error);
}

/* Is it @host, the text of the file or what it was looked up to? */
static bool is_address_of(const char *host, const struct conf_address *looked_up,
			  const struct conf_address *address)
{
	struct conf_address number;

	if (!conf_address_parse(host, strlen(host), &number))
		return conf_address_same(&number, address);
	return conf_address_same(looked_up, address);
}

bool conf_qs_has_address(const struct conf *conf, const struct conf_address *address)
{
	const struct conf_qs *qs = &conf->cluster.qs;

	return is_address_of(conf_text(conf, qs->host), &qs->host_address, address) ||
	       is_address_of(conf_text(conf, qs->addr), &qs->addr_address, address);
}

static void check_qs_address(struct check *check, struct conf_node *node,
			     struct conf_interface_address *address)
{
	struct conf_error error;

	if (!conf_qs_has_address(check->conf, &address->address))
		return;
	error = start(CONF_ERROR, address->place, "NODE_NAME", node->name);
	say_address(error.found, sizeof(error.found), &address->address);
	CONF_SAY(error.allowed, "the quorum server's address belongs to a node");
	CONF_SAY(error.remedy, "run qs on a host outside the cluster");
	conf_report_add(check->report, &error);
}

/* Members of a view are in ascending order of id; so are nodes here. */
static void sort_nodes(struct conf_cluster *cluster)
{
	for (u16 i = 1; i < cluster->node_count; i++) {
		for (u16 j = i; j && cluster->node[j].id < cluster->node[j - 1].id; j--) {
			struct conf_node node = cluster->node[j];

			cluster->node[j] = cluster->node[j - 1];
			cluster->node[j - 1] = node;
		}
	}
}

static void check_ids(struct check *check)
{
	struct conf_cluster *cluster = &check->conf->cluster;
	struct conf_error error;

	for (u16 i = 1; i < cluster->node_count; i++) {
		if (cluster->node[i].id != cluster->node[i - 1].id)
			continue;
		error = start(CONF_ERROR, cluster->node[i].place, "NODE_NAME",
			      cluster->node[i].name);
		CONF_SAY(error.allowed, "two nodes have the same id");
		conf_report_add(check->report, &error);
	}
}

void conf_check_content(struct conf *conf, struct conf_report *report)
{
	struct check check = { conf, report };

	sort_nodes(&conf->cluster);
	conf_names_index(conf);
	check_ids(&check);
	each_address(&check, derive_one);
	derive_paths(&check);
	each_address(&check, check_qs_address);
	check_subnets(&check);
	check_paths(&check);
	check_arbiter(&check);
	conf_check_lock_lun(conf, report);
	conf_check_fence(conf, report);
	conf_check_packages(conf, report);
	conf_check_multi_node(conf, report);
	conf_check_replicas(conf, report);
	conf_check_dependencies(conf, report);
	conf_check_migration(conf, report);
	conf_check_preferences(conf, report);
	conf_check_capacities(conf, report);
	conf_check_sites(conf, report);
	conf_check_unique(conf, report);
	conf_resources_check(conf, report);
}

int conf_check(struct conf *conf, struct conf_report *report)
{
	u32 before = report->errors;

	conf_sums_forget(conf);
	conf_check_content(conf, report);
	conf_check_size(conf, report);
	return report->errors == before ? 0 : -EINVAL;
}

/* cmcld needs every node on every path. */
static void check_routed(const struct conf *conf, const struct conf_node *node,
			 struct conf_report *report)
{
	for (u16 s = 0; s < conf->cluster.subnet_count; s++) {
		const struct conf_subnet *subnet = &conf->cluster.subnet[s];
		char text[CONF_ADDRESS_TEXT_MAX + 4];
		struct conf_error error;

		if (subnet->path == CONF_NO_PATH ||
		    conf_node_path_address(conf, node, subnet->path))
			continue;
		error = start(CONF_ERROR, node->place, "NODE_NAME", node->name);
		say_address(text, sizeof(text), &subnet->network);
		CONF_SAY(error.allowed, "it has no HEARTBEAT_IP for the heartbeat network of ",
			 text);
		CONF_SAY(error.remedy, "give each node one for each network, in the same order, or "
			 "write STATIONARY_IP for that network");
		conf_report_add(report, &error);
		return;
	}
}

void conf_check_new(const struct conf *conf, const struct conf *old, struct conf_report *report)
{
	if (!report->errors && conf_has_routed_path(conf))
		for (u16 n = 0; n < conf->cluster.node_count; n++)
			check_routed(conf, &conf->cluster.node[n], report);
	/* A faulty configuration cannot be compared with the installed one, and fails anyway. */
	if (report->errors && old)
		old = conf;
	conf_check_containers(conf, old, report);
	conf_check_twins(conf, old, report);
}
