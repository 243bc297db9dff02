// SPDX-License-Identifier: GPL-2.0
#include "core_state.h"

static u64 closing_ns(const struct core *core, u64 end_ns)
{
	u64 lead_ns = core->config.member_timeout_ns / CORE_CLOSING_DIVISOR;

	if (end_ns == CORE_NEVER)
		return CORE_NEVER;
	return end_ns > lead_ns ? end_ns - lead_ns : 0;
}

bool core_gates_shut(const struct core *core)
{
	return core->isolation.state == CORE_ISOLATION_SHUT ||
	       core->isolation.state == CORE_ISOLATION_PURGING;
}

bool core_gates_closed(const struct core *core)
{
	return core->isolation.state == CORE_ISOLATION_CLOSING || core_gates_shut(core);
}

bool core_purge_begun(const struct core *core)
{
	return core->isolation.mode == CORE_MODE_PURGE && core->isolation.excluded_ns;
}

/* Rule 35: the gates get their usual time to shut, and then cmcld gets its own. */
static u64 purge_deadline_ns(const struct core *core)
{
	if (!core->armed || !core_purge_begun(core))
		return CORE_NEVER;
	if (core_gates_shut(core))
		return core->isolation.excluded_ns + CORE_PURGE_NS;
	return core->isolation.excluded_ns + core->config.member_timeout_ns / CORE_CLOSING_DIVISOR;
}

/* A shutdown would hang at the shut disks, and it takes the drivers away from under the gates. */
static bool needs_no_lease(const struct core *core)
{
	return core->isolation.mode == CORE_MODE_IDLE || (core_gates_shut(core) && !core->shutdown);
}

u64 core_quorum_deadline_ns(const struct core *core)
{
	u64 end_ns = needs_no_lease(core) ? CORE_NEVER : core->quorum_ns;
	u64 limit_ns = core->isolation.lease_ns + core->isolation.timeout_ns;

	if (purge_deadline_ns(core) < end_ns)
		end_ns = purge_deadline_ns(core);
	/* Also with a new lease: a member whose gates fail to open serves nobody. */
	return core_gates_closed(core) && limit_ns < end_ns ? limit_ns : end_ns;
}

enum core_verdict core_quorum_verdict(const struct core *core)
{
	if (core->isolation.state == CORE_ISOLATION_CLOSING)
		return CORE_VERDICT_GATES;
	if (core_purge_begun(core))
		return core_gates_shut(core) ? CORE_VERDICT_PURGE : CORE_VERDICT_GATES;
	return needs_no_lease(core) ? CORE_VERDICT_ISOLATION : CORE_VERDICT_QUORUM_LEASE;
}

bool core_lease_too_short(const struct core *core, u64 end_ns, u64 now_ns)
{
	if (needs_no_lease(core))
		return false;
	if (core->isolation.mode != CORE_MODE_RESET && end_ns < core->quorum_ns)
		return closing_ns(core, end_ns) <= now_ns;
	return end_ns <= now_ns;
}

u64 core_isolation_due_ns(const struct core *core, u64 now_ns)
{
	if (core->isolation.mode == CORE_MODE_RESET || core->verdict != CORE_VERDICT_NONE)
		return CORE_NEVER;
	if (core_purge_begun(core))
		return core->armed && !core_gates_closed(core) ? 0 : CORE_NEVER;
	if (core->isolation.state == CORE_ISOLATION_NONE)
		return closing_ns(core, core->quorum_ns);
	if (core->detached || core->shutdown)
		return CORE_NEVER;
	/* Half a lease, so that one late acknowledgement does not make the gates flap. */
	return core->quorum_ns > now_ns + core->detection_ns ? 0 : CORE_NEVER;
}

static void state_set(struct core *core, enum core_isolation_state state, u64 value_ns)
{
	struct core_event event = {
		.type = CORE_EVENT_ISOLATION, .path = state, .value_ns = value_ns,
	};

	core->isolation.state = state;
	core_event_push(core, &event);
}

bool core_isolation_advance(struct core *core, u64 now_ns)
{
	struct core_isolation *isolation = &core->isolation;

	core_check(core, now_ns);
	if (now_ns < core_isolation_due_ns(core, now_ns))
		return core_gates_closed(core);
	if (isolation->state != CORE_ISOLATION_NONE) {
		state_set(core, CORE_ISOLATION_NONE, now_ns - isolation->began_ns);
		return false;
	}
	isolation->began_ns = now_ns;
	isolation->lease_ns = core->quorum_ns > now_ns ? core->quorum_ns : now_ns;
	state_set(core, isolation->mode == CORE_MODE_IDLE ? CORE_ISOLATION_IDLE :
		  CORE_ISOLATION_CLOSING, isolation->lease_ns);
	return core_gates_closed(core);
}

void core_isolation_confirm(struct core *core, u64 now_ns)
{
	if (core_check(core, now_ns) == CORE_VERDICT_NONE &&
	    core->isolation.state == CORE_ISOLATION_CLOSING)
		state_set(core, core_purge_begun(core) ? CORE_ISOLATION_PURGING :
			  CORE_ISOLATION_SHUT, core->isolation.lease_ns);
}

void core_isolation_revoke(struct core *core)
{
	if (core_gates_shut(core))
		state_set(core, CORE_ISOLATION_CLOSING, core->isolation.lease_ns);
}

int core_isolation_set(struct core *core, u64 timeout_ns, enum core_isolation_mode mode,
		       u64 now_ns)
{
	struct core_isolation *isolation = &core->isolation;

	if (timeout_ns > CORE_ISOLATION_NS_MAX || mode > CORE_MODE_PURGE)
		return -EINVAL;
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	if (!timeout_ns)
		mode = CORE_MODE_RESET;
	if (timeout_ns == isolation->timeout_ns && mode == isolation->mode)
		return 0;
	if (isolation->excluded_ns)
		return -ESTALE;
	if (isolation->state != CORE_ISOLATION_NONE ||
	    now_ns >= core_isolation_due_ns(core, now_ns))
		return -EAGAIN;
	isolation->timeout_ns = timeout_ns;
	isolation->mode = mode;
	return 0;
}

/* A member suspects this node after D, and one tick falls into the interval before that. */
void core_isolation_tick(struct core *core, u64 now_ns)
{
	u64 oldest_ns;

	if (!core->armed || !core->installed.epoch)
		return;
	oldest_ns = core->ranked[core->installed.count - 1];
	if (oldest_ns < now_ns &&
	    now_ns - oldest_ns >= core->detection_ns - core->config.interval_ns)
		core->isolation.missed_ns = now_ns;
}

/*
 * Is the exclusion one that the lease has covered? A machine that has stood still with its clocks
 * has noticed no silence, and where power breaks the tie no lease ends. Both may have run beside
 * their successors.
 */
static bool exclusion_is_foreseen(const struct core *core, u64 now_ns)
{
	u64 missed_ns = core->isolation.missed_ns;

	return !core_view_by_power(&core->installed) &&
	       (core_gates_closed(core) ||
		(missed_ns && now_ns < missed_ns + core->config.member_timeout_ns));
}

/* Return: false if the node must be reset instead. */
static bool purge_begin(struct core *core, u64 now_ns)
{
	if (core_purge_begun(core))
		return true;
	if (core->isolation.mode != CORE_MODE_PURGE || core->shutdown ||
	    !exclusion_is_foreseen(core, now_ns))
		return false;
	core->isolation.excluded_ns = now_ns;
	if (core_gates_shut(core))
		state_set(core, CORE_ISOLATION_PURGING, core->isolation.lease_ns);
	return true;
}

/* Rule 24: an idle node stays idle until cmcld starts over. */
void core_evict(struct core *core, u64 now_ns)
{
	if (core->isolation.mode == CORE_MODE_IDLE)
		core->isolation.excluded_ns = now_ns;
	else if (!purge_begin(core, now_ns))
		core_verdict_set(core, CORE_VERDICT_EVICTED);
}

int core_resign(struct core *core, u64 now_ns)
{
	if (!core->armed || core->isolation.mode == CORE_MODE_IDLE)
		return core_disarm(core, true, now_ns);
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	return purge_begin(core, now_ns) ? -EINPROGRESS : -EBUSY;
}

int core_purge_end(struct core *core, u64 now_ns)
{
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	if (core->isolation.state != CORE_ISOLATION_PURGING)
		return -EBUSY;
	state_set(core, CORE_ISOLATION_NONE, now_ns - core->isolation.began_ns);
	core_disarmed(core);
	return 0;
}
