// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Nobody can take over before the takeover wait ends, so a silent member gets that time to return
 * (membership.rst, rule 29).  This only delays ACCEPT, so safety does not depend on it.
 */
#include <member/member_pause.h>
#include <member/member_state.h>

void member_grace_tick(struct member *m)
{
	u64 epoch = member_installed(m) && member_link_lost(m) ? m->installed.epoch : 0;

	if (epoch && epoch != m->grace.epoch)
		m->grace.since_ns = m->now_ns;
	m->grace.epoch = epoch;
}

void member_grace_heard(struct member *m)
{
	const struct core_member *member = m->installed.member;
	unsigned int heard = 1;

	for (u16 i = 0; i < m->installed.count; i++)
		heard += member_hears(m, member[i].id, member[i].incarnation);
	if (2 * heard < m->installed.count)
		m->grace.returned_ns = m->now_ns;
}

void member_grace_path(struct member *m, const struct member_event *event)
{
	struct member_peer *peer = member_peer_find(m, event->path.id);

	if (!peer || event->path.index >= CORE_PATHS_MAX)
		return;
	peer->arrives &= ~(1u << event->path.index);
	peer->arrives |= event->path.arrives << event->path.index;
}

/* Return: the members that the value excludes against their will, by index; 0: no grace. */
static u64 awaited(struct member *m)
{
	const struct member_proposal *p = &m->proposal;
	u64 lost = 0;

	/* An accepted value has narrowed acknowledgements, so more leases may be ending. */
	if (p->seen_count || m->kernel_accepted.epoch || p->off)
		return 0;
	for (u16 i = 0; i < m->installed.count; i++) {
		const struct core_member *member = &m->installed.member[i];
		const struct member_peer *peer = member_peer_find(m, member->id);

		if (!peer)
			continue;
		if (peer->incarnation != member->incarnation ||
		    peer->last.incarnation == member->incarnation)
			return 0;
		if (!core_view_holds(&p->value, member->id, member->incarnation) &&
		    !(p->leaving >> i & 1) && !member_wants_out(m, member))
			lost |= 1ULL << i;
	}
	return lost;
}

/* A peer that has missed this node for a moment takes that back with its next heartbeat. */
static u64 retraction_end_ns(struct member *m, u64 lost)
{
	for (u16 i = 0; i < m->installed.count; i++)
		if (lost >> i & 1 && !member_peer_find(m, m->installed.member[i].id)->arrives)
			return 0;
	return m->grace.since_ns + m->config.interval_ns * 5 / 4;
}

/* Has this node missed a member at about the first loss, and hears all again? */
static bool all_have_returned(struct member *m)
{
	bool missed = false;

	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer = member_peer_find(m, m->installed.member[i].id);

		if (peer && !peer->heard)
			return false;
		missed |= peer && peer->heard_ns &&
			  peer->heard_ns + m->config.timeout_ns > m->grace.since_ns;
	}
	return missed;
}

/* When the grace of the first of the members @lost ends. */
static u64 grace_end_ns(struct member *m, u64 lost)
{
	const struct member_pause timing = {
		.interval_ns = m->config.interval_ns,
		.timeout_ns = m->config.timeout_ns,
		.tie = 2 * member_bits(lost) >= m->installed.count,
		.isolation = m->config.isolation_ns,
	};
	u64 grace_ns = member_pause_grace_ns(&timing), interval_ns = timing.interval_ns, end_ns;

	if (!m->grace.since_ns)
		return 0;
	if (!grace_ns)
		return retraction_end_ns(m, lost);
	/* A cmcld that was paused counts as stalled, and a late one still reports the loss. */
	if (!m->grace.epoch || (!timing.tie && all_have_returned(m)))
		return m->grace.since_ns + timing.timeout_ns;
	/* Reports have no age, and follow a member's return by up to two intervals. */
	end_ns = m->grace.since_ns + grace_ns + 2 * interval_ns -
		 timing.timeout_ns / CORE_DETECTION_DIVISOR;
	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer = member_peer_find(m, m->installed.member[i].id);

		/* The first heartbeat after a cut acknowledges nothing; the second one does. */
		if (lost >> i & 1 && !peer->heard)
			end_ns = member_earlier(end_ns, peer->heard_ns + grace_ns +
						(peer->arrives ? interval_ns : 0));
	}
	return end_ns;
}

bool member_grace_delays(struct member *m)
{
	struct member_proposal *p = &m->proposal;
	u64 interval_ns = m->config.interval_ns, lost = awaited(m), end_ns, next_ns;

	if (!lost)
		return false;
	member_grace_tick(m);
	end_ns = grace_end_ns(m, lost);
	/* A member that returns hears the others one by one, and must not exclude the last. */
	if (m->grace.returned_ns)
		end_ns = member_later(end_ns, m->grace.returned_ns + 2 * interval_ns);
	if (m->now_ns >= end_ns && member_choose_contested(m, lost))
		end_ns = m->now_ns + interval_ns / 8;
	if (m->now_ns >= end_ns)
		return false;
	for (u16 i = 0; i < m->installed.count; i++)
		if ((lost & ~p->told_forgiven) >> i & 1)
			member_report(m, MEMBER_REASON_FORGIVES, m->installed.member[i].id,
				      end_ns - m->now_ns, 0);
	p->told_forgiven |= lost;
	p->forgives = true;
	/* Each look repeats PREPARE, so that the next in rank does not take over (rule 6). */
	p->phase = MEMBER_PROPOSAL_PREPARE;
	next_ns = member_earlier(end_ns, m->now_ns + interval_ns / 2);
	if (p->next_ns <= m->now_ns || p->next_ns > next_ns)
		p->next_ns = next_ns;
	return true;
}
