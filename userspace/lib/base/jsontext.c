// SPDX-License-Identifier: GPL-2.0-or-later
#include "jsontext.h"
#include "base_utf8.h"

#include <stdlib.h>
#include <string.h>

#define REPLACEMENT	"\xef\xbf\xbd"

static json_t *repaired(const unsigned char *text, size_t length)
{
	char *copy = malloc(length * strlen(REPLACEMENT)), *out = copy;
	json_t *string;

	if (!copy)
		return NULL;
	for (size_t at = 0, size; at < length; at += size ? size : 1) {
		size = base_utf8_size((const char *)text + at, length - at);
		if (size) {
			out = mempcpy(out, text + at, size);
		} else if (text[at] < 0xa0) {
			out = mempcpy(out, REPLACEMENT, strlen(REPLACEMENT));
		} else {
			*out++ = (char)(0xc0 | text[at] >> 6);
			*out++ = (char)(0x80 | (text[at] & 0x3f));
		}
	}
	string = json_stringn_nocheck(copy, (size_t)(out - copy));
	free(copy);
	return string;
}

json_t *utf8_stringn(const char *text, size_t length)
{
	if (!text || base_utf8_valid(text, length))
		return json_stringn_nocheck(text, length);
	return repaired((const unsigned char *)text, length);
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

int utf8_object_set(json_t *object, const char *key, json_t *value)
{
	return utf8_object_set_new(object, key, json_incref(value));
}

int utf8_object_set_new(json_t *object, const char *key, json_t *value)
{
	json_auto_t *name = NULL;

	if (key && !base_utf8_valid(key, strlen(key))) {
		name = utf8_string(key);
		key = json_string_value(name);
	}
	return json_object_set_new_nocheck(object, key, value);
}

json_t *utf8_loadb(const char *text, size_t length, size_t flags)
{
	json_auto_t *whole = utf8_stringn(text, length);

	return json_loadb(json_string_value(whole), json_string_length(whole), flags, NULL);
}
