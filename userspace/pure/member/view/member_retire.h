/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Members that cannot write their votes (rule 22): part of member_state.h. */
#ifndef MEMBER_RETIRE_H
#define MEMBER_RETIRE_H

#include <member/peers/member_peers.h>

/**
 * struct member_retire
 * @health: as the shell told it last
 * @written_ns: when a trial write last succeeded
 * @steady_ns: since when they succeed without a gap
 * @arbiter_asked_ns: the last query
 */
struct member_retire {
	struct member_health health;
	u64 written_ns;
	u64 steady_ns;
	u64 arbiter_asked_ns;
};

void member_health_take(struct member *m, const struct member_health *health);
/* The members that cannot write, by index in the installed view. */
u64 member_retire_faulty(const struct member *m);
/* Could the members that can write go on alone, as far as this node can tell? */
bool member_retire_affordable(struct member *m);
/* The notes of this rule for the member @peer. */
u16 member_retire_notes(const struct member *m, const struct member_peer *peer, bool affordable);
/* Begins or advances this node's withdrawal.  Return: false if this rule does not allow one now. */
bool member_retire_follow(struct member *m);

#endif
