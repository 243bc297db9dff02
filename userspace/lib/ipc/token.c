// SPDX-License-Identifier: GPL-2.0-or-later
#include "token.h"
#include "token_book.h"

#include <base/base_key.h>

#include <fcntl.h>
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <base/base_lines.h>
#include <unistd.h>

#define FILE_MAX	(TOKEN_COUNT_MAX * 160)
#define SECRET_SIZE	32
#define LOCK_TRIES	500
#define LOCK_PAUSE_US	20000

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

bool token_entry_parse(char *line, struct token_entry *entry)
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
		if (!token_entry_parse(line, &entries[count++])) {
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

/* @text: stays NULL if there is no such file */
static int text_read(const char *path, size_t max, char **text, char error[TOKEN_ERROR_MAX])
{
	ssize_t size = mode_check(path, error);

	if (size)
		return (int)size;
	size = base_lines_read(path, max, 0, text);
	if (size >= 0 || size == -ENOENT)
		return 0;
	base_str_print(error, TOKEN_ERROR_MAX, "%s: %s", path, base_file_error((int)size));
	return (int)size;
}

static int book_read(const char *path, struct token_book *book, char error[TOKEN_ERROR_MAX])
{
	char name[BASE_PATH_MAX], *text = NULL;
	int err;

	base_str_print(name, sizeof(name), "%s" TOKEN_SHARED, path);
	err = text_read(name, TOKEN_BOOK_BYTES, &text, error);
	if (!err && text)
		err = token_book_merge(book, name, text, error);
	free(text);
	return err;
}

/* Also those that have ended. @entries: room for TOKEN_COUNT_MAX, for free() in any case */
static int lines_read(const char *path, struct token_entry **entries, char error[TOKEN_ERROR_MAX])
{
	char *text = NULL;
	int count;

	*entries = calloc(TOKEN_COUNT_MAX, sizeof(**entries));
	base_str_copy(error, TOKEN_ERROR_MAX, "out of memory");
	count = *entries ? text_read(path, FILE_MAX, &text, error) : -ENOMEM;
	if (!count && text)
		count = token_parse(path, text, *entries, error);
	free(text);
	return count;
}

/* Return: how many are left. */
static int ended_drop(const struct token_book *book, struct token_entry *entries, int count)
{
	int kept = 0;

	for (int i = 0; i < count; i++)
		if (!token_book_ends(book, &entries[i]))
			entries[kept++] = entries[i];
	return kept;
}

int token_read(const char *path, struct token_entry **entries, char error[TOKEN_ERROR_MAX])
{
	struct token_book book = { 0 };
	int count = lines_read(path, entries, error);

	if (count >= 0)
		count = book_read(path, &book, error) ?: ended_drop(&book, *entries, count);
	free(book.record);
	if (count <= 0) {
		free(*entries);
		*entries = NULL;
	}
	return count;
}

char *token_shared(const char *path, char error[TOKEN_ERROR_MAX])
{
	struct token_book book = { 0 };
	char *text;

	base_str_copy(error, TOKEN_ERROR_MAX, "out of memory");
	text = book_read(path, &book, error) ? NULL : token_book_print(&book);
	free(book.record);
	return text;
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
		fprintf(out, "%s %s %s\n", entries[i].user, entries[i].digest, entries[i].day);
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

/* Both files under their lock. @before: the book on the disk; @book: the one to be saved */
struct change {
	const char *path;
	char *error;
	int lock;
	struct token_entry *entries;
	int count;
	struct token_book before, book;
};

/* Not for ever: a command that was stopped with the lock must not use up cmclconfd's jobs. */
static int lock_take(int fd)
{
	for (int tries = 1; flock(fd, LOCK_EX | LOCK_NB); tries++) {
		if (errno != EWOULDBLOCK || tries == LOCK_TRIES)
			return errno == EWOULDBLOCK ? -EBUSY : -errno;
		usleep(LOCK_PAUSE_US);
	}
	return 0;
}

/* change_end() follows in any case. */
static int change_begin(struct change *change, const char *path, char error[TOKEN_ERROR_MAX])
{
	char name[BASE_PATH_MAX];
	int err;

	*change = (struct change){ .path = path, .error = error };
	base_str_print(name, sizeof(name), "%s" TOKEN_LOCK, path);
	change->lock = open(name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	err = change->lock < 0 ? -errno : lock_take(change->lock);
	if (err) {
		base_str_print(error, TOKEN_ERROR_MAX, "%s: %s", path, err == -EBUSY ?
			       "another program is changing it; try again" : strerror(-err));
		return err;
	}
	change->count = lines_read(path, &change->entries, error);
	if (change->count < 0)
		return change->count;
	return book_read(path, &change->before, error) ?: book_read(path, &change->book, error);
}

static void change_end(struct change *change)
{
	free(change->entries);
	free(change->before.record);
	free(change->book.record);
	if (change->lock >= 0)
		close(change->lock);
}

static bool is_listed(const struct change *change, const struct token_entry *entry)
{
	for (int i = 0; i < change->count; i++)
		if (!strcasecmp(change->entries[i].digest, entry->digest))
			return true;
	return false;
}

static int book_write(const struct change *change)
{
	char *before = token_book_print(&change->before), *text = token_book_print(&change->book);
	char name[BASE_PATH_MAX];
	int err = before && text ? 0 : -ENOMEM;

	base_str_print(name, sizeof(name), "%s" TOKEN_SHARED, change->path);
	if (!err && strcmp(before, text))
		err = base_file_write(name, text, strlen(text), 0600);
	if (err)
		base_str_print(change->error, TOKEN_ERROR_MAX, "%s: %s", name, strerror(-err));
	free(before);
	free(text);
	return err;
}

static int too_many(char error[TOKEN_ERROR_MAX])
{
	base_str_print(error, TOKEN_ERROR_MAX, "%d tokens are the limit; remove some with "
		       "cmom token remove USER", TOKEN_COUNT_MAX);
	return -E2BIG;
}

/*
 * Only what is new in the book gets a line, so a line that was deleted by hand stays away. The
 * book is written last: after an interruption the same is new again. A full file must not hold
 * up a removal.
 */
static int change_save(struct change *change)
{
	int count = change->count, err;
	bool changed, room = true;

	change->count = ended_drop(&change->book, change->entries, count);
	changed = change->count != count;
	for (int i = 0; i < change->book.count && room; i++) {
		const struct token_entry *entry = &change->book.record[i].entry;

		if (!*entry->digest || token_book_has(&change->before, entry) ||
		    is_listed(change, entry))
			continue;
		room = change->count < TOKEN_COUNT_MAX;
		if (room)
			change->entries[change->count++] = *entry;
		changed |= room;
	}
	err = changed ? file_write(change->path, change->entries, change->count, change->error) : 0;
	return err ?: book_write(change) ?: room ? 0 : too_many(change->error);
}

int token_add(const char *path, const char *user, char token[TOKEN_TEXT_SIZE],
	      char error[TOKEN_ERROR_MAX])
{
	struct token_entry entry;
	struct change change;
	int err;

	if (!token_user_ok(user)) {
		base_str_print(error, TOKEN_ERROR_MAX, "'%.80s' cannot be a user: 1 to %d "
			       "characters without blanks, ':' and '#'", user, TOKEN_USER_MAX - 1);
		return -EINVAL;
	}
	entry_make(&entry, user, token);
	err = change_begin(&change, path, error);
	if (!err && change.count == TOKEN_COUNT_MAX)
		err = too_many(error);
	err = err ?: token_book_add(&change.book, &entry, (u64)time(NULL), error) ?:
	      change_save(&change);
	change_end(&change);
	return err;
}

int token_remove(const char *path, const char *user, char error[TOKEN_ERROR_MAX])
{
	struct token_entry removal = { 0 };
	struct change change;
	int err, removed = 0;

	if (!token_user_ok(user))
		return 0;
	base_str_copy(removal.user, sizeof(removal.user), user);
	err = change_begin(&change, path, error);
	for (int i = 0; !err && i < change.count; i++)
		removed += !strcmp(change.entries[i].user, user);
	err = err ?: token_book_add(&change.book, &removal, (u64)time(NULL), error) ?:
	      change_save(&change);
	change_end(&change);
	return err ?: removed;
}

int token_merge(const char *path, const char *name, char *shared, char error[TOKEN_ERROR_MAX])
{
	struct change change;
	int err = change_begin(&change, path, error) ?:
		  token_book_merge(&change.book, name, shared, error) ?: change_save(&change);

	change_end(&change);
	return err;
}
