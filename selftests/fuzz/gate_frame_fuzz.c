// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: kmod/core/core_gates.c
/* Any bytes as a frame at the shut packet gate. */
#include "core_gates.h"
#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static const struct core_gate_rules none, rules = {
		.heartbeat_port = 5300,
		.port_count = 1, .port = { 5300 },
		.address_count = 2, .address = { { 4, "four" }, { 16, "sixteen" } },
	};
	bool passes = core_gate_passes(&rules, data, size);

	/* Only the node's own addresses make a difference. */
	if (passes != core_gate_passes(&none, data, size))
		must(passes && (memmem(data, size, "four", 4) || memmem(data, size, "sixteen", 7)));
	return 0;
}
