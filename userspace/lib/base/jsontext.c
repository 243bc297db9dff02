// SPDX-License-Identifier: GPL-2.0-or-later
#include "jsontext.h"
#include "base_utf8.h"

#include <stdlib.h>
#include <string.h>

#define REPLACEMENT	"\xef\xbf\xbd"

bool jsontext_valid(const char *text, size_t length)
{
	for (size_t at = 0, size; at < length; at += size) {
		size = base_utf8_size(text + at, length - at);
		if (!size)
			return false;
	}
	return true;
}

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

json_t *jsontext_stringn(const char *text, size_t length)
{
	if (!text || jsontext_valid(text, length))
		return json_stringn_nocheck(text, length);
	return repaired((const unsigned char *)text, length);
}

json_t *jsontext_string(const char *text)
{
	return text ? jsontext_stringn(text, strlen(text)) : NULL;
}

json_t *jsontext_print(const char *format, ...)
{
	json_t *string;
	va_list args;
	char *text;
	int length;

	va_start(args, format);
	length = vasprintf(&text, format, args);
	va_end(args);
	if (length < 0)
		return NULL;
	string = jsontext_stringn(text, (size_t)length);
	free(text);
	return string;
}

int jsontext_set_new(json_t *object, const char *key, json_t *value)
{
	json_auto_t *name = NULL;

	if (key && !jsontext_valid(key, strlen(key))) {
		name = jsontext_string(key);
		key = json_string_value(name);
	}
	return json_object_set_new_nocheck(object, key, value);
}

json_t *jsontext_load(const char *text, size_t length, size_t flags)
{
	json_auto_t *whole = jsontext_stringn(text, length);

	return json_loadb(json_string_value(whole), json_string_length(whole), flags, NULL);
}
