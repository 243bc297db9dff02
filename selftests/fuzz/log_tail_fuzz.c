// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/assist/assist_tail.c lib/assist/assist_error.c lib/status/output.c lib/base/[bj]*.c
// libs: -lsystemd -lgnutls -ljansson
/* Any bytes as the end of a package's log. */
#include <assist/assist_error.h>
#include <assist/assist_tail.h>
#include <base/base_utf8.h>
#include <base/jsontext.h>
#include <status/output.h>

#include "must.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

static void lines_check(char *text, size_t size)
{
	json_auto_t *units = json_pack("{s:b}", "a.service", true);
	json_auto_t *lines = output_log_lines(&(struct output_log){
		.text = text, .size = size, .modified_us = 1ULL << 51, .units = units });
	json_int_t last_us = 0;
	const json_t *line;
	size_t at;

	json_array_foreach(lines, at, line) {
		must(*base_json_text(line, "text") && !strchr(base_json_text(line, "text"), '\n'));
		must(base_json_int(line, "time_us") >= last_us && !json_object_get(line, "what"));
		last_us = base_json_int(line, "time_us");
	}
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const char *line[ASSIST_TAIL_LINES];
	char *text = calloc(1, size + 1);
	u16 count;

	must(text);
	memcpy(text, data, size);
	lines_check(text, size);
	memcpy(text, data, size);
	count = assist_tail(text, size, line);
	must(count <= ASSIST_TAIL_LINES);
	for (u16 i = 0; i < count; i++) {
		must(*line[i] && line[i] >= text && line[i] < (i ? line[i - 1] : text + size));
		must(!strstr(line[i], "tocsin-event: "));
		must(!strpbrk(assist_field_clean((char *)line[i]), "\"\\\n\r\033"));
		must(base_utf8_valid(line[i], strlen(line[i])));
	}
	memcpy(text, data, size);
	size = base_utf8_clean(text, size);
	must(base_utf8_valid(text, size) && !memchr(text, '\033', size));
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
