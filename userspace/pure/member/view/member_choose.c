// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Which view to propose (membership.rst, rules 2 and 4).
 */
#include <member/member_state.h>

/* Keep the distinct values, and of too many those of the highest ballots. */
void member_propose_seen(struct member *m, const struct member_value *value, int holder)
{
	struct member_proposal *p = &m->proposal;
	struct member_seen *at = NULL;
	u16 i;

	for (i = 0; i < p->seen_count && !at; i++)
		if (member_view_same(&p->seen[i].value.view, &value->view))
			at = &p->seen[i];
	if (!at && p->seen_count < MEMBER_SEEN_MAX) {
		at = &p->seen[p->seen_count++];
		memset(at, 0, sizeof(*at));
		at->value = *value;
	}
	for (i = 0; i < p->seen_count && !at; i++) {
		if (member_ballot_compare(&p->seen[i].value.ballot, &value->ballot) >= 0)
			continue;
		at = &p->seen[i];
		memset(at, 0, sizeof(*at));
		at->value = *value;
	}
	if (!at)
		return;
	if (member_ballot_compare(&at->value.ballot, &value->ballot) < 0)
		at->value.ballot = value->ballot;
	if (holder < 0)
		at->arbiter = true;
	else
		at->holders |= 1ULL << holder;
}

/* The value that rule 4 binds this ballot to, or NULL. */
const struct core_view *member_choose_bound(struct member *m)
{
	struct member_proposal *p = &m->proposal;
	int at = member_bound(&m->installed, p);

	return at < 0 ? NULL : &p->seen[at].value.view;
}

/*
 * Who did not promise may stay when its heartbeats are heard and say that it
 * could still accept: its user space is late, and leaving it out would kill it
 * sooner than its lease.
 */
static bool late(struct member *m, u16 at)
{
	const struct core_member *member = &m->installed.member[at];
	const struct member_peer *peer = member_peer_find(m, member->id);

	return !(m->proposal.promised >> at & 1) && peer && !member_wants_out(m, member) &&
	       member_hears(m, member->id, member->incarnation) &&
	       peer->installed_epoch == m->installed.epoch &&
	       !(peer->flags & (MEMBER_PEER_STALLED | MEMBER_PEER_LEAVING));
}

bool member_choose_late(struct member *m)
{
	u16 i;

	for (i = 0; i < m->installed.count; i++)
		if (late(m, i))
			return true;
	return false;
}

static bool stays(struct member *m, u16 at)
{
	const struct core_member *member = &m->installed.member[at];

	if (member->id == m->config.node_id)
		return true;
	return m->proposal.promised >> at & 1 && !(m->proposal.leaving >> at & 1) &&
	       !member_wants_out(m, member) &&
	       member_hears(m, member->id, member->incarnation);
}

/* By index: whom does each member hear, as it said last? */
static u64 hears_of(struct member *m, u16 at)
{
	const struct core_view *former = &m->installed;
	u64 hears = 0;
	u16 i;

	for (i = 0; i < former->count; i++)
		if (i != at && member_peer_says_hears(m, &former->member[at], &former->member[i]))
			hears |= 1ULL << i;
	return hears;
}

/*
 * Members that stay, by index: of those that promised, the largest set in which
 * all hear each other; then who is late and heard by all of them.
 */
static u64 stay(struct member *m)
{
	unsigned int self = core_view_find(&m->installed, m->config.node_id);
	u64 hears[MEMBER_NODES_MAX] = { 0 }, staying;
	u16 i, j;

	for (i = 0; i < m->installed.count; i++)
		if (stays(m, i))
			hears[i] = hears_of(m, i);
	staying = member_clique(hears, m->installed.count, self);
	for (i = 0; i < m->installed.count; i++) {
		u64 mutual = late(m, i) ? hears_of(m, i) : 0;

		for (j = 0; j < m->installed.count; j++)
			if (staying >> j & 1 && !(hears_of(m, j) >> i & 1))
				mutual = 0;
		if ((mutual & staying) == staying)
			staying |= 1ULL << i;
	}
	return staying & ~m->proposal.off;
}

/* Do this member and one of these hear each other? */
static bool linked(struct member *m, u16 at, u64 others)
{
	others &= hears_of(m, at);
	for (u16 i = 0; i < m->installed.count; i++)
		if (others >> i & 1 && hears_of(m, i) >> at & 1)
			return true;
	return false;
}

/* Would a member be left out that is alive, wants to stay, and is not cut off from all others? */
static bool doubtful(struct member *m)
{
	const struct member_proposal *p = &m->proposal;
	u64 staying = stay(m), dropped = p->promised & ~p->leaving & ~p->gasped & ~staying;

	for (u16 i = 0; i < m->installed.count; i++)
		if (dropped >> i & 1 && !member_wants_out(m, &m->installed.member[i]) &&
		    linked(m, i, staying))
			return true;
	return member_tie_ahead(m, dropped);
}

/* How long the reports of one cut take. Kernels notice a silence at their own ticks. */
static u64 reports_time(const struct member *m)
{
	return 2 * m->config.interval_ns + m->config.interval_ns / 4;
}

/*
 * Must the proposal wait for further losses (rule 6)? The first report of a cut does not show which
 * side is cut off. PREPARE is repeated to all meanwhile, so that the next in rank keeps waiting.
 */
bool member_choose_awaits_losses(struct member *m)
{
	struct member_proposal *p = &m->proposal;
	u64 step = m->config.interval_ns / 4;

	p->awaits_losses = member_link_lost(m) &&
			   m->now_ns < m->links_lost_ns + reports_time(m) &&
			   doubtful(m);
	if (p->awaits_losses && (p->next_ns <= m->now_ns || p->next_ns > m->now_ns + step))
		p->next_ns = m->now_ns + step;
	return p->awaits_losses;
}

/* Could this member vote on a new view now, and has it not accepted the value that @rival has? */
static bool able(struct member *m, u16 at, const struct member_peer *rival)
{
	const struct core_member *member = &m->installed.member[at];
	const struct member_peer *peer = member_peer_find(m, member->id);

	if (!peer)
		return !m->leaving && !m->kernel_accepted.epoch;
	if (peer->frontier.epoch > m->installed.epoch &&
	    peer->frontier.hash == rival->frontier.hash)
		return false;
	return member_hears(m, member->id, member->incarnation) && !peer->no_session &&
	       !member_wants_out(m, member) && !(peer->notes & CORE_HB_NO_DISK) &&
	       !(peer->flags & (MEMBER_PEER_STALLED | MEMBER_PEER_LEAVING));
}

/* Fills @hears for all members, and returns the size of the largest set with the member @at. */
static unsigned int largest_with(struct member *m, u16 at, u64 *hears)
{
	for (u16 i = 0; i < m->installed.count; i++)
		hears[i] = hears_of(m, i);
	return member_bits(member_clique(hears, m->installed.count, at));
}

/*
 * Returns the largest set of able members, with this node, in which all hear each other, if it is a
 * majority and larger than each such set of the member @proposer. Returns 0 otherwise.
 */
static u64 larger_set(struct member *m, u16 proposer)
{
	u16 count = m->installed.count, self = core_view_find(&m->installed, m->config.node_id);
	const struct member_peer *rival = member_peer_find(m, m->installed.member[proposer].id);
	u64 hears[MEMBER_NODES_MAX] = { 0 }, set;
	unsigned int theirs = largest_with(m, proposer, hears);

	/* After a further failure the first view that can be chosen is better than a wait. */
	if (member_bits(hears[self] | hears[proposer] | 1ULL << self | 1ULL << proposer) < count)
		return 0;
	for (u16 i = 0; i < count; i++)
		if (!able(m, i, rival))
			hears[i] = 0;
	set = member_clique(hears, count, self);
	return member_bits(set) > theirs && 2 * member_bits(set) > count ? set : 0;
}

/* Returns the members that are cut off from @proposer, and whose cmclds have worked since. */
static u64 witnesses(struct member *m, u16 proposer)
{
	const struct core_member *member = m->installed.member;
	u64 found = 0;

	for (u16 i = 0; i < m->installed.count; i++) {
		const struct member_peer *peer = member_peer_find(m, member[i].id);

		if (i != proposer && (!peer || peer->report_ns >= m->grace.since_ns) &&
		    !(member_peer_says_hears(m, &member[i], &member[proposer]) &&
		      member_peer_says_hears(m, &member[proposer], &member[i])))
			found |= 1ULL << i;
	}
	return found;
}

/* May losses still be unreported? A complete partition then looks like a partial one. */
static bool contest_is_young(const struct member *m)
{
	return m->now_ns < m->grace.since_ns + 2 * m->config.interval_ns;
}

/* Is a link lost, and does a larger set still have time to choose its view? */
static bool contest_is_open(struct member *m)
{
	member_grace_tick(m);
	return member_link_lost(m) && m->now_ns < m->grace.since_ns + m->config.timeout_ns;
}

/*
 * Must the ballot of node @id get no help in @phase, because a larger set can go on without that
 * node (rule 2)? The set is a majority, so its leases hold meanwhile.
 */
bool member_choose_shuns(struct member *m, u16 id, enum member_proposal_phase phase)
{
	int proposer = core_view_find(&m->installed, id);
	u64 beyond;

	if (proposer < 0 || id == m->config.node_id || !contest_is_open(m))
		return false;
	/* If it proves to be a tie, that has no time to repeat PREPARE. */
	if (contest_is_young(m))
		return phase == MEMBER_PROPOSAL_ACCEPT && larger_set(m, proposer);
	beyond = witnesses(m, proposer);
	return beyond && beyond & larger_set(m, proposer);
}

/* Notes a promise of the member @at, if it is late enough to show that this node is not shunned. */
void member_choose_renew(struct member *m, u16 at)
{
	if (m->grace.epoch && m->now_ns >= m->grace.since_ns + reports_time(m))
		m->proposal.renewed |= 1ULL << at;
}

/*
 * Must the value without the members @lost wait, because one that stays may be in a larger set
 * (rule 2)? The lost send no reports here, so only that member can tell: by promising again.
 */
bool member_choose_contested(struct member *m, u64 lost)
{
	const struct member_proposal *p = &m->proposal;
	u16 count = m->installed.count, self = core_view_find(&m->installed, m->config.node_id);
	u64 hears[MEMBER_NODES_MAX] = { 0 }, asked = p->promised & ~p->renewed & ~lost;
	unsigned int ours;

	if (!contest_is_open(m))
		return false;
	ours = largest_with(m, self, hears);
	for (u16 i = 0; i < count; i++)
		if (asked >> i & 1 && i != self && hears[i] & lost &&
		    (contest_is_young(m) || member_bits(member_clique(hears, count, i)) > ours))
			return true;
	return false;
}

/* Leavers that take part count as if they stayed: they go in order. */
static unsigned int leavers(struct member *m)
{
	unsigned int count = 0;
	u16 i;

	for (i = 0; i < m->installed.count; i++)
		if (m->installed.member[i].id != m->config.node_id &&
		    (m->proposal.promised & ~m->proposal.gasped) >> i & 1 &&
		    (m->proposal.leaving >> i & 1 ||
		     member_wants_out(m, &m->installed.member[i])))
			count++;
	return count;
}

static void view_insert(struct core_view *view, const struct core_member *member)
{
	u16 at = view->count;

	core_assert(view->count < CORE_VIEW_MEMBERS_MAX);
	core_assert(core_view_find(view, member->id) < 0);
	for (; at && view->member[at - 1].id > member->id; at--)
		view->member[at] = view->member[at - 1];
	view->member[at] = *member;
	view->count++;
}

static void joiners_add(struct member *m, struct core_view *view)
{
	u16 i;

	for (i = 0; i < m->peer_count; i++) {
		struct core_member joiner = {
			.id = m->peer[i].id, .incarnation = m->peer[i].incarnation,
		};

		if (view->count == CORE_VIEW_MEMBERS_MAX)
			return;
		/* Each member may have to be waited for one day. */
		if (m->excluded_count + m->installed.count + view->count >= MEMBER_WAITS_MAX)
			return;
		if (member_joiner_fits(m, &m->peer[i], view, m->store.held))
			view_insert(view, &joiner);
	}
}

/* It keeps its office; else the lowest id of those that promised. */
static u16 coordinator_pick(struct member *m, u64 staying)
{
	const struct core_view *former = &m->installed;
	u64 able = staying & m->proposal.promised;
	u16 i;

	for (i = 0; i < former->count; i++)
		if (able >> i & 1 && former->member[i].id == former->coordinator)
			return former->coordinator;
	for (i = 0; i < former->count; i++)
		if (able >> i & 1)
			return former->member[i].id;
	return m->config.node_id;
}

/* Can so many members choose a value? */
static bool carries(const struct member *m, unsigned int votes)
{
	const struct core_view *former = &m->installed;
	const struct member_proposal *p = &m->proposal;
	u64 alive = member_all(former) & ~p->gasped;

	if (p->off)
		return true;
	return member_quorum(former, votes, p->arbiter_promised) ||
	       (votes == member_bits(alive) &&
		member_half_chooses(former, p->promised, p->gasped, alive));
}

bool member_choose(struct member *m, struct core_view *view)
{
	const struct core_view *former = &m->installed;
	u64 staying = stay(m);
	u16 i;

	if (!carries(m, member_bits(staying) + leavers(m)))
		return false;
	memset(view, 0, sizeof(*view));
	view->epoch = former->epoch + 1;
	view->state = m->store.held;
	view->arbiter = core_view_arbiter(former);
	if (m->arbiter_identity && m->arbiter_epoch <= former->epoch + 1)
		view->arbiter = m->arbiter_identity;
	view->coordinator = coordinator_pick(m, staying);
	for (i = 0; i < former->count; i++)
		if (staying >> i & 1)
			view_insert(view, &former->member[i]);
	joiners_add(m, view);
	if (member_power_fits(m, view))
		view->arbiter = CORE_ARBITER_POWER;
	view->hash = core_view_hash(view);
	core_assert(!core_view_check(view));
	return true;
}
