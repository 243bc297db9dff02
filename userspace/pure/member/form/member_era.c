// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps a node that was stated to be off from forming (membership.rst, Nodes that are off). */
#include <member/member_state.h>

/* For each view. A lock LUN without a proof fails every request, and is shown as down then. */
#define TRIES	3

void member_era_seen(struct member *m, u64 epoch)
{
	m->era.known_epoch = member_later(m->era.known_epoch, epoch);
}

static u64 accepted_epoch(const struct member_arbiter_answer *answer)
{
	return answer->has_accepted ? answer->accepted.view.epoch : 0;
}

void member_era_arbiter(struct member *m, const struct member_arbiter_answer *answer)
{
	m->era.arbiter = *answer;
	member_era_seen(m, accepted_epoch(answer));
}

bool member_era_ended(const struct member *m, const struct member_census *census)
{
	return member_era_later(m->era.known_epoch, member_census_newest(census));
}

u64 member_era_deadline(const struct member *m)
{
	const struct member_era *era = &m->era;

	if (!member_installed(m) || !m->arbiter_identity || m->arbiter_epoch > m->installed.epoch ||
	    !member_era_later(m->installed.epoch, accepted_epoch(&era->arbiter)) ||
	    (era->told_epoch == m->installed.epoch && era->tries == TRIES))
		return MEMBER_NEVER;
	return era->next_ns;
}

/* The view is chosen already, so any ballot may carry it. */
void member_era_tick(struct member *m)
{
	struct member_era *era = &m->era;
	struct member_message *message;

	if (m->now_ns < member_era_deadline(m))
		return;
	era->tries = era->told_epoch == m->installed.epoch ? era->tries + 1 : 1;
	era->told_epoch = m->installed.epoch;
	era->next_ns = m->now_ns + m->config.timeout_ns;
	message = member_message_new(m, MEMBER_MESSAGE_ARBITER_ACCEPT);
	message->arbiter_accept.ballot.counter = era->arbiter.promised.counter + 1;
	message->arbiter_accept.ballot.node = m->config.node_id;
	message->arbiter_accept.formed = true;
	message->arbiter_accept.view = m->installed;
	member_send_arbiter(m, message);
}
