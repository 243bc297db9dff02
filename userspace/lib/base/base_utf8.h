/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Text in UTF-8 that other programs have printed. */
#ifndef TOCSIN_BASE_UTF8_H
#define TOCSIN_BASE_UTF8_H

#include <stdbool.h>
#include <string.h>

/* Bytes of a character that begins with @first; 0: none does. */
static inline size_t base_utf8_announced(unsigned char first)
{
	if (first < 0x80)
		return 1;
	return first < 0xc2 || first > 0xf4 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
}

/* Bytes of the character at @text by RFC 3629; 0: it is malformed, or NUL. @length: at least 1 */
static inline size_t base_utf8_size(const char *text, size_t length)
{
	const unsigned char *at = (const unsigned char *)text;
	unsigned char low = *at == 0xe0 ? 0xa0 : *at == 0xf0 ? 0x90 : 0x80;
	unsigned char high = *at == 0xed ? 0x9f : *at == 0xf4 ? 0x8f : 0xbf;
	size_t size = base_utf8_announced(*at);

	if (*at < 0x80)
		return *at != 0;
	if (!size || size > length || at[1] < low || at[1] > high)
		return 0;
	for (size_t i = 2; i < size; i++)
		if ((at[i] & 0xc0) != 0x80)
			return 0;
	return size;
}

/* Is it UTF-8 without NUL?  Check a text that must arrive unchanged, such as a command. */
static inline bool base_utf8_valid(const char *text, size_t length)
{
	for (size_t at = 0, size; at < length; at += size) {
		size = base_utf8_size(text + at, length - at);
		if (!size)
			return false;
	}
	return true;
}

/* Return: @length, less the bytes of a last character that was cut. */
static inline size_t base_utf8_whole(const char *text, size_t length)
{
	for (size_t have = 1; have <= 3 && have <= length; have++) {
		unsigned char byte = (unsigned char)text[length - have];

		if ((byte & 0xc0) != 0x80)
			return base_utf8_announced(byte) > have ? length - have : length;
	}
	return length;
}

/* The precision for "%.*s" that prints at most @most bytes of @text, and no half character. */
static inline int base_utf8_fit(const char *text, size_t most)
{
	return (int)base_utf8_whole(text, strnlen(text, most));
}

/**
 * base_utf8_clean - keep the letters of a text, but nothing that steers a terminal
 * @text: changed in place; it gets no NUL at its end
 * Escape sequences, NUL and a last character that was cut are dropped.  Tab and carriage return
 * become blanks, and line feeds stay.  Other control characters and malformed bytes become '?'.
 * Return: the new length, which is at most @length.
 */
size_t base_utf8_clean(char *text, size_t length);

/* The same for a string that is to be one line: line feeds become blanks.  Return: @text. */
char *base_utf8_line(char *text);

#endif
