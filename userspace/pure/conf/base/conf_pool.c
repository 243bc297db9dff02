// SPDX-License-Identifier: GPL-2.0-or-later
/* An empty configuration, its texts, and finding things in it. */
#include "conf_pool.h"

#include <bytes/bytes_sum.h>

void conf_cluster_init(struct conf_cluster *cluster)
{
	memset(cluster, 0, sizeof(*cluster));
	cluster->interval_ns = CORE_INTERVAL_NS_DEFAULT;
	cluster->member_timeout_ns = CORE_MEMBER_TIMEOUT_NS_DEFAULT;
	cluster->safety_timeout_ns = CORE_SAFETY_TIMEOUT_NS_DEFAULT;
	cluster->toc_margin_ns = CORE_TOC_MARGIN_NS_DEFAULT;
	cluster->auto_start_timeout_ns = 600 * CORE_NS_PER_S;
	cluster->network_polling_interval_ns = 2 * CORE_NS_PER_S;
	cluster->network_auto_failback = true;
	cluster->heartbeat_port = CORE_PORT_DEFAULT;
	cluster->max_packages = CONF_PACKAGES_USUAL;
	cluster->fencing.power_on = true;
	cluster->fencing.timeout_ns = CONF_FENCE_TIMEOUT_NS;
	cluster->qs.port = CONF_QS_PORT_DEFAULT;
	cluster->qs.polling_interval_ns = 300 * CORE_NS_PER_S;
}

/* Offset 0 is the empty text: "not given". */
void conf_init(struct conf *conf)
{
	conf_cluster_init(&conf->cluster);
	conf->package_count = 0;
	memset(conf->by_name, 0, sizeof(conf->by_name));
	conf->tape_count = 0;
	conf->pool[0] = '\0';
	conf->pool_used = 1;
	conf->saved_earlier = false;
	conf->pool_full = false;
	conf->item_used = 0;
	conf->item_full = false;
	conf->lists_used = (typeof(conf->lists_used)){ .node = CONF_NODES_MAX };
}

static void range_copy(struct conf *to, const struct conf *from, const void *start, const void *end)
{
	memcpy((char *)to + ((const char *)start - (const char *)from), start,
	       (size_t)((const char *)end - (const char *)start));
}

void conf_sums_forget(struct conf *conf)
{
	for (u16 i = 0; i < conf->package_count; i++)
		conf->package[i].stored_sum = 0;
}

void conf_copy(struct conf *to, const struct conf *from)
{
	range_copy(to, from, from, from->package + from->package_count);
	range_copy(to, from, from->package + CONF_PACKAGES_MAX + 1, from->item + from->item_used);
	range_copy(to, from, from->pool, from->pool + from->pool_used);
#define LIST_COPY(name, most) \
	range_copy(to, from, from->lists.name, from->lists.name + from->lists_used.name); \
	for (u16 i = 0; i < from->package_count; i++) \
		to->package[i].name = to->lists.name + (from->package[i].name - from->lists.name);
	CONF_LISTS_EACH(LIST_COPY)
	conf_sums_forget(to);
}

/* Return: where a list of up to @most entries begins. Without room it overlaps earlier ones. */
static u32 list_begin(struct conf *conf, u32 *used, u32 most)
{
	if (*used > (CONF_LISTS_PACKAGES - 1) * most) {
		conf->item_full = true;
		*used = (CONF_LISTS_PACKAGES - 1) * most;
	}
	return *used;
}

void conf_package_init(struct conf *conf, struct conf_package *package)
{
	memset(package, 0, sizeof(*package));
#define LIST_BEGIN(name, most) \
	package->name = conf->lists.name + list_begin(conf, &conf->lists_used.name, most);
	CONF_LISTS_EACH(LIST_BEGIN)
	/* The check adds the dependency of primary_of, when later packages have their lists. */
	conf->lists_used.placement.dependency++;
	package->item_first = (u16)conf->item_used;
	package->auto_run = true;
	package->recovery_policy = CONF_RECOVERY_ABSENT;
	package->fail_fast_limit = CONF_FAIL_FAST_LIMIT;
	package->fail_fast_period_ns = CONF_FAIL_FAST_PERIOD_NS;
}

const char *conf_text(const struct conf *conf, conf_text_t text)
{
	core_assert(!text || text < conf->pool_used);
	return conf->pool + text;
}

conf_text_t conf_pool_add(struct conf *conf, const char *text, size_t length)
{
	conf_text_t at = conf->pool_used;

	core_assert(at > 0 && at <= CONF_POOL_SIZE);
	if (length >= CONF_POOL_SIZE - at) {
		conf->pool_full = true;
		return 1;
	}
	if (length)
		memcpy(conf->pool + at, text, length);
	conf->pool[at + length] = '\0';
	conf->pool_used = (u32)(at + length + 1);
	return at;
}

const struct conf_node *conf_node_by_id(const struct conf *conf, u16 id)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (conf->cluster.node[i].id == id)
			return &conf->cluster.node[i];
	return NULL;
}

const struct conf_node *conf_node_by_name(const struct conf *conf, const char *name)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (!strcmp(conf->cluster.node[i].name, name))
			return &conf->cluster.node[i];
	return NULL;
}

/* Return: the slot of by_name that has the package @name, or else a free one. */
static u32 name_slot(const struct conf *conf, const char *name)
{
	u32 slot = bytes_fnv32(BYTES_FNV32_BASIS, name, strlen(name)) % CONF_NAME_SLOTS;

	for (u16 at; (at = conf->by_name[slot]); slot = (slot + 1) % CONF_NAME_SLOTS)
		if (at <= conf->package_count && !strcmp(conf->package[at - 1].name, name))
			break;
	return slot;
}

void conf_names_index(struct conf *conf)
{
	memset(conf->by_name, 0, sizeof(conf->by_name));
	for (u16 i = 0; i < conf->package_count; i++) {
		u16 *at = &conf->by_name[name_slot(conf, conf->package[i].name)];

		*at = *at ?: i + 1;
	}
}

/* The index lacks what has changed since conf_check(), so it cannot say that a name is missing. */
const struct conf_package *conf_package_by_name(const struct conf *conf, const char *name)
{
	u16 at = conf->by_name[name_slot(conf, name)];

	if (at)
		return &conf->package[at - 1];
	for (u16 i = 0; i < conf->package_count; i++)
		if (!strcmp(conf->package[i].name, name))
			return &conf->package[i];
	return NULL;
}

const struct conf_address *conf_node_path_address(const struct conf *conf,
						  const struct conf_node *node, u8 path)
{
	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *interface = &node->interface[i];

		for (u8 j = 0; j < interface->address_count; j++) {
			const struct conf_interface_address *address = &interface->address[j];

			if (address->heartbeat && address->subnet < conf->cluster.subnet_count &&
			    conf->cluster.subnet[address->subnet].path == path)
				return &address->address;
		}
	}
	return NULL;
}

u8 conf_path_count(const struct conf *conf)
{
	u8 count = 0;

	for (u16 i = 0; i < conf->cluster.subnet_count; i++)
		if (conf->cluster.subnet[i].path != CONF_NO_PATH &&
		    conf->cluster.subnet[i].path >= count)
			count = conf->cluster.subnet[i].path + 1;
	return count;
}

static bool id_used(const struct conf *conf, u16 count, u16 id)
{
	for (u16 i = 0; i < count; i++)
		if (conf->cluster.node[i].id == id)
			return true;
	return false;
}

void conf_ids_keep(struct conf *conf, const struct conf *old)
{
	struct conf_cluster *cluster = &conf->cluster;

	cluster->id = old->cluster.id;
	cluster->generation = old->cluster.generation;
	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct conf_node *known = conf_node_by_name(old, cluster->node[i].name);

		cluster->node[i].id = known ? known->id : 0;
	}
	for (u16 i = 0; i < cluster->node_count; i++) {
		u16 id = 1;

		if (cluster->node[i].id)
			continue;
		while (id_used(conf, cluster->node_count, id) ||
		       id_used(old, old->cluster.node_count, id))
			id++;
		cluster->node[i].id = id;
	}
}
