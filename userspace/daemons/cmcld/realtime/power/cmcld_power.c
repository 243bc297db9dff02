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

static struct cmcld_target *target_find(const struct cmcld *cmcld, u16 id)
{
	for_each_target(target, cmcld->power)
		if (target->id == id)
			return target;
	return NULL;
}

u8 cmcld_target_count(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	return target->id ? conf_node_by_id(cmcld->conf, target->id)->fence_count : 0;
}

static const struct conf_fence_device *configured(const struct cmcld *cmcld,
						  const struct cmcld_target *target, u8 device)
{
	return &conf_node_by_id(cmcld->conf, target->id)->fence[device];
}

const char *cmcld_target_agent(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	return conf_fence_name(cmcld->conf, configured(cmcld, target, target->order.device));
}

/* ---- orders ---- */

static void order_close(const struct cmcld *cmcld, struct cmcld_target *target)
{
	if (target->order.fd < 0)
		return;
	epoll_ctl(cmcld->power->orders, EPOLL_CTL_DEL, target->order.fd, NULL);
	close(target->order.fd);
	target->order.fd = -1;
}

void cmcld_target_ask(struct cmcld *cmcld, struct cmcld_target *target, enum fence_action action,
		      cmcld_answer_fn *answered)
{
	struct epoll_event readable = { .events = EPOLLIN, .data.ptr = target };
	u64 deadline_ns = base_clock_ns() + cmcld->conf->cluster.fencing.timeout_ns;
	struct fence_answer failure;

	target->order.answered = answered;
	target->order.end_ns = deadline_ns + FENCE_ANSWER_NS;
	target->order.fd = fence_ask(cmcld->power->socket, cmcld->conf,
				     configured(cmcld, target, target->order.device), action,
				     deadline_ns, &failure);
	/* If the descriptor cannot be watched, the answer is read at the order's end. */
	if (target->order.fd >= 0)
		epoll_ctl(cmcld->power->orders, EPOLL_CTL_ADD, target->order.fd, &readable);
	else
		answered(cmcld, target, &failure);
}

static void order_end(struct cmcld *cmcld, struct cmcld_target *target)
{
	struct fence_answer answer;

	fence_answer_read(target->order.fd, &answer);
	order_close(cmcld, target);
	target->order.answered(cmcld, target, &answer);
}

static void check_cancel(const struct cmcld *cmcld, struct cmcld_target *target)
{
	if (target->order.answered == cmcld_device_checked)
		order_close(cmcld, target);
}

/* ---- steps ---- */

/* @device: @take finds it in the target's order */
struct step {
	u64 at_ns;
	void (*take)(struct cmcld *cmcld, struct cmcld_target *target);
	u8 device;
};

static bool is_idle(struct cmcld_power *power)
{
	for_each_target(target, power)
		if (target->id && (target->order.fd >= 0 || target->requested))
			return false;
	return true;
}

/* Some devices admit one login at a time, so a check waits for all other orders. */
static struct step next_step(const struct cmcld *cmcld, const struct cmcld_target *target)
{
	struct step next = { .at_ns = CMCLD_NEVER };

	if (!target->id)
		return next;
	if (target->order.fd >= 0)
		return (struct step){ target->order.end_ns, order_end, target->order.device };
	if (target->requested)
		return (struct step){ .take = cmcld_switch_off };
	if (target->doubt_ns)
		return (struct step){ target->doubt_ns, cmcld_device_blame, target->order.device };
	for (u8 i = 0; i < cmcld_target_count(cmcld, target); i++) {
		const struct cmcld_device *device = &target->device[i];

		if (device->owed && device->on_ns < next.at_ns)
			next = (struct step){ device->on_ns, cmcld_switch_on, i };
		if (target->heard && device->check_ns < next.at_ns && is_idle(cmcld->power))
			next = (struct step){ device->check_ns, cmcld_device_check, i };
	}
	return next;
}

static void timer_set(struct cmcld *cmcld)
{
	u64 first_ns = cmcld->power->turn_ns, now_ns = base_clock_ns();

	for_each_target(target, cmcld->power) {
		u64 at_ns = next_step(cmcld, target).at_ns;

		first_ns = at_ns < first_ns ? at_ns : first_ns;
	}
	cmcld_loop_timer_set(cmcld->loop, cmcld->power->timer,
			     first_ns < now_ns ? now_ns : first_ns);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;

	if (cmcld_member_left(cmcld))
		return;
	cmcld_device_turn(cmcld, now_ns);
	for_each_target(target, cmcld->power) {
		struct step step = next_step(cmcld, target);

		if (step.at_ns > now_ns)
			continue;
		target->order.device = step.device;
		step.take(cmcld, target);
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

/* A drill has saved its result, which the next check brings. */
static void on_proofs(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	char ignored[4096];

	if (read(cmcld->power->proofs, ignored, sizeof(ignored)) <= 0)
		return;
	for_each_target(target, cmcld->power) {
		check_cancel(cmcld, target);
		cmcld_device_renew(cmcld, target);
	}
	timer_set(cmcld);
}

/* ---- from the rest of cmcld ---- */

/* It only notes the request: the packages have yet to see the actions that follow this one. */
void cmcld_power_off(struct cmcld *cmcld, const struct member_request *request)
{
	const struct core_member *peer = &request->peer;
	struct cmcld_target *target = target_find(cmcld, peer->id);

	core_assert(target);
	order_close(cmcld, target);
	for_each_target(other, cmcld->power)
		check_cancel(cmcld, other);
	if (target->lost != peer->incarnation || !target->failed) {
		target->lost = peer->incarnation;
		target->asked_ns = base_clock_ns();
		target->failed = false;
		target->why[0] = '\0';
	}
	target->tie = request->tie;
	target->turn = request->turn;
	target->formed = request->formed;
	target->left_off = false;
	target->requested = true;
	target->done = 0;
	target->doubt_ns = 0;
	timer_set(cmcld);
}

void cmcld_power_kernel_event(struct cmcld *cmcld, const struct core_event *event)
{
	struct cmcld_target *target = event->peer ? target_find(cmcld, event->peer) : NULL;

	if (!target)
		return;
	if (event->type == CORE_EVENT_PEER_SILENT || event->type == CORE_EVENT_PEER_GASP) {
		target->heard = target->doubt_ns = 0;
		check_cancel(cmcld, target);
	} else if (event->type == CORE_EVENT_PEER_HEARD && target->heard != event->incarnation) {
		target->heard = event->incarnation;
		target->is_off = target->left_off = false;
		if (target->requested && cmcld_switch_is_void(target))
			order_close(cmcld, target);
		if (target->newest != target->heard || target->failed)
			cmcld_device_renew(cmcld, target);
		target->failed &= target->requested;
		target->newest = target->heard;
	}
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

void cmcld_power_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct cmcld_target *target = target_find(cmcld, cluster->node[i].id);
		struct cmcld_fenced *fenced = &snapshot->node[i].fenced;

		if (!target)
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
	}
}

/* ---- the configuration ---- */

/* After a change a request to switch off begins again, and an "on" that is owed remains so. */
static void target_configure(struct cmcld *cmcld, struct cmcld_target *target)
{
	for (u8 i = 0; i < CONF_FENCE_DEVICES_MAX; i++) {
		struct cmcld_device *device = &target->device[i];
		u64 digest = i < cmcld_target_count(cmcld, target) ?
			     conf_fence_digest(cmcld->conf, configured(cmcld, target, i)) : 0;

		if (digest == device->digest)
			continue;
		*device = (struct cmcld_device){ .digest = digest, .owed = digest && device->owed };
		order_close(cmcld, target);
		target->done = 0;
		cmcld_device_renew(cmcld, target);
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
			*target = (struct cmcld_target){ .id = id, .order.fd = -1 };
		}
		target_configure(cmcld, target);
	}
	for_each_target(target, cmcld->power)
		if (target->id)
			cmcld_device_tell(cmcld, target);
	timer_set(cmcld);
}

int cmcld_power_create(struct cmcld *cmcld, const char *socket, const char *proofs)
{
	struct cmcld_power *power = calloc(1, sizeof(*power));

	if (!power)
		return -ENOMEM;
	cmcld->power = power;
	power->socket = socket;
	/* Without the watch, a result arrives with the regular check. */
	power->proofs = proofs ? fence_measured_watch(proofs) : -1;
	if (power->proofs >= 0)
		cmcld_loop_watch(cmcld->loop, power->proofs, EPOLLIN, on_proofs, cmcld);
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
	if (cmcld->power->proofs >= 0)
		close(cmcld->power->proofs);
	free(cmcld->power);
	cmcld->power = NULL;
}
