// SPDX-License-Identifier: GPL-2.0-or-later
/* Switches a node off for the membership, and on again after its takeover wait. */
#include "cmcld_target.h"

#include <inttypes.h>

#include "cmcld_hold.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"

/* The pause doubles, so the last attempt comes after ten minutes. */
#define ON_ATTEMPTS	7
#define ON_RETRY_NS	(10 * BASE_NS_PER_S)
/* A BMC may refuse "on" just after "off", so the first failures are not reported. */
#define ON_QUIET	2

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
	target->requested = false;
	cmcld_publish_mark(cmcld);
	cmcld_member_event(cmcld, &event);
}

static void off_fail(struct cmcld *cmcld, struct cmcld_target *target)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	bool waits = target->tie || cmcld->conf->cluster.fencing.policy == CONF_FENCE_REQUIRED;

	if (!target->failed) {
		cmcld_log(LOG_ERR, "Node %s is not known to be off; see tocsin why. %s", node,
			  waits ? "Its packages are not taken over until it is off." :
			  "The takeover relies on its lease.");
		cmcld_event("fence-failed", "peer=%s took_ns=%" PRIu64 " waits=%d devices=%u "
			    "why=\"%s\"", node, base_clock_ns() - target->asked_ns, waits,
			    cmcld_target_count(cmcld, target), target->why);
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

/* Somebody may have switched a machine off to work on it, so one that was found off stays off. */
static void off_confirm(struct cmcld *cmcld, struct cmcld_target *target, bool was_off)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	u64 took_ns = base_clock_ns() - target->asked_ns;
	bool owed = false;

	cmcld_log(LOG_WARNING, "Node %s %s; %s took %" PRIu64 " ms", node,
		  was_off ? "was off already" : "is switched off", agent,
		  (u64)(took_ns / BASE_NS_PER_MS));
	cmcld_event("fence-off", "peer=%s agent=%s took_ns=%" PRIu64 " was_off=%d", node, agent,
		    took_ns, was_off);
	for (u8 i = 0; i < CONF_FENCE_DEVICES_MAX; i++) {
		target->device[i].on_ns = target->device[i].attempts = 0;
		owed |= target->device[i].owed;
	}
	if (!cmcld->conf->cluster.fencing.power_on)
		left_off_set(cmcld, target, "it is off, and FENCE_POWER_ON is no");
	else if (!owed)
		left_off_set(cmcld, target, "it was off already when it was to be switched off");
	target->is_off = true;
	target->failed = false;
	off_end(cmcld, target, MEMBER_POWER_OFF);
}

/* A device that has failed its check would only use up its timeout, so it comes last. */
static int device_choose(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	int chosen = -1;

	for (u8 i = cmcld_target_count(cmcld, target); i--; )
		if (!(target->done >> i & 1) &&
		    (chosen < 0 || target->device[i].status.state == CMCLD_DEVICE_UP ||
		     target->device[chosen].status.state != CMCLD_DEVICE_UP))
			chosen = i;
	return chosen;
}

/* A device may take long to fail. Meanwhile a partner may be back, or an excluded node rebooted. */
bool cmcld_switch_is_void(const struct cmcld_target *target)
{
	return target->heard && (target->tie || target->heard != target->lost);
}

static void why_set(struct cmcld *cmcld, struct cmcld_target *target, const char *why)
{
	base_str_print(target->why, sizeof(target->why), "%s: %s",
		       cmcld_target_agent(cmcld, target), why);
}

static void off_answered(struct cmcld *cmcld, struct cmcld_target *target,
			 const struct fence_answer *answer)
{
	if (answer->state == FENCE_IS_OFF || answer->state == FENCE_WAS_OFF) {
		off_confirm(cmcld, target, answer->state == FENCE_WAS_OFF);
		return;
	}
	why_set(cmcld, target, answer->text);
	target->doubt = *answer;
	cmcld_device_blame(cmcld, target);
}

/* "off" directly follows an "on", so that it never waits for a device that is out of reach. */
static void off_asked(struct cmcld *cmcld, struct cmcld_target *target,
		      const struct fence_answer *answer)
{
	struct cmcld_device *device = &target->device[target->order.device];

	if (answer->state != FENCE_IS_ON && answer->state != FENCE_IS_OFF) {
		off_answered(cmcld, target, answer);
	} else if (!fence_is_proved(answer->stop_ms)) {
		why_set(cmcld, target, FENCE_UNPROVED_WHY);
	} else if (answer->state == FENCE_IS_ON && target->turn == MEMBER_TURN_NEVER) {
		why_set(cmcld, target, "it is on, and this node may not switch it off");
	} else if (answer->state == FENCE_IS_ON && target->turn == MEMBER_TURN_LATER) {
		cmcld_device_checked(cmcld, target, answer);
		off_end(cmcld, target, MEMBER_POWER_ON);
	} else if (answer->state == FENCE_IS_ON) {
		cmcld_log(LOG_WARNING, "Switching node %s off, %s",
			  cmcld_node_name(cmcld, target->id),
			  target->tie ? "to break the tie" : "before its takeover");
		cmcld_device_checked(cmcld, target, answer);
		device->owed = true;
		device->on_ns = device->attempts = 0;
		cmcld_target_ask(cmcld, target, FENCE_OFF, off_answered);
	} else if (device->status.state == CMCLD_DEVICE_WRONG) {
		why_set(cmcld, target, "it says off, but has also said so while the node ran");
	} else {
		off_confirm(cmcld, target, true);
	}
}

void cmcld_switch_off(struct cmcld *cmcld, struct cmcld_target *target)
{
	const char *node = cmcld_node_name(cmcld, target->id);
	int device = device_choose(cmcld, target);

	if (!target->done && !target->tie && !target->formed && has_nothing(cmcld, target->id)) {
		cmcld_log(LOG_INFO, "Node %s is not switched off: it had no package and no hold",
			  node);
		off_end(cmcld, target, MEMBER_POWER_NEEDLESS);
		return;
	}
	if (cmcld_switch_is_void(target)) {
		cmcld_log(LOG_NOTICE, "Node %s is not switched off: its heartbeats arrive again",
			  node);
		target->failed = false;
		off_end(cmcld, target, MEMBER_POWER_FAILED);
		return;
	}
	if (!target->done && !target->failed)
		cmcld_event("fence-begin", "peer=%s incarnation=%016" PRIx64 " tie=%d", node,
			    target->lost, target->tie);
	if (device < 0) {
		off_fail(cmcld, target);
		return;
	}
	target->done |= (u8)(1U << device);
	target->order.device = (u8)device;
	cmcld_target_ask(cmcld, target, FENCE_STATUS, off_asked);
}

/* ---- on ---- */

/*
 * Killing an agent does not cancel an "off" that its device has accepted. So the debt lasts until
 * the machine has been found off and switched on, or the attempts are used up.
 */
static void on_later(struct cmcld_device *device)
{
	device->on_ns = base_clock_ns() + (ON_RETRY_NS << device->attempts);
	device->owed = ++device->attempts < ON_ATTEMPTS;
}

static void on_answered(struct cmcld *cmcld, struct cmcld_target *target,
			const struct fence_answer *answer)
{
	struct cmcld_device *device = &target->device[target->order.device];
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	char why[FENCE_TEXT_MAX];

	if (answer->state == FENCE_IS_ON && device->said_off) {
		device->owed = target->is_off = target->left_off = false;
		cmcld_publish_mark(cmcld);
		cmcld_log(LOG_NOTICE, "Node %s is switched on again", node);
		cmcld_event("fence-on", "peer=%s agent=%s", node, agent);
		return;
	}
	if (answer->state != FENCE_IS_ON && device->attempts == ON_QUIET &&
	    (target->is_off || device->said_off)) {
		base_str_print(why, sizeof(why), "%s could not switch it on again: %s", agent,
			       answer->text);
		cmcld_log(LOG_ERR, "Node %s stays off: %s could not switch it on again", node,
			  agent);
		left_off_set(cmcld, target, why);
	}
	on_later(device);
}

/* A machine that is on gets its "on", too, because one of its outlets may be off. */
static void on_asked(struct cmcld *cmcld, struct cmcld_target *target,
		     const struct fence_answer *answer)
{
	target->device[target->order.device].said_off = answer->state == FENCE_IS_OFF;
	if (answer->state == FENCE_IS_OFF || answer->state == FENCE_IS_ON)
		cmcld_target_ask(cmcld, target, FENCE_ON, on_answered);
	else
		on_answered(cmcld, target, answer);
}

void cmcld_switch_on(struct cmcld *cmcld, struct cmcld_target *target)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	struct cmcld_device *device = &target->device[target->order.device];
	bool runs = target->heard && !target->is_off;
	u64 now_ns = base_clock_ns();

	if (!cmcld->conf->cluster.fencing.power_on ||
	    (device->attempts && cmcld_nodes_has_left(cmcld, target->id)))
		device->owed = false;
	else if (!runs && (!view || core_view_holds(view, target->id, target->lost) ||
			   cmcld_member_waiting(cmcld, target->id, now_ns)))
		device->on_ns = now_ns + cmcld->conf->cluster.member_timeout_ns;
	else
		cmcld_target_ask(cmcld, target, FENCE_STATUS, on_asked);
}
