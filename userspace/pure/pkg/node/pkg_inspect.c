// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/place/pkg_answers.h>

/* A request that is no longer repeated gives way to another one after so long. */
#define ABANDONED_NS	(4 * PKG_REPEAT_NS)

static void answer_take(struct pkg_slot *slot, u16 from, u64 stamp, const struct pkg_fact *found)
{
	if (from != slot->record.owner || !stamp || stamp != slot->inspection.since_ns)
		return;
	slot->inspection.answered = true;
	slot->inspection.found = *found;
}

/* ---- the owner ---- */

static void question_take(struct pkg *pkg, struct pkg_slot *slot, u16 from, u64 stamp)
{
	struct pkg_inspected *own = &slot->inspected;

	if (!pkg_owned_here(pkg, slot) || slot->record.state != PKG_HALT_FAILED)
		return;
	if (own->asker != from || own->stamp != stamp)
		*own = (struct pkg_inspected){ .asker = from, .stamp = stamp };
	own->send = own->known;
	slot->todo |= PKG_TODO_INSPECT;
}

void pkg_inspect_done(struct pkg *pkg, const struct pkg_event *event)
{
	for (u16 n = 0; event->done.run && n < pkg->slot_count; n++) {
		struct pkg_slot *slot = &pkg->slot[n];
		struct pkg_inspected *own = &slot->inspected;

		if (own->serial != event->done.run)
			continue;
		own->known = own->send = true;
		own->found = event->done.fact;
		slot->todo |= PKG_TODO_INSPECT;
		if (own->asker == pkg->self)
			answer_take(slot, pkg->self, own->stamp, &own->found);
	}
}

void pkg_inspect_assist_lost(struct pkg *pkg)
{
	for (u16 n = 0; n < pkg->slot_count; n++)
		pkg->slot[n].inspected = (struct pkg_inspected){ 0 };
}

/* ---- the coordinator ---- */

static void question_repeat(struct pkg *pkg, struct pkg_slot *slot)
{
	struct pkg_inspection *inspection = &slot->inspection;

	if (inspection->sent_ns && pkg->now_ns < inspection->sent_ns + PKG_REPEAT_NS)
		return;
	inspection->sent_ns = pkg->now_ns;
	inspection->send = slot->record.owner != pkg->self;
	slot->todo |= PKG_TODO_INSPECT;
	if (!inspection->send)
		question_take(pkg, slot, pkg->self, inspection->since_ns);
}

/* Return: false while the slot's inspection serves another request. */
static bool inspection_claim(struct pkg *pkg, struct pkg_slot *slot, u16 from, u64 request)
{
	struct pkg_inspection *inspection = &slot->inspection;

	if (!inspection->since_ns || inspection->version != slot->record.version ||
	    pkg->now_ns >= inspection->used_ns + ABANDONED_NS)
		*inspection = (struct pkg_inspection){
			.request = request, .from = from, .version = slot->record.version,
			.since_ns = pkg->now_ns + 1,
		};
	if (inspection->request != request || inspection->from != from)
		return false;
	inspection->used_ns = pkg->now_ns;
	return true;
}

bool pkg_inspect_passes(struct pkg *pkg, u16 from, const struct pkg_request *request,
			struct pkg_reply *reply)
{
	struct pkg_slot *slot = &pkg->slot[request->slot];
	const struct pkg_node_status *owner = &pkg->node[slot->record.owner];
	struct pkg_inspection *inspection = &slot->inspection;

	/* A preview has no node that could look. */
	if (!pkg->self)
		return true;
	/* The record of a lost owner is released when its takeover wait is over. */
	if (slot->gone_ns || owner->incarnation != slot->record.incarnation)
		return false;
	if (!owner->inspects)
		return true;
	if (!inspection_claim(pkg, slot, from, request->id))
		return false;
	/* If the owner cannot look, the administrator's word counts. */
	if (!inspection->answered &&
	    pkg->now_ns < pkg_answers_deadline_ns(pkg, inspection->since_ns, PKG_INSPECT_NS)) {
		question_repeat(pkg, slot);
		return false;
	}
	inspection->since_ns = 0;
	if (!inspection->found.step)
		return true;
	reply->answer = PKG_ANSWER_RESULT;
	reply->result = PKG_E_REMAINS;
	reply->node = slot->record.owner;
	reply->other = inspection->found.step;
	reply->run = inspection->found.step_name;
	return false;
}

/* ---- messages and actions ---- */

void pkg_inspect_message(struct pkg *pkg, u16 from, const struct pkg_message *message)
{
	const struct pkg_remains *remains = &message->remains;

	if (message->type == PKG_MSG_INSPECT)
		question_take(pkg, &pkg->slot[remains->slot], from, remains->stamp);
	else
		answer_take(&pkg->slot[remains->slot], from, remains->stamp, &remains->found);
}

static bool send_to(struct pkg_action *action, u16 node, enum pkg_message_type type,
		    struct pkg_remains remains)
{
	action->type = PKG_SEND;
	action->node = node;
	action->length = (u16)pkg_message_encode(&(struct pkg_message){
		.type = type, .remains = remains }, action->data);
	return true;
}

bool pkg_inspect_next(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_inspected *own = &slot->inspected;

	if (slot->inspection.send && slot->record.owner) {
		slot->inspection.send = false;
		return send_to(action, slot->record.owner, PKG_MSG_INSPECT,
			       (struct pkg_remains){ n, .stamp = slot->inspection.since_ns });
	}
	if (own->asker && !own->serial && pkg->assist_ready && slot->index != PKG_NOBODY) {
		action->type = PKG_INSPECT;
		action->package = slot->index;
		action->run = own->serial = ++pkg->probe_serial;
		return true;
	}
	slot->todo &= ~(u32)PKG_TODO_INSPECT;
	if (!own->send || own->asker == pkg->self)
		return false;
	own->send = false;
	return send_to(action, own->asker, PKG_MSG_INSPECTED,
		       (struct pkg_remains){ n, own->stamp, own->found });
}
