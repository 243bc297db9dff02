// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_json.h"

#include <string.h>

const char *base_json_text_or(const json_t *object, const char *member, const char *otherwise)
{
	return json_string_value(json_object_get(object, member)) ?: otherwise;
}

const char *base_json_text(const json_t *object, const char *member)
{
	return base_json_text_or(object, member, "");
}

json_t *base_json_text_copy(const json_t *object, const char *member)
{
	const json_t *text = json_object_get(object, member);

	return json_is_string(text) ? json_deep_copy(text) : json_null();
}

static bool equals(const json_t *value, const char *text)
{
	return json_is_string(value) && !strcmp(json_string_value(value), text);
}

bool base_json_is(const json_t *object, const char *member, const char *text)
{
	return equals(json_object_get(object, member), text);
}

json_int_t base_json_int(const json_t *object, const char *member)
{
	return json_integer_value(json_object_get(object, member));
}

double base_json_real(const json_t *object, const char *member)
{
	return json_number_value(json_object_get(object, member));
}

bool base_json_flag(const json_t *object, const char *member)
{
	return json_is_true(json_object_get(object, member));
}

json_t *base_json_find(const json_t *list, const char *member, const char *text)
{
	json_t *item;
	size_t at;

	json_array_foreach(list, at, item)
		if (base_json_is(item, member, text))
			return item;
	return NULL;
}

json_t *base_json_named(const json_t *list, const char *name)
{
	return base_json_find(list, "name", name);
}

bool base_json_has(const json_t *list, const char *text)
{
	const json_t *item;
	size_t at;

	json_array_foreach(list, at, item)
		if (equals(item, text))
			return true;
	return false;
}
