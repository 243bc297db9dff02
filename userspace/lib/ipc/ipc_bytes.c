// SPDX-License-Identifier: GPL-2.0-or-later
#include "ipc_bytes.h"

#include <base/base.h>

#include <stdlib.h>

json_t *ipc_bytes(const void *data, size_t size)
{
	char *hex = malloc(2 * size + 1);
	json_t *value;

	if (!hex)
		return NULL;
	base_hex_write(hex, data, size);
	value = json_stringn_nocheck(hex, 2 * size);
	free(hex);
	return value;
}

json_t *ipc_bytes_of_text(const char *text)
{
	return ipc_bytes(text, strlen(text));
}

char *ipc_bytes_read(const json_t *value, size_t *size)
{
	size_t length = json_string_length(value) / 2;
	char *data = json_is_string(value) ? malloc(length + 1) : NULL;

	if (!data || base_hex_read(json_string_value(value), data, length) ||
	    (!size && memchr(data, '\0', length))) {
		free(data);
		return NULL;
	}
	data[length] = '\0';
	if (size)
		*size = length;
	return data;
}

bool ipc_bytes_text(const json_t *value, char *out, size_t size)
{
	char *text = ipc_bytes_read(value, NULL);
	bool good = !base_str_copy(out, size, text ?: "") && text;

	free(text);
	return good;
}
