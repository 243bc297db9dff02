// SPDX-License-Identifier: GPL-2.0-or-later
/* All classes, and what they have in common. */
#include "cmomd_class.h"

const struct omd_class *const omd_classes[] = {
	&omd_class_cluster, &omd_class_node, &omd_class_package, &omd_class_service,
	&omd_class_interface, &omd_class_subnet, &omd_class_path, &omd_class_volume_group,
	&omd_class_disk, &omd_class_tape_drive, &omd_class_quorum_server,
	&omd_class_configuration, &omd_class_event, NULL,
};

const struct omd_class *omd_class_find(const char *name)
{
	const struct omd_class *const *class;

	for (class = omd_classes; *class; class++)
		if (!strcmp((*class)->name, name))
			return *class;
	return NULL;
}

json_t *omd_object_with(const char *name, const json_t *value, const json_t *object)
{
	json_t *out = json_object();

	json_object_set(out, name, (json_t *)value);
	json_object_update_missing(out, (json_t *)object);
	return out;
}

void omd_list_copy(const json_t *list, json_t *items)
{
	json_t *item;
	size_t i;

	json_array_foreach(list, i, item)
		json_array_append(items, item);
}
