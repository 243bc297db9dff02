/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Power as a fence and as a tie-breaker (membership.rst, Power): part of member_state.h. */
#ifndef MEMBER_POWER_H
#define MEMBER_POWER_H

#include <member/member_action.h>
#include <member/peers/member_peers.h>

/**
 * struct member_power
 * @lost: the partner's incarnation that is silent; 0: it is heard
 * @due_ns: when its grace ends
 * @turn_ns: when the member that goes second may switch it off; MEMBER_NEVER before an "on"
 * @check_ns: when the kernel may next be asked whether this node has stood still
 * @poll_ns: when the coordinator is next asked for the end of a fencing
 */
struct member_power {
	u64 lost, due_ns, turn_ns;
	u64 check_ns;
	u64 poll_ns;
};

/* member_device.c: the requests */
void member_device_take(struct member *m, const struct member_device *device);
u32 member_device_slowest_ms(const struct member *m);
void member_power_ask(struct member *m, struct member_peer *peer, struct member_request request);
void member_power_answered(struct member *m, u16 id, enum member_power_result result);
/* When @gone has no effect any more, because it is off or has sent last words; or MEMBER_NEVER. */
u64 member_power_safe_ns(const struct member *m, const struct core_member *gone);

/* member_fence.c: rule 31 */
/* Is this member to be switched off, now that a view excludes it? */
bool member_fence_wanted(const struct member *m, const struct core_member *gone);
/* May a request still hit this node, so that it must not join? */
bool member_fence_bars(const struct member *m, const struct member_peer *peer);
/* The excluded node @id is not to be waited for any longer than its lease requires. */
void member_fence_waive(struct member *m, u16 id);
void member_fence_tick(struct member *m);
u64 member_fence_deadline(const struct member *m);

/* member_power_tie.c: rule 32 */
/* Has @view two members, and is no arbiter configured? */
bool member_power_fits(const struct member *m, const struct core_view *view);
/* The partner's bit, by index in the installed view, if power breaks its tie and it is dead. */
u64 member_power_dead(const struct member *m);
/* Is a request for the partner under way? */
bool member_power_busy(const struct member *m);
/* Is @id a partner that is off or is being switched off, and so gets no vote? */
bool member_power_shuns(const struct member *m, u16 id);
/* The device says that the partner is on, and it is not this node's turn. */
void member_power_seen_on(struct member *m, struct member_peer *peer);
/* The kernel has answered a promise. */
void member_power_checked(struct member *m, int result);
void member_power_tie_tick(struct member *m);
u64 member_power_tie_deadline(const struct member *m);

#endif
