// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: cmd/remote/cmd_redact.c pure/conf kmod/core
/* Any first line as a secret value, and the whole as a log: the value must not come through. */
#include <stdlib.h>

#include "cmd_redact.h"
#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const char *text = (const char *)data, *end = memchr(text, '\n', size);
	size_t length = strnlen(text, end ? (size_t)(end - text) : size), written = 0;
	struct redact redact = { 0 };
	char *result = NULL;
	FILE *out = open_memstream(&result, &written);

	redact_add_value(&redact, text, length);
	if (redact_write(&redact, text, size, out) || fclose(out))
		abort();
	/* The word that stands for a secret might spell one. */
	if (length >= strlen("(hidden)") && !memchr(text, '(', length) &&
	    !memchr(text, ')', length) && memmem(result, written, text, length))
		abort();
	redact_free(&redact);
	free(result);
	return 0;
}
