// SPDX-License-Identifier: GPL-2.0-or-later
/* MD arrays, LUKS volumes and DRBD resources of a package: their names, companions and order. */
#include "conf_relation.h"
#include "conf_storage.h"
#include <conf/conf_drbd.h>
#include <conf/conf_storage_kind.h>

#define MEMBERS_MAX	64

bool conf_device_is_of_group(const char *device, const char *group)
{
	size_t length = strlen(group);

	if (strncmp(device, "/dev/", 5))
		return false;
	if (strncmp(device, "/dev/mapper/", 12))
		return !strncmp(device + 5, group, length) && device[5 + length] == '/';
	/* <group>-<volume>, with each hyphen of theirs doubled. */
	for (device += 12; *group; group++)
		if (*device++ != *group || (*group == '-' && *device++ != '-'))
			return false;
	return device[0] == '-' && device[1] != '-';
}

struct layers {
	const struct conf *conf;
	const struct conf_package *package;
	struct conf_report *report;
};

static void complain(const struct layers *layers, const struct conf_item *item, const char *fault,
		     const char *remedy)
{
	struct conf_error error = conf_storage_error(layers->package, item, CONF_ERROR);

	CONF_SAY(error.found, "\"", conf_text(layers->conf, item->value), "\"");
	CONF_SAY(error.allowed, fault);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(layers->report, &error);
}

static bool is_named_in(const char *device, const char *directory)
{
	size_t length = strlen(directory);

	if (strncmp(device, directory, length) || !device[length] || device[length] == '-' ||
	    device[length] == '.')
		return false;
	for (device += length; *device; device++)
		if (!(*device >= '0' && *device <= '9') && !(*device >= 'a' && *device <= 'z') &&
		    !(*device >= 'A' && *device <= 'Z') && !strchr("_.-", *device))
			return false;
	return true;
}

/* The lines with @tag in the block of @opener. */
static unsigned int count_in(const struct layers *layers, const struct conf_item *opener, u16 tag)
{
	const struct conf_item *item = opener;
	unsigned int count = 0;

	while ((item = conf_item_next(layers->conf, layers->package, item, NULL)) &&
	       item->tag != opener->tag)
		count += item->tag == tag;
	return count;
}

static void check_raid(const struct layers *layers, const struct conf_item *item)
{
	unsigned int members = count_in(layers, item, CONF_TAG_RAID_MEMBER);

	if (!members || members > MEMBERS_MAX)
		complain(layers, item, members ? "it has more than 64 of raid_member" :
			 "it has no raid_member", "write a line raid_member for each of its disks");
}

static void check_luks(const struct layers *layers, const struct conf_item *item)
{
	if (!count_in(layers, item, CONF_TAG_LUKS_SOURCE))
		complain(layers, item, "it has no luks_source",
			 "add a line luks_source with the encrypted device");
	else if (!count_in(layers, item, CONF_TAG_LUKS_KEY_FILE))
		complain(layers, item, "it has no luks_key_file",
			 "add a line luks_key_file with a file that every node has");
}

const char *conf_drbd_resource(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (item->tag == CONF_TAG_DRBD_RESOURCE)
			return conf_text(conf, item->value);
	return NULL;
}

bool conf_drbd_mark_names(const char *mark, const char *node)
{
	size_t length = strlen(node);

	return !strncmp(mark, node, length) && (!mark[length] || mark[length] == ' ');
}

static void check_drbd(const struct layers *layers, const struct conf_item *item)
{
	if (!strcmp(conf_text(layers->conf, item->value), "all"))
		complain(layers, item, "drbdadm takes this name for all resources",
			 "write the name of one resource");
	else if (layers->package->node_count > 2)
		complain(layers, item, "the package has more than two nodes",
			 "write a line node_name for each of the two nodes with its disks");
}

static bool check_name(const struct layers *layers, const struct conf_item *item)
{
	const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_LAYER);
	char fault[100];

	if (!kind || kind->prefix ||
	    is_named_in(conf_text(layers->conf, item->value), kind->devices))
		return true;
	CONF_SAY(fault, "allowed: ", kind->devices, " and a name of letters, digits, _ . -");
	complain(layers, item, fault, kind->advice);
	return false;
}

/* Layers start in the order of the table, and none waits for another of its kind. */
static void check_order(const struct layers *layers, const struct conf_item *item)
{
	const struct conf_storage_kind *kind = conf_storage_above(item), *maker;
	u16 flags = kind->flags & CONF_STORAGE_ON_GROUPS ? CONF_STORAGE_LAYER : CONF_STORAGE_BLOCK;

	maker = conf_storage_maker(layers->conf, layers->package, flags,
				   conf_text(layers->conf, item->value));
	if (maker && maker >= kind)
		complain(layers, item, "the package does not have this device yet at that step",
			 "stack in this order: disks, raid_device, luks_device, vg, luks_device");
}

void conf_check_layers(const struct conf *conf, const struct conf_package *package,
		       struct conf_report *report)
{
	const struct layers layers = { conf, package, report };
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL))) {
		if (!check_name(&layers, item))
			continue;
		if (item->tag == CONF_TAG_RAID_DEVICE)
			check_raid(&layers, item);
		else if (item->tag == CONF_TAG_LUKS_DEVICE)
			check_luks(&layers, item);
		else if (item->tag == CONF_TAG_DRBD_RESOURCE)
			check_drbd(&layers, item);
		else if (conf_storage_above(item))
			check_order(&layers, item);
	}
}
