// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps a target for each other node, and carries the orders for their devices. */
#include "cmcld_power.h"

#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_publish.h"
#include "cmcld_target.h"

/* Each is a process of Python. */
#define CHECKS_MAX	4

#define for_each_target(target, power) \
	for (typeof(&(power)->target[0]) target = (power)->target; \
	     target < (power)->target + CONF_NODES_MAX; target++)

static struct cmcld_target *target_find(const struct cmcld *cmcld, u16 id)
{
	for_each_target(target, cmcld->power)
		if (target->id == id)
			return target;
	return NULL;
}

const struct conf_node *cmcld_target_node(const struct cmcld *cmcld,
					  const struct cmcld_target *target)
{
	return conf_node_by_id(cmcld->conf, target->id);
}

struct cmcld_device *cmcld_target_asked(struct cmcld_target *target)
{
	struct cmcld_device *device = &target->device[target->order.device];

	return device->digest == target->order.digest ? device : NULL;
}

const char *cmcld_target_agent(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	const struct conf_node *node = cmcld_target_node(cmcld, target);

	return target->order.device < node->fence_count ?
	       conf_fence_name(cmcld->conf, &node->fence[target->order.device]) : "-";
}

void cmcld_target_aim(struct cmcld_target *target, enum cmcld_goal goal, u64 due_ns)
{
	target->goal = goal;
	target->due_ns = due_ns;
	target->done = 0;
}

/* ---- orders ---- */

static void answer_give(struct cmcld *cmcld, struct cmcld_target *target,
			const struct fence_answer *answer)
{
	if (target->goal == CMCLD_GOAL_CHECK)
		cmcld_device_answer(cmcld, target, answer);
	else
		cmcld_switch_answer(cmcld, target, answer);
}

static void order_close(const struct cmcld *cmcld, struct cmcld_target *target)
{
	if (target->order.fd < 0)
		return;
	epoll_ctl(cmcld->power->orders, EPOLL_CTL_DEL, target->order.fd, NULL);
	close(target->order.fd);
	target->order.fd = -1;
}

void cmcld_target_ask(struct cmcld *cmcld, struct cmcld_target *target, u8 device,
		      enum fence_action action)
{
	struct epoll_event readable = { .events = EPOLLIN, .data.ptr = target };
	u64 now_ns = base_clock_ns();
	u64 deadline_ns = now_ns + cmcld->conf->cluster.fencing.timeout_ns;
	struct fence_answer failure;

	target->order = (struct cmcld_order){
		.action = action, .device = device, .digest = target->device[device].digest,
		.heard = target->heard, .begun_ns = now_ns, .end_ns = deadline_ns + FENCE_ANSWER_NS,
		.fd = fence_ask(cmcld->power->socket, cmcld->conf,
				&cmcld_target_node(cmcld, target)->fence[device], action,
				deadline_ns, &failure),
	};
	/* If the descriptor cannot be watched, the answer is read at the order's end. */
	if (target->order.fd >= 0)
		epoll_ctl(cmcld->power->orders, EPOLL_CTL_ADD, target->order.fd, &readable);
	else
		answer_give(cmcld, target, &failure);
}

static void order_end(struct cmcld *cmcld, struct cmcld_target *target)
{
	struct fence_answer answer;

	fence_answer_read(target->order.fd, &answer);
	order_close(cmcld, target);
	answer_give(cmcld, target, &answer);
}

/* When the target's order ends, or it takes its next step. */
static u64 next_ns(const struct cmcld_power *power, const struct cmcld_target *own)
{
	unsigned int checks = 0;

	if (!own->id)
		return CMCLD_NEVER;
	if (own->order.fd >= 0)
		return own->order.end_ns;
	if (own->goal != CMCLD_GOAL_CHECK || own->due_ns == CMCLD_NEVER)
		return own->due_ns;
	for_each_target(target, power)
		checks += target->id && target->goal == CMCLD_GOAL_CHECK && target->order.fd >= 0;
	return checks < CHECKS_MAX ? own->due_ns : CMCLD_NEVER;
}

static void timer_set(struct cmcld *cmcld)
{
	u64 first_ns = CMCLD_NEVER;

	for_each_target(target, cmcld->power) {
		u64 at_ns = next_ns(cmcld->power, target);

		first_ns = at_ns < first_ns ? at_ns : first_ns;
	}
	if (first_ns != CMCLD_NEVER && first_ns < base_clock_ns())
		first_ns = base_clock_ns();
	cmcld_loop_timer_set(cmcld->loop, cmcld->power->timer, first_ns);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;

	if (cmcld_member_left(cmcld))
		return;
	for_each_target(target, cmcld->power) {
		if (next_ns(cmcld->power, target) > now_ns)
			continue;
		if (target->order.fd >= 0)
			order_end(cmcld, target);
		else if (target->goal == CMCLD_GOAL_CHECK)
			cmcld_device_step(cmcld, target);
		else
			cmcld_switch_step(cmcld, target);
	}
	timer_set(cmcld);
}

/* One answer at a time, because it may end the orders of other targets. */
static void on_orders(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	struct epoll_event ready;

	if (epoll_wait(cmcld->power->orders, &ready, 1, 0) == 1)
		order_end(cmcld, ready.data.ptr);
	timer_set(cmcld);
}

/* ---- from the rest of cmcld ---- */

/* It only notes the request: the packages have yet to see the actions that follow this one. */
void cmcld_power_off(struct cmcld *cmcld, const struct core_member *peer, bool tie)
{
	struct cmcld_target *target = target_find(cmcld, peer->id);

	core_assert(target);
	order_close(cmcld, target);
	if (target->lost != peer->incarnation || !target->failed) {
		target->lost = peer->incarnation;
		target->asked_ns = base_clock_ns();
		target->failed = false;
		target->why[0] = '\0';
	}
	target->tie = tie;
	target->left_off = false;
	cmcld_target_aim(target, CMCLD_GOAL_OFF, 0);
	timer_set(cmcld);
}

void cmcld_power_kernel_event(struct cmcld *cmcld, const struct core_event *event)
{
	struct cmcld_target *target = event->peer ? target_find(cmcld, event->peer) : NULL;

	if (!target)
		return;
	if (event->type == CORE_EVENT_PEER_SILENT || event->type == CORE_EVENT_PEER_GASP)
		target->heard = 0;
	if (event->type != CORE_EVENT_PEER_HEARD || target->heard == event->incarnation)
		return;
	target->heard = event->incarnation;
	target->left_off = false;
	if (target->goal == CMCLD_GOAL_OFF)
		return;
	target->failed = false;
	/* A new check would not be trusted any more than the one that is under way. */
	if (target->goal == CMCLD_GOAL_CHECK && target->order.fd < 0)
		cmcld_target_aim(target, CMCLD_GOAL_CHECK, 0);
	timer_set(cmcld);
}

static bool is_awaited(const struct cmcld *cmcld, u16 id)
{
	const struct member *member = cmcld_member_library(cmcld);
	struct member_wait wait[MEMBER_WAITS_MAX];
	unsigned int count = member_waits(member, base_clock_ns(), wait, MEMBER_WAITS_MAX);

	for (unsigned int i = 0; i < count; i++)
		if (wait[i].id == id && wait[i].fencing)
			return true;
	return member_power_awaits(member) == id;
}

void cmcld_power_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .text = "done" };
	const struct cmcld_target *target = target_find(cmcld, request->node ?: cmcld->self);
	const char *node = cmcld_node_name(cmcld, request->node);

	if (!target || target->heard) {
		reply.code = EBUSY;
		base_str_print(reply.text, sizeof(reply.text), "node %s is not powered off: %s",
			       node, target ? "its heartbeats arrive" : "it is this node");
	} else if (is_awaited(cmcld, request->node)) {
		cmcld_log(LOG_WARNING, "The administrator states that node %s is powered off",
			  node);
		cmcld_event("fence-vouched", "peer=%s", node);
		cmcld_member_event(cmcld, &(struct member_event){
			.type = MEMBER_EVENT_POWER,
			.power = { request->node, MEMBER_POWER_VOUCHED },
		});
		cmcld_publish_now(cmcld);
	}
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}

bool cmcld_power_works(const struct cmcld *cmcld, u16 id)
{
	const struct cmcld_target *target = target_find(cmcld, id);

	for (u8 i = 0; target && i < CONF_FENCE_DEVICES_MAX; i++)
		if (target->device[i].status.state == CMCLD_DEVICE_UP)
			return true;
	return false;
}

/* No check runs while a request is repeated, so a check's "up", or none, is out of date. */
static void devices_show_failed(struct cmcld_fenced *fenced, u8 count)
{
	for (u8 i = 0; i < count; i++) {
		struct cmcld_device_status *status = &fenced->device[i];

		if (status->state != CMCLD_DEVICE_UP && status->state != CMCLD_DEVICE_UNKNOWN)
			continue;
		status->state = CMCLD_DEVICE_DOWN;
		base_str_copy(status->why, sizeof(status->why), "it could not switch the node off");
	}
}

void cmcld_power_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct cmcld_target *target = target_find(cmcld, cluster->node[i].id);
		struct cmcld_fenced *fenced = &snapshot->node[i].fenced;

		if (!target || !cluster->node[i].fence_count)
			continue;
		for (u8 k = 0; k < cluster->node[i].fence_count; k++)
			fenced->device[k] = target->device[k].status;
		if (is_awaited(cmcld, target->id))
			fenced->fencing = target->failed ? CMCLD_FENCING_BLOCKED :
							   CMCLD_FENCING_PENDING;
		else if (target->left_off)
			fenced->fencing = CMCLD_FENCING_LEFT_OFF;
		if (fenced->fencing > CMCLD_FENCING_PENDING)
			memcpy(fenced->why, target->why, sizeof(fenced->why));
		if (fenced->fencing == CMCLD_FENCING_BLOCKED)
			devices_show_failed(fenced, cluster->node[i].fence_count);
	}
}

/* ---- the configuration ---- */

/* A request to switch off goes on, because the membership must learn of its end. */
static void target_configure(struct cmcld *cmcld, struct cmcld_target *target)
{
	const struct conf_node *node = cmcld_target_node(cmcld, target);
	const struct cmcld_device before[CONF_FENCE_DEVICES_MAX] = {
		target->device[0], target->device[1]
	};
	bool changed = false;

	for (u8 i = 0; i < CONF_FENCE_DEVICES_MAX; i++) {
		u64 digest = i < node->fence_count ?
			     conf_fence_digest(cmcld->conf, &node->fence[i]) : 0;

		changed |= digest != before[i].digest;
		target->device[i] = (struct cmcld_device){ .digest = digest };
		for (u8 k = 0; k < CONF_FENCE_DEVICES_MAX; k++)
			if (before[k].digest == digest)
				target->device[i] = before[k];
	}
	if (changed && target->goal == CMCLD_GOAL_CHECK) {
		order_close(cmcld, target);
		cmcld_target_aim(target, CMCLD_GOAL_CHECK, 0);
	}
}

void cmcld_power_configure(struct cmcld *cmcld)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for_each_target(target, cmcld->power) {
		if (!target->id || conf_node_by_id(cmcld->conf, target->id))
			continue;
		order_close(cmcld, target);
		target->id = 0;
	}
	for (u16 i = 0; i < cluster->node_count; i++) {
		u16 id = cluster->node[i].id;
		struct cmcld_target *target = target_find(cmcld, id);

		if (id == cmcld->self)
			continue;
		if (!target) {
			target = target_find(cmcld, 0);
			*target = (struct cmcld_target){
				.id = id, .due_ns = CMCLD_NEVER, .order.fd = -1,
			};
		}
		target_configure(cmcld, target);
	}
	for_each_target(target, cmcld->power)
		if (target->id)
			cmcld_device_tell(cmcld, target);
	timer_set(cmcld);
}

int cmcld_power_create(struct cmcld *cmcld, const char *socket)
{
	struct cmcld_power *power = calloc(1, sizeof(*power));

	if (!power)
		return -ENOMEM;
	cmcld->power = power;
	power->socket = socket;
	power->orders = epoll_create1(EPOLL_CLOEXEC);
	if (power->orders < 0)
		return -errno;
	power->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (power->timer < 0)
		return power->timer;
	return cmcld_loop_watch(cmcld->loop, power->orders, EPOLLIN, on_orders, cmcld);
}

void cmcld_power_destroy(struct cmcld *cmcld)
{
	if (!cmcld->power)
		return;
	for_each_target(target, cmcld->power)
		if (target->id)
			order_close(cmcld, target);
	if (cmcld->power->orders >= 0)
		close(cmcld->power->orders);
	free(cmcld->power);
	cmcld->power = NULL;
}
