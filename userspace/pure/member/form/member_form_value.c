// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * May these nodes form a cluster, and which (membership.rst, rule 9)?
 */
#include <member/member_handover.h>

#include <member/member_state.h>

void member_form_ids(const struct member *m, u64 set, struct member_ids *ids)
{
	ids->count = 0;
	for (u16 i = 0; i < m->config.node_count; i++)
		if (set >> i & 1)
			member_ids_add(ids, m->config.node[i]);
}

/* 0, or -EPERM with the epoch whose quorum is missing in @epoch. */
static int carried_all(struct member *m, u64 set, u64 *epoch)
{
	struct member_forming *f = &m->form;
	struct member_verdict verdict = { 0 };
	struct member_ids voters;
	bool allowed;

	member_form_ids(m, set & f->held, &voters);
	allowed = member_bits(set) == m->config.node_count ||
		  (member_census_allows(&f->census, &voters, &verdict) &&
		   !member_era_ended(m, &f->census));
	f->arbiter_needed = verdict.arbiter_needed;
	*epoch = verdict.lacking ? verdict.lacking->epoch : m->era.known_epoch;
	return allowed ? 0 : -EPERM;
}

static u64 hears_of(const struct member *m, u16 slot)
{
	const struct member_forming *f = &m->form;
	u64 set = 0;
	u16 i;

	for (i = 0; i < m->config.node_count; i++)
		if (i != slot && f->promised >> i & 1 &&
		    member_heard_holds(&f->heard[slot], m->config.node[i], f->incarnation[i]))
			set |= 1ULL << i;
	return set;
}

/* The largest set of promisers that hear each other, by slot. */
static u64 present(const struct member *m)
{
	u64 hears[MEMBER_NODES_MAX] = { 0 };
	int self = member_slot(m, m->config.node_id);
	u16 i;

	core_assert(self >= 0 && m->form.promised >> self & 1);
	for (i = 0; i < m->config.node_count; i++)
		if (m->form.promised >> i & 1)
			hears[i] = hears_of(m, i);
	return member_clique(hears, m->config.node_count, (unsigned int)self);
}

/* Has this formation been refused for the same reason before? */
static void refused(struct member *m, u64 set, u64 epoch)
{
	if (m->form.told_present == set && m->form.told_epoch == epoch)
		return;
	m->form.told_present = set;
	m->form.told_epoch = epoch;
	member_report(m, MEMBER_REASON_FORM_REFUSED, 0, member_bits(set), epoch);
}

/* Fill m->form.value. Return: 0, or -EPERM: these nodes may not. */
int member_form_choose(struct member *m)
{
	struct member_forming *f = &m->form;
	struct core_view *view = &f->value;
	struct member_commit waits;
	u64 set = present(m), epoch;
	u16 i;

	if (carried_all(m, set, &epoch)) {
		refused(m, set, epoch);
		return -EPERM;
	}
	memset(view, 0, sizeof(*view));
	view->epoch = member_census_epoch(&f->census);
	view->arbiter = f->census.arbiter_answered ? f->census.arbiter_identity :
						     core_view_arbiter(&f->census.committed);
	for (i = 0; i < m->config.node_count; i++) {
		if (!(set >> i & 1))
			continue;
		view->member[view->count].id = m->config.node[i];
		view->member[view->count].incarnation = f->incarnation[i];
		view->count++;
	}
	if (member_power_fits(m, view))
		view->arbiter = CORE_ARBITER_POWER;
	view->coordinator = view->member[0].id;
	view->hash = core_view_hash(view);
	core_assert(!core_view_check(view));
	return member_form_waits(m, &waits) ? 0 : -EPERM;
}

static bool wait_add(const struct member *m, struct member_commit *commit,
		     const struct core_member *gone)
{
	u16 i;

	if (core_view_find(&m->form.value, gone->id) >= 0)
		return true;
	for (i = 0; i < commit->wait_count; i++)
		if (commit->wait[i].id == gone->id &&
		    commit->wait[i].incarnation == gone->incarnation)
			return true;
	if (commit->wait_count + m->form.value.count >= MEMBER_WAITS_MAX)
		return false;
	commit->wait[i].id = gone->id;
	commit->wait[i].incarnation = gone->incarnation;
	commit->wait[i].clean = false;
	commit->wait[i].fencing = member_fence_wanted(m, gone);
	commit->wait[i].remaining_ns = m->takeover_wait_ns;
	commit->wait_count++;
	return true;
}

static bool waits_add(const struct member *m, struct member_commit *commit,
		      const struct core_view *view)
{
	for (u16 i = 0; i < view->count && !member_view_is_halted(view); i++)
		if (!wait_add(m, commit, &view->member[i]))
			return false;
	return true;
}

/*
 * Rule 31: no disk tells whether a node that was excluded earlier has been switched off since.
 * Only a handover knows that a node has stopped, or that the administrator has said so.
 */
static bool absent_add(const struct member *m, struct member_commit *commit)
{
	const struct core_view *last = &m->form.census.committed;

	for (u16 i = 0; i < m->config.node_count; i++) {
		struct core_member node = {
			.id = m->config.node[i], .incarnation = MEMBER_INCARNATION_ABSENT,
		};
		int at = core_view_find(last, node.id);
		bool unknown = member_view_is_halted(last) ?
			       at >= 0 && member_view_was_away(last, (u16)at) : at < 0;

		if (unknown && !wait_add(m, commit, &node))
			return false;
	}
	return true;
}

/*
 * Whoever was a member and takes no part may still run on the acknowledgements
 * that those present gave before they accepted: wait for all of them.
 */
bool member_form_waits(const struct member *m, struct member_commit *commit)
{
	const struct member_census *census = &m->form.census;

	commit->wait_count = 0;
	if (!waits_add(m, commit, &census->committed))
		return false;
	for (u16 i = 0; i < census->seen_count; i++)
		if (census->seen[i].view.epoch > census->committed.epoch &&
		    !waits_add(m, commit, &census->seen[i].view))
			return false;
	return m->config.fencing != MEMBER_FENCING_REQUIRED || absent_add(m, commit);
}
