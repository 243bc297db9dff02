// SPDX-License-Identifier: GPL-2.0
#include "core_state.h"

static u64 closing_ns(const struct core *core, u64 end_ns)
{
	u64 lead_ns = core->config.member_timeout_ns / CORE_CLOSING_DIVISOR;

	if (end_ns == CORE_NEVER)
		return CORE_NEVER;
	return end_ns > lead_ns ? end_ns - lead_ns : 0;
}

bool core_gates_closed(const struct core *core)
{
	return core->isolation.state == CORE_ISOLATION_CLOSING ||
	       core->isolation.state == CORE_ISOLATION_SHUT;
}

/* A shutdown would hang at the shut disks, and it takes the drivers away from under the gates. */
static bool needs_no_lease(const struct core *core)
{
	return core->isolation.mode == CORE_MODE_IDLE ||
	       (core->isolation.state == CORE_ISOLATION_SHUT && !core->shutdown);
}

u64 core_quorum_deadline_ns(const struct core *core)
{
	u64 end_ns = needs_no_lease(core) ? CORE_NEVER : core->quorum_ns;
	u64 limit_ns = core->isolation.lease_ns + core->isolation.timeout_ns;

	/* Also with a new lease: a member whose gates fail to open serves nobody. */
	return core_gates_closed(core) && limit_ns < end_ns ? limit_ns : end_ns;
}

enum core_verdict core_quorum_verdict(const struct core *core)
{
	if (core->isolation.state == CORE_ISOLATION_CLOSING)
		return CORE_VERDICT_GATES;
	return needs_no_lease(core) ? CORE_VERDICT_ISOLATION : CORE_VERDICT_QUORUM_LEASE;
}

bool core_lease_too_short(const struct core *core, u64 end_ns, u64 now_ns)
{
	if (needs_no_lease(core))
		return false;
	if (core->isolation.mode == CORE_MODE_GATES && end_ns < core->quorum_ns)
		return closing_ns(core, end_ns) <= now_ns;
	return end_ns <= now_ns;
}

u64 core_isolation_due_ns(const struct core *core, u64 now_ns)
{
	if (core->isolation.mode == CORE_MODE_RESET || core->verdict != CORE_VERDICT_NONE)
		return CORE_NEVER;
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
		state_set(core, CORE_ISOLATION_SHUT, core->isolation.lease_ns);
}

void core_isolation_revoke(struct core *core)
{
	if (core->isolation.state == CORE_ISOLATION_SHUT)
		state_set(core, CORE_ISOLATION_CLOSING, core->isolation.lease_ns);
}

int core_isolation_set(struct core *core, u64 timeout_ns, enum core_isolation_mode mode,
		       u64 now_ns)
{
	struct core_isolation *isolation = &core->isolation;

	if (timeout_ns > CORE_ISOLATION_NS_MAX || mode > CORE_MODE_IDLE)
		return -EINVAL;
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	if (!timeout_ns)
		mode = CORE_MODE_RESET;
	if (timeout_ns == isolation->timeout_ns && mode == isolation->mode)
		return 0;
	if (isolation->excluded)
		return -ESTALE;
	if (isolation->state != CORE_ISOLATION_NONE ||
	    now_ns >= core_isolation_due_ns(core, now_ns))
		return -EAGAIN;
	isolation->timeout_ns = timeout_ns;
	isolation->mode = mode;
	return 0;
}

int core_resign(struct core *core, u64 now_ns)
{
	if (core->armed && core->isolation.mode != CORE_MODE_IDLE)
		return -EBUSY;
	return core_disarm(core, true, now_ns);
}
