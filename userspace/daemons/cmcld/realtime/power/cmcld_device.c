// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The regular check of fence devices.  Some agents say "off" of a machine that they cannot find,
 * so a device is trusted only from an answer "on" until it says "off" of a node that runs.  One
 * that has failed a drill is not trusted at all.
 */
#include "cmcld_target.h"

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_publish.h"

#define PERIOD_NS	(60 * BASE_NS_PER_S)
/* All other nodes check a device, and together they ask it no more often than this. */
#define SPACING_NS	(20 * BASE_NS_PER_S)
/* In a cluster of two, the pause after the first answer. Each further answer doubles it. */
#define FIRST_PAUSE_NS	BASE_NS_PER_S
#define RECHECK_NS	(2 * BASE_NS_PER_S)
/* A BMC may be busy, and a node that has just lost its power still counts as heard. */
#define DOUBTS_MAX	2
/* From the command until the machine stands still, unless a drill has measured the device. */
#define ASSUMED_STOP_NS	(3 * BASE_NS_PER_S)

void cmcld_device_tell(struct cmcld *cmcld, const struct cmcld_target *target)
{
	u8 count = cmcld_target_node(cmcld, target)->fence_count;
	struct member_event event = {
		.type = MEMBER_EVENT_DEVICE, .device = { .id = target->id, .exists = count },
	};

	/* The device that a request would try first. */
	for (u8 i = count; i--; ) {
		const struct cmcld_device_status *status = &target->device[i].status;

		if (status->stop_ns && (status->state == CMCLD_DEVICE_UP || !event.device.stop_ns))
			event.device.stop_ns = status->stop_ns;
	}
	cmcld_member_event(cmcld, &event);
}

static void state_set(struct cmcld *cmcld, struct cmcld_target *target,
		      enum cmcld_device_state state, const char *why)
{
	struct cmcld_device_status *status = &cmcld_target_asked(target)->status;
	const char *node = cmcld_node_name(cmcld, target->id);
	const char *agent = cmcld_target_agent(cmcld, target);
	enum cmcld_device_state before = status->state;

	status->state = state;
	status->disproved = false;
	base_str_print(status->why, sizeof(status->why), "%s", why);
	cmcld_publish_mark(cmcld);
	if (state == before || (state == CMCLD_DEVICE_UP && before == CMCLD_DEVICE_UNKNOWN))
		return;
	if (state == CMCLD_DEVICE_UP) {
		cmcld_log(LOG_NOTICE, "Fence device %s of node %s works again", agent, node);
		cmcld_event("fence-device-up", "peer=%s agent=%s", node, agent);
	} else {
		cmcld_log(LOG_WARNING, "Fence device %s of node %s fails; cmviewcl -v says why",
			  agent, node);
		cmcld_event("fence-device-down", "peer=%s agent=%s why=\"%s\"", node, agent, why);
	}
}

/*
 * The median of three checks, or the faster of two. One slow check would otherwise lengthen the
 * partner's wait in a tie by up to minutes.
 */
static u64 usual_ns(struct cmcld_device *device, u64 newest_ns)
{
	u64 *took_ns = device->took_ns, low_ns, high_ns;

	took_ns[2] = took_ns[1];
	took_ns[1] = took_ns[0];
	took_ns[0] = newest_ns;
	if (!took_ns[1])
		return newest_ns;
	if (!took_ns[2])
		return newest_ns < took_ns[1] ? newest_ns : took_ns[1];
	low_ns = took_ns[1] < took_ns[2] ? took_ns[1] : took_ns[2];
	high_ns = took_ns[1] + took_ns[2] - low_ns;
	return newest_ns < low_ns ? low_ns : newest_ns > high_ns ? high_ns : newest_ns;
}

/* An agent asks for the state before it switches, so it needs up to two such answers' time. */
static void on_take(struct cmcld *cmcld, struct cmcld_target *target, u32 stop_ms)
{
	struct cmcld_device *device = cmcld_target_asked(target);
	u64 asking_ns = usual_ns(device, base_clock_ns() - target->order.begun_ns);
	u64 measured_ns = stop_ms * BASE_NS_PER_MS;

	device->doubts = 0;
	if (device->pause_ns < PERIOD_NS)
		device->pause_ns = 2 * device->pause_ns ?: FIRST_PAUSE_NS;
	device->status.measured = stop_ms;
	if (stop_ms)
		device->status.stop_ns = measured_ns > asking_ns ? measured_ns : asking_ns;
	else
		device->status.stop_ns = 2 * asking_ns + ASSUMED_STOP_NS;
	state_set(cmcld, target, CMCLD_DEVICE_UP, "");
}

static void distrust(struct cmcld *cmcld, struct cmcld_target *target, const char *why)
{
	struct cmcld_device *device = cmcld_target_asked(target);

	device->doubts = 0;
	device->status.stop_ns = 0;
	device->status.measured = false;
	state_set(cmcld, target, CMCLD_DEVICE_WRONG, why);
}

void cmcld_device_answer(struct cmcld *cmcld, struct cmcld_target *target,
			 const struct fence_answer *answer)
{
	struct cmcld_device *device = cmcld_target_asked(target);

	if (!device)
		return;
	if (answer->stop_ms == FENCE_DISPROVED) {
		distrust(cmcld, target, FENCE_DISPROVED_WHY);
		device->status.disproved = true;
	} else if (answer->state == FENCE_IS_ON) {
		on_take(cmcld, target, answer->stop_ms);
	} else if (!target->heard || target->heard != target->order.heard) {
		device->doubts = 0;
	} else if (device->doubts + 1 < DOUBTS_MAX) {
		device->doubts++;
	} else if (answer->state == FENCE_IS_OFF) {
		distrust(cmcld, target, "it says that the node is off, but the node runs");
	} else {
		device->doubts = 0;
		state_set(cmcld, target, CMCLD_DEVICE_DOWN, answer->text);
	}
	cmcld_device_tell(cmcld, target);
}

static u64 pause_ns(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	u64 spaced_ns = (cluster->node_count - 1U) * SPACING_NS;
	u64 early_ns = PERIOD_NS;
	bool all_up = true;

	for (u8 i = 0; i < cmcld_target_node(cmcld, target)->fence_count; i++) {
		const struct cmcld_device *device = &target->device[i];

		if (device->doubts)
			return cluster->member_timeout_ns + RECHECK_NS;
		all_up &= device->status.state == CMCLD_DEVICE_UP;
		early_ns = device->pause_ns < early_ns ? device->pause_ns : early_ns;
	}
	if (target->heard && !all_up)
		return spaced_ns;
	/* The first checks fall into a boot and are slow, and a takeover waits by their time. */
	if (target->heard && cluster->node_count == 2)
		return early_ns;
	return spaced_ns < PERIOD_NS ? PERIOD_NS : spaced_ns;
}

void cmcld_device_step(struct cmcld *cmcld, struct cmcld_target *target)
{
	u8 count = cmcld_target_node(cmcld, target)->fence_count;

	for (u8 i = 0; i < count; i++) {
		if (target->done >> i & 1)
			continue;
		target->done |= (u8)(1U << i);
		cmcld_target_ask(cmcld, target, i, FENCE_STATUS);
		return;
	}
	cmcld_target_aim(target, CMCLD_GOAL_CHECK,
			 count ? base_clock_ns() + pause_ns(cmcld, target) : CMCLD_NEVER);
}
