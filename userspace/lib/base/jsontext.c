// SPDX-License-Identifier: GPL-2.0-or-later
#include "jsontext.h"
#include "base.h"
#include "base_utf8.h"

#include <stdlib.h>
#include <string.h>

#define REPLACEMENT		0xfffd
#define REPLACEMENT_BYTES	3
#define ARGUMENTS_MAX		64
#define EIGHT(a)		(a)[0], (a)[1], (a)[2], (a)[3], (a)[4], (a)[5], (a)[6], (a)[7]

static json_t *repaired(const uint8_t *bytes, size_t length)
{
	uint8_t *text = malloc(length * REPLACEMENT_BYTES);
	size_t used = 0;
	json_t *string;

	if (!text)
		return NULL;
	for (size_t at = 0; at < length; ) {
		ucs4_t letter;

		/* It gives U+FFFD for invalid bytes.  jansson's parser would refuse NUL. */
		at += (size_t)u8_mbtouc(&letter, bytes + at, length - at);
		used += (size_t)u8_uctomb(text + used, letter ?: REPLACEMENT, 4);
	}
	string = json_stringn_nocheck((const char *)text, used);
	free(text);
	return string;
}

json_t *utf8_stringn(const char *text, size_t length)
{
	if (!text || base_utf8_valid(text, length))
		return json_stringn_nocheck(text, length);
	return repaired((const uint8_t *)text, length);
}

json_t *utf8_string(const char *text)
{
	return text ? utf8_stringn(text, strlen(text)) : NULL;
}

json_t *utf8_vsprintf(const char *format, va_list args)
{
	json_t *string;
	char *bytes;
	int length = vasprintf(&bytes, format, args);

	if (length < 0)
		return NULL;
	string = utf8_stringn(bytes, (size_t)length);
	free(bytes);
	return string;
}

json_t *utf8_sprintf(const char *format, ...)
{
	json_t *string;
	va_list args;

	va_start(args, format);
	string = utf8_vsprintf(format, args);
	va_end(args);
	return string;
}

/* Return: @bytes if they are text or NULL, else a repaired copy that lives as long as *@copies. */
static const char *text_of(const char *bytes, json_t **copies)
{
	json_t *copy;

	if (!bytes || base_utf8_valid(bytes, strlen(bytes)))
		return bytes;
	copy = utf8_string(bytes);
	*copies = *copies ?: json_array();
	return json_array_append_new(*copies, copy) ? NULL : json_string_value(copy);
}

int utf8_object_set_new(json_t *object, const char *key, json_t *value)
{
	json_auto_t *copies = NULL;

	return json_object_set_new_nocheck(object, text_of(key, &copies), value);
}

int utf8_object_set(json_t *object, const char *key, json_t *value)
{
	return utf8_object_set_new(object, key, json_incref(value));
}

/*
 * json_pack() has no hook for its strings, and C cannot change the arguments in a va_list.  So
 * they are passed on as an array of pointers, in which numbers and truths are objects ("o").
 */
json_t *utf8_pack(const char *format, ...)
{
	const void *arg[ARGUMENTS_MAX + 1] = { 0 };
	char *tokens = strdupa(format);
	json_auto_t *copies = NULL;
	size_t count = 0;
	va_list args;

	va_start(args, format);
	for (char *at = tokens; *at; at++) {
		if (*at == 's' || *at == '+')
			arg[count++] = text_of(va_arg(args, const char *), &copies);
		else if (*at == 'o' || *at == 'O')
			arg[count++] = va_arg(args, json_t *);
		else if (*at == 'i')
			arg[count++] = json_integer(va_arg(args, int));
		else if (*at == 'I')
			arg[count++] = json_integer(va_arg(args, json_int_t));
		else if (*at == 'f')
			arg[count++] = json_real(va_arg(args, double));
		else if (*at == 'b')
			arg[count++] = json_boolean(va_arg(args, int));
		if (strchr("iIfb", *at))
			*at = 'o';
		core_assert(count <= ARGUMENTS_MAX && *at != '#' && *at != '%');
	}
	va_end(args);
	return json_pack(tokens, EIGHT(arg), EIGHT(arg + 8), EIGHT(arg + 16), EIGHT(arg + 24),
			 EIGHT(arg + 32), EIGHT(arg + 40), EIGHT(arg + 48), EIGHT(arg + 56));
}

json_t *utf8_loadb(const char *text, size_t length, size_t flags)
{
	json_auto_t *whole = utf8_stringn(text, length);

	return json_loadb(json_string_value(whole), json_string_length(whole), flags, NULL);
}
