// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Two views of one epoch that hear each other cannot both stay (membership.rst, rule 34).
 * This only starts a ballot. Its view then evicts the other side, as any newer view does (rule 5).
 */
#include <member/member_state.h>

/* The rivals are heard one by one. So many intervals pass before they are counted. */
#define COUNT_INTERVALS	2

void member_rival_excluded(struct member *m, const struct core_view *former)
{
	m->rival_ns = 0;
	for (u16 i = 0; i < former->count; i++) {
		const struct core_member *gone = &former->member[i];
		struct member_peer *peer = member_peer_find(m, gone->id);

		if (peer && !core_view_holds(&m->installed, gone->id, gone->incarnation))
			peer->out = (struct member_out){ gone->incarnation, m->installed.epoch };
	}
}

/* A view holds each node that installs it. So another view of this epoch is of another history. */
static bool has_twin_view(const struct member *m, u16 id, u64 incarnation, u64 epoch)
{
	return member_installed(m) && epoch == m->installed.epoch &&
	       !core_view_holds(&m->installed, id, incarnation);
}

void member_rival_note(struct member *m, struct member_peer *peer, u64 incarnation, u64 epoch)
{
	/* A joiner that was excluded before it had installed a view may join again. */
	bool went_on = incarnation == peer->out.incarnation && epoch >= peer->out.epoch &&
		       !core_view_holds(&m->installed, peer->id, incarnation);

	if (peer->rival == incarnation ||
	    !(went_on || has_twin_view(m, peer->id, incarnation, epoch)))
		return;
	peer->rival = incarnation;
	member_report(m, MEMBER_REASON_RIVAL, peer->id, epoch, incarnation);
}

static bool is_rival(const struct member *m, const struct member_peer *peer)
{
	return peer->heard && !(peer->flags & MEMBER_PEER_LEAVING) &&
	       has_twin_view(m, peer->id, peer->incarnation, peer->installed_epoch);
}

static bool runs_packages(const struct member *m)
{
	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer =
			member_peer_find((struct member *)m, m->installed.member[i].id);

		if (peer ? peer->weight : m->weight)
			return true;
	}
	return false;
}

/*
 * Return: the timeouts for which this side lets the other go first; -1: there is no rival.
 * A side with packages comes first, then the larger one, then the one with the lowest id.
 */
static int turn(const struct member *m)
{
	bool lower = false;
	u16 rivals = 0;

	for (u16 i = 0; i < m->peer_count; i++) {
		if (!is_rival(m, &m->peer[i]))
			continue;
		rivals++;
		lower |= m->peer[i].id < m->installed.member[0].id;
	}
	if (!rivals)
		return -1;
	return 2 * !runs_packages(m) +
	       (rivals == m->installed.count ? lower : rivals > m->installed.count);
}

static u64 due_ns(const struct member *m)
{
	int timeouts = m->rival_ns ? turn(m) : -1;

	if (timeouts < 0)
		return MEMBER_NEVER;
	return m->rival_ns + COUNT_INTERVALS * m->config.interval_ns +
	       timeouts * m->config.timeout_ns;
}

bool member_rival_due(struct member *m)
{
	m->rival_ns = turn(m) < 0 ? 0 : m->rival_ns ?: m->now_ns;
	return m->now_ns >= due_ns(m) && !member_votes_lack(m);
}

u64 member_rival_deadline(const struct member *m)
{
	u64 at_ns = due_ns(m);

	return at_ns > m->now_ns ? at_ns : MEMBER_NEVER;
}
