// SPDX-License-Identifier: GPL-2.0-or-later
/* Leaves the CPUs to the packages that start after a takeover wait. */
#include "cmlogd_pause.h"

#include <poll.h>
#include <syslog.h>

#include <base/base.h>

#define POLL_MS	10

static bool is_urgent(struct logring *ring, u64 since_ns)
{
	for (u32 i = 0; i < CMLOGD_BACKLOG; i++) {
		const struct logring_record *record = logring_peek(ring, i);

		if (!record)
			return false;
		/* Each takeover has warnings about the lost node before the end of the wait. */
		if (record->length && (record->priority & LOG_PRIMASK) <=
				      (record->t_ns < since_ns ? LOG_ERR : LOG_WARNING))
			return true;
	}
	return true;
}

void cmlogd_pause(struct logring *ring, u64 since_ns, u64 length_ns)
{
	/* Unsigned: a time further in the future causes no pause. */
	while (base_clock_ns() + LOGRING_LEAD_NS - since_ns < LOGRING_LEAD_NS + length_ns &&
	       !is_urgent(ring, since_ns))
		if (poll(NULL, 0, POLL_MS))
			return;
}
