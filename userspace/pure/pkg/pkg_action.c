// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Actions out.  What is to be done stands as marks in the tables and is put into
 * words only when it is fetched: there is no queue that could overflow, and what
 * is told is never older than the newest event.
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_heir.h>
#include <pkg/decide/pkg_recall.h>
#include <pkg/node/pkg_node.h>
#include <pkg/node/pkg_service.h>

static void send_to(struct pkg_action *action, u16 node, const struct pkg_message *message)
{
	action->type = PKG_SEND;
	action->node = node;
	action->length = (u16)pkg_message_encode(message, action->data);
}

static void next_propose(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_slot *slot = &pkg->slot[n];

	slot->todo &= ~(u32)PKG_TODO_PROPOSE;
	action->type = PKG_PROPOSE;
	action->key = PKG_KEY_FIRST + n;
	action->package = slot->index;
	action->length = 0;
	if (!slot->proposed_delete)
		action->length = (u16)pkg_record_encode(&slot->proposed, action->data);
}

static void next_changed(struct pkg_slot *slot, struct pkg_action *action)
{
	slot->todo &= ~(u32)PKG_TODO_CHANGED;
	action->type = PKG_CHANGED;
	action->package = slot->index;
	action->node = slot->record.owner;
	action->instance = slot->bound_node;
	action->state = slot->record.state;
	action->why = slot->record.why;
	action->run = slot->record.run;
}

static enum pkg_reason why_here(const struct pkg *pkg, const struct pkg_slot *slot)
{
	const struct pkg_solo *solo = &pkg->settings[slot->index].local.solo;

	return solo->active ? solo->why : slot->record.why;
}

static enum pkg_halt_reason halt_reason_here(const struct pkg *pkg, const struct pkg_slot *slot)
{
	const struct pkg_solo *solo = &pkg->settings[slot->index].local.solo;

	if (!pkg_owned_here(pkg, slot) || solo->failed)
		return PKG_HALT_FAILURE;
	if (!solo->active)
		return slot->record.halt_reason;
	return solo->why == PKG_WHY_ADMIN ? PKG_HALT_USER : PKG_HALT_AUTOMATIC;
}

static void next_start(const struct pkg *pkg, struct pkg_slot *slot, struct pkg_action *action)
{
	slot->todo &= ~(u32)PKG_TODO_START;
	action->type = PKG_START;
	action->remains = pkg->settings[slot->index].local.on_remains;
	action->omit = slot->record.omit;
	action->attempt = pkg->settings[slot->index].local.resumed;
	action->package = slot->index;
	action->run = slot->record.run;
	action->why = why_here(pkg, slot);
}

static void next_halt(const struct pkg *pkg, struct pkg_slot *slot, struct pkg_action *action)
{
	slot->todo &= ~(u32)PKG_TODO_HALT;
	action->type = PKG_HALT;
	action->remains = pkg->settings[slot->index].local.left;
	action->omit = pkg_owned_here(pkg, slot) ? slot->record.omit : 0;
	action->package = slot->index;
	action->run = pkg->settings[slot->index].local.run;
	action->why = why_here(pkg, slot);
	action->halt_reason = halt_reason_here(pkg, slot);
}

/* The answer is what the last halt has seen. */
static bool next_inspected(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_message answer = { PKG_MSG_INSPECTED, .remains = { n, slot->inspect_stamp } };

	slot->todo &= ~(u32)PKG_TODO_INSPECT;
	if (!pkg_owned_here(pkg, slot) || !pkg->view.epoch || pkg_is_coordinator(pkg))
		return false;
	if (slot->record.sight != PKG_SIGHT_NOTHING)
		answer.remains.found.step = PKG_STEP_REMAINS;
	action->type = PKG_SEND;
	action->node = pkg->view.coordinator;
	action->length = (u16)pkg_message_encode(&answer, action->data);
	return true;
}

static void next_sync(struct pkg_slot *slot, struct pkg_action *action)
{
	slot->todo &= ~(u32)PKG_TODO_SYNC;
	action->type = PKG_SYNC;
	action->package = slot->index;
}

/* Return: false when the report has no recipient or nothing to say any more. */
static bool next_report(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_message message = { .type = PKG_MSG_REPORT };

	pkg->slot[n].todo &= ~(u32)PKG_TODO_REPORT;
	if (!pkg->view.epoch || pkg->slot[n].index == PKG_NOBODY)
		return false;
	pkg_node_report(pkg, n, &message.report);
	if (message.report.kind == PKG_REPORT_NONE)
		return false;
	send_to(action, pkg->view.coordinator, &message);
	return true;
}

static bool next_slot(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_slot *slot = &pkg->slot[n];

	if (slot->todo & PKG_TODO_CHANGED) {
		action->key = PKG_KEY_FIRST + n;
		return next_changed(slot, action), true;
	}
	if (slot->todo & PKG_TODO_PROPOSE)
		return next_propose(pkg, n, action), true;
	if (slot->todo & PKG_TODO_START)
		return next_start(pkg, slot, action), true;
	if (slot->todo & PKG_TODO_HALT)
		return next_halt(pkg, slot, action), true;
	if (slot->todo & PKG_TODO_SYNC)
		return next_sync(slot, action), true;
	if (slot->todo & PKG_TODO_HEIR && pkg_heir_next(pkg, n, action))
		return true;
	if (slot->todo & PKG_TODO_INSPECT && next_inspected(pkg, n, action))
		return true;
	if (slot->todo & PKG_TODO_REPORT)
		return next_report(pkg, n, action);
	return false;
}

/* Of the slots that have something to do, the one whose package starts first; or PKG_NOBODY. */
static u16 slot_due(const struct pkg *pkg)
{
	u16 best = PKG_NOBODY, best_place = UINT16_MAX;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_slot *slot = &pkg->slot[n];

		if (!slot->todo)
			continue;
		if (slot->index == PKG_NOBODY)
			return n;
		if (pkg->queue.place[slot->index] < best_place) {
			best = n;
			best_place = pkg->queue.place[slot->index];
		}
	}
	return best;
}

static bool next_progress(struct pkg *pkg, struct pkg_ask *ask, struct pkg_action *action)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		if (!ask->news[n / 8])
			n |= 7;
		else if (pkg_bit_get(ask->news, n)) {
			pkg_bit_set(ask->news, n, false);
			next_changed(&pkg->slot[n], action);
			action->type = PKG_PROGRESS;
			action->id = ask->request.id;
			return true;
		}
	}
	return false;
}

static bool next_ask(struct pkg *pkg, struct pkg_ask *ask, struct pkg_action *action)
{
	struct pkg_message message = { .type = PKG_MSG_REQUEST };

	if (ask->phase == PKG_ASK_FREE)
		return false;
	if (ask->send) {
		ask->send = false;
		message.request = ask->request;
		ask->request.again = true;
		send_to(action, pkg->view.coordinator, &message);
		return true;
	}
	if (!ask->silent && next_progress(pkg, ask, action))
		return true;
	if (ask->phase != PKG_ASK_OVER)
		return false;
	ask->phase = PKG_ASK_FREE;
	action->type = PKG_RESULT;
	action->id = ask->request.id;
	action->result = ask->result;
	action->package = ask->about;
	action->node = ask->node;
	action->why = ask->why;
	action->fact = ask->fact;
	action->other = ask->other;
	return true;
}

static bool next_cluster(struct pkg *pkg, struct pkg_action *action)
{
	if (!pkg->cluster_propose)
		return false;
	pkg->cluster_propose = false;
	action->type = PKG_PROPOSE;
	action->key = PKG_KEY_CLUSTER;
	action->length = (u16)pkg_cluster_encode(&pkg->cluster_proposed, action->data);
	return true;
}

static bool next_status(struct pkg *pkg, struct pkg_action *action)
{
	struct pkg_message message = { .type = PKG_MSG_STATUS };

	if (!pkg->tell_status || !pkg->view.epoch)
		return false;
	pkg->tell_status = false;
	pkg_node_status_fill(pkg, &message.status);
	pkg_yield_share(pkg, &message.status);
	send_to(action, pkg->view.coordinator, &message);
	return true;
}

static bool next_shared(struct pkg *pkg, struct pkg_action *action)
{
	u16 node = pkg_yield_next(pkg);

	if (node)
		send_to(action, node, &(struct pkg_message){ .type = PKG_MSG_STATUS,
							     .status = pkg->shared.status });
	return node;
}

static bool next_reply(struct pkg *pkg, struct pkg_action *action)
{
	struct pkg_message message = { .type = PKG_MSG_REPLY };

	if (!pkg->reply_count)
		return false;
	message.reply = pkg->reply[--pkg->reply_count];
	send_to(action, pkg->reply_to[pkg->reply_count], &message);
	return true;
}

static bool next_recall(struct pkg *pkg, struct pkg_action *action)
{
	struct pkg_message message;
	u16 node = pkg_recall_next(pkg, &message);

	if (node)
		send_to(action, node, &message);
	return node;
}

static bool next_storage(struct pkg *pkg, u16 index, struct pkg_action *action)
{
	struct pkg_message message;
	u16 node;

	if (pkg_storage_next_check(pkg, index)) {
		action->type = PKG_STORAGE_CHECK;
		action->package = index;
		return true;
	}
	node = pkg_storage_next_message(pkg, index, &message);
	if (node)
		send_to(action, node, &message);
	return node;
}

static void action_clear(struct pkg_action *action)
{
	memset(action, 0, sizeof(*action));
	action->package = PKG_NOBODY;
	action->service = PKG_NOBODY;
}

static bool next_toc(struct pkg *pkg, struct pkg_action *action)
{
	if (pkg->toc_given)
		return false;
	pkg->toc_given = true;
	action->type = PKG_TOC;
	action->package = pkg->toc_package;
	action->why = pkg->toc_why;
	return true;
}

bool pkg_next(struct pkg *pkg, u64 now_ns, struct pkg_action *action)
{
	core_assert(now_ns >= pkg->now_ns);
	action_clear(action);
	if (pkg->toc)
		return next_toc(pkg, action);
	/* Before reports: the plan for a failed package must know that this node is unfit. */
	if (next_status(pkg, action))
		return true;
	for (u16 n; (n = slot_due(pkg)) != PKG_NOBODY; )
		if (next_slot(pkg, n, action))
			return true;
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg_service_next(pkg, i, action) || pkg_probe_next(pkg, i, action) ||
		    next_storage(pkg, i, action) || pkg_send_next(pkg, i, action) ||
		    pkg_receive_next(pkg, i, action))
			return true;
	if (next_cluster(pkg, action) || next_reply(pkg, action) || next_recall(pkg, action))
		return true;
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++)
		if (next_ask(pkg, &pkg->ask[i], action))
			return true;
	return next_shared(pkg, action);
}
