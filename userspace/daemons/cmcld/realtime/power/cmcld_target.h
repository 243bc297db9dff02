/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Another node, as something to switch. Only the files of this folder use this header. */
#ifndef CMCLD_TARGET_H
#define CMCLD_TARGET_H

#include <member/member.h>

#include "cmcld.h"

/**
 * struct cmcld_device
 * @digest: conf_fence_digest(); what is known is void when that changes
 * @check_ns: when it is checked next, or CMCLD_NEVER
 * @owed: it has been sent an "off"; the next of the @attempts to switch on is due at @on_ns
 * @said_off: in this attempt
 */
struct cmcld_device {
	struct cmcld_device_status status;
	u64 digest, check_ns, on_ns;
	bool owed, said_off;
	u8 attempts;
};

struct cmcld_target;

typedef void cmcld_answer_fn(struct cmcld *cmcld, struct cmcld_target *target,
			     const struct fence_answer *answer);

/**
 * struct cmcld_order - the one order at a time for the devices of a node
 * @fd: negative if none is under way; closing it kills the agent
 * @device: an index; the order is closed when the node's devices change
 */
struct cmcld_order {
	int fd;
	u8 device;
	u64 end_ns;
	cmcld_answer_fn *answered;
};

/**
 * struct cmcld_target
 * @id: 0 if the entry is free
 * @heard: the incarnation whose heartbeats arrive, or 0; @newest: the same, but it is kept
 * @doubt: the last check's bad answer, which counts at @doubt_ns; 0: there is none
 * @requested: the membership waits for the answer to its request for @lost
 * @done: a bit for each device that has had its turn in this request
 * @lost: the incarnation that was last to be switched off, since @asked_ns
 * @failed: a request for @lost has failed, for the reason @why
 * @is_off: a device has confirmed that; @left_off: it stays off, for the reason @why
 */
struct cmcld_target {
	u16 id;
	u64 heard, newest;
	struct fence_answer doubt;
	u64 doubt_ns;
	u64 lost, asked_ns;
	enum member_turn turn;
	bool requested, tie, formed, failed, is_off, left_off;
	u8 done;
	char why[FENCE_TEXT_MAX];
	struct cmcld_order order;
	struct cmcld_device device[CONF_FENCE_DEVICES_MAX];
};

/**
 * struct cmcld_power
 * @orders: an epoll descriptor for those under way; @proofs: of fence_measured_watch()
 * @turn_ns: of this node's next regular check; @turn: counts through the devices
 */
struct cmcld_power {
	const char *socket;
	int timer, orders, proofs;
	u64 turn_ns;
	unsigned int turn;
	struct cmcld_target target[CONF_NODES_MAX];
};

#define for_each_target(each, power) \
	for (struct cmcld_target *each = (power)->target; \
	     each < (power)->target + CONF_NODES_MAX; each++)

/* cmcld_power.c */
/* The number of its devices; 0 for a free entry. */
u8 cmcld_target_count(const struct cmcld *cmcld, const struct cmcld_target *target);
/* These two concern the device @target->order.device. @answered may be called at once. */
void cmcld_target_ask(struct cmcld *cmcld, struct cmcld_target *target, enum fence_action action,
		      cmcld_answer_fn *answered);
const char *cmcld_target_agent(const struct cmcld *cmcld, const struct cmcld_target *target);

/* cmcld_device.c */
/* Makes the check of all its devices due, because the node has started or they have changed. */
void cmcld_device_renew(const struct cmcld *cmcld, struct cmcld_target *target);
/* Makes the next regular check due, if this node's turn has come. */
void cmcld_device_turn(struct cmcld *cmcld, u64 now_ns);
/* Asks for the status, and takes the answer. */
void cmcld_device_check(struct cmcld *cmcld, struct cmcld_target *target);
cmcld_answer_fn cmcld_device_checked;
/* The target's doubt counts now. */
void cmcld_device_blame(struct cmcld *cmcld, struct cmcld_target *target);
/* Tells the membership what the target's devices can do. */
void cmcld_device_tell(struct cmcld *cmcld, const struct cmcld_target *target);

/* cmcld_switch.c */
/* Does the request end, because the node's heartbeats arrive? */
bool cmcld_switch_is_void(const struct cmcld_target *target);
void cmcld_switch_off(struct cmcld *cmcld, struct cmcld_target *target);
void cmcld_switch_on(struct cmcld *cmcld, struct cmcld_target *target);

#endif
