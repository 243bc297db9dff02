// SPDX-License-Identifier: GPL-2.0-or-later
/* The checks of fence devices, and when they are due. */
#include "cmcld_target.h"

#include <time.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_publish.h"

/* The cluster makes one check in this time. A vCenter locks an account after 5 failures. */
#define TURN_S		60
/* After a start or a change all nodes check, and each check gets this time for itself. */
#define SPACING_NS	(2 * BASE_NS_PER_S)
/* Beyond MEMBER_TIMEOUT, until a node that has lost its power is known to be silent. */
#define DOUBT_NS	(2 * BASE_NS_PER_S)

void cmcld_device_tell(struct cmcld *cmcld, const struct cmcld_target *target)
{
	u8 count = cmcld_target_count(cmcld, target);
	struct member_event event = {
		.type = MEMBER_EVENT_DEVICE, .device = { .id = target->id, .exists = count },
	};

	for (u8 i = 0; i < count; i++)
		if (target->device[i].status.stop_ns > event.device.stop_ns)
			event.device.stop_ns = target->device[i].status.stop_ns;
	cmcld_member_event(cmcld, &event);
}

static void state_set(struct cmcld *cmcld, struct cmcld_target *target,
		      enum cmcld_device_state state, const char *why)
{
	struct cmcld_device_status *status = &target->device[target->order.device].status;
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	enum cmcld_device_state before = status->state;

	status->state = state;
	base_str_print(status->why, sizeof(status->why), "%s", why);
	cmcld_publish_mark(cmcld);
	if (state == before || (state == CMCLD_DEVICE_UP && before == CMCLD_DEVICE_UNKNOWN))
		return;
	if (state == CMCLD_DEVICE_UP) {
		cmcld_log(LOG_NOTICE, "Fence device %s of node %s works again", agent, node);
		cmcld_event("fence-device-up", "peer=%s agent=%s", node, agent);
	} else {
		cmcld_log(LOG_WARNING, "Fence device %s of node %s fails; tocsin status -v says "
			  "why", agent, node);
		cmcld_event("fence-device-down", "peer=%s agent=%s why=\"%s\"", node, agent, why);
	}
}

void cmcld_device_checked(struct cmcld *cmcld, struct cmcld_target *target,
			  const struct fence_answer *answer)
{
	struct cmcld_device *device = &target->device[target->order.device];
	u64 silent_ns = base_clock_ns() + cmcld->conf->cluster.member_timeout_ns + DOUBT_NS;

	device->check_ns = CMCLD_NEVER;
	/* An order that has not reached tocsin-fence.socket says nothing about the proof. */
	if (answer->state != FENCE_FAILED || answer->stop_ms)
		device->status.stop_ns = fence_is_proved(answer->stop_ms) ?
					 answer->stop_ms * BASE_NS_PER_MS : 0;
	cmcld_device_tell(cmcld, target);
	if (answer->state == FENCE_IS_ON) {
		state_set(cmcld, target, CMCLD_DEVICE_UP, "");
	} else {
		target->doubt = *answer;
		target->doubt_ns = silent_ns;
	}
}

void cmcld_device_check(struct cmcld *cmcld, struct cmcld_target *target)
{
	cmcld_target_ask(cmcld, target, FENCE_STATUS, cmcld_device_checked);
}

/* Some agents say "off" of a machine that they cannot find. Only an "on" ends that state. */
void cmcld_device_blame(struct cmcld *cmcld, struct cmcld_target *target)
{
	target->doubt_ns = 0;
	if (target->doubt.state == FENCE_IS_OFF)
		state_set(cmcld, target, CMCLD_DEVICE_WRONG,
			  "it says that the node is off, but the node runs");
	else if (target->device[target->order.device].status.state != CMCLD_DEVICE_WRONG)
		state_set(cmcld, target, CMCLD_DEVICE_DOWN, target->doubt.text);
}

/* ---- when ---- */

static u64 own_position(const struct cmcld *cmcld)
{
	return (u64)(conf_node_by_id(cmcld->conf, cmcld->self) - cmcld->conf->cluster.node);
}

void cmcld_device_renew(const struct cmcld *cmcld, struct cmcld_target *target)
{
	u64 ahead = own_position(cmcld) * (cmcld->conf->cluster.node_count - 1U) *
		    cmcld_target_count(cmcld, target);

	target->doubt_ns = 0;
	for (u8 i = 0; i < CONF_FENCE_DEVICES_MAX; i++)
		target->device[i].check_ns = base_clock_ns() + ahead * SPACING_NS;
}

static void next_check(struct cmcld *cmcld)
{
	struct cmcld_power *power = cmcld->power;

	for (int left = FENCE_CALLS_MAX; left; left--) {
		struct cmcld_target *target = &power->target[power->turn / CONF_FENCE_DEVICES_MAX];
		u8 device = power->turn % CONF_FENCE_DEVICES_MAX;

		power->turn = (power->turn + 1) % FENCE_CALLS_MAX;
		if (target->heard && device < cmcld_target_count(cmcld, target)) {
			target->device[device].check_ns = 0;
			return;
		}
	}
}

/* The nodes take turns by the time of day. Half a turn is skipped, lest one be taken twice. */
void cmcld_device_turn(struct cmcld *cmcld, u64 now_ns)
{
	u64 round_s = cmcld->conf->cluster.node_count * (u64)TURN_S, since_s;

	if (now_ns < cmcld->power->turn_ns)
		return;
	if (cmcld->power->turn_ns)
		next_check(cmcld);
	since_s = ((u64)time(NULL) + TURN_S / 2 - own_position(cmcld) * TURN_S) % round_s;
	cmcld->power->turn_ns = now_ns + (TURN_S / 2 + round_s - since_s) * BASE_NS_PER_S;
}
