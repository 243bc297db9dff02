// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/assist/assist_tail.c lib/assist/assist_error.c lib/base/base*.c lib/base/jsontext*.c
// libs: -lsystemd -lgnutls -ljansson
/* Any bytes as the end of a package's log. */
#include <assist/assist_error.h>
#include <assist/assist_tail.h>

#include "must.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const char *line[ASSIST_TAIL_LINES];
	char *text = calloc(1, size + 1);
	u16 count;

	must(text);
	memcpy(text, data, size);
	count = assist_tail(text, size, line);
	must(count <= ASSIST_TAIL_LINES);
	for (u16 i = 0; i < count; i++) {
		must(*line[i] && line[i] >= text && line[i] < (i ? line[i - 1] : text + size));
		must(!strstr(line[i], "tocsin-event: "));
		must(!strpbrk(assist_field_clean((char *)line[i]), "\"\\\n\r\033"));
	}
	for (int scope = ASSIST_ERROR_RUN; scope <= ASSIST_ERROR_VERDICT; scope++) {
		char error[ASSIST_ERROR_MAX];

		memcpy(text, data, size);
		assist_error_find(text, size, size % 4 ? "web" : NULL,
				  (enum assist_error_scope)scope, error);
		must(strlen(error) < sizeof(error) && !strchr(error, '\n'));
		must(assist_error_same(error, error));
	}
	free(text);
	return 0;
}
