/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The functions of nl.h on top of cmcld_fake_kernel.h, in place of lib/nl. */
#ifndef CMCLD_FAKE_NL_H
#define CMCLD_FAKE_NL_H

#include "cmcld_fake_events.h"
#include "core_change.h"
#include "core_state.h"

int nl_open(struct nl **nl)
{
	*nl = calloc(1, sizeof(**nl));
	(*nl)->core = aligned_alloc(64, (core_size() + 63) & ~(size_t)63);
	return 0;
}

void nl_close(struct nl *nl)
{
	pthread_mutex_lock(&fake_lock);
	fake_node[nl->id] = NULL;
	pthread_mutex_unlock(&fake_lock);
	free(nl->core);
	free(nl);
}

const char *nl_error(const struct nl *nl)
{
	return "";
}

int nl_attach(struct nl *nl, const struct nl_config *config, u64 *incarnation)
{
	struct core_config core = config->core;
	int err;

	core.incarnation = base_random_u64();
	*incarnation = core.incarnation;
	nl->incarnation = core.incarnation;
	nl->id = core.node_id;
	nl->interval_ns = core.interval_ns;
	nl->events = fake_fresh;
	err = core_init(nl->core, &core, base_clock_ns());
	pthread_mutex_lock(&fake_lock);
	if (!err)
		fake_node[nl->id] = nl;
	pthread_mutex_unlock(&fake_lock);
	return err;
}

bool nl_has_device(const struct nl *nl)
{
	return true;
}

int nl_key_set(struct nl *nl, u8 slot, u32 key_id, const u8 key[TOCSIN_KEY_SIZE], bool transmit)
{
	pthread_mutex_lock(&fake_lock);
	nl->speaks |= transmit;
	pthread_mutex_unlock(&fake_lock);
	return 0;
}

int nl_peer_set(struct nl *nl, u16 id, const char *name, const struct nl_path_address *path,
		u8 paths)
{
	nl->paths = paths;
	return FAKE_CALL(nl, core_peer_set(nl->core, id, paths));
}

int nl_peer_del(struct nl *nl, u16 id)
{
	return FAKE_CALL(nl, core_peer_remove(nl->core, id));
}

int nl_timing_set(struct nl *nl, u64 interval_ns, u64 timeout_ns)
{
	return FAKE_CALL(nl, core_timing_set(nl->core, interval_ns, timeout_ns, base_clock_ns()));
}

int nl_safety_set(struct nl *nl, u64 timeout_ns, u64 margin_ns)
{
	return FAKE_CALL(nl, core_safety_set(nl->core, timeout_ns, base_clock_ns()));
}

int nl_notes_set(struct nl *nl, u16 id, u16 notes)
{
	return FAKE_CALL(nl, core_notes_set(nl->core, id, notes));
}

int nl_gates_set(struct nl *nl, const struct core_gate_rules *rules, const char *const *disk,
		 size_t disks)
{
	return FAKE_CALL(nl, core_gates_closed(nl->core) ? -EAGAIN : (nl->rules = *rules, 0));
}

int nl_isolation_set(struct nl *nl, u64 timeout_ns, enum core_isolation_mode mode)
{
	return FAKE_CALL(nl, nl->keeps_mode ? (nl->modes_refused++, -EAGAIN) :
			 core_isolation_set(nl->core, timeout_ns, mode, base_clock_ns()));
}

int nl_resign(struct nl *nl)
{
	return FAKE_CALL(nl, core_resign(nl->core, base_clock_ns()));
}

/* The stand-in for the module also builds this file in the trees of earlier releases. */
#ifdef CORE_PURGE_NS
int nl_purge_end(struct nl *nl)
{
	return FAKE_CALL(nl, core_purge_end(nl->core, base_clock_ns()));
}
#endif

int nl_status_get(struct nl *nl, struct nl_status *status)
{
	memset(status, 0, sizeof(*status));
	status->now_ns = base_clock_ns();
	return FAKE_CALL(nl, (status->isolation = nl->core->isolation,
			      status->quorum_ns = core_quorum_lease_ns(nl->core), 0));
}

int nl_arm(struct nl *nl, u32 *warnings)
{
	return FAKE_CALL(nl, core_arm(nl->core, base_clock_ns()));
}

int nl_pet(struct nl *nl)
{
	return FAKE_RENEW(nl, core_pet(nl->core, base_clock_ns()));
}

int nl_renew(const struct nl *nl)
{
	return FAKE_RENEW(nl, core_pet(nl->core, base_clock_ns()));
}

int nl_disarm(struct nl *nl, bool force)
{
	return FAKE_CALL(nl, core_disarm(nl->core, force, base_clock_ns()));
}

int nl_acknowledge(struct nl *nl, u16 id, u64 incarnation)
{
	return FAKE_CALL(nl, core_acknowledge(nl->core, id, incarnation));
}

int nl_promise(struct nl *nl, u64 epoch, const struct core_ballot *ballot)
{
	return FAKE_CALL(nl, core_promise(nl->core, epoch, ballot, base_clock_ns()));
}

int nl_accept(struct nl *nl, const struct core_view *view, u64 ballot_counter,
	      u16 ballot_node, struct core_ages *ages)
{
	return FAKE_CALL(nl, core_accept(nl->core, view, ballot_counter, ballot_node,
					 base_clock_ns(), ages));
}

int nl_install(struct nl *nl, const struct core_view *view)
{
	return FAKE_CALL(nl, core_install(nl->core, view, base_clock_ns()));
}

int nl_leave(struct nl *nl)
{
	return FAKE_CALL(nl, core_leave(nl->core));
}

int nl_toc_request(struct nl *nl, const char *reason)
{
	nl->dead = true;
	nl->verdict = CORE_VERDICT_REQUESTED;
	return 0;
}

int nl_stats_get(struct nl *nl, struct nl_stats *stats)
{
	static u64 late;

	memset(stats, 0, sizeof(*stats));
	stats->late_count = 2;
	stats->late[0].below_ns = BASE_NS_PER_S * 60;
	stats->late[1].below_ns = ~0ULL;
	pthread_mutex_lock(&fake_lock);
	stats->late[1].count = late += fake_late[nl->id];
	pthread_mutex_unlock(&fake_lock);
	return 0;
}

int nl_peer_get(struct nl *nl, u16 id, struct nl_peer *peer)
{
	memset(peer, 0, sizeof(*peer));
	return FAKE_CALL(nl, core_peer_read(nl->core, id, &peer->info));
}

int nl_peer_list(struct nl *nl, struct nl_peer *peer, size_t max, size_t *count)
{
	int err = nl->list_err;

	if (fake_peer_list)
		return fake_peer_list(peer, max, count);
	nl->list_err = 0;
	*count = !err && nl->listed;
	if (*count)
		*peer = *nl->listed;
	return err;
}

#endif
