// SPDX-License-Identifier: GPL-2.0-or-later
/* json_pack() has no hook for its strings, so its format is interpreted here. */
#include "jsontext.h"

#include <string.h>

/* @failed: the rest is still read, so that each reference of an "o" is dropped */
struct packer {
	const char *format;
	va_list args;
	bool failed;
};

static json_t *pack_value(struct packer *packer);

static bool take(struct packer *packer, char token)
{
	packer->format += strspn(packer->format, " \t\n,:");
	if (*packer->format != token)
		return false;
	packer->format += token != '\0';
	return true;
}

static json_t *required(struct packer *packer, json_t *value)
{
	packer->failed |= !value;
	return value;
}

/* "?" makes null of a missing value, "*" leaves it out. */
static json_t *optional(struct packer *packer, json_t *value)
{
	if (take(packer, '?'))
		return value ? value : json_null();
	return take(packer, '*') ? value : required(packer, value);
}

static json_t *pack_string(struct packer *packer)
{
	const char *text = va_arg(packer->args, const char *);
	json_t *string = take(packer, '%') ? utf8_stringn(text, va_arg(packer->args, size_t)) :
			 utf8_string(text);

	while (take(packer, '+')) {
		json_t *head = string;

		text = va_arg(packer->args, const char *);
		string = head && text ?
			 utf8_sprintf("%s%s", json_string_value(head), text) : NULL;
		json_decref(head);
	}
	return optional(packer, string);
}

static bool is_closed(struct packer *packer, char bracket)
{
	if (take(packer, bracket))
		return true;
	packer->failed |= !*packer->format;
	return !*packer->format;
}

static json_t *pack_object(struct packer *packer)
{
	json_t *object = json_object();

	while (!is_closed(packer, '}')) {
		json_auto_t *key = pack_value(packer);
		json_t *value = pack_value(packer);

		if (value && utf8_object_set_new(object, json_string_value(key), value))
			packer->failed = true;
	}
	return required(packer, object);
}

static json_t *pack_array(struct packer *packer)
{
	json_t *array = json_array();

	while (!is_closed(packer, ']')) {
		json_t *value = pack_value(packer);

		if (value && json_array_append_new(array, value))
			packer->failed = true;
	}
	return required(packer, array);
}

static json_t *pack_value(struct packer *packer)
{
	if (take(packer, 's'))
		return pack_string(packer);
	if (take(packer, '{'))
		return pack_object(packer);
	if (take(packer, '['))
		return pack_array(packer);
	if (take(packer, 'o'))
		return optional(packer, va_arg(packer->args, json_t *));
	if (take(packer, 'O'))
		return optional(packer, json_incref(va_arg(packer->args, json_t *)));
	if (take(packer, 'i'))
		return required(packer, json_integer(va_arg(packer->args, int)));
	if (take(packer, 'I'))
		return required(packer, json_integer(va_arg(packer->args, json_int_t)));
	if (take(packer, 'f'))
		return required(packer, json_real(va_arg(packer->args, double)));
	if (take(packer, 'b'))
		return json_boolean(va_arg(packer->args, int));
	if (take(packer, 'n'))
		return json_null();
	/* An unknown token: the types of the remaining arguments are unknown. */
	packer->format = "";
	return required(packer, NULL);
}

json_t *utf8_pack(const char *format, ...)
{
	struct packer packer = { .format = format };
	json_t *value;

	va_start(packer.args, format);
	value = pack_value(&packer);
	va_end(packer.args);
	if (!packer.failed && take(&packer, '\0'))
		return value;
	json_decref(value);
	return NULL;
}
