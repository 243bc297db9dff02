// SPDX-License-Identifier: GPL-2.0-or-later
#include <member/member_handover.h>

#include <member/member_state.h>

/* All members of the view of a halted cluster have this incarnation. */
#define HALTED_INCARNATION	(~0ULL)

bool member_view_is_halted(const struct core_view *view)
{
	return view->count && view->member[0].incarnation == HALTED_INCARNATION;
}

/* A halted view has no replicated state, so its state number is free for this set. */
bool member_view_was_away(const struct core_view *view, u16 position)
{
	return member_view_is_halted(view) && view->state >> position & 1;
}

void member_handover_add(struct member_handover *handover, u16 id, const struct member_disk *disk)
{
	member_ids_add(&handover->present, id);
	if (!disk || (!disk->committed.count && !disk->value_count))
		return;
	member_ids_add(&handover->voters, id);
	member_census_add(&handover->census, &disk->committed, disk->value, disk->value_count);
}

static bool all_in(const struct member_ids *ids, const struct member_ids *a,
		   const struct member_ids *b)
{
	for (u16 i = 0; i < ids->count; i++)
		if (!member_ids_hold(a, ids->id[i]) && !member_ids_hold(b, ids->id[i]))
			return false;
	return true;
}

static bool none_runs(const struct member_handover *handover, const struct core_view *view)
{
	for (u16 i = 0; i < view->count && !member_view_is_halted(view); i++)
		if (!member_ids_hold(&handover->present, view->member[i].id))
			return false;
	return true;
}

static bool is_final(const struct member_handover *handover)
{
	const struct member_census *census = &handover->census;

	for (u16 i = 0; i < census->seen_count; i++)
		if (census->seen[i].view.epoch > census->committed.epoch &&
		    !none_runs(handover, &census->seen[i].view))
			return false;
	return !census->overflow && none_runs(handover, &census->committed);
}

static void value_make(struct member_handover *handover, const struct member_ids *heirs)
{
	const struct member_census *census = &handover->census;
	struct core_view *view = &handover->value.view;

	core_assert(heirs->count);
	memset(view, 0, sizeof(*view));
	for (u16 id = 1; id <= CORE_NODE_ID_MAX; id++)
		if (member_ids_hold(heirs, id))
			view->member[view->count++] =
				(struct core_member){ .id = id, .incarnation = HALTED_INCARNATION };
	for (u16 i = 0; i < view->count; i++)
		view->state |= (u64)!member_ids_hold(&handover->present, view->member[i].id) << i;
	view->epoch = member_census_epoch(census);
	view->arbiter = census->arbiter_answered ? census->arbiter_identity :
						   core_view_arbiter(&census->committed);
	view->coordinator = view->member[0].id;
	view->hash = core_view_hash(view);
	handover->value.formed = true;
	handover->value.ballot = (struct member_ballot){ .counter = 1, .node = view->coordinator };
	handover->final = is_final(handover);
}

int member_handover_halt(struct member_handover *handover, const struct member_ids *configured)
{
	const struct core_view *view = &handover->value.view;
	unsigned int votes = handover->voters.count;

	value_make(handover, configured);
	/* Two nodes without an arbiter: a majority is both, and both may always form. */
	if (!member_quorum(view, view->count - 1u, true))
		return -EALREADY;
	if (!member_census_allows(&handover->census, &handover->voters, &handover->verdict) ||
	    handover->verdict.arbiter_needed || !handover->final)
		return -EPERM;
	/* The nodes that are there must still be able to start again by themselves. */
	return votes > 1 && member_quorum(view, votes, true) ? 0 : -EPERM;
}

int member_handover_remove(struct member_handover *handover, const struct member_ids *configured,
			   const struct member_ids *staying, const struct member_ids *off)
{
	const struct member_census *census = &handover->census;

	/* The cluster has never run, unless a majority has lost its disks. */
	if (!census->committed.count && !census->seen_count)
		return all_in(configured, &handover->present, off) ||
		       2 * handover->present.count + census->arbiter_answered > configured->count ?
		       -EALREADY : -EPERM;
	value_make(handover, staying);
	if (all_in(configured, &handover->present, off))
		return 0;
	if (!member_census_allows(census, &handover->voters, &handover->verdict))
		return -EPERM;
	return 0;
}

u64 member_era_next(u64 known, u16 id, const struct member_ids *configured)
{
	u64 era = (known + MEMBER_ERA_EPOCHS / 2) / MEMBER_ERA_EPOCHS + 1;
	u64 ids = id;

	for (u16 i = 0; i < configured->count; i++)
		ids = member_later(ids, configured->id[i]);
	while (era % ids != id % ids)
		era++;
	return era * MEMBER_ERA_EPOCHS;
}

int member_handover_override(struct member_handover *handover, const struct member_ids *configured,
			     const struct member_ids *off)
{
	struct core_view *view = &handover->value.view;

	if (member_census_allows(&handover->census, &handover->voters, &handover->verdict))
		return -EALREADY;
	if (!handover->present.count || !all_in(configured, &handover->present, off))
		return -EPERM;
	value_make(handover, &handover->present);
	view->epoch = member_era_next(member_later(view->epoch, handover->generation),
				      view->coordinator, configured);
	view->hash = core_view_hash(view);
	handover->voters = handover->present;
	handover->verdict.arbiter_needed = handover->census.arbiter_answered;
	handover->final = true;
	return 0;
}

static bool same_nodes(const struct core_view *a, const struct core_view *b)
{
	for (u16 i = 0; i < a->count; i++)
		if (core_view_find(b, a->member[i].id) < 0)
			return false;
	return a->count == b->count;
}

/* No other value is forgotten: unlike in a formation, not all nodes of the view take part. */
int member_handover_accept(struct member_disk *disk, const struct member_value *value)
{
	u16 at = 0;

	/* An interrupted handover to the same nodes demands the same quorum. */
	while (at < disk->value_count && !(member_view_is_halted(&disk->value[at].view) &&
					   same_nodes(&disk->value[at].view, &value->view)))
		at++;
	if (at == MEMBER_VALUES_MAX)
		return -ENOSPC;
	disk->value[at] = *value;
	disk->value_count += at == disk->value_count;
	return 0;
}

void member_handover_commit(struct member_disk *disk, const struct core_view *view)
{
	u16 kept = 0;

	if (view->epoch <= disk->committed.epoch)
		return;
	disk->committed = *view;
	for (u16 i = 0; i < disk->value_count; i++)
		if (disk->value[i].view.epoch > view->epoch)
			disk->value[kept++] = disk->value[i];
	disk->value_count = kept;
}

bool member_handover_promised(const struct member_handover *handover,
			      const struct member_arbiter_answer *answer)
{
	return answer->granted && answer->identity == handover->census.arbiter_identity &&
	       (!answer->has_accepted || member_census_has(&handover->census, &answer->accepted));
}
