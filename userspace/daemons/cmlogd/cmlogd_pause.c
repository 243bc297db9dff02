// SPDX-License-Identifier: GPL-2.0-or-later
/* Leaves the CPUs to the packages that start after a takeover wait. */
#include "cmlogd_pause.h"

#include <poll.h>
#include <syslog.h>

#include <base/base.h>

#define POLL_MS	10

static bool is_urgent(struct logring *ring)
{
	for (u32 i = 0; i < CMLOGD_BACKLOG; i++) {
		const struct logring_record *record = logring_peek(ring, i);

		if (!record)
			return false;
		if (record->length && (record->priority & LOG_PRIMASK) <= LOG_WARNING)
			return true;
	}
	return true;
}

void cmlogd_pause(struct logring *ring, u64 since_ns, u64 length_ns)
{
	/* Unsigned: a time in the future causes no pause. */
	while (base_clock_ns() - since_ns < length_ns && !is_urgent(ring))
		if (poll(NULL, 0, POLL_MS))
			return;
}
