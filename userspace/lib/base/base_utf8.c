// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_utf8.h"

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
static bool is_control(ucs4_t letter)
{
	return letter < ' ' || (letter >= 0x7f && letter <= 0x9f) ||
	       (letter >= 0x2028 && letter <= 0x202e) || (letter >= 0x2066 && letter <= 0x2069);
}

/* @plain: as base_utf8_plain(), else as base_utf8_clean().  Return: the new length. */
static size_t filter(char *text, size_t length, bool plain)
{
	size_t used = 0, size;

	for (size_t i = 0; i < length; i += size) {
		const uint8_t *at = (const uint8_t *)text + i;
		ucs4_t letter;
		int valid;

		size = *at ? escape_size(at, length - i) : 1;
		if (size && (!plain || (at[1] == '[' && at[size - 1] == 'm')))
			continue;
		valid = u8_mbtoucr(&letter, at, length - i);
		size = valid > 0 ? (size_t)valid : 1;
		if (valid > 0 && (!is_control(letter) || *at == '\n' || (plain && *at == '\t'))) {
			memmove(text + used, at, size);
			used += size;
		} else {
			text[used++] = *at == '\t' || *at == '\r' ? ' ' : '?';
		}
	}
	return used;
}

size_t base_utf8_clean(char *text, size_t length)
{
	return filter(text, base_utf8_whole(text, length), false);
}

char *base_utf8_plain(char *text)
{
	text[filter(text, strlen(text), true)] = '\0';
	return text;
}

char *base_utf8_line(char *text)
{
	text[base_utf8_clean(text, strlen(text))] = '\0';
	for (char *at = text; (at = strchr(at, '\n')); )
		*at = ' ';
	return text;
}
