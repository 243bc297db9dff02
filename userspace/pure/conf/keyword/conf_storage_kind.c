// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_keyword.h"
#include <conf/conf_agent.h>
#include <conf/conf_drbd.h>
#include <conf/conf_storage_kind.h>

/* In the order of a start. .part, .step and .checked are stored or sent: never change them. */
const struct conf_storage_kind conf_storage_kinds[] = {
	{ "drbd_resource", "drbd", "DRBD", "DRBD resource", "demoted",
	  .tag = CONF_TAG_DRBD_RESOURCE, .flags = CONF_STORAGE_LAYER | CONF_STORAGE_LOCAL,
	  .part = 15, .step = 11,
	  .devices = "/dev/drbd", .prefix = CONF_DRBD_SCOPE, .list = { "drbdadm", "sh-dev" } },
	{ "raid_device", "raid", "RAID", "array", "stopped", CONF_NOUN_ARRAY,
	  .tag = CONF_TAG_RAID_DEVICE, .flags = CONF_STORAGE_LAYER | CONF_STORAGE_RESERVED,
	  .part = 13, .step = 9, .checked = { 128, 16 }, .scope = CONF_SCOPE_RAID,
	  .devices = "/dev/md/", .source = "raid_member",
	  .advice = "write a name such as /dev/md/db; numbers differ between nodes" },
	/* Serial, because the derivation of a key may take a gigabyte of memory. */
	{ "luks_device", "luks", "LUKS", "LUKS volume", "closed",
	  .tag = CONF_TAG_LUKS_DEVICE, .flags = CONF_STORAGE_LAYER | CONF_STORAGE_RESERVED |
						CONF_STORAGE_ON_GROUPS | CONF_STORAGE_SERIAL,
	  .part = 14, .step = 10, .checked = { 192, 32 }, .scope = CONF_SCOPE_LUKS,
	  .devices = "/dev/mapper/", .source = "luks_source", .key = "luks_key_file",
	  .advice = "write the opened device, such as /dev/mapper/db_crypt" },
	{ "vg", "volume_group", "VG", "volume group", "deactivated", CONF_NOUN_GROUP,
	  .tag = CONF_TAG_VG, .flags = CONF_STORAGE_GROUP | CONF_STORAGE_RESERVED,
	  .part = 8, .step = 7, .checked = { 0, 64 } },
	{ "pv", "disk", "Disk", "disk", "released",
	  .tag = CONF_TAG_PV, .flags = CONF_STORAGE_DISK | CONF_STORAGE_RESERVED,
	  .part = 9, .step = 6, .checked = { 64, 64 } },
	{ "tape_drive", "tape_drive", "Tape", "tape drive", "released",
	  .tag = CONF_TAG_PKG_TAPE, .flags = CONF_STORAGE_TAPE, .part = 10, .step = 5 },
	{ "fs_name", "file_system", "Mount", "file system", "unmounted", CONF_NOUN_DEVICE,
	  .tag = CONF_TAG_FS_NAME, .flags = CONF_STORAGE_FS | CONF_STORAGE_RESERVED,
	  .part = 11, .step = 4, .checked = { 256, 128 }, .scope = CONF_SCOPE_FS },
	{ }
};

static bool begins(const char *text, const char *head)
{
	return !strncmp(text, head, strlen(head));
}

const struct conf_storage_kind *conf_storage_first(u16 flags)
{
	return conf_storage_find(k, k->flags & flags);
}

const struct conf_storage_kind *conf_storage_of(const struct conf_item *item, u16 flags)
{
	return conf_storage_find(k, k->tag == item->tag && k->flags & flags);
}

const struct conf_storage_kind *conf_storage_above(const struct conf_item *item)
{
	const char *keyword = conf_item_keyword(item);

	return conf_storage_find(k, k->source && !strcmp(k->source, keyword));
}

const struct conf_storage_kind *conf_storage_layer(const char *name)
{
	return conf_storage_find(k, k->devices && begins(name, k->prefix ?: k->devices));
}

bool conf_storage_has(const struct conf *conf, const struct conf_package *package, u16 flags)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (conf_storage_of(item, flags))
			return true;
	return false;
}

bool conf_storage_makes(const struct conf_storage_kind *kind, const char *value, const char *device)
{
	if (kind->flags & CONF_STORAGE_LAYER)
		return kind->prefix ? begins(device, kind->devices) : !strcmp(device, value);
	return kind->flags & CONF_STORAGE_GROUP && conf_device_is_of_group(device, value);
}

const struct conf_storage_kind *conf_storage_maker(const struct conf *conf,
						   const struct conf_package *package, u16 flags,
						   const char *device)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, flags);

		if (kind && conf_storage_makes(kind, conf_text(conf, item->value), device))
			return kind;
	}
	return NULL;
}
