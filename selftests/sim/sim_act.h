/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carrying out the actions of pure/member, and the kernel's events for it. */
#ifndef TOCSIN_SIM_ACT_H
#define TOCSIN_SIM_ACT_H

#include <member/member.h>

struct sim_world;

void sim_act(struct sim_world *world, u32 node, const struct member_action *action);

/* False: pure/member has no use for it. */
bool sim_act_translate(const struct core_event *from, struct member_event *to);

/* An answer of the kernel to an action: the next event. In sim_user.c. */
void sim_user_answer(struct sim_world *world, u32 node, const struct member_event *event,
		     void *data);
void sim_act_toc(struct sim_world *world, u32 node, const char *why);
/* cmcld ends, with a disarmed kernel. It starts again unless it was @asked to leave. */
void sim_act_left(struct sim_world *world, u32 node, bool asked);

#endif
