// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_storage.h"

#include <tocsin/conf_item.h>

/* The directory stands in the lines that belong to the file system's. */
static json_t *directory_of(const struct conf *conf, const struct conf_package *package,
			    const struct conf_item *item)
{
	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       conf_item_role(item) == CONF_ITEM_OF_STEP)
		if (!strcmp(conf_item_keyword(item), "fs_directory"))
			return json_string(conf_text(conf, item->value));
	return json_string("");
}

json_t *cmcld_json_storage(const struct conf *conf, const struct conf_package *package,
			   bool is_up)
{
	static const struct {
		const char *keyword, *kind;
	} kinds[] = {
		{ "raid_device", "raid" }, { "luks_device", "luks" },
		{ "vg", "volume_group" }, { "pv", "disk" }, { "tape_drive", "tape_drive" },
		{ "fs_name", "file_system" },
	};
	json_t *list = json_array();

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, package, item, kinds[i].keyword))) {
			json_t *one = json_pack("{s:s, s:s, s:s}", "kind", kinds[i].kind,
						"name", conf_text(conf, item->value),
						"status", is_up ? "up" : "down");

			if (!strcmp(kinds[i].keyword, "fs_name"))
				json_object_set_new(one, "directory",
						    directory_of(conf, package, item));
			json_array_append_new(list, one);
		}
	}
	return list;
}
