/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checking, cutting and filtering of text in UTF-8. */
#ifndef TOCSIN_BASE_UTF8_H
#define TOCSIN_BASE_UTF8_H

#include <string.h>
#include <unistr.h>

/* Is it UTF-8 without NUL?  Check a text that must arrive unchanged, such as a command. */
static inline bool base_utf8_valid(const char *text, size_t length)
{
	return !memchr(text, '\0', length) && !u8_check((const uint8_t *)text, length);
}

/* Return: @length, less the bytes of a last character that was cut. */
static inline size_t base_utf8_whole(const char *text, size_t length)
{
	const int incomplete = -2;
	ucs4_t letter;

	for (size_t have = 1; have <= 3 && have <= length; have++)
		if (u8_mbtoucr(&letter, (const uint8_t *)text + length - have, have) == incomplete)
			return length - have;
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

/*
 * The same for a string that a command shows.  Tabs stay.  Only the sequences that set colours
 * are dropped; the others show with '?' for their control characters.  Return: @text.
 */
char *base_utf8_plain(char *text);

#endif
