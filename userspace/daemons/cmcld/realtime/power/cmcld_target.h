/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Another node, as something to switch. Only the files of this folder use this header. */
#ifndef CMCLD_TARGET_H
#define CMCLD_TARGET_H

#include "cmcld.h"

/**
 * struct cmcld_device
 * @digest: conf_fence_digest(); what is known is void when that changes
 * @doubts: checks in a row that have not said "on" of a node that was heard
 * @took_ns: the durations of the last answers "on", the newest first; 0 where there was none
 * @pause_ns: until the next check in a cluster of two; it grows with each answer "on"
 */
struct cmcld_device {
	struct cmcld_device_status status;
	u64 digest;
	u64 took_ns[3];
	u64 pause_ns;
	u8 doubts;
};

enum cmcld_goal {
	CMCLD_GOAL_CHECK,
	CMCLD_GOAL_OFF,
	CMCLD_GOAL_ON,
};

/**
 * struct cmcld_order - the one order at a time for the devices of a node
 * @fd: negative if none is under way
 * @device, @digest: that it is for; the configuration may change meanwhile
 * @heard: the node's incarnation that was heard at its beginning, or 0
 */
struct cmcld_order {
	int fd;
	enum fence_action action;
	u8 device;
	u64 digest, heard, begun_ns, end_ns;
};

/**
 * struct cmcld_target
 * @id: 0 if the entry is free
 * @due_ns: of the next step towards @goal
 * @done: a bit for each device that has had its turn in this round
 * @heard: the incarnation whose heartbeats arrive, or 0
 * @lost: the incarnation that was last to be switched off, since @asked_ns
 * @failed: a round of requests for @lost has failed, for the reason @why
 * @switched: the device that has switched @lost off
 * @attempts: to switch it on again
 * @left_off: it was switched off and stays so, for the reason @why
 */
struct cmcld_target {
	u16 id;
	enum cmcld_goal goal;
	u64 due_ns;
	u8 done;
	u64 heard;
	u64 lost, asked_ns;
	bool tie, failed, left_off;
	u8 switched, attempts;
	char why[FENCE_TEXT_MAX];
	struct cmcld_order order;
	struct cmcld_device device[CONF_FENCE_DEVICES_MAX];
};

/* @orders: an epoll descriptor for those under way. */
struct cmcld_power {
	const char *socket;
	int timer, orders;
	struct cmcld_target target[CONF_NODES_MAX];
};

/* cmcld_power.c */
const struct conf_node *cmcld_target_node(const struct cmcld *cmcld,
					  const struct cmcld_target *target);
/* The answer goes to the target's goal, perhaps at once. */
void cmcld_target_ask(struct cmcld *cmcld, struct cmcld_target *target, u8 device,
		      enum fence_action action);
/* The device of the last order; NULL if the configuration has lost it meanwhile. */
struct cmcld_device *cmcld_target_asked(struct cmcld_target *target);
const char *cmcld_target_agent(const struct cmcld *cmcld, const struct cmcld_target *target);
/* Begins a round for another goal. */
void cmcld_target_aim(struct cmcld_target *target, enum cmcld_goal goal, u64 due_ns);

/* cmcld_device.c: the goal CHECK */
void cmcld_device_step(struct cmcld *cmcld, struct cmcld_target *target);
void cmcld_device_answer(struct cmcld *cmcld, struct cmcld_target *target,
			 const struct fence_answer *answer);
/* Tells the membership what the target's devices can do. */
void cmcld_device_tell(struct cmcld *cmcld, const struct cmcld_target *target);

/* cmcld_switch.c: the goals OFF and ON */
void cmcld_switch_step(struct cmcld *cmcld, struct cmcld_target *target);
void cmcld_switch_answer(struct cmcld *cmcld, struct cmcld_target *target,
			 const struct fence_answer *answer);

#endif
