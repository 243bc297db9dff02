// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_plain.h"

#include <stdlib.h>
#include <string.h>

/* Bytes of "ESC [ 1;31 m" at @text, or 0. It stays where dropping it could join a character. */
static size_t colour_size(const char *text)
{
	size_t size = strncmp(text, "\033[", 2) ? 0 : 2 + strspn(text + 2, "0123456789;");

	return size && text[size] == 'm' && (text[size + 1] & 0xc0) != 0x80 ? size + 1 : 0;
}

/* Bytes of the control character at @text, or 0. */
static size_t control_size(const char *text)
{
	const unsigned char *at = (const unsigned char *)text;

	if (*at == 0xc2)
		return at[1] >= 0x80 && at[1] < 0xa0 ? 2 : 0;
	return (*at < ' ' && *at != '\t' && *at != '\n') || *at == 0x7f;
}

char *cmd_plain(char *text)
{
	char *out = text;

	for (const char *at = text; *at; ) {
		size_t control = control_size(at), colour = control ? colour_size(at) : 0;

		if (!colour)
			*out++ = !control ? *at : *at == '\r' ? ' ' : '?';
		at += colour ?: control ?: 1;
	}
	*out = '\0';
	return text;
}

void cmd_plain_json(json_t *value)
{
	const char *key, *text = json_string_value(value);
	json_t *item;
	size_t at;

	json_array_foreach(value, at, item)
		cmd_plain_json(item);
	json_object_foreach(value, key, item)
		cmd_plain_json(item);
	while (text && *text && !control_size(text))
		text++;
	if (text && *text) {
		char *copy = strdup(json_string_value(value));

		json_string_set(value, copy ? cmd_plain(copy) : "?");
		free(copy);
	}
}
