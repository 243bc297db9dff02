/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A member that has lost its quorum (rules 24 to 26): part of member_state.h. */
#ifndef MEMBER_ISOLATION_H
#define MEMBER_ISOLATION_H

#include <member/member.h>

/**
 * struct member_isolation - a time of 0 means that its condition does not hold
 * @lease_ns: the kernel reports an isolation, and the lease ends or has ended then
 * @waits: it proposes nothing
 * @decided: the arbiter has accepted a later view with this node
 * @outvoted: the arbiter has accepted a later view without it
 * @lost_ns: when it first lacked a quorum in this view
 * @quorum_ns: since when a quorum is within reach again
 * @whole_ns: since when no member is missing that could return
 * @stuck_ns: since when it hears a majority, or the nodes of all members, and has no lease
 * @behind_ns: since when it hears a member with a later view, and has no lease
 * @next_ns: of the next query of the arbiter
 * @reason: of the reset, if the kernel refuses to disarm
 */
struct member_isolation {
	u64 lease_ns;
	bool waits;
	bool decided;
	bool outvoted;
	u64 lost_ns;
	u64 quorum_ns;
	u64 whole_ns;
	u64 stuck_ns;
	u64 behind_ns;
	u64 next_ns;
	enum member_reason reason;
};

void member_isolation_arbiter(struct member *m, const struct member_arbiter_answer *answer);
/* The kernel has found the node evicted, and lets it end its packages (rule 35). */
void member_isolation_excluded(struct member *m);
void member_isolation_installed(struct member *m);
/* Must the running ballot put off the choice of its value? */
bool member_isolation_delays(struct member *m);
void member_isolation_tick(struct member *m);
u64 member_isolation_deadline(const struct member *m);

/* End this incarnation: an idle node starts over, and any other purges or is reset. */
void member_give_up(struct member *m, enum member_reason reason, u16 node, u64 epoch);
void member_resigned(struct member *m, int result);

#endif
