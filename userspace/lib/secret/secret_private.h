/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_SECRET_PRIVATE_H
#define TOCSIN_SECRET_PRIVATE_H

#include "secret.h"

/* @word: it may be a part of a harmless word, so it counts only where it stands alone */
struct secret {
	struct secret *next;
	size_t length;
	bool word;
	char text[];
};

static inline bool secret_is_alnum(char c)
{
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* Other bytes than letters and digits may be escaped in a text, so they share one list. */
static inline unsigned int secret_list_of(char first)
{
	return secret_is_alnum(first) ? (unsigned int)first : 0;
}

#endif
