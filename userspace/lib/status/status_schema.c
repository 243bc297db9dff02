// SPDX-License-Identifier: GPL-2.0-or-later
/* What follows from the table of the status document. */
#include "status_table.h"

#include <string.h>

const struct status_field *status_field_find(const struct status_object *object, const char *name)
{
	for (const struct status_field *field = object->fields; field->name; field++)
		if (!strcmp(field->name, name))
			return field;
	return NULL;
}

static const char *word_below(const struct status_object *object, const char *list)
{
	const char *word = NULL;

	for (const struct status_field *field = object->fields; field->name && !word; field++)
		if (field->object)
			word = strcmp(field->name, list) ? word_below(field->object, list) :
			       field->object->word;
	return word;
}

const char *status_item_word(const char *list)
{
	return word_below(&status_document, list) ?: list;
}

json_t *status_type_names(unsigned int type)
{
	static const struct {
		unsigned int type;
		const char *name;
	} names[] = {
		{ STATUS_INTEGER, "integer" }, { STATUS_NUMBER, "number" },
		{ STATUS_STRING, "string" }, { STATUS_BOOLEAN, "boolean" },
		{ STATUS_OBJECT, "object" }, { STATUS_NULL, "null" },
	};
	json_t *list = json_array();

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (type & names[i].type)
			json_array_append_new(list, utf8_string(names[i].name));
	return list;
}

static json_t *value_schema(const struct status_field *field, unsigned int more)
{
	json_t *properties = field->object ? json_object() : NULL;

	if (properties)
		status_schema_add(properties, field->object, 0);
	return utf8_pack("{s:o, s:o*}", "type", status_type_names(field->type | more),
			 "properties", properties);
}

void status_schema_add(json_t *properties, const struct status_object *object, unsigned int only)
{
	for (const struct status_field *field = object->fields; field->name; field++) {
		json_t *schema;

		if ((field->type & only) != only)
			continue;
		if (field->type & STATUS_LIST)
			schema = utf8_pack("{s:[s,s], s:o}", "type", "array", "null",
					   "items", value_schema(field, 0));
		else
			schema = value_schema(field, STATUS_NULL);
		json_object_set_new(schema, "description", utf8_string(field->meaning));
		utf8_object_set_new(properties, field->name, schema);
	}
}
