// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_plain.h"

#include <stdlib.h>
#include <string.h>

void cmd_plain_json(json_t *value)
{
	const char *key, *text = json_string_value(value);
	json_t *item;
	size_t at;

	json_array_foreach(value, at, item)
		cmd_plain_json(item);
	json_object_foreach(value, key, item)
		cmd_plain_json(item);
	if (text) {
		char *copy = strdup(text);

		if (!copy || strcmp(base_utf8_plain(copy), text))
			json_string_set(value, copy ?: "?");
		free(copy);
	}
}
