// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Who has a session with whom: what the shell tells, and what other members report
 * (membership.rst, rule 17).
 */
#include <member/member_state.h>

void member_session_set(struct member *m, u16 id, bool up)
{
	struct member_peer *peer = member_peer_find(m, id);

	if (!peer || peer->no_session == !up)
		return;
	peer->no_session = !up;
	peer->cut = 0;
	/* The end of a dead node's session changes no report; all would tell all again. */
	if (up || peer->heard)
		member_heard_changed(m);
}

void member_session_report(struct member *m, const struct member_message *message)
{
	struct member_peer *peer = member_peer_find(m, message->from);

	if (!peer)
		return;
	peer->cut = message->heard.cut;
	peer->cut_epoch = message->epoch;
	m->outage.changed = true;
}

u64 member_sessions_cut_own(const struct member *m)
{
	u64 cut = 0;

	for (u16 i = 0; i < m->peer_count; i++) {
		const struct member_peer *peer = &m->peer[i];

		if (peer->no_session && peer->heard &&
		    core_view_holds(&m->installed, peer->id, peer->incarnation))
			cut |= 1ULL << core_view_find(&m->installed, peer->id);
	}
	return cut;
}

u64 member_sessions_cut(const struct member *m, u16 at)
{
	u16 id = m->installed.member[at].id;
	const struct member_peer *peer = member_peer_find((struct member *)m, id);

	if (id == m->config.node_id)
		return member_sessions_cut_own(m);
	if (!peer || !peer->heard || peer->no_session || peer->cut_epoch != m->installed.epoch)
		return 0;
	return peer->cut & member_all(&m->installed);
}

bool member_sessions_broken(const struct member *m)
{
	for (u16 i = 0; i < m->installed.count; i++)
		if (member_sessions_cut(m, i))
			return true;
	return false;
}

bool member_session_lost(const struct member *m, u16 a, u16 b)
{
	const struct member_peer *peer = member_peer_find((struct member *)m, b);
	int from = core_view_find(&m->installed, a), to = core_view_find(&m->installed, b);

	if (a == m->config.node_id)
		return peer && peer->heard && peer->no_session;
	return from >= 0 && to >= 0 && member_sessions_cut(m, (u16)from) >> to & 1;
}
