/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tokens by which users of other hosts show cmomd who they are.  The file has a line for
 * each, and only a digest of it; '#' starts a comment:
 *
 *	USER <SHA-256 of the token, 64 hexadecimal digits> <day it was made>
 *
 * A second file beside it has the changes that all nodes share (token_book.h). A line that is not
 * in there holds on this node only. Any process or thread may change the files.
 */
#ifndef TOCSIN_TOKEN_H
#define TOCSIN_TOKEN_H

#include <base/base.h>

#define TOKEN_FILE		"tokens"	/* below /etc/tocsin */
#define TOKEN_SHARED		".shared"	/* after that name */
#define TOKEN_LOCK		".lock"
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
 * token_read - the entries of a file that no removal has ended
 * @entries: allocated, for free()
 * @error: what is wrong, and the remedy
 * Return: their number; 0 also when there is no file; -EPERM: others than its owner may
 * read or write it; -EINVAL: malformed; -errno.
 */
int token_read(const char *path, struct token_entry **entries, char error[TOKEN_ERROR_MAX]);

/**
 * token_parse - all entries of a text in memory, which is taken apart
 * @name: what to call it in @error; @entries: room for TOKEN_COUNT_MAX
 */
int token_parse(const char *name, char *text, struct token_entry *entries,
		char error[TOKEN_ERROR_MAX]);

/* One line without its comment, which is taken apart. Return: it is well-formed. */
bool token_entry_parse(char *line, struct token_entry *entry);

/* Whose token is it? NULL: nobody's. */
const char *token_user(const struct token_entry *entries, int count, const char *token);

/* May it be the name of a user? */
bool token_user_ok(const char *user);

/* A new token for @user, beside those he has. Return: 0 or -errno with @error. */
int token_add(const char *path, const char *user, char token[TOKEN_TEXT_SIZE],
	      char error[TOKEN_ERROR_MAX]);

/* All tokens of @user, also other nodes'. Return: how many were here, or -errno with @error. */
int token_remove(const char *path, const char *user, char error[TOKEN_ERROR_MAX]);

/* The shared changes as a text, for free(); equal on nodes that know the same. NULL: @error. */
char *token_shared(const char *path, char error[TOKEN_ERROR_MAX]);

/* Take in another node's text, which is taken apart. Return: 0 or -errno with @error. */
int token_merge(const char *path, const char *name, char *shared, char error[TOKEN_ERROR_MAX]);

#endif
