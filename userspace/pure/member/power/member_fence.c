// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A node that has vanished is switched off before it is taken over (membership.rst, rule 31).
 * This only lengthens takeover waits, so the safety of the leases does not depend on it.
 */
#include <member/member_state.h>

static struct core_member gone_of(const struct member_excluded *excluded)
{
	return (struct core_member){ .id = excluded->id, .incarnation = excluded->incarnation };
}

/* Is a later incarnation heard, or a member? A COMMIT may bring back a mark that was over. */
static bool has_restarted(const struct member *m, const struct member_peer *peer, u64 incarnation)
{
	return core_view_find(&m->installed, peer->id) >= 0 ||
	       (peer->heard && peer->incarnation != incarnation && !peer->installed_epoch);
}

bool member_fence_wanted(const struct member *m, const struct core_member *gone)
{
	const struct member_peer *peer = member_peer_find((struct member *)m, gone->id);

	return m->config.fencing != MEMBER_FENCING_TIES && peer && peer->power.device.exists &&
	       member_power_safe_ns(m, gone) == MEMBER_NEVER;
}

bool member_fence_bars(const struct member *m, const struct member_peer *peer)
{
	for (u16 i = 0; i < m->excluded_count; i++)
		if (m->excluded[i].id == peer->id && m->excluded[i].fenced_ns)
			return true;
	return peer->power.asked;
}

bool member_fence_missed(const struct member *m)
{
	for (u16 i = 0; i < m->excluded_count; i++)
		if (m->excluded[i].formed && m->excluded[i].fenced_ns)
			return true;
	return false;
}

void member_fence_waive(struct member *m, u16 id)
{
	for (u16 i = 0; i < m->excluded_count; i++)
		if (m->excluded[i].id == id && m->excluded[i].fenced_ns)
			m->excluded[i].fenced_ns = m->now_ns;
}

/* Only committed records tell the shell whether the node had anything. */
static void coordinator_act(struct member *m, struct member_excluded *excluded)
{
	const struct core_member gone = gone_of(excluded);
	struct member_peer *peer = member_peer_find(m, gone.id);

	if (peer && peer->power.asked)
		return;
	if (!member_fence_wanted(m, &gone) || has_restarted(m, peer, gone.incarnation))
		excluded->fenced_ns = m->now_ns;
	else if (member_may_update(m) &&
		 (peer->power.failed != gone.incarnation || m->now_ns >= peer->power.retry_ns))
		member_power_ask(m, peer, (struct member_request){
			gone, .formed = excluded->formed,
			.turn = gone.incarnation == MEMBER_INCARNATION_ABSENT ? MEMBER_TURN_NEVER :
										MEMBER_TURN_NOW,
		});
}

/* Return: the fencing of this node has just ended. */
static bool fence_advance(struct member *m, struct member_excluded *excluded)
{
	const struct core_member gone = gone_of(excluded);

	excluded->fenced_ns = member_earlier(excluded->fenced_ns, member_power_safe_ns(m, &gone));
	if (excluded->fenced_ns == MEMBER_NEVER && member_is_coordinator(m))
		coordinator_act(m, excluded);
	if (excluded->fenced_ns > m->now_ns)
		return false;
	excluded->fenced_ns = 0;
	return true;
}

/* The figures of a COMMIT tell the others. One that is lost is asked for again. */
void member_fence_tick(struct member *m)
{
	bool ended = false, pending = false;

	for (u16 i = 0; i < m->excluded_count; i++) {
		if (m->excluded[i].fenced_ns)
			ended |= fence_advance(m, &m->excluded[i]);
		pending |= m->excluded[i].fenced_ns != 0;
	}
	if (ended) {
		struct member_message *message = member_message_new(m, MEMBER_MESSAGE_COMMIT);

		member_commit_fill(m, &message->commit);
		member_send_view(m, &m->installed, message);
	}
	if (!pending || m->now_ns < m->power.poll_ns)
		return;
	m->power.poll_ns = m->now_ns + m->config.timeout_ns / 2;
	if (!member_is_coordinator(m))
		member_send(m, m->installed.coordinator,
			    member_message_new(m, MEMBER_MESSAGE_WANT_COMMIT));
}

u64 member_fence_deadline(const struct member *m)
{
	u64 at = MEMBER_NEVER;

	for (u16 i = 0; i < m->excluded_count; i++)
		if (m->excluded[i].fenced_ns)
			at = member_earlier(at, member_earlier(m->excluded[i].fenced_ns,
							       m->power.poll_ns));
	return at;
}
