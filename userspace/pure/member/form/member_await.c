// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whom a formation waits for, and for how long (membership.rst, rule 9). Whether the nodes may
 * form is decided in member_form_value.c.
 */
#include <member/member_state.h>

/* The last members listen for a running cluster during this part of R. */
#define LISTEN_PART	8

/* This node's disk, the arbiter, and the other disks as far as the last ballot has read them. */
static void census_known(const struct member *m, struct member_census *census)
{
	*census = m->form.census;
	member_census_add(census, &m->disk.committed, m->disk.value, m->disk.value_count);
	member_census_arbiter(census, &m->era.arbiter);
}

u64 member_await_until(const struct member *m, u64 present, bool arbiter_answers)
{
	const struct member_forming *f = &m->form;
	u64 wait_ns = m->config.return_ns;
	struct member_census census;
	struct member_ids missing;

	if (member_bits(present) >= f->node_count)
		return f->since_ns;
	census_known(m, &census);
	member_form_ids(m, ~present, &missing);
	if (member_census_misses(&census, &missing))
		return f->since_ns + m->config.form_wait_ns;
	/* A silent arbiter may mean that the switch does not forward this node's packets yet. */
	if (arbiter_answers || !m->config.has_arbiter)
		wait_ns /= LISTEN_PART;
	return f->since_ns + member_earlier(wait_ns, m->config.form_wait_ns);
}

/* Would those present, by slot, be allowed to form? */
static bool enough(const struct member *m, u64 present)
{
	const struct member_forming *f = &m->form;
	struct member_census census;
	struct member_verdict verdict;
	struct member_ids voters;

	if (f->phase == MEMBER_FORM_PREPARE && present == f->told_present)
		return false;
	census_known(m, &census);
	census.arbiter_answered = m->arbiter_up;
	census.arbiter_identity = m->arbiter_identity;
	member_form_ids(m, present & ~(f->promised & ~f->held), &voters);
	return member_census_allows(&census, &voters, &verdict) && !member_era_ended(m, &census);
}

bool member_awaits(const struct member *m, struct member_awaited *out)
{
	memset(out, 0, sizeof(*out));
	if (!member_form_may(m))
		return false;
	out->until_ns = member_await_until(m, m->form.present, m->arbiter_up);
	out->enough = enough(m, m->form.present);
	out->first = !m->disk.committed.count;
	for (u16 i = 0; i < m->config.node_count; i++) {
		u16 id = m->config.node[i];

		if (m->form.present >> i & 1)
			out->present[out->present_count++] = id;
		else if (!out->enough || member_form_wants(&m->form, id))
			out->node[out->count++] = id;
	}
	return out->count;
}
