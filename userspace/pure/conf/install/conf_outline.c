// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes and reads the outline of a package. */
#include <bytes/bytes_sum.h>

#include <conf/base/conf_tag.h>
#include <conf/conf_address.h>
#include <conf/conf_out.h>
#include <conf/conf_outline.h>
#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>
#include <conf/conf_subnet.h>
#include <conf/keyword/conf_confine.h>

#define PART_HEAD	6

/* @room NULL: the parts only go into @digest. */
struct maker {
	const struct conf *conf;
	const struct conf_package *package;
	u8 *room;
	u32 size, digest;
};

static u32 digest_text(u32 digest, const char *text)
{
	return bytes_fnv32(digest, text, strlen(text) + 1);
}

/* Of what a start depends on, but has no part of its own. */
static u32 rest_digest(const struct conf *conf, const struct conf_package *p)
{
	const u64 timeouts[] = { p->run_script_timeout_ns, p->halt_script_timeout_ns };
	u32 digest = bytes_fnv32(BYTES_FNV32_BASIS, timeouts, sizeof(timeouts));
	const struct conf_item *item = NULL;
	char number[CONF_ITEM_NUMBER_MAX];

	digest = digest_text(digest, conf_text(conf, p->script_log_file));
	for (u8 i = 0; i < p->service_count; i++) {
		digest = digest_text(digest, conf_text(conf, p->service[i].cmd));
		digest = bytes_fnv32(digest, &p->service[i].halt_timeout_ns, sizeof(u64));
	}
	/* Release 0.6 has to get the same digest, and sees this as the first variable. */
	if (conf_item_next(conf, p, NULL, "unconfined"))
		digest = digest_text(digest_text(digest, CONF_CONFINE_PEV), CONF_CONFINE_VALUE);
	for (u8 i = 0; i < p->pev_count; i++) {
		digest = digest_text(digest, p->pev[i].name);
		digest = digest_text(digest, conf_text(conf, p->pev[i].value));
	}
	while ((item = conf_item_next(conf, p, item, NULL))) {
		if (conf_keyword_by_tag(item->tag)->flags & CONF_AT_ONCE ||
		    item->tag == CONF_TAG_UNCONFINED)
			continue;
		digest = bytes_fnv32(digest, &item->tag, sizeof(item->tag));
		digest = digest_text(digest, conf_item_text(conf, item, number));
	}
	return digest;
}

/* The order of the parameters means nothing to an agent. */
static u32 parameters_digest(const struct maker *m, u8 service)
{
	const struct conf_item *item = NULL;
	u32 sum = 0;

	while ((item = conf_item_next(m->conf, m->package, item, NULL)))
		if (item->service == service && item->tag == CONF_TAG_OCF_PARAM)
			sum += digest_text(BYTES_FNV32_BASIS, conf_text(m->conf, item->value));
	return sum;
}

static void put(struct maker *m, struct conf_part part)
{
	const char *more = part.more ? part.more : "";
	size_t text_size = strlen(part.text) + 1, more_size = strlen(more) + 1;
	u8 head[PART_HEAD] = { part.kind, part.flag }, *at;

	bytes_store(head + 2, part.number, 4, BYTES_LITTLE);
	if (!m->room) {
		m->digest = bytes_fnv32(m->digest, head, sizeof(head));
		m->digest = digest_text(digest_text(m->digest, part.text), more);
		return;
	}
	core_assert(m->size + PART_HEAD + text_size + more_size <= CONF_OUTLINE_MAX);
	at = m->room + m->size;
	memcpy(at, head, sizeof(head));
	memcpy(at + PART_HEAD, part.text, text_size);
	memcpy(at + PART_HEAD + text_size, more, more_size);
	m->size += (u32)(PART_HEAD + text_size + more_size);
}

static const char *network_text(const struct conf_address *network,
				char text[CONF_ADDRESS_TEXT_MAX + 4])
{
	struct conf_out out = conf_out_start(text, CONF_ADDRESS_TEXT_MAX + 4);
	char bare[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(network, bare);
	conf_out_text(&out, bare);
	conf_out_text(&out, "/");
	conf_out_u64(&out, network->prefix_len);
	return text;
}

static void networks_put(struct maker *m, const char *node)
{
	char address[CONF_ADDRESS_TEXT_MAX], subnet[CONF_ADDRESS_TEXT_MAX + 4];
	const struct conf_package *p = m->package;

	for (u8 i = 0; i < p->monitored_count; i++)
		put(m, (struct conf_part){ .kind = CONF_PART_MONITORED,
			.text = network_text(&p->monitored[i].subnet, subnet) });
	for (u8 i = 0; i < p->address_count; i++) {
		conf_address_print(&p->address[i].address, address);
		put(m, (struct conf_part){ .kind = CONF_PART_ADDRESS, .text = address,
			.flag = node &&
				conf_subnet_applies(m->conf, p, &p->address[i].subnet, node),
			.more = network_text(&p->address[i].subnet, subnet) });
	}
}

static void item_put(struct maker *m, const struct conf_item *item, u8 kind)
{
	struct conf_part part = { .kind = kind, .text = conf_text(m->conf, item->value) };
	const struct conf_tape *tape;

	if (kind == CONF_PART_AGENT)
		part.number = parameters_digest(m, item->service);
	if (conf_storage_of(item, CONF_STORAGE_TAPE)) {
		tape = conf_tape_find(m->conf, part.text);
		part.more = part.text;
		part.text = tape ? tape->serial : part.text;
	}
	put(m, part);
}

static void items_put(struct maker *m)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(m->conf, m->package, item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_ANY);

		if (kind)
			item_put(m, item, kind->part);
		else if (item->tag == CONF_TAG_FS_DIRECTORY)
			item_put(m, item, CONF_PART_DIRECTORY);
		else if (item->tag == CONF_TAG_SERVICE_UNIT)
			item_put(m, item, CONF_PART_UNIT);
		else if (item->tag == CONF_TAG_OCF_AGENT)
			item_put(m, item, CONF_PART_AGENT);
	}
}

static void package_put(struct maker *m, const char *node)
{
	const struct conf_package *p = m->package;
	const struct conf *conf = m->conf;
	struct conf_resource each = { 0 };

	put(m, (struct conf_part){ .kind = CONF_PART_PACKAGE, .text = p->name,
		.flag = p->node_fail_fast, .number = rest_digest(conf, p) });
	for (u8 i = 0; i < p->service_count; i++)
		put(m, (struct conf_part){ .kind = CONF_PART_SERVICE, .text = p->service[i].name,
			.flag = p->service[i].fail_fast || p->type == CONF_SYSTEM_MULTI_NODE,
			.number = p->service[i].restart });
	put(m, (struct conf_part){ .kind = CONF_PART_SCRIPTS,
		.text = conf_text(conf, p->run_script), .more = conf_text(conf, p->halt_script) });
	while (conf_resource_next(conf, p, &each))
		put(m, (struct conf_part){ .kind = CONF_PART_RESOURCE, .text = each.name,
			.more = each.criteria, .flag = each.before });
	networks_put(m, node);
	items_put(m);
}

struct conf_outline conf_outline_make(const struct conf *conf, const struct conf_package *p,
				      const char *node, u8 room[CONF_OUTLINE_MAX])
{
	struct maker m = { .conf = conf, .package = p, .room = room };

	if (!p)
		return (struct conf_outline){ 0 };
	package_put(&m, node);
	return (struct conf_outline){ room, m.size };
}

u32 conf_outline_definition(const struct conf *conf, const struct conf_package *p)
{
	struct maker m = { .conf = conf, .package = p, .digest = BYTES_FNV32_BASIS };

	package_put(&m, NULL);
	return m.digest ?: 1;
}

bool conf_outline_same(struct conf_outline a, struct conf_outline b)
{
	return a.size == b.size && (!a.size || !memcmp(a.byte, b.byte, a.size));
}

u32 conf_outline_digest(struct conf_outline outline)
{
	return bytes_fnv32(BYTES_FNV32_BASIS, outline.byte, outline.size) ?: 1;
}

/* ---- read ---- */

static bool text_take(struct conf_outline outline, u32 *at, const char **text)
{
	*text = (const char *)outline.byte + *at;
	while (*at < outline.size)
		if (!outline.byte[(*at)++])
			return true;
	return false;
}

bool conf_outline_next(struct conf_outline outline, u32 *at, struct conf_part *part)
{
	const u8 *head;

	if (outline.size - *at < PART_HEAD)
		return false;
	head = outline.byte + *at;
	*at += PART_HEAD;
	part->kind = head[0];
	part->flag = head[1];
	part->number = (u32)bytes_load(head + 2, 4, BYTES_LITTLE);
	return text_take(outline, at, &part->text) && text_take(outline, at, &part->more);
}

const char *conf_part_name(const struct conf_part *part)
{
	return part->kind == conf_storage_first(CONF_STORAGE_TAPE)->part ? part->more : part->text;
}

const char *conf_outline_name(struct conf_outline outline)
{
	struct conf_part part;
	u32 at = 0;

	if (!conf_outline_next(outline, &at, &part) || part.kind != CONF_PART_PACKAGE)
		return "";
	return part.text;
}

static void name_copy(char name[CONF_NAME_MAX + 1], const char *text)
{
	size_t length = strlen(text);

	memcpy(name, text, length < CONF_NAME_MAX ? length : CONF_NAME_MAX);
}

static bool address_read(const char *text, struct conf_address *address)
{
	return !conf_address_parse(text, strlen(text), address);
}

static void part_unpack(const struct conf_part *part, struct conf_package *p)
{
	if (part->kind == CONF_PART_PACKAGE) {
		name_copy(p->name, part->text);
		p->node_fail_fast = part->flag;
	} else if (part->kind == CONF_PART_SERVICE && p->service_count < CONF_SERVICES_MAX) {
		struct conf_service *service = &p->service[p->service_count++];

		name_copy(service->name, part->text);
		service->fail_fast = part->flag;
		service->restart = part->number;
	} else if (part->kind == CONF_PART_MONITORED && p->monitored_count < CONF_PKG_SUBNETS_MAX) {
		if (address_read(part->text, &p->monitored[p->monitored_count].subnet))
			p->monitored_count++;
	} else if (part->kind == CONF_PART_ADDRESS && p->address_count < CONF_PKG_ADDRESSES_MAX) {
		struct conf_package_address *address = &p->address[p->address_count];

		if (part->flag && address_read(part->text, &address->address) &&
		    address_read(part->more, &address->subnet))
			p->address_count++;
	}
}

const struct conf_package *conf_outline_unpack(struct conf_outline outline,
					       struct conf_unpacked *room)
{
	struct conf_package *package = &room->package;
	struct conf_part part;

	memset(room, 0, sizeof(*room));
	package->service = room->service;
	package->address = room->address;
	package->monitored = room->monitored;
	for (u32 at = 0; conf_outline_next(outline, &at, &part); )
		part_unpack(&part, package);
	return package;
}

u32 conf_outline_monitored(struct conf_outline outline, const struct conf *conf)
{
	struct conf_address network;
	struct conf_part part;
	u32 mask = 0;

	for (u32 at = 0; conf_outline_next(outline, &at, &part); ) {
		if (part.kind != CONF_PART_MONITORED || !address_read(part.text, &network))
			continue;
		for (u16 i = 0; i < conf->cluster.subnet_count; i++)
			if (conf_address_same(&conf->cluster.subnet[i].network, &network))
				mask |= 1U << i;
	}
	return mask;
}

bool conf_outline_resource(struct conf_outline outline, u32 *at, struct conf_resource *resource)
{
	struct conf_part part;

	while (conf_outline_next(outline, at, &part)) {
		if (part.kind != CONF_PART_RESOURCE)
			continue;
		*resource = (struct conf_resource){
			.name = part.text, .criteria = *part.more ? part.more : NULL,
			.before = part.flag };
		return true;
	}
	return false;
}
