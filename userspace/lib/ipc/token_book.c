// SPDX-License-Identifier: GPL-2.0-or-later
#include "token_book.h"

#include <stdio.h>
#include <stdlib.h>
#include <base/base_lines.h>

#define VERSION		"version 1"
#define STAMP_MAX	(1ULL << 60)
#define BLANKS		" \t"

static bool is_removal(const struct token_record *record)
{
	return !*record->entry.digest;
}

/* By user, the newest first. Of equal stamps the removal comes first, and so wins. */
static int record_compare(const void *left, const void *right)
{
	const struct token_record *a = left, *b = right;

	return strcmp(a->entry.user, b->entry.user) ?:
	       (a->stamp < b->stamp) - (a->stamp > b->stamp) ?:
	       strcmp(a->entry.digest, b->entry.digest) ?: strcmp(a->entry.day, b->entry.day);
}

static int full(char error[TOKEN_ERROR_MAX])
{
	base_str_print(error, TOKEN_ERROR_MAX, "%d tokens and removed users are the limit; to "
		       "start again, delete /etc/tocsin/tokens and tokens.shared on all nodes "
		       "while the cluster is halted", TOKEN_BOOK_MAX);
	return -E2BIG;
}

static int settle(struct token_book *book, char error[TOKEN_ERROR_MAX])
{
	int kept = 0;

	if (book->count)
		qsort(book->record, (size_t)book->count, sizeof(*book->record), record_compare);
	for (int i = 0; i < book->count; i++) {
		const struct token_record *last = kept ? &book->record[kept - 1] : NULL;

		if (!last || strcmp(last->entry.user, book->record[i].entry.user) ||
		    (!is_removal(last) && record_compare(last, &book->record[i])))
			book->record[kept++] = book->record[i];
	}
	book->count = kept;
	return kept > TOKEN_BOOK_MAX ? full(error) : 0;
}

static int append(struct token_book *book, const struct token_record *record,
		  char error[TOKEN_ERROR_MAX])
{
	struct token_record *grown;

	if (book->count == 2 * TOKEN_BOOK_MAX)
		return full(error);
	grown = reallocarray(book->record, ((size_t)book->count | 63) + 1, sizeof(*grown));
	if (!grown) {
		base_str_copy(error, TOKEN_ERROR_MAX, "out of memory");
		return -ENOMEM;
	}
	book->record = grown;
	grown[book->count++] = *record;
	return 0;
}

static bool record_parse(char *line, struct token_record *record)
{
	char *rest, *kind = strtok_r(line, BLANKS, &rest), *stamp = strtok_r(NULL, BLANKS, &rest);

	memset(record, 0, sizeof(*record));
	if (!stamp || base_str_u64(stamp, 1, STAMP_MAX, &record->stamp))
		return false;
	if (!strcmp(kind, "token"))
		return token_entry_parse(rest, &record->entry);
	rest = base_str_trim(rest);
	return !strcmp(kind, "removed") && token_user_ok(rest) &&
	       !base_str_copy(record->entry.user, sizeof(record->entry.user), rest);
}

int token_book_merge(struct token_book *book, const char *name, char *text,
		     char error[TOKEN_ERROR_MAX])
{
	struct token_record record;
	int number = 0, taken = 0, err = 0;
	char *line;

	while (!err && (line = base_lines_next(&text))) {
		number++;
		line[strcspn(line, "#")] = '\0';
		line = base_str_trim(line);
		if (!*line)
			continue;
		if (taken ? !record_parse(line, &record) : strcmp(line, VERSION) != 0) {
			base_str_print(error, TOKEN_ERROR_MAX, "%s:%d: it is damaged, or of a "
				       "later release; delete the file, and cmom token list "
				       "fetches it from the other nodes", name, number);
			return -EINVAL;
		}
		if (taken++)
			err = append(book, &record, error);
	}
	return err ?: settle(book, error);
}

int token_book_add(struct token_book *book, const struct token_entry *entry, u64 now,
		   char error[TOKEN_ERROR_MAX])
{
	struct token_record record = { now ?: 1, *entry };

	for (int i = 0; i < book->count; i++)
		if (!strcmp(book->record[i].entry.user, entry->user) &&
		    book->record[i].stamp >= record.stamp)
			record.stamp = book->record[i].stamp + (book->record[i].stamp < STAMP_MAX);
	return append(book, &record, error) ?: settle(book, error);
}

char *token_book_print(const struct token_book *book)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	fputs("# Changes of cmomd's tokens on all nodes; do not edit or copy it\n" VERSION "\n",
	      out);
	for (int i = 0; i < book->count; i++) {
		const struct token_entry *entry = &book->record[i].entry;
		unsigned long long stamp = book->record[i].stamp;

		if (is_removal(&book->record[i]))
			fprintf(out, "removed %llu %s\n", stamp, entry->user);
		else
			fprintf(out, "token %llu %s %s %s\n", stamp, entry->user, entry->digest,
				entry->day);
	}
	if (!fclose(out))
		return text;
	free(text);
	return NULL;
}

static bool holds(const struct token_book *book, const char *user, const char *digest)
{
	for (int i = 0; i < book->count; i++)
		if (!strcmp(book->record[i].entry.user, user) &&
		    !strcasecmp(book->record[i].entry.digest, digest))
			return true;
	return false;
}

bool token_book_has(const struct token_book *book, const struct token_entry *entry)
{
	return holds(book, entry->user, entry->digest);
}

bool token_book_ends(const struct token_book *book, const struct token_entry *entry)
{
	return holds(book, entry->user, "") && !token_book_has(book, entry);
}
