// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A node with an older configuration neither joins nor forms (membership.rst,
 * rule 13).
 */
#include <member/member_state.h>

u64 member_outdated(const struct member *m)
{
	return !member_installed(m) && m->generation_seen > m->config.generation ?
	       m->generation_seen : 0;
}

/* Return: false when the message is to be ignored. */
bool member_generation_admits(struct member *m, const struct member_message *message)
{
	enum member_conflict_cause cause;
	struct member_message *answer;

	if (message->generation > m->generation_seen) {
		m->generation_seen = message->generation;
		if (member_outdated(m) && m->config.asks)
			member_act(m, MEMBER_ACTION_ASK_GENERATION);
	}
	if (message->type != MEMBER_MESSAGE_FORM_PREPARE &&
	    message->type != MEMBER_MESSAGE_FORM_ACCEPT)
		return true;
	cause = member_conflict_of(m, member_peer_find(m, message->from));
	if (cause != MEMBER_CONFLICT_OLDER && cause != MEMBER_CONFLICT_CONTENT)
		return !member_outdated(m);
	/* Any message tells the sender this node's generation. */
	answer = member_message_new(m, MEMBER_MESSAGE_HEARD);
	member_heard_fill(m, &answer->heard);
	member_send(m, message->from, answer);
	return false;
}

/*
 * May a ballot that begins at @begin_ns form a cluster of @nodes, by slot? One without all nodes
 * waits until they were asked.
 */
bool member_generation_checked(struct member *m, u64 nodes, u64 begin_ns)
{
	struct member_forming *f = &m->form;

	if (!m->config.asks || member_bits(nodes) == m->config.node_count)
		return true;
	if (f->checking)
		return false;
	if (f->checked_present == f->present && begin_ns < f->checked_until_ns)
		return true;
	f->checking = true;
	f->checked_present = f->present;
	member_act(m, MEMBER_ACTION_ASK_GENERATION);
	return false;
}

void member_generation_answered(struct member *m, u64 generation)
{
	if (generation > m->generation_seen)
		m->generation_seen = generation;
	if (generation > m->config.generation && !member_installed(m) && !m->installing.active &&
	    !m->armed && m->call == MEMBER_KERNEL_NONE)
		member_leave_done(m);
	if (m->form.checking)
		m->form.checked_until_ns = m->now_ns + m->config.timeout_ns;
	m->form.checking = false;
}
