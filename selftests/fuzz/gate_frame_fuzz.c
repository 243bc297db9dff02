// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: kmod/core/core_gates.c
/* Any bytes as a frame at the shut packet gate. */
#include <stdlib.h>

#include "core_gates.h"
#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

/* The sum from the sender on, modulo 0xffff as in a checksum. */
static u32 sum_of(const u8 *frame, const struct core_gate_query *query)
{
	u32 sum = 0;

	for (size_t at = query->sender; at < query->target + query->size; at += 2)
		sum += frame[at] << 8 | frame[at + 1];
	return sum % 0xffff;
}

static void query_check(const struct core_gate_rules *rules, const u8 *data, size_t size)
{
	struct core_gate_query query;
	u8 *frame;

	if (!core_gate_query_find(data, size, &query))
		return;
	frame = malloc(size);
	if (!frame)
		abort();
	memcpy(frame, data, size);
	core_gate_query_sign(frame, &query, rules->address[query.size == 16].bytes);
	must(core_gate_passes(rules, frame, size));
	must(query.size == 4 || sum_of(frame, &query) == sum_of(data, &query));
	free(frame);
}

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
	query_check(&rules, data, size);
	return 0;
}
