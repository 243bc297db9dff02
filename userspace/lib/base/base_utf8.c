// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_utf8.h"

#include <stdbool.h>

#define ESCAPE	0x1b

/* Bytes of the sequence at @at that sets a colour, moves the cursor or gives a title; or 0. */
static size_t escape_size(const unsigned char *at, size_t length)
{
	size_t size = 2;

	if (length < 3 || *at != ESCAPE)
		return 0;
	if (at[1] == '(')
		return at[2] > ' ' && at[2] <= '~' ? 3 : 0;
	if (at[1] == ']') {
		while (size < length && at[size] >= ' ')
			size++;
		if (size + 1 < length && at[size] == ESCAPE && at[size + 1] == '\\')
			return size + 2;
		return size < length && at[size] == '\a' ? size + 1 : 0;
	}
	while (size < length && at[size] >= '0' && at[size] <= '?')
		size++;
	return at[1] == '[' && size < length && at[size] >= '@' && at[size] <= '~' ? size + 1 : 0;
}

/* C0 and C1, the separators of lines, and the marks that turn the direction of writing. */
static bool is_control(const unsigned char *at, size_t size)
{
	if (size == 1)
		return (*at < ' ' && *at != '\n') || *at == 0x7f;
	if (size == 2)
		return *at == 0xc2 && at[1] < 0xa0;
	return *at == 0xe2 && ((at[1] == 0x80 && at[2] >= 0xa8 && at[2] <= 0xae) ||
			       (at[1] == 0x81 && at[2] >= 0xa6 && at[2] <= 0xa9));
}

size_t base_utf8_clean(char *text, size_t length)
{
	size_t used = 0, size;

	length = base_utf8_whole(text, length);
	for (size_t i = 0; i < length; i += size) {
		const unsigned char *at = (const unsigned char *)text + i;

		size = *at ? escape_size(at, length - i) : 1;
		if (size)
			continue;
		size = base_utf8_size(text + i, length - i);
		if (size && !is_control(at, size)) {
			memmove(text + used, at, size);
			used += size;
		} else {
			text[used++] = *at == '\t' || *at == '\r' ? ' ' : '?';
			size = size ?: 1;
		}
	}
	return used;
}

char *base_utf8_line(char *text)
{
	text[base_utf8_clean(text, strlen(text))] = '\0';
	for (char *at = text; (at = strchr(at, '\n')); )
		*at = ' ';
	return text;
}
