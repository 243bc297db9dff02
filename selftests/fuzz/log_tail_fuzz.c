// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/assist/assist_tail.c lib/base/base*.c lib/base/jsontext*.c
// libs: -lsystemd -lgnutls -ljansson
/* Any bytes as the end of a package's log. */
#include <assist/assist_tail.h>
#include <base/base_utf8.h>
#include <base/jsontext.h>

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
		must(jsontext_valid(line[i], strlen(line[i])));
	}
	memcpy(text, data, size);
	size = base_utf8_clean(text, size);
	must(jsontext_valid(text, size) && !memchr(text, '\033', size));
	free(text);
	return 0;
}
