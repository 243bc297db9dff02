/* SPDX-License-Identifier: GPL-2.0 */
/* Changes of an instance that runs (membership.rst, rules 12 and 17). */
#ifndef TOCSIN_CORE_CHANGE_H
#define TOCSIN_CORE_CHANGE_H

#include "core.h"

/**
 * core_timing_set - change I and L
 * @core: the instance, armed or not
 * @interval_ns: the new I
 * @timeout_ns: the new L; it also applies to the lease that runs
 * @now_ns: the time
 *
 * Return: 0; -EINVAL: out of range; -ETIME: a lease has ended; -EAGAIN: a shorter L
 * would leave less than half of the lease, or make a peer silent; or the node is isolated.
 */
int core_timing_set(struct core *core, u64 interval_ns, u64 timeout_ns, u64 now_ns);

/**
 * core_safety_set - change the life of the safety lease, and renew it if it runs
 * @core: the instance, armed or not
 * @timeout_ns: the new SAFETY_TIMEOUT
 * @now_ns: the time
 *
 * Return: 0; -EINVAL: out of range, or below on_detach_ns; -ETIME: a lease has ended.
 */
int core_safety_set(struct core *core, u64 timeout_ns, u64 now_ns);

/**
 * core_peer_set - add a peer, or change the number of its paths
 * @core: the instance
 * @id: of the peer
 * @paths: the new number; the paths that remain keep their state
 *
 * Return: 0 or -EINVAL.
 */
int core_peer_set(struct core *core, u16 id, u8 paths);

/**
 * core_notes_set - set the flags that heartbeats carry to a peer for cmcld
 * @core: the instance
 * @id: of the peer
 * @notes: within CORE_HB_NOTES; they replace the former ones
 *
 * Return: 0, -EINVAL, -ENOENT.
 */
int core_notes_set(struct core *core, u16 id, u16 notes);

#endif
