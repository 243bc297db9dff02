// SPDX-License-Identifier: GPL-2.0-or-later
#include <member/member_pause.h>

#include "core_isolation.h"
#include <member/member_state.h>

/* Half of a view needs a write and the arbiter's vote before its lease ends, or its gates close. */
#define LEASE_RESERVE_NS	(1500 * CORE_NS_PER_MS)
#define GATES_RESERVE_NS	(750 * CORE_NS_PER_MS)
#define TIMEOUT_STEP_NS		(50 * CORE_NS_PER_MS)
/* The next pause may be so many times the largest lateness so far. */
#define LATENESS_FACTOR		4

/* The last heartbeat precedes a pause by up to an interval. The rest is for delays. */
static u64 slack_ns(const struct member_pause *timing)
{
	return timing->interval_ns + timing->interval_ns / 4;
}

static u64 minus(u64 a, u64 b)
{
	return a > b ? a - b : 0;
}

/* The member's own lease is up to two intervals old at the pause, and its renewal takes one. */
static u64 majority_ns(const struct member_pause *timing)
{
	u64 tenth_ns = timing->timeout_ns / 10;
	u64 lease_ns = minus(timing->timeout_ns, 3 * timing->interval_ns);

	return member_later(7 * tenth_ns, member_earlier(8 * tenth_ns, lease_ns));
}

/* Return: 0 if the survivor has no time to spare. */
static u64 tie_ns(const struct member_pause *timing)
{
	u64 timeout_ns = timing->timeout_ns, interval_ns = timing->interval_ns;
	u64 reserve_ns = member_later(LEASE_RESERVE_NS, timeout_ns / 4 - interval_ns), ns;

	if (timing->isolation)
		reserve_ns = member_later(reserve_ns,
					  timeout_ns / CORE_CLOSING_DIVISOR + GATES_RESERVE_NS);
	/* The survivor's lease counts from up to an interval before the last heartbeat. */
	ns = minus(timeout_ns, interval_ns + slack_ns(timing) + reserve_ns);
	ns = member_earlier(ns - ns % interval_ns, timeout_ns / 10 * 6);
	return ns < timeout_ns / CORE_DETECTION_DIVISOR ? 0 : ns;
}

static u64 forgiven_ns(const struct member_pause *timing)
{
	return timing->tie ? tie_ns(timing) : majority_ns(timing);
}

u64 member_pause_ns(const struct member_pause *timing)
{
	u64 unnoticed_ns = timing->timeout_ns / CORE_DETECTION_DIVISOR - timing->interval_ns;

	return forgiven_ns(timing) ?: unnoticed_ns;
}

/* After a cut the next heartbeat comes at its usual time, so whole intervals count. */
u64 member_pause_grace_ns(const struct member_pause *timing)
{
	u64 intervals = (forgiven_ns(timing) + timing->interval_ns - 1) / timing->interval_ns;

	return intervals ? intervals * timing->interval_ns + slack_ns(timing) : 0;
}

u64 member_pause_timeout_ns(const struct member_pause *timing, u64 pause_ns)
{
	struct member_pause trial = *timing;

	trial.timeout_ns = pause_ns - pause_ns % TIMEOUT_STEP_NS;
	do {
		u64 longest_ns;

		trial.timeout_ns += TIMEOUT_STEP_NS;
		longest_ns = trial.timeout_ns / CORE_INTERVALS_PER_TIMEOUT_MIN;
		/* The parser of the cluster file replaces an interval that is too long. */
		trial.interval_ns = timing->interval_ns <= longest_ns ? timing->interval_ns :
				    member_earlier(longest_ns, CORE_INTERVAL_NS_DEFAULT);
	} while (member_pause_ns(&trial) < pause_ns);
	return trial.timeout_ns;
}

u64 member_pause_lateness_ns(const struct member_pause *timing)
{
	return member_later(member_pause_ns(timing), timing->timeout_ns / CORE_DETECTION_DIVISOR) /
	       LATENESS_FACTOR;
}

u64 member_pause_fit_ns(const struct member_pause *timing, u64 late_ns)
{
	return member_earlier(member_pause_timeout_ns(timing, LATENESS_FACTOR * late_ns),
			      CORE_DETECTION_DIVISOR * LATENESS_FACTOR * late_ns);
}
