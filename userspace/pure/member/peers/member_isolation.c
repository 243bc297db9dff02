// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A member that has lost its quorum waits for the others, or gives up (membership.rst, rules 24
 * to 26).  This only delays ballots and ends incarnations, so safety does not depend on it.
 */
#include <member/member_state.h>

/* Members that hear each other again need so many intervals to exchange their reports. */
#define REPORT_INTERVALS	3
/* So many timeouts of an isolation are kept for the ballot after the wait. */
#define BALLOT_TIMEOUTS		6
/* The half with fewer packages waits so many timeouts longer (rule 19). */
#define YIELD_TIMEOUTS		2
/* A stranded half adds so many. The sum must stay below BALLOT_TIMEOUTS. */
#define STRANDED_TIMEOUTS	3
/* A member without a lease has so many timeouts to follow the others into their view. */
#define BEHIND_TIMEOUTS		2

/* Members of the installed view, by index. This node is among those that are heard. */
struct roll {
	u64 heard;
	u64 restarted;
	u64 gasped;
	u64 ahead;		/* they have installed a later view */
	u64 alive;		/* as far as is known */
};

static struct roll roll_call(struct member *m)
{
	struct roll roll = { 0 };

	for (u16 i = 0; i < m->installed.count; i++) {
		const struct core_member *member = &m->installed.member[i];
		const struct member_peer *peer = member_peer_find(m, member->id);

		if (!peer || member_hears(m, member->id, member->incarnation))
			roll.heard |= 1ULL << i;
		else if (peer->heard)
			roll.restarted |= 1ULL << i;
		if (peer && peer->heard && peer->installed_epoch > m->installed.epoch)
			roll.ahead |= 1ULL << i;
		if (peer && peer->last.incarnation == member->incarnation)
			roll.gasped |= 1ULL << i;
	}
	roll.alive = member_all(&m->installed) & ~roll.restarted & ~roll.gasped;
	return roll;
}

static bool lease_ended(const struct member *m)
{
	return m->isolation.lease_ns && m->now_ns >= m->isolation.lease_ns;
}

static void since_update(const struct member *m, u64 *since_ns, bool holds)
{
	if (!holds)
		*since_ns = 0;
	else if (!*since_ns)
		*since_ns = m->now_ns;
}

static bool has_lasted(const struct member *m, u64 since_ns, u64 length_ns)
{
	return since_ns && m->now_ns >= since_ns + length_ns;
}

static bool can_choose(const struct member *m, const struct roll *roll, u64 set, bool arbiter)
{
	if (core_view_by_power(&m->installed) && !lease_ended(m))
		return true;
	return member_quorum(&m->installed, member_bits(set), arbiter) ||
	       member_half_chooses(&m->installed, set, roll->gasped, set);
}

/* ---- giving up ---- */

void member_give_up(struct member *m, enum member_reason reason, u16 node, u64 epoch)
{
	if (!m->config.isolation_ns) {
		member_toc(m, reason, node, epoch);
		return;
	}
	if (m->call != MEMBER_KERNEL_NONE)
		return;
	member_report(m, reason, node, epoch, 0);
	member_propose_stop(m);
	m->isolation.reason = reason;
	m->isolation.waits = true;
	m->call = MEMBER_KERNEL_RESIGN;
	member_act(m, MEMBER_ACTION_KERNEL_RESIGN);
}

void member_resigned(struct member *m, int result)
{
	if (result) {
		enum member_action_type end = result == -EINPROGRESS ? MEMBER_ACTION_PURGE :
								       MEMBER_ACTION_TOC;

		member_act(m, end)->reason = m->isolation.reason;
		m->dead = true;
		return;
	}
	m->armed = false;
	m->disarmed = true;
	member_leave_done(m);
}

void member_isolation_excluded(struct member *m)
{
	u64 epoch = m->installed.epoch;
	u16 from = 0;

	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer = member_peer_find(m, m->installed.member[i].id);

		if (peer && peer->installed_epoch > epoch) {
			epoch = peer->installed_epoch;
			from = peer->id;
		}
	}
	member_give_up(m, MEMBER_REASON_EVICTED, from, from ? epoch : epoch + 1);
}

/* Rule 26: while this member is heard, nobody takes its packages over or forms a cluster. */
static enum member_reason hopeless(struct member *m, const struct roll *roll)
{
	struct member_isolation *s = &m->isolation;
	bool all_there = (roll->heard | roll->restarted) == member_all(&m->installed);
	bool majority = member_quorum(&m->installed, member_bits(roll->heard), false);
	u64 timeout_ns = m->config.timeout_ns;

	since_update(m, &s->stuck_ns, lease_ended(m) && (all_there || majority));
	since_update(m, &s->behind_ns, lease_ended(m) && roll->ahead);
	if (!lease_ended(m))
		return MEMBER_REASON_NONE;
	if (s->outvoted)
		return MEMBER_REASON_TIE_LOST;
	if (has_lasted(m, s->behind_ns, BEHIND_TIMEOUTS * timeout_ns))
		return MEMBER_REASON_LEFT_BEHIND;
	if (m->leaving)
		return MEMBER_REASON_LEAVES_ISOLATED;
	if (!can_choose(m, roll, roll->alive, true) ||
	    has_lasted(m, s->stuck_ns, m->config.return_ns + BALLOT_TIMEOUTS * timeout_ns))
		return MEMBER_REASON_QUORUM_GONE;
	/* Behind shut gates the kernel comes first. */
	if (has_lasted(m, s->lease_ns, m->config.isolation_ns + timeout_ns))
		return MEMBER_REASON_ISOLATION_TIMEOUT;
	return MEMBER_REASON_NONE;
}

/* ---- waiting for the others ---- */

/* The arbiter accepts last (rule 8), so its value has been chosen. */
void member_isolation_arbiter(struct member *m, const struct member_arbiter_answer *answer)
{
	const struct core_view *view = &answer->accepted.view;
	struct member_isolation *s = &m->isolation;

	if (!answer->has_accepted || view->epoch <= m->installed.epoch ||
	    answer->identity != m->installed.arbiter)
		return;
	s->decided = core_view_holds(view, m->config.node_id, m->config.incarnation);
	s->outvoted = !s->decided;
}

static bool arbiter_answers(const struct member *m)
{
	u64 heard_ns = m->outage.arbiter_heard_ns;

	return m->arbiter_identity == m->installed.arbiter && heard_ns >= m->isolation.lost_ns &&
	       m->now_ns < heard_ns + m->config.return_ns / 2;
}

static bool is_whole(struct member *m, const struct roll *roll)
{
	const struct core_member *member = m->installed.member;

	if (roll->alive & ~roll->heard || member_sessions_broken(m))
		return false;
	for (u16 i = 0; i < m->installed.count; i++)
		for (u16 k = 0; k < m->installed.count; k++)
			if (i != k && roll->alive >> i & roll->alive >> k & 1 &&
			    !member_peer_says_hears(m, &member[i], &member[k]))
				return false;
	return true;
}

static unsigned int yield_timeouts(struct member *m)
{
	struct member_tie tie = member_tie(m);

	if (!tie.yield_ns)
		return 0;
	return (tie.ours < tie.theirs ? YIELD_TIMEOUTS : 0) + (m->stranded ? STRANDED_TIMEOUTS : 0);
}

/* Half of a view stays isolated while it waits, so it must decide before its timeout. */
static bool wait_is_over(struct member *m)
{
	const struct member_isolation *s = &m->isolation;
	u64 ballot_ns = BALLOT_TIMEOUTS * m->config.timeout_ns;
	u64 yield_ns = yield_timeouts(m) * m->config.timeout_ns;

	if (s->decided || has_lasted(m, s->quorum_ns, m->config.return_ns + yield_ns))
		return true;
	return s->quorum_ns && s->lease_ns &&
	       m->now_ns + ballot_ns >= s->lease_ns + m->config.isolation_ns + yield_ns;
}

bool member_isolation_delays(struct member *m)
{
	struct roll roll;

	if (!m->isolation.lost_ns)
		return false;
	/* A value from the beginning of the outage binds only for want of promises (rule 4). */
	if (m->now_ns < m->proposal.decide_ns)
		return true;
	roll = roll_call(m);
	return !wait_is_over(m) && !is_whole(m, &roll);
}

/* Ranks and patience (rule 6) and the lead in a tie (rule 19) count from now. */
static void ballots_resume(struct member *m)
{
	m->change_since_ns = 0;
	m->promised_at_ns = m->now_ns;
	m->not_before_ns = 0;
	m->ballots = 0;
	m->favoured_epoch = 0;
}

static void wait_update(struct member *m, const struct roll *roll)
{
	struct member_isolation *s = &m->isolation;
	bool had_quorum = s->quorum_ns, waited = s->waits;

	since_update(m, &s->quorum_ns, can_choose(m, roll, roll->heard, arbiter_answers(m)));
	since_update(m, &s->whole_ns, is_whole(m, roll));
	s->waits = !wait_is_over(m) &&
		   !has_lasted(m, s->whole_ns, REPORT_INTERVALS * m->config.interval_ns);
	if (s->quorum_ns && !had_quorum && roll->alive & ~roll->heard)
		member_report(m, MEMBER_REASON_AWAITS_RETURN, 0,
			      member_bits(roll->alive & ~roll->heard), m->config.return_ns);
	if (s->waits && m->proposal.phase != MEMBER_PROPOSAL_ACCEPT)
		member_propose_stop(m);
	if (waited && !s->waits)
		ballots_resume(m);
	if (m->now_ns >= s->next_ns && member_arbiter_votes(&m->installed)) {
		s->next_ns = m->now_ns + m->config.timeout_ns;
		member_send_arbiter(m, member_message_new(m, MEMBER_MESSAGE_ARBITER_QUERY));
	}
}

/* The kernel installs a view only under a lease, but it may keep the gates shut for longer. */
void member_isolation_installed(struct member *m)
{
	m->isolation = (struct member_isolation){
		.lease_ns = m->isolation.lease_ns ? m->now_ns + m->config.timeout_ns : 0,
	};
}

static bool applies(const struct member *m)
{
	return m->config.isolation_ns && member_installed(m) && m->armed;
}

void member_isolation_tick(struct member *m)
{
	struct member_isolation *s = &m->isolation;
	enum member_reason reason;
	struct roll roll;

	if (!applies(m)) {
		s->lost_ns = 0;
		s->waits = false;
		return;
	}
	if (m->call == MEMBER_KERNEL_RESIGN ||
	    (!s->lost_ns && !s->lease_ns && !member_link_lost(m)))
		return;
	roll = roll_call(m);
	reason = hopeless(m, &roll);
	if (reason) {
		member_give_up(m, reason, 0, m->installed.epoch);
		return;
	}
	if (!s->lost_ns && (lease_ended(m) || !can_choose(m, &roll, roll.heard, true)))
		s->lost_ns = m->now_ns;
	if (s->lost_ns)
		wait_update(m, &roll);
}

u64 member_isolation_deadline(const struct member *m)
{
	u64 interval_ns = m->config.interval_ns;

	if (!applies(m) || (!m->isolation.lost_ns && !m->isolation.lease_ns))
		return MEMBER_NEVER;
	return m->now_ns - m->now_ns % interval_ns + interval_ns;
}

bool member_quorum_lost(const struct member *m)
{
	return m->isolation.lost_ns;
}
