// SPDX-License-Identifier: GPL-2.0-or-later
/* Switches a node off for the membership, and on again after its takeover wait. */
#include "cmcld_target.h"

#include <inttypes.h>

#include "cmcld_hold.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"

#define ON_ATTEMPTS	3
#define ON_RETRY_NS	(10 * BASE_NS_PER_S)

/* ---- off ---- */

static bool has_nothing(const struct cmcld *cmcld, u16 id)
{
	struct hold_status hold;
	struct pkg_status status;

	for (u16 i = 0; i < cmcld->conf->package_count; i++)
		if (pkg_status_on(cmcld_pkg_library(cmcld), i, id, &status) || status.node == id)
			return false;
	for (u16 i = 0; i < HOLD_SLOTS; i++)
		if (hold_status_get(cmcld_hold_library(cmcld), i, &hold) && hold.node == id &&
		    hold.state != HOLD_DEAD)
			return false;
	return true;
}

static void off_end(struct cmcld *cmcld, struct cmcld_target *target,
		    enum member_power_result result)
{
	struct member_event event = { .type = MEMBER_EVENT_POWER, .power = { target->id, result } };

	/* The membership may ask again from within the event. */
	if (target->goal == CMCLD_GOAL_OFF)
		cmcld_target_aim(target, CMCLD_GOAL_CHECK,
				 base_clock_ns() + cmcld->conf->cluster.fencing.timeout_ns);
	cmcld_publish_mark(cmcld);
	cmcld_member_event(cmcld, &event);
}

static void off_fail(struct cmcld *cmcld, struct cmcld_target *target)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	bool waits = target->tie || cmcld->conf->cluster.fencing.policy == CONF_FENCE_REQUIRED;

	if (!target->failed) {
		cmcld_log(LOG_ERR, "Node %s could not be switched off; cmwhy says why. %s", node,
			  waits ? "Its packages are not taken over until it is off." :
			  "The takeover relies on its lease.");
		cmcld_event("fence-failed", "peer=%s took_ns=%" PRIu64 " waits=%d why=\"%s\"", node,
			    base_clock_ns() - target->asked_ns, waits, target->why);
	}
	target->failed = true;
	off_end(cmcld, target, MEMBER_POWER_FAILED);
}

static void left_off_set(struct cmcld *cmcld, struct cmcld_target *target, const char *why)
{
	target->left_off = true;
	base_str_print(target->why, sizeof(target->why), "%s", why);
	cmcld_publish_mark(cmcld);
}

/*
 * Somebody may have switched a machine off to work on it, so one that was found off stays off.
 * But a request that has failed may have taken effect all the same.
 */
static void off_confirm(struct cmcld *cmcld, struct cmcld_target *target, bool was_off)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	u64 took_ns = base_clock_ns() - target->asked_ns;

	cmcld_log(LOG_WARNING, "Node %s %s; %s took %" PRIu64 " ms", node,
		  was_off ? "was off already" : "is switched off", agent,
		  (u64)(took_ns / BASE_NS_PER_MS));
	cmcld_event("fence-off", "peer=%s agent=%s took_ns=%" PRIu64 " was_off=%d", node, agent,
		    took_ns, was_off);
	target->switched = target->order.device;
	target->attempts = 0;
	if (was_off && !*target->why)
		left_off_set(cmcld, target, "it was off already when it was to be switched off");
	else if (!cmcld->conf->cluster.fencing.power_on)
		left_off_set(cmcld, target, "it was switched off, and FENCE_POWER_ON is no");
	else
		cmcld_target_aim(target, CMCLD_GOAL_ON, 0);
	target->failed = false;
	off_end(cmcld, target, MEMBER_POWER_OFF);
}

/* A device that has failed its check would only use up its timeout, so it comes last. */
static int device_choose(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	int chosen = -1;

	for (u8 i = cmcld_target_node(cmcld, target)->fence_count; i--; )
		if (!(target->done >> i & 1) &&
		    (chosen < 0 || target->device[i].status.state == CMCLD_DEVICE_UP ||
		     target->device[chosen].status.state != CMCLD_DEVICE_UP))
			chosen = i;
	return chosen;
}

/* A device may take long to fail. Meanwhile a partner may be back, or an excluded node rebooted. */
static bool off_withdraw(struct cmcld *cmcld, struct cmcld_target *target)
{
	if (!target->heard || target->tie != (target->heard == target->lost))
		return false;
	cmcld_log(LOG_NOTICE, "Node %s is not switched off: its heartbeats arrive again",
		  cmcld_node_name(cmcld, target->id));
	target->failed = false;
	off_end(cmcld, target, MEMBER_POWER_FAILED);
	return true;
}

static void off_step(struct cmcld *cmcld, struct cmcld_target *target)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	int device = device_choose(cmcld, target);
	bool begins = !target->done && !target->failed && !*target->why;

	if (!target->done && !target->tie && has_nothing(cmcld, target->id)) {
		cmcld_log(LOG_INFO, "Node %s is not switched off: it had no package and no hold",
			  node);
		off_end(cmcld, target, MEMBER_POWER_NEEDLESS);
		return;
	}
	if (off_withdraw(cmcld, target))
		return;
	if (begins) {
		cmcld_log(LOG_WARNING, "Switching node %s off, %s", node,
			  target->tie ? "to break the tie" : "before its takeover");
		cmcld_event("fence-begin", "peer=%s incarnation=%016" PRIx64 " tie=%d", node,
			    target->lost, target->tie);
	}
	if (device < 0) {
		if (!*target->why)
			base_str_copy(target->why, sizeof(target->why), "it has no FENCE_AGENT");
		off_fail(cmcld, target);
		return;
	}
	target->done |= (u8)(1U << device);
	cmcld_target_ask(cmcld, target, (u8)device,
			 target->device[device].status.stop_ns ? FENCE_OFF : FENCE_STATUS);
}

static void off_answer(struct cmcld *cmcld, struct cmcld_target *target,
		       const struct fence_answer *answer)
{
	bool asks = target->order.action == FENCE_STATUS;

	if (!asks && (answer->state == FENCE_IS_OFF || answer->state == FENCE_WAS_OFF)) {
		off_confirm(cmcld, target, answer->state == FENCE_WAS_OFF);
	} else if (asks && answer->stop_ms == FENCE_DISPROVED) {
		base_str_print(target->why, sizeof(target->why), "%s: " FENCE_DISPROVED_WHY,
			       cmcld_target_agent(cmcld, target));
	} else if (asks && answer->state == FENCE_IS_ON && cmcld_target_asked(target)) {
		cmcld_device_answer(cmcld, target, answer);
		if (!off_withdraw(cmcld, target))
			cmcld_target_ask(cmcld, target, target->order.device, FENCE_OFF);
	} else {
		base_str_print(target->why, sizeof(target->why), "%s: %s",
			       cmcld_target_agent(cmcld, target), answer->state != FENCE_IS_OFF ?
			       answer->text :
			       "it says off, but has not said on while the node ran");
	}
}

/* ---- on ---- */

static void on_step(struct cmcld *cmcld, struct cmcld_target *target)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	u64 now_ns = base_clock_ns();

	if ((target->heard && target->heard != target->lost) ||
	    target->switched >= cmcld_target_node(cmcld, target)->fence_count)
		cmcld_target_aim(target, CMCLD_GOAL_CHECK, now_ns);
	else if (!view || core_view_holds(view, target->id, target->lost) ||
		 cmcld_member_waiting(cmcld, target->id, now_ns))
		target->due_ns = now_ns + cmcld->conf->cluster.member_timeout_ns;
	else
		cmcld_target_ask(cmcld, target, target->switched, FENCE_ON);
}

static void on_answer(struct cmcld *cmcld, struct cmcld_target *target,
		      const struct fence_answer *answer)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	u64 now_ns = base_clock_ns();
	char why[FENCE_TEXT_MAX];

	if (answer->state != FENCE_IS_ON && ++target->attempts < ON_ATTEMPTS) {
		target->due_ns = now_ns + ON_RETRY_NS;
		return;
	}
	cmcld_target_aim(target, CMCLD_GOAL_CHECK, now_ns + ON_RETRY_NS);
	if (answer->state == FENCE_IS_ON) {
		cmcld_log(LOG_NOTICE, "Node %s is switched on again", node);
		cmcld_event("fence-on", "peer=%s agent=%s", node, agent);
		return;
	}
	base_str_print(why, sizeof(why), "%s could not switch it on again: %s", agent,
		       answer->text);
	cmcld_log(LOG_ERR, "Node %s stays off: %s could not switch it on again", node, agent);
	left_off_set(cmcld, target, why);
}

void cmcld_switch_step(struct cmcld *cmcld, struct cmcld_target *target)
{
	if (target->goal == CMCLD_GOAL_OFF)
		off_step(cmcld, target);
	else
		on_step(cmcld, target);
}

void cmcld_switch_answer(struct cmcld *cmcld, struct cmcld_target *target,
			 const struct fence_answer *answer)
{
	if (target->goal == CMCLD_GOAL_OFF)
		off_answer(cmcld, target, answer);
	else
		on_answer(cmcld, target, answer);
}
