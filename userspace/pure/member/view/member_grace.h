/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A silent member is excluded as late as possible (rule 29): part of member_state.h. */
#ifndef MEMBER_GRACE_H
#define MEMBER_GRACE_H

#include <member/member.h>

/**
 * struct member_grace
 * @epoch: of the view in which some members do not hear each other now; 0: all do
 * @since_ns: when that last began
 * @returned_ns: when this node last heard a member again while it heard less than half of them
 */
struct member_grace {
	u64 epoch;
	u64 since_ns;
	u64 returned_ns;
};

void member_grace_tick(struct member *m);
/* Call it before a silent peer counts as heard again. */
void member_grace_heard(struct member *m);
void member_grace_path(struct member *m, const struct member_event *event);
/* Must the value of the proposal still wait? If so, this sets the time of the next look. */
bool member_grace_delays(struct member *m);

#endif
