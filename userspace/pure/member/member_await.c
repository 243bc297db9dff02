// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whom a formation waits for, for people: what it decides by is on the disks of all who
 * take part (member_form_value.c), and not all of them may be known yet.
 */
#include "member_state.h"

/*
 * Would those present, by slot, be allowed to form? This node's disk says so, and the disks
 * of the others as far as its last ballot has read them.
 */
static bool enough(const struct member *m, u64 present)
{
	const struct member_forming *f = &m->form;
	struct member_census census = f->census;
	struct member_verdict verdict;
	struct member_ids voters;

	if (f->phase == MEMBER_FORM_PREPARE && present == f->told_present)
		return false;
	member_census_add(&census, &m->disk.committed, m->disk.value, m->disk.value_count);
	census.arbiter_answered = m->arbiter_up;
	census.arbiter_identity = m->arbiter_identity;
	member_form_ids(m, present & ~(f->promised & ~f->held), &voters);
	return member_census_allows(&census, &voters, &verdict);
}

bool member_awaits(const struct member *m, struct member_awaited *out)
{
	u16 i, k;

	memset(out, 0, sizeof(*out));
	if (!member_form_may(m))
		return false;
	out->until_ns = m->form.since_ns + m->config.form_wait_ns;
	out->enough = enough(m, m->form.present);
	out->first = !m->disk.committed.count;
	for (i = 0; i < m->form.node_count; i++) {
		k = (u16)member_slot(m, m->form.node[i]);
		if (m->form.present >> k & 1)
			out->present[out->present_count++] = m->form.node[i];
		else
			out->node[out->count++] = m->form.node[i];
	}
	return out->count;
}
