// SPDX-License-Identifier: GPL-2.0-or-later
#include "token.h"

#include <base/base_key.h>

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <base/base_lines.h>

#define FILE_MAX	(TOKEN_COUNT_MAX * 160)
#define SECRET_SIZE	32

static void digest_of(const char *token, char digest[TOKEN_TEXT_SIZE])
{
	u8 hash[SECRET_SIZE];

	if (gnutls_hash_fast(GNUTLS_DIG_SHA256, token, strlen(token), hash) < 0)
		abort();
	base_hex_write(digest, hash, sizeof(hash));
}

bool token_user_ok(const char *user)
{
	size_t length = strlen(user);

	/* No blank ends the name in the file, no colon in HTTP's basic authentication. */
	for (const char *at = user; *at; at++)
		if ((unsigned char)*at <= ' ' || *at == ':' || *at == '#' || *at == 0x7f)
			return false;
	return length && length < TOKEN_USER_MAX;
}

/* ---- reading ---- */

static bool line_parse(char *line, struct token_entry *entry)
{
	char *rest, *user = strtok_r(line, " \t", &rest);
	char *digest = strtok_r(NULL, " \t", &rest), *day = strtok_r(NULL, " \t", &rest);
	u8 hash[SECRET_SIZE];

	memset(entry, 0, sizeof(*entry));
	return digest && token_user_ok(user) && !base_hex_read(digest, hash, sizeof(hash)) &&
	       !strtok_r(NULL, " \t", &rest) &&
	       !base_str_copy(entry->user, sizeof(entry->user), user) &&
	       !base_str_copy(entry->digest, sizeof(entry->digest), digest) &&
	       !base_str_copy(entry->day, sizeof(entry->day), day ? day : "");
}

int token_parse(const char *name, char *text, struct token_entry *entries,
		char error[TOKEN_ERROR_MAX])
{
	int count = 0, number = 0;
	char *line;

	while ((line = base_lines_next(&text))) {
		number++;
		line[strcspn(line, "#")] = '\0';
		line = base_str_trim(line);
		if (!*line)
			continue;
		if (count == TOKEN_COUNT_MAX) {
			base_str_print(error, TOKEN_ERROR_MAX, "%s: %d tokens are the limit; "
				       "remove some with cmom token remove USER", name,
				       TOKEN_COUNT_MAX);
			return -E2BIG;
		}
		if (!line_parse(line, &entries[count++])) {
			base_str_print(error, TOKEN_ERROR_MAX, "%s:%d: USER and 64 hexadecimal "
				       "digits are expected; delete the line, and make a new "
				       "token with cmom token add USER", name, number);
			return -EINVAL;
		}
	}
	return count;
}

static int mode_check(const char *path, char error[TOKEN_ERROR_MAX])
{
	struct stat file;

	if (stat(path, &file) || !(file.st_mode & 077))
		return 0;
	base_str_print(error, TOKEN_ERROR_MAX, "%s: others than its owner may use it (mode %04o): "
		       "chmod 600 it, and check that you know all its users", path,
		       file.st_mode & 07777U);
	return -EPERM;
}

int token_read(const char *path, struct token_entry **entries, char error[TOKEN_ERROR_MAX])
{
	int count = mode_check(path, error);
	char *text = NULL;
	ssize_t size;

	*entries = NULL;
	if (count)
		return count;
	size = base_lines_read(path, FILE_MAX, 0, &text);
	if (size == -ENOENT)
		return 0;
	if (size < 0) {
		base_str_print(error, TOKEN_ERROR_MAX, "%s: %s", path, base_file_error((int)size));
		return (int)size;
	}
	*entries = calloc(TOKEN_COUNT_MAX, sizeof(**entries));
	count = *entries ? token_parse(path, text, *entries, error) : -ENOMEM;
	free(text);
	if (count < 0) {
		free(*entries);
		*entries = NULL;
	}
	return count;
}

const char *token_user(const struct token_entry *entries, int count, const char *token)
{
	char digest[TOKEN_TEXT_SIZE];

	/* How long it takes tells of the digest only, which nobody can choose. */
	digest_of(token, digest);
	for (int i = 0; i < count; i++)
		if (!strcasecmp(entries[i].digest, digest))
			return entries[i].user;
	return NULL;
}

/* ---- changing ---- */

static int file_write(const char *path, const struct token_entry *entries, int count,
		      char error[TOKEN_ERROR_MAX])
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	int err;

	if (!out)
		return -ENOMEM;
	fprintf(out, "# Tokens of cmomd, as digests; made by cmom token add USER\n");
	for (int i = 0; i < count; i++)
		if (*entries[i].user)
			fprintf(out, "%s %s %s\n", entries[i].user, entries[i].digest,
				entries[i].day);
	err = fclose(out) ? -ENOMEM : base_file_write(path, text, size, 0600);
	free(text);
	if (err)
		base_str_print(error, TOKEN_ERROR_MAX, "%s: %s", path, strerror(-err));
	return err;
}

static void entry_make(struct token_entry *entry, const char *user, char token[TOKEN_TEXT_SIZE])
{
	u8 secret[SECRET_SIZE];
	time_t now = time(NULL);
	struct tm utc;

	base_random(secret, sizeof(secret));
	base_hex_write(token, secret, sizeof(secret));
	base_key_wipe(secret, sizeof(secret));
	memset(entry, 0, sizeof(*entry));
	base_str_copy(entry->user, sizeof(entry->user), user);
	digest_of(token, entry->digest);
	strftime(entry->day, sizeof(entry->day), "%Y-%m-%d", gmtime_r(&now, &utc));
}

int token_add(const char *path, const char *user, char token[TOKEN_TEXT_SIZE],
	      char error[TOKEN_ERROR_MAX])
{
	struct token_entry *entries, *grown;
	int count, err;

	if (!token_user_ok(user)) {
		base_str_print(error, TOKEN_ERROR_MAX, "'%.80s' cannot be a user: 1 to %d "
			       "characters without blanks, ':' and '#'", user, TOKEN_USER_MAX - 1);
		return -EINVAL;
	}
	count = token_read(path, &entries, error);
	if (count < 0)
		return count;
	if (count == TOKEN_COUNT_MAX) {
		base_str_print(error, TOKEN_ERROR_MAX, "%d tokens are the limit; remove some with "
			       "cmom token remove USER", TOKEN_COUNT_MAX);
		free(entries);
		return -E2BIG;
	}
	grown = reallocarray(entries, (size_t)count + 1, sizeof(*grown));
	if (!grown) {
		free(entries);
		return -ENOMEM;
	}
	entry_make(&grown[count], user, token);
	err = file_write(path, grown, count + 1, error);
	free(grown);
	return err;
}

int token_remove(const char *path, const char *user, char error[TOKEN_ERROR_MAX])
{
	struct token_entry *entries;
	int count = token_read(path, &entries, error), removed = 0, err = 0;

	if (count < 0)
		return count;
	for (int i = 0; i < count; i++) {
		if (strcmp(entries[i].user, user))
			continue;
		entries[i].user[0] = '\0';
		removed++;
	}
	if (removed)
		err = file_write(path, entries, count, error);
	free(entries);
	return err ? err : removed;
}
