// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A member that cannot write its votes withdraws (membership.rst, rule 22).  It needs the consent
 * of all members that can, because they must then exclude it without its vote.
 */
#include <member/member_state.h>

/* On a disk that hangs, halts may take so many times config.disk_ns. */
#define HUNG_HALT_PERIODS	3

static bool written_lately(const struct member *m)
{
	return m->retire.written_ns && m->now_ns < m->retire.written_ns + m->config.disk_ns;
}

void member_health_take(struct member *m, const struct member_health *health)
{
	struct member_retire *r = &m->retire;

	m->outage.changed |= health->disk != r->health.disk;
	r->health = *health;
	if (health->disk) {
		r->written_ns = 0;
	} else if (health->written) {
		if (!written_lately(m))
			r->steady_ns = m->now_ns;
		r->written_ns = m->now_ns;
	}
}

enum member_disk_state member_disk_state(const struct member *m, u16 id)
{
	const struct member_peer *peer = member_peer_find((struct member *)m, id);

	if (id == m->config.node_id)
		return m->retire.health.disk;
	if (!peer || !(peer->notes & CORE_HB_NO_DISK))
		return MEMBER_DISK_WORKS;
	return peer->notes & CORE_HB_HUNG ? MEMBER_DISK_HANGS : MEMBER_DISK_FAILS;
}

u64 member_retire_faulty(const struct member *m)
{
	u64 set = 0;

	for (u16 i = 0; i < m->installed.count; i++)
		if (member_disk_state(m, m->installed.member[i].id))
			set |= 1ULL << i;
	return set;
}

static u64 writers(const struct member *m)
{
	return member_all(&m->installed) & ~member_retire_faulty(m);
}

bool member_votes_lack(const struct member *m)
{
	return member_retire_faulty(m) &&
	       !member_quorum(&m->installed, member_bits(writers(m)), m->arbiter_up);
}

/* ---- the other members ---- */

static bool arbiter_would_vote(struct member *m)
{
	if (!member_arbiter_votes(&m->installed) || !m->arbiter_up)
		return false;
	if (m->now_ns >= m->retire.arbiter_asked_ns + m->config.disk_ns / 8) {
		m->retire.arbiter_asked_ns = m->now_ns;
		member_send_arbiter(m, member_message_new(m, MEMBER_MESSAGE_ARBITER_QUERY));
	}
	return member_arbiter_follows(m) &&
	       m->now_ns < m->outage.arbiter_heard_ns + m->config.interval_ns +
			   m->config.disk_ns / 2;
}

bool member_retire_affordable(struct member *m)
{
	unsigned int votes = member_bits(writers(m));

	if (m->leaving || member_link_lost(m) || member_sessions_broken(m))
		return false;
	/* Only the member that goes knows whether it can prove its end. */
	return member_rest_goes_on(&m->installed, votes,
				   2 * votes == m->installed.count && arbiter_would_vote(m), true);
}

/* Disks that pause together neither stop nor resume at the same moment. */
static bool outlasts(const struct member *m, const struct member_peer *peer)
{
	return written_lately(m) &&
	       m->now_ns >= member_later(peer->no_disk_ns, m->retire.steady_ns) + m->config.disk_ns;
}

u16 member_retire_notes(const struct member *m, const struct member_peer *peer, bool affordable)
{
	const struct member_health *own = &m->retire.health;
	u16 notes = 0;

	if (own->disk)
		notes = CORE_HB_NO_DISK | (own->disk == MEMBER_DISK_HANGS ? CORE_HB_HUNG : 0);
	if (!(peer->notes & CORE_HB_NO_DISK))
		return notes;
	if (affordable && outlasts(m, peer))
		notes |= CORE_HB_CONSENT;
	if (own->dispensable && member_is_coordinator(m))
		notes |= CORE_HB_SPARE;
	return notes;
}

/* ---- the member itself ---- */

static bool has_consent(struct member *m)
{
	u64 others = writers(m);

	return member_rest_goes_on(&m->installed, member_bits(others), true,
				   m->retire.health.provable) &&
	       !(others & ~member_noted(m, CORE_HB_CONSENT));
}

static bool is_needed(struct member *m)
{
	if (m->retire.health.pinned)
		return true;
	return member_is_coordinator(m) ? !m->retire.health.dispensable :
					  !member_noted(m, CORE_HB_SPARE);
}

static bool halts_hang(const struct member *m)
{
	return m->retire.health.disk == MEMBER_DISK_HANGS &&
	       m->now_ns >= m->outage.going_ns + HUNG_HALT_PERIODS * m->config.disk_ns;
}

/* Ends the withdrawal. A partner takes over only with proof, which a disarmed node cannot give. */
static void finish(struct member *m)
{
	if (core_view_by_power(&m->installed) && m->outage.load == MEMBER_LOAD_NONE)
		member_toc(m, MEMBER_REASON_RETIRES_BY_RESET, 0, 0);
	else
		member_withdrawal_finish(m, MEMBER_REASON_RETIREMENT_STUCK);
}

bool member_retire_follow(struct member *m)
{
	const struct member_outage *o = &m->outage;

	if (!m->retire.health.disk || !has_consent(m))
		return false;
	if (!o->going_ns) {
		if (m->leaving || is_needed(m))
			return false;
		member_withdrawal_begin(m, MEMBER_REASON_RETIRES, writers(m));
	} else if (m->call == MEMBER_KERNEL_NONE &&
		   (o->load != MEMBER_LOAD_BUSY || halts_hang(m))) {
		finish(m);
	}
	return true;
}
