// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/ipc/token.c lib/base/base*.c kmod/core
// libs: -lgnutls -ljansson
/* Any text as a file of tokens. */
#include <stdlib.h>

#include <ipc/token.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static struct token_entry entries[TOKEN_COUNT_MAX];
	char *text = calloc(1, size + 1), error[TOKEN_ERROR_MAX] = "";
	int count;

	memcpy(text, data, size);
	count = token_parse("file", text, entries, error);
	if (count < 0 && !error[0])
		abort();
	for (int i = 0; i < count; i++)
		if (!token_user_ok(entries[i].user) || strlen(entries[i].digest) != 64)
			abort();
	free(text);
	return 0;
}
