// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/lan/lan_report.c
/* Any bytes as a node's report of its interfaces: what is taken is written the same again. */
#include <stdlib.h>

#include <lan/lan_cluster.h>

#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	u8 again[LAN_REPORT_BYTES];
	struct lan_report report;

	if (lan_report_decode(&report, data, size))
		return 0;
	lan_report_encode(&report, again);
	if (memcmp(again, data, sizeof(again)))
		abort();
	return 0;
}
