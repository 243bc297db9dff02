// SPDX-License-Identifier: GPL-2.0
#include "core_change.h"
#include "core_state.h"

/* Heartbeats of a longer interval may be too old for a shorter timeout. */
static bool timeout_fits(const struct core *core, u64 timeout_ns, u64 now_ns)
{
	u64 detection_ns = timeout_ns / CORE_DETECTION_DIVISOR;
	u64 on_time_ns = core_on_time_ns(core, now_ns);
	unsigned int i;

	if (timeout_ns >= core->config.member_timeout_ns)
		return true;
	if (core->quorum_ns - now_ns < core->config.member_timeout_ns - detection_ns)
		return false;
	for (i = 0; i < core->peer_count; i++) {
		const struct core_peer *peer = &core->peer[core->peer_id[i]];

		if (peer->heard && on_time_ns - peer->heard_on_time_ns > detection_ns / 2)
			return false;
	}
	return true;
}

int core_timing_set(struct core *core, u64 interval_ns, u64 timeout_ns, u64 now_ns)
{
	struct core_config config = core->config;

	config.interval_ns = interval_ns;
	config.member_timeout_ns = timeout_ns;
	if (core_config_check(&config))
		return -EINVAL;
	/* A longer timeout must not revive a lease that has ended. */
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	if (core->quorum_ns <= now_ns)
		return -EAGAIN;
	if (!timeout_fits(core, timeout_ns, now_ns))
		return -EAGAIN;
	/* This clock depends on the interval, and must not go back. */
	core->on_time_ns = core_on_time_ns(core, now_ns);
	core->tick_ns = now_ns;
	core->config.interval_ns = interval_ns;
	core->config.member_timeout_ns = timeout_ns;
	core->detection_ns = timeout_ns / CORE_DETECTION_DIVISOR;
	core_lease_update(core);
	return 0;
}

int core_safety_set(struct core *core, u64 timeout_ns, u64 now_ns)
{
	struct core_config config = core->config;

	config.safety_timeout_ns = timeout_ns;
	if (core_config_check(&config))
		return -EINVAL;
	if (core_check(core, now_ns) != CORE_VERDICT_NONE)
		return -ETIME;
	core->config.safety_timeout_ns = timeout_ns;
	return core->armed ? core_pet(core, now_ns) : 0;
}

int core_peer_set(struct core *core, u16 id, u8 paths)
{
	int err = core_peer_add(core, id, paths);
	struct core_peer *peer;
	u8 i;

	if (err != -EEXIST)
		return err;
	peer = &core->peer[id];
	for (i = paths; i < peer->paths; i++) {
		/* If the path returns, the peer would take a restarted count for a replay. */
		u64 sequence = peer->path[i].tx_sequence;

		core_path_set(core, id, i, CORE_PATH_DOWN);
		memset(&peer->path[i], 0, sizeof(peer->path[i]));
		peer->path[i].tx_sequence = sequence;
	}
	peer->paths = paths;
	return 0;
}

int core_notes_set(struct core *core, u16 id, u16 notes)
{
	if (notes & ~CORE_HB_NOTES)
		return -EINVAL;
	if (!id || id > CORE_NODE_ID_MAX || !core->peer[id].known)
		return -ENOENT;
	core->peer[id].notes = notes;
	return 0;
}
