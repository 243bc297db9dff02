// SPDX-License-Identifier: GPL-2.0-or-later
/* Tokens: made, found, removed; files that others could read or that are damaged. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <ipc/token.h>

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static char path[64];
static char error[TOKEN_ERROR_MAX];

static bool belongs_to(const char *token, const char *user)
{
	struct token_entry *entries;
	int count = token_read(path, &entries, error);
	const char *found = token_user(entries, count, token);
	bool is = user ? found && !strcmp(found, user) : !found;

	assert_true(count >= 0);
	free(entries);
	return is;
}

static void made_and_removed(void **state)
{
	char ann[TOKEN_TEXT_SIZE], again[TOKEN_TEXT_SIZE], bob[TOKEN_TEXT_SIZE], *text = NULL;
	struct stat file;

	unlink(path);
	assert_true(belongs_to("", NULL));
	assert_int_equal(token_add(path, "ann", ann, error), 0);
	assert_int_equal(token_add(path, "bob", bob, error), 0);
	assert_int_equal(token_add(path, "ann", again, error), 0);
	assert_true(belongs_to(ann, "ann") && belongs_to(again, "ann") && belongs_to(bob, "bob"));
	ann[0] ^= 1;
	assert_true(belongs_to(ann, NULL));
	/* Only the owner may read it, and it does not have the token itself. */
	assert_int_equal(stat(path, &file), 0);
	assert_int_equal(file.st_mode & 0777, 0600);
	assert_true(base_file_read(path, 10000, &text) > 0);
	assert_null(strstr(text, bob));
	free(text);
	assert_int_equal(token_remove(path, "ann", error), 2);
	assert_true(belongs_to(again, NULL) && belongs_to(bob, "bob"));
	assert_int_equal(token_remove(path, "ann", error), 0);
	assert_int_equal(token_add(path, "a b", ann, error), -EINVAL);
	assert_int_equal(token_add(path, "a:b", ann, error), -EINVAL);
	assert_int_equal(token_add(path, "", ann, error), -EINVAL);
}

static void files_refused(void **state)
{
	struct token_entry *entries;

	assert_int_equal(base_file_write(path, "# one\n\nann 12\n", 14, 0600), 0);
	assert_int_equal(token_read(path, &entries, error), -EINVAL);
	assert_non_null(strstr(error, ":3: "));
	assert_int_equal(base_file_write(path, "", 0, 0640), 0);
	assert_int_equal(chmod(path, 0640), 0);
	assert_int_equal(token_read(path, &entries, error), -EPERM);
	assert_non_null(strstr(error, "chmod 600"));
	unlink(path);
}

static int files_remove(void **state)
{
	char name[80];

	snprintf(name, sizeof(name), "%s" TOKEN_SHARED, path);
	unlink(name);
	snprintf(name, sizeof(name), "%s" TOKEN_LOCK, path);
	return unlink(name);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(made_and_removed), cmocka_unit_test(files_refused),
	};

	snprintf(path, sizeof(path), "/tmp/tocsin-token-%d", (int)getpid());
	return cmocka_run_group_tests(tests, NULL, files_remove);
}
