// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/secret/*.c lib/base/base_text.c lib/base/jsontext*.c pure/conf kmod/core
// libs: -ljansson
/* Any first line as a marked value, and the whole as a log: the value must not come through. */
#include <secret/secret.h>

#include "must.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static const char *const marks[] = { "pev_word" };
	const char *text = (const char *)data, *end = memchr(text, '\n', size);
	char *value = strndup(text, end ? (size_t)(end - text) : size), *shown;
	const struct conf_secret_line marked = { marks[0], strlen(marks[0]), value, marks, 1 };
	const struct conf_secret_line probe = {
		.keyword = "service_probe", .keyword_length = strlen("service_probe"),
		.value = value,
	};
	struct secrets secrets = { 0 };

	must(value);
	secrets_add_line(&secrets, &marked);
	secrets_add_line(&secrets, &probe);
	secrets_learn(&secrets, text, size);
	shown = secrets_hide(&secrets, text, size);
	must(shown);
	/* The value is the first line. With these signs it could look like an escape. */
	if (!conf_secret_is_common(value, strlen(value)) && !strpbrk(value, "(%'"))
		must(!strncmp(shown, CONF_HIDDEN_TEXT, strlen(CONF_HIDDEN_TEXT)));
	secrets_free(&secrets);
	free(shown);
	free(value);
	return 0;
}
