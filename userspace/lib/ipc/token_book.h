/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the nodes tell each other about tokens: which were made, and whose were removed.
 *
 *	version 1
 *	token STAMP USER DIGEST DAY
 *	removed STAMP USER
 *
 * A removal ends the user's tokens up to its stamp, and those that are in no book. It is kept
 * for ever, so books can be merged in any order and an old one brings nothing back. A stamp is
 * the time in seconds, raised above the user's other stamps: clocks decide only between changes
 * on nodes that could not reach each other.
 */
#ifndef TOCSIN_TOKEN_BOOK_H
#define TOCSIN_TOKEN_BOOK_H

#include "token.h"

/* In hexadecimal a full book fits one message. */
#define TOKEN_BOOK_MAX		3000
#define TOKEN_BOOK_BYTES	(TOKEN_BOOK_MAX * 170)

/* @entry: a removal has only the user */
struct token_record {
	u64 stamp;
	struct token_entry entry;
};

/* Begins zeroed; the caller frees @record, which is sorted and has nothing that has ended. */
struct token_book {
	struct token_record *record;
	int count;
};

/**
 * token_book_merge - add the records of a text, which is taken apart
 * @name: what to call it in @error
 * Return: 0, or -errno with @error; the book is of no use then.
 */
int token_book_merge(struct token_book *book, const char *name, char *text,
		     char error[TOKEN_ERROR_MAX]);

/* Add a token, or without a digest a removal. @now: seconds. Return: as above. */
int token_book_add(struct token_book *book, const struct token_entry *entry, u64 now,
		   char error[TOKEN_ERROR_MAX]);

/* Return: the text, for free(); equal books have equal texts. NULL: out of memory. */
char *token_book_print(const struct token_book *book);

bool token_book_has(const struct token_book *book, const struct token_entry *entry);

/* Has a removal ended this token? */
bool token_book_ends(const struct token_book *book, const struct token_entry *entry);

#endif
