/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The two packets on FENCE_SOCKET.  They are text, because a running cmcld may be older than
 * cmservice.  An order has strings that each end with NUL: "ACTION DEADLINE DIGEST", the agent,
 * and each NAME=VALUE.  An answer is "STATE STOP_MS TEXT".
 */
#ifndef TOCSIN_FENCE_ORDER_H
#define TOCSIN_FENCE_ORDER_H

#include "fence.h"

#define FENCE_HEAD_MAX		64
#define FENCE_ORDER_MAX		(FENCE_HEAD_MAX + CONF_FENCE_AGENT_MAX + 1 + \
				 CONF_FENCE_PARAMS_MAX * (CONF_FENCE_PARAM_MAX + 1))
#define FENCE_ANSWER_MAX	(32 + FENCE_TEXT_MAX)

/* The texts point into the packet. */
struct fence_order {
	enum fence_action action;
	u64 deadline_ns, digest;
	const char *agent;
	struct conf_fence_params params;
};

/* Return: false if the packet is malformed. */
bool fence_order_parse(const char *packet, size_t size, struct fence_order *order);
bool fence_answer_parse(const char *packet, struct fence_answer *answer);

void fence_answer_set(struct fence_answer *answer, enum fence_state state, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* What the exit @code and the @output of the order's agent mean. */
void fence_outcome(const struct fence_order *order, int code, const char *output,
		   struct fence_answer *answer);
/* The first parameter that the agent's @metadata do not list, or NULL. */
const char *fence_unknown_param(const struct fence_order *order, const char *metadata);
/* The first of status, off and on that the agent's @metadata do not list, or NULL. */
const char *fence_missing_action(const char *metadata);

#endif
