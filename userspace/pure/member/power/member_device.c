// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests to switch a node off, and what their answers prove (membership.rst, Power). */
#include <member/member_state.h>

/* A request that has failed is repeated after so many timeouts. */
#define RETRY_TIMEOUTS	4

void member_device_take(struct member *m, const struct member_device *device)
{
	struct member_peer *peer = member_peer_find(m, device->id);

	if (!peer)
		return;
	/* Only a view of two depends on the report, and there a lost one must not last. */
	if (peer->power.device.stop_ns != device->stop_ns || m->installed.count == 2)
		member_heard_changed(m);
	peer->power.device = *device;
}

u32 member_device_slowest_ms(const struct member *m)
{
	u64 ns = 0;

	for (u16 i = 0; i < m->peer_count; i++)
		ns = member_later(ns, m->peer[i].power.device.stop_ns);
	return (u32)member_earlier((ns + CORE_NS_PER_MS - 1) / CORE_NS_PER_MS, ~0U);
}

void member_power_ask(struct member *m, struct member_peer *peer, struct member_request request)
{
	core_assert(!peer->power.asked);
	peer->power.asked = request.peer.incarnation;
	member_act(m, MEMBER_ACTION_POWER_OFF)->power = request;
}

static void off_note(struct member *m, struct member_peer *peer, u64 incarnation)
{
	if (peer->power.off == incarnation)
		return;
	peer->power.off = incarnation;
	peer->power.off_ns = m->now_ns;
}

/* The word is about the incarnation that is waited for, and is void while that one is heard. */
static void word_take(struct member *m, struct member_peer *peer)
{
	u64 incarnation = member_power_awaits(m) == peer->id ? m->power.lost : 0;

	for (u16 i = 0; i < m->excluded_count; i++)
		if (m->excluded[i].id == peer->id && m->excluded[i].fenced_ns)
			incarnation = m->excluded[i].incarnation;
	if (incarnation && !(peer->heard && peer->incarnation == incarnation))
		off_note(m, peer, incarnation);
}

static void request_end(struct member *m, struct member_peer *peer, enum member_power_result result)
{
	u64 incarnation = peer->power.asked;

	peer->power.asked = 0;
	if (result == MEMBER_POWER_OFF) {
		off_note(m, peer, incarnation);
		return;
	}
	peer->power.failed = result == MEMBER_POWER_ON ? 0 : incarnation;
	peer->power.retry_ns = m->now_ns + RETRY_TIMEOUTS * m->config.timeout_ns;
	if (result == MEMBER_POWER_ON) {
		member_power_seen_on(m, peer);
		return;
	}
	m->power.turn_ns = MEMBER_NEVER;
	if (result == MEMBER_POWER_NEEDLESS || m->config.fencing != MEMBER_FENCING_REQUIRED)
		member_fence_waive(m, peer->id);
}

void member_power_answered(struct member *m, u16 id, enum member_power_result result)
{
	struct member_peer *peer = member_peer_find(m, id);

	if (!peer)
		return;
	if (result == MEMBER_POWER_VOUCHED)
		word_take(m, peer);
	else if (peer->power.asked)
		request_end(m, peer, result);
	if (member_installed(m) && !m->installing.active)
		member_propose_decide(m);
}

/* The node may have written until it lost its power, so the margin counts from the answer. */
u64 member_power_safe_ns(const struct member *m, const struct core_member *gone)
{
	const struct member_peer *peer = member_peer_find((struct member *)m, gone->id);
	u64 safe_ns = member_gasp_safe_ns(m, gone->id, gone->incarnation);

	if (peer && peer->power.off == gone->incarnation)
		safe_ns = member_earlier(safe_ns, peer->power.off_ns + m->config.toc_margin_ns);
	return safe_ns;
}
