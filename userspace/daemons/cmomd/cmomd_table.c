// SPDX-License-Identifier: GPL-2.0-or-later
/* All classes, and what they have in common. */
#include "cmomd_class.h"

const struct omd_class *const omd_classes[] = {
	&omd_class_cluster, &omd_class_node, &omd_class_package, &omd_class_service,
	&omd_class_interface, &omd_class_subnet, &omd_class_path, &omd_class_volume_group,
	&omd_class_disk, &omd_class_tape_drive, &omd_class_quorum_server,
	&omd_class_configuration, &omd_class_event, &omd_class_problem, &omd_class_version,
	&omd_class_drill, NULL,
};

const struct omd_class *omd_class_find(const char *name)
{
	const struct omd_class *const *class;

	for (class = omd_classes; *class; class++)
		if (!strcmp((*class)->name, name))
			return *class;
	return NULL;
}

json_t *omd_class_properties(const struct omd_class *class)
{
	json_t *properties = json_object();

	for (const struct omd_field *field = class->fields; field && field->name; field++)
		utf8_object_set_new(properties, field->name, utf8_pack(
			"{s:[s,s],s:s}", "type", field->type, "null", "description", field->text));
	if (class->object)
		status_schema_add(properties, class->object, 0);
	if (class->own)
		status_schema_add(properties, &status_document, STATUS_OWN);
	return properties;
}

json_t *omd_object_with(const char *name, const json_t *value, const json_t *object)
{
	json_t *out = json_object();

	utf8_object_set(out, name, (json_t *)value);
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
