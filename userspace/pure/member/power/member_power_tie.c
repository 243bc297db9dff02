// SPDX-License-Identifier: GPL-2.0-or-later
/* Two members without an arbiter go on alone only with proof (membership.rst, rule 32). */
#include <member/member_pause.h>
#include <member/member_state.h>

/* The other member of a view of two. */
static const struct core_member *partner_of(const struct member *m, const struct core_view *view)
{
	return &view->member[view->member[0].id == m->config.node_id];
}

/* NULL unless power breaks the tie of the installed view. */
static struct member_peer *partner_peer(const struct member *m)
{
	if (!core_view_by_power(&m->installed))
		return NULL;
	return member_peer_find((struct member *)m, partner_of(m, &m->installed)->id);
}

bool member_power_fits(const struct member *m, const struct core_view *view)
{
	return view->count == 2 && !m->config.has_arbiter;
}

u64 member_power_dead(const struct member *m)
{
	const struct core_member *partner = partner_of(m, &m->installed);

	if (!partner_peer(m) || member_power_safe_ns(m, partner) == MEMBER_NEVER)
		return 0;
	return 1ULL << (partner - m->installed.member);
}

bool member_power_busy(const struct member *m)
{
	const struct member_peer *peer = partner_peer(m);

	return peer && peer->power.asked && !member_power_dead(m);
}

bool member_power_shuns(const struct member *m, u16 id)
{
	return id != m->config.node_id && (member_power_busy(m) || member_power_dead(m));
}

u16 member_power_awaits(const struct member *m)
{
	const struct member_peer *peer = partner_peer(m);

	return peer && m->power.lost && !member_power_dead(m) ? peer->id : 0;
}

bool member_power_partner_drilled(const struct member *m)
{
	return partner_peer(m) && partner_peer(m)->report.switch_ms;
}

bool member_power_blocked(const struct member *m)
{
	return member_power_awaits(m) && partner_peer(m)->power.failed == m->power.lost;
}

/* An accepted value binds (rule 4). Could this node go on under it without its partner? */
static bool accepted_lets_survive(const struct member *m)
{
	const struct core_member *partner = partner_of(m, &m->installed);
	const struct core_view *value = &m->acceptance.value.view;

	if (!m->kernel_accepted.epoch)
		return true;
	if (value->hash != m->kernel_accepted.hash ||
	    !core_view_holds(value, m->config.node_id, m->config.incarnation))
		return false;
	return value->count != 2 || core_view_by_power(value) ||
	       !core_view_holds(value, partner->id, partner->incarnation);
}

/* Only a node that could take over switches off. The one with more packages goes first. */
static enum member_turn turn_of(const struct member *m, const struct member_peer *peer)
{
	bool first = m->weight != peer->weight ? m->weight > peer->weight :
						 m->installed.coordinator == m->config.node_id;

	if (m->stranded || m->leaving || m->retire.health.disk || !accepted_lets_survive(m))
		return MEMBER_TURN_NEVER;
	return first || m->now_ns >= m->power.turn_ns ? MEMBER_TURN_NOW : MEMBER_TURN_LATER;
}

/* Devices that answer late may have failed for the partner, which then pauses before it asks. */
void member_power_seen_on(struct member *m, struct member_peer *peer)
{
	u64 stop_ns = peer->report.switch_ms * CORE_NS_PER_MS;
	u64 late_ns = member_earlier(m->now_ns - m->power.due_ns, peer->power.retry_ns - m->now_ns);
	u64 wait_ns = stop_ns + stop_ns / 2 + 2 * m->config.interval_ns + late_ns;

	if (m->power.lost && m->power.turn_ns == MEMBER_NEVER) {
		m->power.turn_ns = m->now_ns + wait_ns;
		member_report(m, MEMBER_REASON_POWER_YIELDS, peer->id, wait_ns, 0);
	}
	peer->power.retry_ns = member_earlier(peer->power.retry_ns, m->power.turn_ns);
}

u64 member_power_tie_deadline(const struct member *m)
{
	const struct member_peer *peer = partner_peer(m);
	u64 at_ns;

	if (!member_power_awaits(m) || peer->power.asked || !m->promised.counter ||
	    m->installing.active || m->disarmed)
		return MEMBER_NEVER;
	/* The first heartbeat after an outage acknowledges nothing (rule 29). */
	at_ns = m->power.due_ns + (peer->arrives ? m->config.interval_ns : 0);
	if (!peer->heard)
		at_ns = member_later(at_ns, peer->power.retry_ns);
	return member_later(at_ns, m->power.check_ns);
}

/* Any promise that the kernel takes will do, if nothing but the check is outstanding. */
void member_power_checked(struct member *m, int result)
{
	struct member_peer *peer = partner_peer(m);

	if (result || member_power_tie_deadline(m) > m->power.check_ns)
		return;
	/* What is heard is the partner's next incarnation. */
	if (peer->heard)
		member_power_answered(m, peer->id, MEMBER_POWER_VOUCHED);
	else
		member_power_ask(m, peer, (struct member_request){
			*partner_of(m, &m->installed), .tie = true, .turn = turn_of(m, peer),
		});
}

/* The kernel refuses the promise if this node has stood still, and the partner may have gone on. */
static void kernel_check(struct member *m)
{
	struct member_action *action = member_act(m, MEMBER_ACTION_KERNEL_PROMISE);

	m->power.check_ns = m->now_ns + m->config.interval_ns;
	m->promise_calls++;
	action->promise.epoch = m->installed.epoch + 1;
	action->promise.ballot = m->promised;
}

/* This node's lease does not end, so the partner gets the grace of a member of a majority. */
static void loss_note(struct member *m, struct member_peer *peer, u64 incarnation)
{
	const struct member_pause timing = {
		.interval_ns = m->config.interval_ns, .timeout_ns = m->config.timeout_ns,
	};
	bool just_now = !peer->heard && peer->heard_ns + m->config.timeout_ns > m->now_ns;

	m->power.lost = incarnation;
	m->power.due_ns = (just_now ? peer->heard_ns : m->now_ns) + member_pause_grace_ns(&timing);
	m->power.turn_ns = MEMBER_NEVER;
	peer->power.failed = peer->power.retry_ns = 0;
}

void member_power_tie_tick(struct member *m)
{
	struct member_peer *peer = partner_peer(m);
	u64 incarnation = partner_of(m, &m->installed)->incarnation;

	if (!peer || member_hears(m, peer->id, incarnation))
		m->power.lost = 0;
	else if (m->power.lost != incarnation)
		loss_note(m, peer, incarnation);
	if (m->now_ns >= member_power_tie_deadline(m))
		kernel_check(m);
}
