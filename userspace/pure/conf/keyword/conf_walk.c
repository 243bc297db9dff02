// SPDX-License-Identifier: GPL-2.0-or-later
/* The data model in the order of a file: what printer and encoder go by. */
#include "conf_default.h"
#include <conf/conf_service.h>

/*
 * @as_text: what the parser would read differently if it were left out is visited, too
 * @has_item: by tag; a package has only a few of the many keywords for items
 */
struct walk {
	const struct conf *conf;
	conf_visit_t visit;
	void *arg;
	const struct conf_package *package;
	bool as_text;
	bool has_item[CONF_TAGS];
};

static int emit(struct walk *walk, u16 tag, const struct conf_value *value)
{
	return walk->visit(walk->arg, conf_keyword_by_tag(tag), value);
}

static int emit_text(struct walk *walk, u16 tag, const char *text)
{
	struct conf_value value = { .text = text, .length = strlen(text) };

	return emit(walk, tag, &value);
}

static int emit_address(struct walk *walk, u16 tag, const struct conf_address *address)
{
	struct conf_value value = { .address = *address };

	return emit(walk, tag, &value);
}

static int emit_item(struct walk *walk, const struct conf_item *item)
{
	struct conf_value value = conf_item_value(walk->conf, item);

	return emit(walk, item->tag, &value);
}

static u64 get_number(const void *field, u16 size)
{
	switch (size) {
	case 1:
		return *(const u8 *)field;
	case 2:
		return *(const u16 *)field;
	case 4:
		return *(const u32 *)field;
	default:
		core_assert(size == 8);
		return *(const u64 *)field;
	}
}

bool conf_walk_scalar(const struct conf *conf, const struct conf_keyword *keyword,
		      const void *base, struct conf_value *value)
{
	const void *field = (const char *)base + keyword->offset;
	conf_text_t text;

	memset(value, 0, sizeof(*value));
	switch (keyword->kind) {
	case CONF_KIND_ADDRESS:
	case CONF_KIND_NETWORK:
		memcpy(&value->address, field, sizeof(value->address));
		return value->address.family != 0;
	case CONF_KIND_CLUSTER_NAME:
	case CONF_KIND_NAME:
	case CONF_KIND_SERIAL:
		value->text = field;
		value->length = strlen(value->text);
		return value->length != 0;
	case CONF_KIND_HOST:
	case CONF_KIND_TEXT:
	case CONF_KIND_PATH:
	case CONF_KIND_COMMAND:
		memcpy(&text, field, sizeof(text));
		value->text = conf_text(conf, text);
		value->length = strlen(value->text);
		return text != 0;
	default:
		value->number = get_number(field, keyword->size);
		return !(keyword->flags & CONF_SPARSE) || value->number != keyword->usual;
	}
}

static int walk_items(struct walk *walk, const struct conf_keyword *keyword,
		      const struct conf_package *package);
static int walk_list(struct walk *walk, const struct conf_keyword *keyword, const void *base);

static int walk_service_items(struct walk *walk, const struct conf_keyword *keyword,
			      const struct conf_service *service)
{
	u8 index = (u8)(service - walk->package->service);
	const struct conf_item *item = NULL;
	int err = 0;

	while (!err && (item = conf_service_next(walk->conf, walk->package, index, item, NULL)))
		if (item->tag == keyword->tag)
			err = emit_item(walk, item);
	return err;
}

static int walk_keyword(struct walk *walk, const struct conf_keyword *keyword, const void *base)
{
	struct conf_subject subject = { walk->conf, walk->package, 0 };
	bool is_item = keyword->flags & CONF_ITEM;
	struct conf_value value = { 0 };

	if (keyword->scope == CONF_SCOPE_SERVICE)
		subject.service = (u8)((const struct conf_service *)base - walk->package->service);
	if (is_item && (!walk->as_text || conf_subject_item(&subject, keyword)))
		return keyword->scope == CONF_SCOPE_SERVICE ?
		       walk_service_items(walk, keyword, base) : walk_items(walk, keyword, base);
	if (!is_item && keyword->flags & CONF_LIST)
		return walk_list(walk, keyword, base);
	if (!is_item && conf_walk_scalar(walk->conf, keyword, base, &value))
		value.derived = walk->as_text &&
				conf_default_is_derived(&subject, keyword, value.number);
	else if (!walk->as_text || !conf_default_unrecorded(&subject, keyword, &value.number))
		return 0;
	return walk->visit(walk->arg, keyword, &value);
}

/* Every keyword of one scope, in the table's order; lists where they stand. */
static int walk_scope(struct walk *walk, enum conf_file_type type, enum conf_scope scope,
		      const void *base)
{
	size_t count;
	const struct conf_keyword *table = conf_keywords(type, &count);
	int err = 0;

	for (size_t i = 0; i < count && !err; i++)
		if (table[i].scope == scope && (walk->as_text || !(table[i].flags & CONF_ITEM) ||
						walk->has_item[table[i].tag]))
			err = walk_keyword(walk, &table[i], base);
	return err;
}

static int walk_nodes(struct walk *walk, const struct conf_cluster *cluster)
{
	int err = 0;

	for (u16 i = 0; i < cluster->node_count && !err; i++) {
		err = emit_text(walk, CONF_TAG_NODE, cluster->node[i].name);
		if (!err)
			err = walk_scope(walk, CONF_FILE_CLUSTER, CONF_SCOPE_NODE,
					 &cluster->node[i]);
	}
	return err;
}

static int walk_interfaces(struct walk *walk, const struct conf_node *node)
{
	int err = 0;

	for (u8 i = 0; i < node->interface_count && !err; i++) {
		const struct conf_interface *interface = &node->interface[i];

		err = emit_text(walk, CONF_TAG_INTERFACE, interface->name);
		for (u8 j = 0; j < interface->address_count && !err; j++)
			err = emit_address(walk, interface->address[j].heartbeat ?
					   CONF_TAG_HEARTBEAT_IP : CONF_TAG_STATIONARY_IP,
					   &interface->address[j].address);
	}
	return err;
}

static int walk_fence_devices(struct walk *walk, const struct conf_node *node)
{
	int err = 0;

	for (u8 i = 0; i < node->fence_count && !err; i++) {
		const struct conf_fence_device *device = &node->fence[i];

		err = emit_text(walk, CONF_TAG_FENCE_AGENT, conf_text(walk->conf, device->agent));
		for (u8 j = 0; j < device->param_count && !err; j++)
			err = emit_text(walk, CONF_TAG_FENCE_PARAM,
					conf_text(walk->conf, device->param[j]));
	}
	return err;
}

static int walk_subnets(struct walk *walk, const struct conf_cluster *cluster)
{
	int err = 0;

	for (u16 i = 0; i < cluster->subnet_count && !err; i++) {
		const struct conf_subnet *subnet = &cluster->subnet[i];

		err = emit_address(walk, CONF_TAG_SUBNET, &subnet->network);
		if (!err)
			err = walk_scope(walk, CONF_FILE_CLUSTER, CONF_SCOPE_SUBNET, subnet);
		for (u8 j = 0; j < subnet->target_count && !err; j++)
			err = emit_address(walk, CONF_TAG_TARGET, &subnet->target[j]);
	}
	return err;
}

static int walk_package_nodes(struct walk *walk, const struct conf_package *package)
{
	int err = 0;

	if (package->all_nodes)
		return emit_text(walk, CONF_TAG_PKG_NODE, "*");
	for (u16 i = 0; i < package->node_count && !err; i++)
		err = emit_text(walk, CONF_TAG_PKG_NODE, package->node[i].name);
	return err;
}

static int walk_services(struct walk *walk, const struct conf_package *package)
{
	int err = 0;

	for (u8 i = 0; i < package->service_count && !err; i++) {
		err = emit_text(walk, CONF_TAG_SERVICE, package->service[i].name);
		if (!err)
			err = walk_scope(walk, CONF_FILE_PACKAGE, CONF_SCOPE_SERVICE,
					 &package->service[i]);
	}
	return err;
}

static bool same_network(const struct conf_address *a, const struct conf_address *b)
{
	return a->family == b->family && a->prefix_len == b->prefix_len &&
	       !memcmp(a->byte, b->byte, sizeof(a->byte));
}

/* Its nodes stand below the first ip_subnet line of a subnet. */
static int walk_ip_subnet(struct walk *walk, const struct conf_package *package, u8 index)
{
	const struct conf_address *subnet = &package->address[index].subnet;
	int err = emit_address(walk, CONF_TAG_IP_SUBNET, subnet);
	const struct conf_item *item = NULL;
	const char *node;

	for (u8 i = 0; i < index; i++)
		if (same_network(&package->address[i].subnet, subnet))
			return err;
	while (!err && (node = conf_subnet_node_next(walk->conf, package, subnet, &item)))
		err = emit_text(walk, CONF_TAG_IP_SUBNET_NODE, node);
	return err;
}

/* ip_subnet once for each run of addresses in it. */
static int walk_addresses(struct walk *walk, const struct conf_package *package)
{
	int err = 0;

	for (u8 i = 0; i < package->address_count && !err; i++) {
		const struct conf_package_address *address = &package->address[i];

		if (!i || !same_network(&address->subnet, &package->address[i - 1].subnet))
			err = walk_ip_subnet(walk, package, i);
		if (!err)
			err = emit_address(walk, CONF_TAG_IP_ADDRESS, &address->address);
	}
	return err;
}

static int walk_monitored(struct walk *walk, const struct conf_package *package)
{
	int err = 0;

	if (walk->as_text && package->address_count && !package->monitored_count)
		return emit_address(walk, CONF_TAG_MONITORED, &(struct conf_address){ 0 });
	for (u8 i = 0; i < package->monitored_count && !err; i++) {
		const struct conf_value access = { .number = package->monitored[i].partial };

		err = emit_address(walk, CONF_TAG_MONITORED, &package->monitored[i].subnet);
		if (!err && access.number)
			err = emit(walk, CONF_TAG_MONITORED_ACCESS, &access);
	}
	return err;
}

/* The items of a keyword, each with those that belong to it. */
static int walk_items(struct walk *walk, const struct conf_keyword *keyword,
		      const struct conf_package *package)
{
	enum conf_scope inner = conf_store_opens(keyword);
	const struct conf_item *item = NULL;
	bool inside = false;
	int err = 0;

	while (!err && (item = conf_item_next(walk->conf, package, item, NULL))) {
		if (item->tag == keyword->tag)
			inside = inner != CONF_SCOPES;
		if (item->tag == keyword->tag ||
		    (inside && conf_keyword_by_tag(item->tag)->scope == inner))
			err = emit_item(walk, item);
	}
	return err;
}

static int walk_pevs(struct walk *walk, const struct conf_package *package)
{
	int err = 0;

	for (u8 i = 0; i < package->pev_count && !err; i++) {
		const char *text = conf_text(walk->conf, package->pev[i].value);
		struct conf_value value = {
			.text = text,
			.length = strlen(text),
			.name = package->pev[i].name,
			.name_length = strlen(package->pev[i].name),
		};

		err = emit(walk, CONF_TAG_PEV, &value);
	}
	return err;
}

/* Drives and libraries as they stand in the file. */
static int walk_tapes(struct walk *walk)
{
	const struct conf *conf = walk->conf;
	int err = 0;

	for (u16 i = 0; i < conf->tape_count && !err; i++) {
		err = emit_text(walk, conf->tape[i].library ? CONF_TAG_TAPE_LIBRARY :
				CONF_TAG_TAPE_DRIVE, conf->tape[i].name);
		if (!err)
			err = walk_scope(walk, CONF_FILE_TAPES, CONF_SCOPE_TAPE, &conf->tape[i]);
	}
	return err;
}

static int walk_policies(struct walk *walk, enum conf_file_type type,
			 const struct conf_policy *policy, u16 count)
{
	u16 tag = type == CONF_FILE_CLUSTER ? CONF_TAG_USER_NAME : CONF_TAG_PKG_USER_NAME;
	int err = 0;

	for (u16 i = 0; i < count && !err; i++) {
		err = emit_text(walk, tag, conf_text(walk->conf, policy[i].users));
		if (!err)
			err = walk_scope(walk, type, CONF_SCOPE_POLICY, &policy[i]);
	}
	return err;
}

static int walk_monitors(struct walk *walk, const struct conf_monitors *list)
{
	int err = 0;

	for (u16 i = 0; i < list->count && !err; i++) {
		err = emit_text(walk, CONF_TAG_MONITOR, list->entry[i].name);
		if (!err)
			err = walk_scope(walk, CONF_FILE_CLUSTER, CONF_SCOPE_MONITOR,
					 &list->entry[i]);
	}
	return err;
}

static int walk_sites(struct walk *walk, const struct conf_cluster_placement *own)
{
	int err = 0;

	for (u8 i = 0; i < own->site_count && !err; i++)
		err = emit_text(walk, CONF_TAG_SITE_NAME, own->site[i]);
	return err;
}

static int walk_amounts(struct walk *walk, enum conf_file_type type,
			const struct conf_keyword *keyword, const struct conf_amounts *list)
{
	int err = 0;

	for (u8 i = 0; i < list->count && !err; i++) {
		err = emit_text(walk, keyword->tag, list->entry[i].name);
		if (!err)
			err = walk_scope(walk, type, conf_store_opens(keyword), &list->entry[i]);
	}
	return err;
}

static int walk_dependencies(struct walk *walk, const struct conf_package_placement *own)
{
	int err = 0;

	for (u8 i = 0; i < own->dependency_count && !err; i++) {
		err = emit_text(walk, CONF_TAG_DEPENDENCY, own->dependency[i].name);
		if (!err)
			err = walk_scope(walk, CONF_FILE_PACKAGE, CONF_SCOPE_DEPENDENCY,
					 &own->dependency[i]);
	}
	return err;
}

static int walk_after(struct walk *walk, const struct conf_package_placement *own)
{
	int err = 0;

	for (u8 i = 0; i < own->after_count && !err; i++)
		err = emit_text(walk, CONF_TAG_START_AFTER, own->after[i].name);
	return err;
}

static int walk_preferences(struct walk *walk, u16 tag, const struct conf_package_placement *own)
{
	int err = 0;

	for (u8 i = 0; i < own->preference_count && !err; i++)
		if (own->preference[i].away == (tag == CONF_TAG_PREFER_AWAY))
			err = emit_text(walk, tag, own->preference[i].name);
	return err;
}

static int walk_list(struct walk *walk, const struct conf_keyword *keyword, const void *base)
{
	const struct conf_cluster *cluster = base;
	const struct conf_package *package = base;

	switch (keyword->tag) {
	case CONF_TAG_NODE:
		return walk_nodes(walk, base);
	case CONF_TAG_INTERFACE:
		return walk_interfaces(walk, base);
	case CONF_TAG_FENCE_AGENT:
		return walk_fence_devices(walk, base);
	case CONF_TAG_SUBNET:
		return walk_subnets(walk, base);
	case CONF_TAG_MONITOR:
		return walk_monitors(walk, &cluster->monitors);
	case CONF_TAG_SITE_NAME:
		return walk_sites(walk, &cluster->placement);
	case CONF_TAG_CAPACITY:
		return walk_amounts(walk, CONF_FILE_CLUSTER, keyword,
				    &((const struct conf_node *)base)->placement.capacities);
	case CONF_TAG_DEFAULT_WEIGHT:
		return walk_amounts(walk, CONF_FILE_CLUSTER, keyword, &cluster->placement.defaults);
	case CONF_TAG_WEIGHT:
		return walk_amounts(walk, CONF_FILE_PACKAGE, keyword, &package->placement.weights);
	case CONF_TAG_DEPENDENCY:
		return walk_dependencies(walk, &package->placement);
	case CONF_TAG_START_AFTER:
		return walk_after(walk, &package->placement);
	case CONF_TAG_PREFER_WITH:
	case CONF_TAG_PREFER_AWAY:
		return walk_preferences(walk, keyword->tag, &package->placement);
	case CONF_TAG_PKG_NODE:
		return walk_package_nodes(walk, package);
	case CONF_TAG_SERVICE:
		return walk_services(walk, package);
	case CONF_TAG_IP_SUBNET:
		return walk_addresses(walk, package);
	case CONF_TAG_MONITORED:
		return walk_monitored(walk, package);
	case CONF_TAG_PEV:
		return walk_pevs(walk, package);
	case CONF_TAG_USER_NAME:
		return walk_policies(walk, CONF_FILE_CLUSTER, cluster->policy,
				     cluster->policy_count);
	case CONF_TAG_PKG_USER_NAME:
		return walk_policies(walk, CONF_FILE_PACKAGE, package->policy,
				     package->policy_count);
	default:
		return 0;	/* written by the list that it is part of */
	}
}

int conf_walk_cluster(const struct conf *conf, conf_visit_t visit, void *arg)
{
	struct walk walk = { .conf = conf, .visit = visit, .arg = arg };

	return walk_scope(&walk, CONF_FILE_CLUSTER, CONF_SCOPE_CLUSTER, &conf->cluster);
}

int conf_walk_package(const struct conf *conf, const struct conf_package *package,
		      conf_visit_t visit, void *arg)
{
	struct walk walk = { .conf = conf, .visit = visit, .arg = arg, .package = package };
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		walk.has_item[item->tag] = true;
	return walk_scope(&walk, CONF_FILE_PACKAGE, CONF_SCOPE_PACKAGE, package);
}

int conf_walk_text(const struct conf *conf, const struct conf_package *package,
		   conf_visit_t visit, void *arg)
{
	struct walk walk = {
		.conf = conf, .visit = visit, .arg = arg, .package = package, .as_text = true,
	};

	return package ? walk_scope(&walk, CONF_FILE_PACKAGE, CONF_SCOPE_PACKAGE, package) :
			 walk_scope(&walk, CONF_FILE_CLUSTER, CONF_SCOPE_CLUSTER, &conf->cluster);
}

int conf_walk_tapes(const struct conf *conf, conf_visit_t visit, void *arg)
{
	struct walk walk = { .conf = conf, .visit = visit, .arg = arg };

	return walk_tapes(&walk);
}
