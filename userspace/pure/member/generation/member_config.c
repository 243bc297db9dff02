// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The configuration and its changes (membership.rst, rules 12, 13 and 27).
 */
#include <member/member_state.h>

int member_config_check(const struct member_config *config)
{
	u16 i, before = 0;
	bool self = false;

	if (!config->cluster || !config->incarnation || !config->interval_ns)
		return -EINVAL;
	/* D, the proposal back-off and the messages must fit (Times). */
	if (config->timeout_ns / CORE_DETECTION_DIVISOR + 3 * config->interval_ns >=
	    config->timeout_ns)
		return -EINVAL;
	if (!config->node_count || config->node_count > MEMBER_NODES_MAX)
		return -EINVAL;
	for (i = 0; i < config->node_count; i++) {
		if (config->node[i] <= before || config->node[i] > CORE_NODE_ID_MAX)
			return -EINVAL;
		before = config->node[i];
		self |= config->node[i] == config->node_id;
	}
	return self ? 0 : -EINVAL;
}

static bool listed(const u16 *node, u16 count, u16 id)
{
	u16 i;

	for (i = 0; i < count; i++)
		if (node[i] == id)
			return true;
	return false;
}

/* Peers stay in ascending order, and those that remain keep their state. */
static void peers_take(struct member *m, const struct member_config *config)
{
	u16 i, at = 0;

	for (i = 0; i < m->peer_count; i++)
		if (listed(config->node, config->node_count, m->peer[i].id))
			memmove(&m->peer[at++], &m->peer[i], sizeof(m->peer[0]));
	m->peer_count = at;
	for (i = 0, at = 0; i < config->node_count; i++) {
		struct member_peer *peer = &m->peer[at];

		if (config->node[i] == config->node_id)
			continue;
		if (at == m->peer_count || peer->id != config->node[i]) {
			memmove(peer + 1, peer, (m->peer_count++ - at) * sizeof(*peer));
			memset(peer, 0, sizeof(*peer));
			peer->id = config->node[i];
		}
		at++;
	}
}

void member_config_take(struct member *m, const struct member_config *config)
{
	u64 longest_ns = config->timeout_ns;

	if (config->wait_timeout_ns > longest_ns)
		longest_ns = config->wait_timeout_ns;
	m->config = *config;
	m->config.return_ns = member_later(config->return_ns, 4 * config->timeout_ns);
	if (m->config.form_wait_ns < config->timeout_ns)
		m->config.form_wait_ns = config->timeout_ns;
	m->takeover_wait_ns = longest_ns / CORE_DRIFT_DENOMINATOR * CORE_DRIFT_NUMERATOR +
			      longest_ns % CORE_DRIFT_DENOMINATOR * CORE_DRIFT_NUMERATOR /
			      CORE_DRIFT_DENOMINATOR + 1 + config->toc_margin_ns;
	peers_take(m, config);
}

int member_bar(struct member *m, const u16 *node, u16 count)
{
	u16 i;

	if (count && member_phase(m) != MEMBER_PHASE_MEMBER)
		return -EAGAIN;
	for (i = 0; i < count; i++)
		if (core_view_find(&m->installed, node[i]) >= 0)
			return -EBUSY;
	for (i = 0; i < m->peer_count; i++)
		m->peer[i].barred = listed(node, count, m->peer[i].id);
	return 0;
}

int member_close(struct member *m, const u16 *node, u16 count)
{
	if (member_phase(m) != MEMBER_PHASE_MEMBER)
		return -EAGAIN;
	for (u16 i = 0; i < m->installed.count; i++)
		if (!listed(node, count, m->installed.member[i].id))
			return -EBUSY;
	m->closed = true;
	return 0;
}

void member_open(struct member *m)
{
	m->closed = false;
}

int member_configure(struct member *m, const struct member_config *config)
{
	bool same = config->node_count == m->config.node_count;
	u16 i;

	if (member_config_check(config) || config->cluster != m->config.cluster ||
	    config->node_id != m->config.node_id || config->incarnation != m->config.incarnation)
		return -EINVAL;
	for (i = 0; i < m->peer_count; i++) {
		if (listed(config->node, config->node_count, m->peer[i].id))
			continue;
		if (!m->peer[i].barred)
			return -EBUSY;
		same = false;
	}
	/* A formation counts nodes by their place in the configuration. */
	if (!same && !member_installed(m))
		return -EAGAIN;
	/* The requests to join have come from nodes with the generation before. */
	for (i = 0; config->generation != m->config.generation && i < m->peer_count; i++)
		m->peer[i].join_at_ns = 0;
	member_config_take(m, config);
	return 0;
}
