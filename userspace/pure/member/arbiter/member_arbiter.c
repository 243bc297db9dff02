// SPDX-License-Identifier: GPL-2.0-or-later
/* Would the arbiter vote on the next view (membership.rst, rule 8)? */
#include <member/member_state.h>

/* Until the first answer. */
#define QUERY_INTERVALS	3

enum member_refusal member_arbiter_refusal(const struct member *m)
{
	if (!member_installed(m) || !m->arbiter_identity)
		return MEMBER_REFUSAL_NONE;
	if (member_era_later(m->arbiter_epoch, m->installed.epoch))
		return MEMBER_REFUSAL_ERA;
	if (m->arbiter_epoch > m->installed.epoch + 1)
		return MEMBER_REFUSAL_EPOCH;
	if (m->arbiter_identity != m->installed.arbiter)
		return MEMBER_REFUSAL_IDENTITY;
	return MEMBER_REFUSAL_NONE;
}

bool member_arbiter_follows(const struct member *m)
{
	return m->arbiter_identity && !member_arbiter_refusal(m);
}

/* Another cluster can raise its epoch at any time. A query must not delay a vote on a slow LUN. */
u64 member_arbiter_deadline(const struct member *m)
{
	if (!m->arbiter_up)
		return MEMBER_NEVER;
	if (!m->arbiter_identity)
		return m->arbiter_next_ns;
	if (!m->config.arbiter_check_ns || member_phase(m) != MEMBER_PHASE_MEMBER ||
	    m->change_since_ns)
		return MEMBER_NEVER;
	return m->arbiter_next_ns + m->config.arbiter_check_ns;
}

void member_arbiter_query(struct member *m)
{
	if (!m->arbiter_up)
		return;
	m->arbiter_next_ns = m->now_ns + QUERY_INTERVALS * m->config.interval_ns;
	member_send_arbiter(m, member_message_new(m, MEMBER_MESSAGE_ARBITER_QUERY));
}

void member_arbiter_tick(struct member *m)
{
	if (m->now_ns >= member_arbiter_deadline(m))
		member_arbiter_query(m);
}
