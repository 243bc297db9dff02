/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What nodes and the arbiter learn of an override: part of member_state.h. */
#ifndef MEMBER_ERA_H
#define MEMBER_ERA_H

#include <member/member_census.h>

struct member;

/**
 * struct member_era
 * @known_epoch: the newest view that the arbiter or another node's disk was seen to have
 * @arbiter: the arbiter's last answer; .identity 0: none
 * @tries: how often the arbiter was sent the view of @told_epoch; @next_ns: not again before
 */
struct member_era {
	u64 known_epoch;
	struct member_arbiter_answer arbiter;
	u64 told_epoch;
	u64 next_ns;
	u16 tries;
};

void member_era_seen(struct member *m, u64 epoch);
void member_era_arbiter(struct member *m, const struct member_arbiter_answer *answer);

/* Has an override succeeded all views of @census? */
bool member_era_ended(const struct member *m, const struct member_census *census);

/* A member gives its view to an arbiter that has missed the override. */
void member_era_tick(struct member *m);
u64 member_era_deadline(const struct member *m);

#endif
