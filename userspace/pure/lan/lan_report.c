// SPDX-License-Identifier: GPL-2.0-or-later
/* A report on the wire: a version byte, then its fields, big-endian. */
#include "lan_cluster.h"

#define VERSION	1

static void put(u8 **at, u64 value, u8 bytes)
{
	while (bytes--)
		*(*at)++ = (u8)(value >> 8 * bytes);
}

static u64 get(const u8 **at, u8 bytes)
{
	u64 value = 0;

	while (bytes--)
		value = value << 8 | *(*at)++;
	return value;
}

void lan_report_encode(const struct lan_report *report, u8 out[LAN_REPORT_BYTES])
{
	const struct lan_state *state = &report->state;

	put(&out, VERSION, 1);
	put(&out, report->question, 8);
	put(&out, report->echo, 8);
	put(&out, state->layout, 8);
	put(&out, state->linked, 4);
	put(&out, state->up, 4);
	put(&out, state->answering, 4);
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++) {
		put(&out, state->status[i], 1);
		put(&out, state->at[i], 1);
		put(&out, state->lan[i], 4);
	}
}

int lan_report_decode(struct lan_report *report, const void *data, size_t size)
{
	struct lan_state *state = &report->state;
	const u8 *at = data;

	memset(report, 0, sizeof(*report));
	if (size < LAN_REPORT_BYTES || get(&at, 1) != VERSION)
		return -EINVAL;
	report->question = get(&at, 8);
	report->echo = get(&at, 8);
	state->layout = get(&at, 8);
	state->linked = (u32)get(&at, 4);
	state->up = (u32)get(&at, 4);
	state->answering = (u32)get(&at, 4);
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++) {
		state->status[i] = (u8)get(&at, 1);
		state->at[i] = (u8)get(&at, 1);
		state->lan[i] = (u32)get(&at, 4);
		if (state->at[i] >= CONF_INTERFACES_MAX)
			return -EINVAL;
	}
	return 0;
}
