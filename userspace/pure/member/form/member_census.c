// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The newest view that was ever chosen is among what a quorum of it, or of the
 * view before it, has on its disks. So a formation needs a quorum of the newest
 * committed view on any disk, of the newest value accepted after it, and of
 * each value that a formation had accepted after it (formations number their
 * epochs on their own, so that one cannot stand for another).
 */
#include <member/member_handover.h>
#include <member/member_state.h>

bool member_ids_hold(const struct member_ids *ids, u16 id)
{
	for (u16 i = 0; i < ids->count; i++)
		if (ids->id[i] == id)
			return true;
	return false;
}

void member_ids_add(struct member_ids *ids, u16 id)
{
	if (ids->count < CORE_VIEW_MEMBERS_MAX && !member_ids_hold(ids, id))
		ids->id[ids->count++] = id;
}

/* Keep the distinct ones, at their highest ballot. */
static void value_add(struct member_census *census, const struct member_value *value)
{
	for (u16 i = 0; i < census->seen_count; i++) {
		if (!member_view_same(&census->seen[i].view, &value->view))
			continue;
		if (member_ballot_compare(&census->seen[i].ballot, &value->ballot) < 0)
			census->seen[i].ballot = value->ballot;
		return;
	}
	if (census->seen_count == MEMBER_CENSUS_VALUES_MAX)
		census->overflow = true;
	else
		census->seen[census->seen_count++] = *value;
}

void member_census_add(struct member_census *census, const struct core_view *committed,
		       const struct member_value *value, u16 value_count)
{
	if (committed->count && committed->epoch > census->committed.epoch)
		census->committed = *committed;
	for (u16 i = 0; i < value_count; i++)
		value_add(census, &value[i]);
}

void member_census_arbiter(struct member_census *census,
			   const struct member_arbiter_answer *answer)
{
	census->arbiter_answered = true;
	census->arbiter_identity = answer->identity;
	census->arbiter_epoch = answer->newest_epoch;
	if (answer->has_accepted)
		value_add(census, &answer->accepted);
}

bool member_census_has(const struct member_census *census, const struct member_value *value)
{
	for (u16 i = 0; i < census->seen_count; i++)
		if (member_view_same(&census->seen[i].view, &value->view) &&
		    member_ballot_compare(&census->seen[i].ballot, &value->ballot) >= 0)
			return true;
	return false;
}

u64 member_census_newest(const struct member_census *census)
{
	u64 newest = census->committed.epoch;

	for (u16 i = 0; i < census->seen_count; i++)
		if (census->seen[i].view.epoch > newest)
			newest = census->seen[i].view.epoch;
	return newest;
}

u64 member_census_epoch(const struct member_census *census)
{
	u64 newest = member_census_newest(census);

	if (census->arbiter_answered && census->arbiter_epoch > newest)
		newest = census->arbiter_epoch;
	return newest + 1;
}

static bool is_quorum(const struct member_census *census, const struct core_view *view,
		      const struct member_ids *voters, struct member_verdict *verdict)
{
	bool arbiter = census->arbiter_answered && view->arbiter == census->arbiter_identity;
	unsigned int votes = 0;

	for (u16 i = 0; i < view->count; i++)
		votes += member_ids_hold(voters, view->member[i].id);
	if (member_quorum(view, votes, false))
		return true;
	if (!member_quorum(view, votes, arbiter)) {
		verdict->lacking = view;
		return false;
	}
	verdict->arbiter_needed = true;
	return true;
}

/* Of the accepted values of an epoch that no formation made, only the one of
 * the highest ballot can have been chosen. */
static bool outbid(const struct member_census *census, const struct member_value *value)
{
	if (value->formed)
		return false;
	for (u16 i = 0; i < census->seen_count; i++)
		if (!census->seen[i].formed && census->seen[i].view.epoch == value->view.epoch &&
		    member_ballot_compare(&census->seen[i].ballot, &value->ballot) > 0)
			return true;
	return false;
}

static bool view_misses(const struct core_view *view, const struct member_ids *missing)
{
	for (u16 i = 0; i < view->count; i++)
		if (member_ids_hold(missing, view->member[i].id) && !member_view_was_away(view, i))
			return true;
	return false;
}

bool member_census_misses(const struct member_census *census, const struct member_ids *missing)
{
	for (u16 i = 0; i < census->seen_count; i++) {
		const struct member_value *value = &census->seen[i];

		if (value->view.epoch > census->committed.epoch && !outbid(census, value) &&
		    view_misses(&value->view, missing))
			return true;
	}
	return !census->committed.count || view_misses(&census->committed, missing);
}

bool member_census_allows(const struct member_census *census, const struct member_ids *voters,
			  struct member_verdict *verdict)
{
	*verdict = (struct member_verdict){ 0 };
	if (census->overflow || (!census->committed.count && !census->seen_count))
		return false;
	if (census->committed.count && !is_quorum(census, &census->committed, voters, verdict))
		return false;
	for (u16 i = 0; i < census->seen_count; i++) {
		const struct member_value *value = &census->seen[i];

		if (value->view.epoch > census->committed.epoch && !outbid(census, value) &&
		    !is_quorum(census, &value->view, voters, verdict))
			return false;
	}
	return true;
}
