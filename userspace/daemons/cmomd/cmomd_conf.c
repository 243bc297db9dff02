// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_conf.h"

#include <conf/conf_address.h>
#include <installed/installed_conf.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Read again when it has changed. The one before stays for who has just got it. */
static struct cache {
	struct timespec changed;
	ino_t inode;
	struct conf *conf;
	json_t *status;
} cache, former;

static json_t *interfaces(const struct conf_node *node)
{
	json_t *list = json_array();

	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *interface = &node->interface[i];

		for (u8 k = 0; k < interface->address_count; k++) {
			char text[CONF_ADDRESS_TEXT_MAX];

			conf_address_print(&interface->address[k].address, text);
			json_array_append_new(list, json_pack(
				"{s:s,s:s,s:s,s:b}", "name", interface->name, "address", text,
				"status", "unknown", "heartbeat",
				(int)interface->address[k].heartbeat));
		}
	}
	return list;
}

static json_t *nodes(const struct conf *conf, const char *self)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];
		bool here = !strcmp(node->name, self);

		json_array_append_new(list, json_pack(
			"{s:s,s:i,s:s,s:s,s:o,s:[]}", "name", node->name, "id", (int)node->id,
			"status", here ? "down" : "unknown", "state", here ? "halted" : "unknown",
			"interfaces", interfaces(node), "paths"));
	}
	return list;
}

static json_t *named(const char *name)
{
	return json_pack("{s:s,s:s}", "name", name, "status", "unknown");
}

static json_t *package(const struct conf *conf, const struct conf_package *package)
{
	json_t *services = json_array(), *where = json_array();

	for (u8 i = 0; i < package->service_count; i++)
		json_array_append_new(services, named(package->service[i].name));
	for (u16 i = 0; i < package->node_count; i++)
		json_array_append_new(where, json_pack("{s:s,s:i}", "name", package->node[i].name,
						       "order", (int)i));
	return json_pack("{s:s,s:s,s:s,s:n,s:b,s:s,s:o,s:[],s:[],s:o}", "name", package->name,
			 "status", "unknown", "state", "unknown", "node", "auto_run",
			 (int)package->auto_run, "description",
			 conf_text(conf, package->description), "services", services, "addresses",
			 "storage", "nodes", where);
}

static json_t *packages(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->package_count; i++)
		json_array_append_new(list, package(conf, &conf->package[i]));
	return list;
}

/* Of the nodes in a subnet. */
static json_t *addresses(const struct conf *conf, u16 subnet)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	json_t *set = json_object();

	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		for (u8 k = 0; k < node->interface_count; k++) {
			const struct conf_interface *interface = &node->interface[k];

			for (u8 a = 0; a < interface->address_count; a++) {
				if (interface->address[a].subnet != subnet)
					continue;
				conf_address_print(&interface->address[a].address, text);
				json_object_set_new(set, text, json_true());
			}
		}
	}
	return set;
}

static json_t *subnets(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.subnet_count; i++) {
		const struct conf_subnet *subnet = &conf->cluster.subnet[i];
		bool heartbeat = subnet->path != CONF_NO_PATH;
		char text[CONF_ADDRESS_TEXT_MAX], name[CONF_ADDRESS_TEXT_MAX + 8];

		conf_address_print(&subnet->network, text);
		base_str_print(name, sizeof(name), "%s/%u", text, subnet->network.prefix_len);
		json_array_append_new(list, json_pack(
			"{s:s,s:b,s:o,s:b,s:o}", "name", name, "heartbeat", (int)heartbeat, "path",
			heartbeat ? json_integer(subnet->path) : json_null(), "ip_monitor",
			(int)subnet->ip_monitor, "addresses", addresses(conf, i)));
	}
	return list;
}

static json_t *status_of(const struct omd *omd, const struct conf *conf)
{
	return json_pack("{s:{s:s,s:s,s:I},s:s,s:o,s:o,s:[],s:o}", "cluster", "name",
			 conf->cluster.name, "status", "unknown", "generation",
			 (json_int_t)conf->cluster.generation, "self", omd->options.node, "nodes",
			 nodes(conf, omd->options.node), "packages", packages(conf), "holds",
			 "subnets", subnets(conf));
}

static void forget(void)
{
	if (cache.conf) {
		json_decref(former.status);
		free(former.conf);
		former = cache;
	}
	memset(&cache, 0, sizeof(cache));
}

static void take(const struct omd *omd, const char *path)
{
	const char *reason;

	if (installed_conf_load(path, &cache.conf, &reason))
		omd_log(BASE_LOG_WARNING, "%s: %s", path, reason);
	else
		cache.status = status_of(omd, cache.conf);
}

static void look(const struct omd *omd)
{
	char path[BASE_PATH_MAX];
	struct stat file;

	base_str_print(path, sizeof(path), "%s/cmclconfig", omd->options.etc);
	if (stat(path, &file)) {
		forget();
		return;
	}
	if (file.st_ino == cache.inode && file.st_mtim.tv_sec == cache.changed.tv_sec &&
	    file.st_mtim.tv_nsec == cache.changed.tv_nsec)
		return;
	forget();
	take(omd, path);
	cache.inode = file.st_ino;
	cache.changed = file.st_mtim;
}

const json_t *omd_conf_status(const struct omd *omd)
{
	look(omd);
	return cache.status;
}

const struct conf *omd_conf(const struct omd *omd)
{
	look(omd);
	return cache.conf;
}
