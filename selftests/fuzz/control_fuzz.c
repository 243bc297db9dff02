// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: cmd/package/control.c
/* Any text as a legacy control script. */
#include <stdlib.h>

#include "control.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static struct control control;
	char *text = calloc(1, size + 1);

	if (!text)
		return 0;
	memcpy(text, data, size);
	if (!control_parse(&control, text, "db")) {
		const struct control_span *last = &control.variable[control.count - 1].source;

		control_mentions(&control, (struct control_span){ "VG", 2 }, "[=");
		if (last->text && last->text + last->length > control.customer.text)
			abort();
	}
	control_assignments_parse(&control, text);
	free(text);
	return 0;
}
