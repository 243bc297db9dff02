// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The half that reaches the clients wins a tie, and then the half that runs more packages
 * (membership.rst, rule 19).  This only numbers and delays ballots, so safety does not depend on
 * what the halves know.
 */
#include <member/member_state.h>

void member_weigh(struct member *m, u16 id, u16 weight)
{
	struct member_peer *peer = member_peer_find(m, id);

	if (peer)
		peer->weight = weight;
	else if (id == m->config.node_id)
		m->weight = weight;
}

void member_stranded(struct member *m, bool stranded)
{
	m->stranded = stranded;
}

/* The other half notices a cut up to two intervals later. The last two are for the vote. */
static u64 yield_time(const struct member_config *config)
{
	u64 left_ns = config->timeout_ns / 2;

	return member_earlier(member_later(left_ns / 4, 5 * config->interval_ns / 2),
			      left_ns - 2 * config->interval_ns);
}

/* A higher ballot shows that the other half is alive; only its death makes another one useful. */
static u64 retry_time(const struct member_config *config)
{
	u64 left_ns = config->timeout_ns / 2;

	return member_later(2 * yield_time(config),
			    left_ns - member_earlier(left_ns, 4 * config->interval_ns));
}

struct member_tie member_tie(struct member *m)
{
	const struct core_member self = {
		.id = m->config.node_id, .incarnation = m->config.incarnation,
	};
	struct member_tie tie = { .ours = m->weight }, none = { 0 };
	u64 heard_ns = 0;

	if (!(m->config.smart_quorum || m->stranded) || !member_arbiter_votes(&m->installed) ||
	    !member_link_lost(m))
		return none;
	for (u16 i = 0; i < m->installed.count; i++) {
		const struct core_member *member = &m->installed.member[i];
		const struct member_peer *peer = member_peer_find(m, member->id);

		if (member->id == self.id)
			continue;
		/* Nobody waits for a half with a member that is known to be dead. */
		if (!peer || peer->incarnation != member->incarnation ||
		    peer->last.incarnation == member->incarnation)
			return none;
		if (peer->heard && member_peer_says_hears(m, member, &self)) {
			tie.ours += peer->weight;
			continue;
		}
		tie.others |= 1ULL << i;
		tie.theirs += peer->weight;
		if (!peer->heard)
			heard_ns = member_later(heard_ns, peer->heard_ns);
	}
	if (2 * member_bits(tie.others) != m->installed.count)
		return none;
	if (!m->config.smart_quorum)
		tie.ours = tie.theirs = 0;
	tie.favoured = tie.ours > tie.theirs && !m->stranded;
	if ((tie.ours < tie.theirs || m->stranded) && heard_ns) {
		tie.yield_ns = heard_ns + m->config.timeout_ns / 2 + yield_time(&m->config);
		tie.retry_ns = heard_ns + m->config.timeout_ns / 2 + retry_time(&m->config);
	}
	return tie;
}

/* Promises count within one epoch. So a low ballot loses against each ordinary one. */
u64 member_tie_low_counter(struct member *m)
{
	const struct member_proposal *last = &m->proposal;
	struct member_tie tie;
	u64 used;

	if (!m->stranded || !member_arbiter_votes(&m->installed) || !member_link_lost(m))
		return 0;
	/* Last words are no promise for a ballot below their own (rule 7). */
	for (u16 i = 0; i < m->peer_count; i++)
		if (core_view_holds(&m->installed, m->peer[i].id, m->peer[i].last.incarnation))
			return 0;
	tie = member_tie(m);
	used = member_later(m->promised.counter,
			    last->epoch == m->installed.epoch + 1 ? last->ballot.counter : 0);
	if (used && m->now_ns >= tie.retry_ns)
		return 0;
	if (tie.ours > tie.theirs)
		used = member_later(used, MEMBER_LOW_COUNTERS / 2);
	return used < MEMBER_LOW_COUNTERS ? used + 1 : 0;
}

bool member_tie_rises(struct member *m)
{
	const struct member_peer *rival = member_peer_find(m, m->promised.node);

	if (m->stranded)
		return member_tie_low_counter(m) == MEMBER_LOW_COUNTERS / 2 + 1;
	return m->proposal.phase == MEMBER_PROPOSAL_IDLE && rival && !rival->heard &&
	       m->promised.counter <= MEMBER_LOW_COUNTERS;
}

/* A counter that this node knew before the tie is no sign of the other half's life. */
void member_tie_refused(struct member *m, const struct member_ballot *promised)
{
	struct member_proposal *p = &m->proposal;

	if (p->ballot.counter > MEMBER_LOW_COUNTERS || p->phase != MEMBER_PROPOSAL_PREPARE)
		return;
	if (promised->counter <= MEMBER_LOW_COUNTERS || promised->counter > m->old_counter) {
		member_propose_preempted(m, promised->node, promised);
		return;
	}
	/* The low counters are used up. */
	p->ballot.counter = MEMBER_LOW_COUNTERS;
	member_propose_start(m);
}

bool member_tie_outbids(struct member *m)
{
	/* A gateway that returns late must not stop the other half's vote. */
	if (m->proposal.epoch == m->installed.epoch + 1 && !member_quorum_lost(m) &&
	    m->proposal.ballot.counter <= MEMBER_LOW_COUNTERS)
		return false;
	return m->favoured_epoch != m->installed.epoch && member_tie(m).favoured;
}

u64 member_tie_shunned(struct member *m)
{
	return m->stranded && m->now_ns < member_tie(m).yield_ns ? member_tie(m).others : 0;
}

u64 member_tie_spared(struct member *m)
{
	struct member_tie tie = member_tie(m);

	if (member_tie_shunned(m))
		return tie.others;
	return m->proposal.arbiter_promised || tie.ours < tie.theirs ? 0 : tie.others;
}

bool member_tie_won(const struct member *m, const struct member_arbiter_answer *refusal)
{
	const struct core_view *view = &refusal->accepted.view;

	return refusal->has_accepted && refusal->newest_epoch == view->epoch &&
	       view->epoch == m->kernel_accepted.epoch && view->hash == m->kernel_accepted.hash &&
	       core_view_holds(view, m->config.node_id, m->config.incarnation);
}

u64 member_tie_answer_time(const struct member *m)
{
	return m->config.timeout_ns / 3;
}

/* The next in rank may have a better path to the arbiter, so it is left time for a ballot. */
bool member_tie_awaits_arbiter(struct member *m)
{
	const struct member_proposal *p = &m->proposal;
	u64 since_ns = p->started_ns;

	if (!member_arbiter_votes(&m->installed) || !m->arbiter_up || !member_link_lost(m) ||
	    m->counter > p->known || (p->arbiter_promised && !p->arbiter_asked))
		return false;
	/* A half that has yielded asks late, and has no time for a second ballot. */
	if (p->arbiter_asked)
		since_ns = member_later(since_ns, member_tie(m).yield_ns);
	return m->now_ns + 3 * m->config.interval_ns < since_ns + member_tie_answer_time(m);
}

bool member_tie_ahead(struct member *m, u64 others)
{
	s32 lead = 0;

	if (!m->config.smart_quorum || !member_arbiter_votes(&m->installed) ||
	    2 * member_bits(others) != m->installed.count || member_tie(m).yield_ns)
		return false;
	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer = member_peer_find(m, m->installed.member[i].id);
		s32 weight = peer ? peer->weight : m->weight;

		lead += others >> i & 1 ? weight : -weight;
	}
	return lead > 0;
}
