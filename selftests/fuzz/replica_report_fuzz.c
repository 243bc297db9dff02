// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/ipc/replica_report.c lib/base/base_[tu]*.c lib/base/jsontext*.c
// libs: -ljansson
/* Any text as an agent's report, and as its attributes. */
#include <stdlib.h>

#include <base/base_utf8.h>
#include <ipc/replica_report.h>

#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size), part[REPORT_PARTS][REPORT_PART_SIZE];
	const char *parts[REPORT_PARTS] = { text, text, NULL, text };
	struct replica_report sent, got;

	replica_report_decode(&got, 1, 1, parts);
	replica_report_parse(&sent, text);
	replica_report_encode(&sent, 1, 1, part);
	for (int i = 0; i < REPORT_PARTS; i++) {
		must(base_utf8_valid(part[i], strlen(part[i])));
		parts[i] = part[i];
	}
	replica_report_decode(&got, 1, 1, parts);
	must(!strcmp(sent.problem, got.problem));
	must(got.critical == (sent.critical && *sent.problem));
	must(!memcmp(sent.number, got.number, sizeof(got.number)));
	free(text);
	return 0;
}
