// SPDX-License-Identifier: GPL-2.0-or-later
/* Tokens on several nodes, each of which is a pair of files here. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <ipc/token_book.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#define NODES	3
/* As the release before writes it; the tokens are "abc" and the empty text. */
#define OLD_FILE \
	"# Tokens of cmomd, as digests; made by cmom token add USER\n" \
	"ann ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad 2026-01-02\n" \
	"bob e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 2026-01-02\n"

static char top[] = "/tmp/tocsin-book-XXXXXX";
static char error[TOKEN_ERROR_MAX];

static const char *file(int node, const char *end)
{
	static char path[100];

	snprintf(path, sizeof(path), "%s/%d%s", top, node, end);
	return path;
}

static void put(int node, const char *end, const char *text)
{
	assert_int_equal(base_file_write(file(node, end), text, strlen(text), 0600), 0);
}

static char *get(int node, const char *end)
{
	char *text;

	assert_true(base_file_read(file(node, end), TOKEN_BOOK_BYTES, &text) >= 0);
	return text;
}

static void add(int node, const char *user, char token[TOKEN_TEXT_SIZE])
{
	assert_int_equal(token_add(file(node, ""), user, token, error), 0);
}

static int merge(int node, const char *text)
{
	char *copy = strdup(text);
	int err = token_merge(file(node, ""), "theirs", copy, error);

	free(copy);
	return err;
}

static void tell(int from, int to)
{
	char *text = token_shared(file(from, ""), error);

	assert_int_equal(merge(to, text), 0);
	free(text);
}

static bool accepts(int node, const char *token)
{
	struct token_entry *entries;
	int count = token_read(file(node, ""), &entries, error);
	bool known = token_user(entries, count, token);

	assert_true(count >= 0);
	free(entries);
	return known;
}

static int clean(void **state)
{
	for (int node = 0; node < NODES; node++) {
		unlink(file(node, ""));
		unlink(file(node, TOKEN_SHARED));
		unlink(file(node, TOKEN_LOCK));
	}
	return 0;
}

static void removed_token_stays_away(void **state)
{
	char first[TOKEN_TEXT_SIZE], second[TOKEN_TEXT_SIZE], *backup;

	add(0, "ann", first);
	tell(0, 1);
	tell(0, 2);
	assert_true(accepts(1, first) && accepts(2, first));
	backup = get(0, "");
	assert_int_equal(token_remove(file(1, ""), "ann", error), 1);
	add(1, "ann", second);
	tell(1, 0);
	tell(2, 0);
	assert_true(!accepts(0, first) && accepts(0, second));
	tell(0, 2);
	assert_true(!accepts(2, first) && accepts(2, second));
	put(0, "", backup);
	assert_false(accepts(0, first));
	free(backup);
}

static void old_files_stay_on_their_node(void **state)
{
	char token[TOKEN_TEXT_SIZE], *text;

	put(0, "", OLD_FILE);
	tell(0, 1);
	tell(1, 0);
	text = get(0, "");
	assert_string_equal(text, OLD_FILE);
	free(text);
	add(1, "ann", token);
	tell(1, 0);
	tell(0, 1);
	assert_true(accepts(0, "abc") && accepts(0, token) && !accepts(1, "abc"));
	assert_int_equal(token_remove(file(2, ""), "ann", error), 0);
	tell(2, 0);
	assert_true(!accepts(0, "abc") && accepts(0, ""));
	text = get(0, "");
	assert_null(strstr(text, "ba7816"));
	free(text);
}

static void deleted_line_stays_deleted(void **state)
{
	char ann[TOKEN_TEXT_SIZE], bob[TOKEN_TEXT_SIZE];

	add(0, "ann", ann);
	tell(0, 1);
	put(1, "", "");
	add(0, "bob", bob);
	tell(0, 1);
	assert_true(!accepts(1, ann) && accepts(1, bob));
}

static void interrupted_between_the_files(void **state)
{
	char token[TOKEN_TEXT_SIZE];

	add(0, "ann", token);
	tell(0, 1);
	unlink(file(1, TOKEN_SHARED));
	tell(0, 1);
	assert_int_equal(token_remove(file(1, ""), "ann", error), 1);
}

static void clock_of_another_node_is_ahead(void **state)
{
	char token[TOKEN_TEXT_SIZE];
	const char *ahead = "version 1\ntoken 99999999999 ann "
		"ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad 5138-11-16\n";

	assert_int_equal(merge(0, ahead), 0);
	assert_true(accepts(0, "abc"));
	assert_int_equal(token_remove(file(0, ""), "ann", error), 1);
	add(0, "ann", token);
	assert_int_equal(merge(0, ahead), 0);
	assert_true(!accepts(0, "abc") && accepts(0, token));
	assert_int_equal(merge(1, ahead), 0);
	assert_int_equal(merge(1, "version 1\nremoved 99999999999 ann\n"), 0);
	assert_false(accepts(1, "abc"));
}

static void writers_at_the_same_time(void **state)
{
	char token[TOKEN_TEXT_SIZE];
	int status;

	for (int i = 0; i < 8; i++)
		if (!fork())
			_exit(!!token_add(file(0, ""), "ann", token, error));
	while (wait(&status) > 0)
		assert_int_equal(status, 0);
	tell(0, 1);
	assert_int_equal(token_remove(file(1, ""), "ann", error), 8);
}

static void bad_books(void **state)
{
	char token[TOKEN_TEXT_SIZE], *text = malloc(TOKEN_BOOK_BYTES), *at = text;
	struct token_entry *entries;

	add(0, "ann", token);
	assert_int_equal(merge(0, "version 2\n"), -EINVAL);
	assert_int_equal(merge(0, "version 1\nremoved 99999999999 ann\nremoved x\n"), -EINVAL);
	assert_non_null(strstr(error, "theirs:3: "));
	at += snprintf(at, 20, "version 1\n");
	for (int i = 0; i < TOKEN_BOOK_MAX; i++)
		at += snprintf(at, 40, "removed 1 u%d\n", i);
	assert_int_equal(merge(0, text), -E2BIG);
	assert_true(accepts(0, token));
	put(0, TOKEN_SHARED, "junk\n");
	assert_int_equal(token_read(file(0, ""), &entries, error), -EINVAL);
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(removed_token_stays_away, clean),
		cmocka_unit_test_teardown(old_files_stay_on_their_node, clean),
		cmocka_unit_test_teardown(deleted_line_stays_deleted, clean),
		cmocka_unit_test_teardown(interrupted_between_the_files, clean),
		cmocka_unit_test_teardown(clock_of_another_node_is_ahead, clean),
		cmocka_unit_test_teardown(writers_at_the_same_time, clean),
		cmocka_unit_test_teardown(bad_books, clean),
	};

	return !mkdtemp(top) || cmocka_run_group_tests(tests, NULL, NULL) || rmdir(top);
}
