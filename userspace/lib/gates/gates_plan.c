// SPDX-License-Identifier: GPL-2.0-or-later
#include "gates_private.h"

#include <arpa/inet.h>

#include <conf/conf_storage_kind.h>
#include <net/net.h>

bool gates_address_add(struct core_gate_rules *rules, const struct conf_address *address)
{
	struct core_gate_address entry = { .size = address->family == 6 ? 16 : 4 };

	memcpy(entry.bytes, address->byte, entry.size);
	for (u16 i = 0; i < rules->address_count; i++)
		if (!memcmp(&rules->address[i], &entry, sizeof(entry)))
			return true;
	if (rules->address_count == CORE_GATE_ADDRESSES_MAX)
		return false;
	rules->address[rules->address_count++] = entry;
	return true;
}

static void interfaces_take(struct gates_plan *plan, const struct conf_node *self)
{
	for (u8 i = 0; i < self->interface_count; i++) {
		const struct conf_interface *interface = &self->interface[i];

		for (u8 k = 0; k < interface->address_count; k++) {
			if (!gates_address_add(&plan->rules, &interface->address[k].address))
				gates_object(plan, "it has too many stationary addresses");
			if (interface->address[k].heartbeat)
				memcpy(plan->heartbeat[i], interface->name,
				       sizeof(interface->name));
		}
	}
}

static void paths_take(struct gates_plan *plan, const struct conf *conf,
		       const struct conf_node *self)
{
	plan->heartbeat_port = conf->cluster.heartbeat_port ?: CORE_PORT_DEFAULT;
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		for (u8 k = 0; k < conf_path_count(conf); k++) {
			const struct conf_address *address = conf_node_path_address(conf, node, k);

			if (address)
				*(node == self ? &plan->own[k] : &plan->peer[k][i]) = *address;
		}
	}
}

static struct conf_address server_of(const char *name, struct conf_address found)
{
	struct conf_address given = { .family = strchr(name, ':') ? 6 : 4 };

	return inet_pton(given.family == 6 ? AF_INET6 : AF_INET, name, given.byte) == 1 ? given :
											  found;
}

/* Return: the new length of plan->shared. */
static size_t item_take(struct gates_plan *plan, size_t used, const struct conf *conf,
			const struct conf_item *item)
{
	const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_DATA);
	const char *keyword = conf_item_keyword(item);
	char number[CONF_ITEM_NUMBER_MAX];
	const char *value = conf_item_text(conf, item, number);
	bool group = kind && kind->flags & CONF_STORAGE_GROUP;

	if (!strcmp(keyword, "fs_type") && (!strcmp(value, "virtiofs") || !strcmp(value, "9p")))
		gates_object(plan, "a package mounts %s, which has no gate; use a disk or NFS",
			     value);
	if (!group && ((!kind && !conf_storage_above(item)) || strncmp(value, "/dev/", 5)))
		return used;
	if (used + strlen(value) + sizeof("/dev//*") >= sizeof(plan->shared)) {
		gates_object(plan, "the packages have too many devices to be checked");
		return used;
	}
	base_str_print(plan->shared + used, sizeof(plan->shared) - used, "%s%s%s",
		       *value == '/' ? "" : "/dev/", value, group ? "/*" : "");
	return used + strlen(plan->shared + used) + 1;
}

static bool is_listed(const struct conf_package *package, const struct conf_node *self)
{
	for (u16 i = 0; i < package->node_count; i++)
		if (package->node[i].id == self->id)
			return true;
	return false;
}

void gates_plan_fill(struct gates_plan *plan, const struct conf *conf, const struct conf_node *self)
{
	const struct conf_qs *qs = &conf->cluster.qs;
	struct core_gate_rules *rules = &plan->rules;
	size_t used = 0;

	memset(plan, 0, sizeof(*plan));
	interfaces_take(plan, self);
	paths_take(plan, conf, self);
	rules->port[rules->port_count++] = NET_PORT_SESSION;
	rules->port[rules->port_count++] = NET_PORT_CONFIGURATION;
	if (qs->host) {
		rules->server_port = qs->port ?: NET_PORT_QS;
		plan->server[0] = server_of(conf_text(conf, qs->host), qs->host_address);
		plan->server[1] = server_of(conf_text(conf, qs->addr), qs->addr_address);
	}
	base_str_copy(plan->lock_lun, sizeof(plan->lock_lun), conf_text(conf, self->lock_lun));
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		if (!is_listed(&conf->package[i], self))
			continue;
		while ((item = conf_item_next(conf, &conf->package[i], item, NULL)))
			used = item_take(plan, used, conf, item);
	}
}
