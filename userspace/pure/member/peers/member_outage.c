// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Ending an outage of sessions (membership.rst, rule 17).  The best group of members
 * that all have sessions with each other asks the rest to withdraw, by notes in the heartbeats.
 */
#include <member/member_state.h>

/* The arbiter is queried once a timeout, and counts while an answer is younger than this. */
#define ARBITER_FRESH_TIMEOUTS	2

static u16 own_index(const struct member *m)
{
	int at = core_view_find(&m->installed, m->config.node_id);

	core_assert(at >= 0);
	return (u16)at;
}

u64 member_noted(struct member *m, u16 notes)
{
	u64 set = 0;

	for (u16 i = 0; i < m->installed.count; i++) {
		const struct core_member *member = &m->installed.member[i];
		const struct member_peer *peer = member_peer_find(m, member->id);

		if (member_hears(m, member->id, member->incarnation) &&
		    peer->installed_epoch == m->installed.epoch && (peer->notes & notes) == notes)
			set |= 1ULL << i;
	}
	return set;
}

static u64 busy_members(struct member *m)
{
	return member_noted(m, CORE_HB_BUSY) |
	       (u64)(m->outage.load == MEMBER_LOAD_BUSY) << own_index(m);
}

/* The order of groups: the larger one; else by their first different member, busy ones first. */
static bool better(u64 a, u64 b, u64 busy)
{
	u64 differ = (a ^ b) & busy ? (a ^ b) & busy : a ^ b;

	if (member_bits(a) != member_bits(b))
		return member_bits(a) > member_bits(b);
	return a & differ & -differ;
}

/* The best group with this node.  member_clique() prefers low indexes, so busy members get them. */
static u64 group_find(struct member *m)
{
	u64 able = (member_noted(m, 0) & ~member_noted(m, CORE_HB_GOING)) | 1ULL << own_index(m);
	u64 linked[MEMBER_NODES_MAX] = { 0 }, busy = busy_members(m), found, group = 0;
	u16 order[MEMBER_NODES_MAX], count = 0, self = 0;

	for (int idle = 0; idle < 2; idle++)
		for (u16 i = 0; i < m->installed.count; i++)
			if ((able & (idle ? ~busy : busy)) >> i & 1)
				order[count++] = i;
	for (u16 i = 0; i < count; i++) {
		u64 cut = member_sessions_cut(m, order[i]);

		if (order[i] == own_index(m))
			self = i;
		for (u16 k = 0; k < count; k++)
			linked[i] |= (~cut >> order[k] & 1) << k;
	}
	found = member_clique(linked, count, self);
	for (u16 i = 0; i < count; i++)
		group |= (found >> i & 1) << order[i];
	return group;
}

/* A connection that seems up proves too little: half of the view would die without the vote. */
static bool arbiter_answers(struct member *m)
{
	struct member_outage *o = &m->outage;

	if (!member_arbiter_votes(&m->installed) || !m->arbiter_up)
		return false;
	if (m->now_ns >= o->arbiter_asked_ns + m->config.timeout_ns) {
		o->arbiter_asked_ns = m->now_ns;
		member_send_arbiter(m, member_message_new(m, MEMBER_MESSAGE_ARBITER_QUERY));
	}
	return member_arbiter_follows(m) &&
	       m->now_ns < o->arbiter_heard_ns + ARBITER_FRESH_TIMEOUTS * m->config.timeout_ns;
}

/* Each change starts the time anew, so that sessions that return one by one dismiss nobody. */
static void group_update(struct member *m, bool broken)
{
	struct member_outage *o = &m->outage;
	u64 group = broken && !o->going_ns ? group_find(m) : 0;
	unsigned int size = member_bits(group & ~member_retire_faulty(m));

	if (!member_quorum(&m->installed, size,
			   2 * size == m->installed.count && arbiter_answers(m)))
		group = 0;
	if (group != o->group || o->epoch != m->installed.epoch)
		o->group_ns = m->now_ns;
	o->group = group;
	o->epoch = m->installed.epoch;
}

/* Those that ask this node to withdraw, if it is to obey; each has checked the arbiter. */
static u64 dismissers(struct member *m)
{
	u64 by = member_noted(m, CORE_HB_DISMISS);

	if (!(by & member_sessions_cut_own(m)) ||
	    !member_quorum(&m->installed, member_bits(by), true))
		return 0;
	return better(by, m->outage.group, busy_members(m)) ? by : 0;
}

void member_withdrawal_begin(struct member *m, enum member_reason reason, u64 by)
{
	m->outage.going_ns = m->now_ns;
	m->outage.load = MEMBER_LOAD_BUSY;
	member_report(m, reason, 0, member_bits(by), 0);
	member_act(m, MEMBER_ACTION_WITHDRAW)->withdraw = true;
}

static void withdrawal_advance(struct member *m, u64 by)
{
	struct member_outage *o = &m->outage;

	if (o->load == MEMBER_LOAD_BUSY || m->call != MEMBER_KERNEL_NONE)
		return;
	if (!by) {
		o->going_ns = 0;
		member_report(m, MEMBER_REASON_WITHDRAWAL_ENDS, 0, 0, 0);
		member_act(m, MEMBER_ACTION_WITHDRAW)->withdraw = false;
		return;
	}
	/* The next view would end the lease of another one that is still halting. */
	if (m->now_ns < o->going_ns + m->config.timeout_ns ||
	    member_noted(m, CORE_HB_GOING | CORE_HB_BUSY))
		return;
	member_withdrawal_finish(m, MEMBER_REASON_WITHDRAWAL_STUCK);
}

void member_withdrawal_finish(struct member *m, enum member_reason stuck)
{
	if (m->outage.load != MEMBER_LOAD_NONE) {
		member_toc(m, stuck, 0, 0);
		return;
	}
	member_propose_stop(m);
	m->call = MEMBER_KERNEL_DISARM_LEAVE;
	member_act(m, MEMBER_ACTION_KERNEL_DISARM)->force = true;
}

static void dismissal_follow(struct member *m)
{
	struct member_outage *o = &m->outage;
	u64 by = dismissers(m);

	if (!by)
		o->dismissed_ns = 0;
	else if (!o->dismissed_ns)
		o->dismissed_ns = m->now_ns;
	if (member_retire_follow(m))
		return;
	if (o->going_ns)
		withdrawal_advance(m, by);
	else if (by && m->now_ns >= o->dismissed_ns + m->config.timeout_ns)
		member_withdrawal_begin(m, MEMBER_REASON_WITHDRAWS, by);
}

static void notes_send(struct member *m, bool broken)
{
	const struct member_outage *o = &m->outage;
	bool votes = o->group && !o->dismissed_ns && m->config.outage_ns &&
		     m->now_ns >= o->group_ns + m->config.outage_ns;
	u16 own = (o->going_ns ? CORE_HB_GOING : 0) |
		  (broken && o->load == MEMBER_LOAD_BUSY ? CORE_HB_BUSY : 0);
	bool affordable = member_retire_affordable(m);

	for (u16 i = 0; i < m->peer_count; i++) {
		struct member_peer *peer = &m->peer[i];
		int at = core_view_find(&m->installed, peer->id);
		u16 notes = at < 0 ? 0 : own | member_retire_notes(m, peer, affordable);
		struct member_action *action;

		if (at >= 0 && votes && !(o->group >> at & 1))
			notes |= CORE_HB_DISMISS;
		if (notes == peer->notes_sent)
			continue;
		if (notes & ~peer->notes_sent & CORE_HB_DISMISS)
			member_report(m, MEMBER_REASON_DISMISSES, peer->id,
				      member_bits(o->group), 0);
		peer->notes_sent = notes;
		action = member_act(m, MEMBER_ACTION_KERNEL_NOTES);
		action->notes.id = peer->id;
		action->notes.flags = notes;
	}
}

bool member_sessions_lack(const struct member *m)
{
	for (u16 i = 0; i < m->peer_count; i++)
		if (m->peer[i].heard && m->peer[i].no_session)
			return true;
	return member_sessions_broken(m);
}

void member_outage_tick(struct member *m)
{
	struct member_outage *o = &m->outage;
	bool broken, active;

	if (o->active ? m->now_ns < o->next_ns : !o->changed)
		return;
	o->changed = false;
	o->next_ns = m->now_ns + m->config.interval_ns;
	broken = member_sessions_broken(m);
	active = o->going_ns || member_sessions_lack(m) || member_retire_faulty(m);
	if (active && !o->active)
		member_act(m, MEMBER_ACTION_OUTAGE);
	if (member_installed(m) && m->armed && (active || o->active)) {
		group_update(m, broken);
		dismissal_follow(m);
		notes_send(m, broken);
	}
	o->active = active;
}

u64 member_outage_deadline(const struct member *m)
{
	return m->outage.active ? m->outage.next_ns : MEMBER_NEVER;
}

bool member_outage(const struct member *m)
{
	return m->outage.active && !m->left && !m->dead;
}
