/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tokens by which users of other hosts show cmomd who they are.  The file has a line for
 * each, and only a digest of it; '#' starts a comment:
 *
 *	USER <SHA-256 of the token, 64 hexadecimal digits> <day it was made>
 */
#ifndef TOCSIN_TOKEN_H
#define TOCSIN_TOKEN_H

#include <base/base.h>

#define TOKEN_FILE		"tokens"	/* below /etc/tocsin */
#define TOKEN_USER_MAX		64
#define TOKEN_TEXT_SIZE		65		/* with its NUL */
#define TOKEN_ERROR_MAX		(BASE_PATH_MAX + 200)
#define TOKEN_COUNT_MAX		1000
#define TOKEN_DAY_SIZE		11

struct token_entry {
	char user[TOKEN_USER_MAX];
	char digest[TOKEN_TEXT_SIZE];
	char day[TOKEN_DAY_SIZE];
};

/**
 * token_read - all entries of a file
 * @entries: allocated, for free()
 * @error: what is wrong, and the remedy
 * Return: their number; 0 also when there is no file; -EPERM: others than its owner may
 * read or write it; -EINVAL: malformed; -errno.
 */
int token_read(const char *path, struct token_entry **entries, char error[TOKEN_ERROR_MAX]);

/**
 * token_parse - the same for text in memory, which is taken apart
 * @name: what to call it in @error; @entries: room for TOKEN_COUNT_MAX
 */
int token_parse(const char *name, char *text, struct token_entry *entries,
		char error[TOKEN_ERROR_MAX]);

/* Whose token is it? NULL: nobody's. */
const char *token_user(const struct token_entry *entries, int count, const char *token);

/* May it be the name of a user? */
bool token_user_ok(const char *user);

/* A new token for @user, beside those he has. Return: 0 or -errno with @error. */
int token_add(const char *path, const char *user, char token[TOKEN_TEXT_SIZE],
	      char error[TOKEN_ERROR_MAX]);

/* All tokens of @user. Return: how many there were, or -errno with @error. */
int token_remove(const char *path, const char *user, char error[TOKEN_ERROR_MAX]);

#endif
