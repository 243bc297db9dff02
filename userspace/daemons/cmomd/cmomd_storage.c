// SPDX-License-Identifier: GPL-2.0-or-later
/* Volume groups and disks: cmlvmd; tape drives: cmtaped; who has them: cmcld. */
#include "cmomd_class.h"

static const struct omd_field group_fields[] = {
	{ "node", "string", "node that sees it so" },
	{ "name", "string", "name of the volume group" },
	{ "uuid", "string", "LVM's" },
	{ "holder", "string", "node that has it, or null" },
	{ "for", "string", "what for, or null" },
	{ "aware", "boolean", "it is cluster-aware" },
	{ "active", "boolean", "it is active on this node" },
	{ "mode", "string", "exclusive, read_only, incoming, or null" },
	{ "reservation", "string",
	  "held, none, unsupported, disabled, lost, fault, unconfirmed, unshared" },
	{ "note", "string", "more about the reservation" },
	{ "lvs", "array", "name, path, open" },
	{ "devices", "array", "its disks" },
	{ "missing", "integer", "number of disks that are not there" },
	{ }
};

static const struct omd_field disk_fields[] = {
	{ "node", "string", "node that sees it so" },
	{ "device", "string", "device file" },
	{ "volume_group", "string", "group that it belongs to, or null" },
	{ "id", "string", "of a disk that is reserved without a group" },
	{ "holder", "string", "node that has it, or null" },
	{ "for", "string", "what for, or null" },
	{ }
};

static const struct omd_field drive_fields[] = {
	{ "node", "string", "node that sees it so" },
	{ "name", "string", "as in the configuration" },
	{ "serial", "string", "serial number" },
	{ "type", "string", "drive, library" },
	{ "device", "string", "device file, or null: the node does not see it" },
	{ "product", "string", "what it says that it is" },
	{ "holder", "string", "node that has claimed it, or null" },
	{ "for", "string", "what for, or null" },
	{ "claimed", "boolean", "by the node" },
	{ "reservation", "string", "held, none, unsupported, lost, fault" },
	{ "note", "string", "more about the reservation" },
	{ }
};

/* One list out of the answers of one daemon. */
static void of_daemon(const struct omd_view *view, const char *daemon, const char *list,
		      json_t *items)
{
	const json_t *entry;
	size_t k;

	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];
		json_t *node = utf8_string(*answer->node ? answer->node : view->self);

		if (!strcmp(answer->daemon, daemon))
			json_array_foreach(json_object_get(answer->value, list), k, entry)
				json_array_append_new(items, omd_object_with("node", node,
									     entry));
		json_decref(node);
	}
}

static void group_list(const struct omd_view *view, json_t *items)
{
	of_daemon(view, "cmlvmd", "vgs", items);
}

static void disks_of(const json_t *group, json_t *items)
{
	const json_t *device;
	size_t i;

	json_array_foreach(json_object_get(group, "devices"), i, device)
		json_array_append_new(items, utf8_pack(
			"{s:O,s:O,s:O,s:n,s:O?,s:O?}", "node", json_object_get(group, "node"),
			"device", device, "volume_group", json_object_get(group, "name"), "id",
			"holder", json_object_get(group, "holder"), "for",
			json_object_get(group, "for")));
}

static void disk_list(const struct omd_view *view, json_t *items)
{
	json_t *groups = json_array(), *single = json_array(), *entry;
	size_t i;

	group_list(view, groups);
	json_array_foreach(groups, i, entry)
		disks_of(entry, items);
	of_daemon(view, "cmlvmd", "disks", single);
	json_array_foreach(single, i, entry) {
		json_object_set_new(entry, "volume_group", json_null());
		json_array_append(items, entry);
	}
	json_decref(groups);
	json_decref(single);
}

static void drive_list(const struct omd_view *view, json_t *items)
{
	of_daemon(view, "cmtaped", "drives", items);
}

const struct omd_class omd_class_volume_group = {
	.name = "volume_group", .text = "volume groups, as each node sees them",
	.sources = OMD_CMLVMDS, .key = { "node", "name" }, .fields = group_fields,
	.list = group_list,
};

const struct omd_class omd_class_disk = {
	.name = "disk", .text = "disks of volume groups, and disks reserved without one",
	.sources = OMD_CMLVMDS, .key = { "node", "device" }, .fields = disk_fields,
	.list = disk_list,
};

const struct omd_class omd_class_tape_drive = {
	.name = "tape_drive", .text = "tape drives and libraries that the nodes share",
	.sources = OMD_CMTAPEDS, .key = { "node", "name" }, .fields = drive_fields,
	.list = drive_list,
};
