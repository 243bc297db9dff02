/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files and characters that editors, manuals and mistakes make of a text file. */
#ifndef TOCSIN_CONF_FORM_H
#define TOCSIN_CONF_FORM_H

#include <conf/conf.h>

/* What a file is that is no text at all, or no configuration. */
struct conf_form {
	const char *found;
	const char *remedy;
};

/* NULL when the file may be read line by line. */
const struct conf_form *conf_form_foreign(const char *text, size_t length);

/* Bytes of the letter at the start of a text: 1 to 4 (UTF-8; a byte that is no part
 * of a good letter counts as one). */
size_t conf_form_letter(const char *text, size_t length);

/* Number of letters. */
size_t conf_form_letters(const char *text, size_t length);

/* Typographic quotes, dashes and spaces that a word processor or a manual puts in
 * the place of those of the keyboard. */
enum conf_pasted {
	CONF_PASTED_NOTHING,
	CONF_PASTED_QUOTE,
	CONF_PASTED_DASH,
	CONF_PASTED_SPACE,
	CONF_PASTED_BYTE,	/* no UTF-8: it may be any of them in another encoding */
};

/* The first of them in a text. */
enum conf_pasted conf_form_pasted(const char *text, size_t length);

/* What was found, and what to type instead. */
const struct conf_form *conf_form_pasted_words(enum conf_pasted pasted);

#endif
