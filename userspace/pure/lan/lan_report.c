// SPDX-License-Identifier: GPL-2.0-or-later
/* A report on the wire: a version byte, then its fields, big-endian. */
#include <bytes/bytes.h>

#include "lan_cluster.h"

#define VERSION	1

/* It becomes JSON. */
static void code_name(struct bytes *b, char name[LAN_NAME_SIZE])
{
	bytes_array(b, name, LAN_NAME_SIZE);
	bytes_require(b, !name[LAN_NAME_SIZE - 1]);
	for (u8 i = 0; i < LAN_NAME_SIZE; i++)
		bytes_require(b, !name[i] || (name[i] > ' ' && name[i] <= '~'));
}

static void code_report(struct bytes *b, struct lan_report *report)
{
	struct lan_state *state = &report->state;

	bytes_constant(b, VERSION, 1);
	BYTES_FIELD(b, report->question, 8);
	BYTES_FIELD(b, report->echo, 8);
	BYTES_FIELD(b, state->layout, 8);
	BYTES_FIELD(b, state->linked, 4);
	BYTES_FIELD(b, state->up, 4);
	BYTES_FIELD(b, state->answering, 4);
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++) {
		BYTES_FIELD(b, state->status[i], 1);
		BYTES_FIELD(b, state->at[i], 1);
		BYTES_FIELD(b, state->lan[i], 4);
		bytes_require(b, state->at[i] < CONF_INTERFACES_MAX);
	}
	BYTES_FIELD(b, state->routed, 4);
	BYTES_FIELD(b, state->gateway, 4);
	BYTES_FIELD(b, state->unrouted, 4);
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++)
		code_name(b, state->dead_port[i]);
}

void lan_report_encode(const struct lan_report *report, u8 out[LAN_REPORT_BYTES])
{
	struct bytes b = bytes_writer(out, LAN_REPORT_BYTES, BYTES_BIG);
	struct lan_report copy = *report;

	code_report(&b, &copy);
}

int lan_report_decode(struct lan_report *report, const void *data, size_t size)
{
	struct bytes b = bytes_reader(data, size, BYTES_BIG);

	memset(report, 0, sizeof(*report));
	code_report(&b, report);
	return b.bad ? -EINVAL : 0;
}
