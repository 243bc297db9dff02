// SPDX-License-Identifier: GPL-2.0-or-later
/* One event in; then everything is settled again. */
#include <conf/conf_item.h>
#include <conf/conf_migration.h>
#include <conf/conf_replica.h>

#include "attr_private.h"

size_t attr_size(void)
{
	return sizeof(struct attr);
}

void attr_init(struct attr *attr, u16 self, u64 incarnation, u64 cluster)
{
	memset(attr, 0, sizeof(*attr));
	attr->self = self;
	attr->life = (u32)incarnation;
	attr->cluster = cluster;
	attr->deadline_ns = UINT64_MAX;
}

/*
 * Guests record their newest state in attributes.  STORED: those of release 0.5 did not, so a node
 * that has never saved the table waits for nobody.
 */
static bool is_needed_by(const struct attr *attr, const struct conf *conf,
			 const struct conf_package *package)
{
	for (u8 i = 0; attr->stamp.epoch && i < package->service_count; i++)
		if (conf_guest_domain(conf, package, i))
			return true;
	return conf_uses_attributes(conf, package);
}

void attr_configure(struct attr *attr, const struct conf *conf)
{
	/* Packages that are new to a running cluster have no attributes on any disk. */
	attr->waived |= attr->view.epoch && !attr->used;
	attr->used = false;
	attr->on_demand = false;
	attr->generation = (u32)conf->cluster.generation;
	memset(attr->configured, 0, sizeof(attr->configured));
	memset(attr->needed, 0, sizeof(attr->needed));
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		attr->configured[conf->cluster.node[i].id] = true;
	attr->package_count = conf->package_count;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		memcpy(attr->package[i], package->name, sizeof(attr->package[i]));
		attr->on_demand |= !!conf_item_next(conf, package, NULL, "ocf_agent");
		if (!is_needed_by(attr, conf, package))
			continue;
		attr->used = true;
		for (u16 k = 0; k < package->node_count; k++)
			attr->needed[package->node[k].id] = true;
	}
	attr->on_demand &= !attr->used;
	attr->sweep = true;
	attr->changed = true;
	attr->decide_ns = 0;
	attr->deadline_ns = 0;
}

bool attr_is_coordinator(const struct attr *attr)
{
	return attr->view.epoch && attr->view.coordinator == attr->self;
}

bool attr_is_open(const struct attr *attr)
{
	return attr->open;
}

void attr_wake(struct attr *attr, u64 at_ns)
{
	if (at_ns < attr->deadline_ns)
		attr->deadline_ns = at_ns;
}

u64 attr_deadline_ns(const struct attr *attr)
{
	return attr->deadline_ns;
}

/* ---- actions ---- */

struct attr_action *attr_act(struct attr *attr, enum attr_action_type type)
{
	struct attr_action *action =
		&attr->action[(attr->action_first + attr->action_count++) % ATTR_ACTIONS_MAX];

	core_assert(attr->action_count <= ATTR_ACTIONS_MAX);
	memset(action, 0, sizeof(*action));
	action->type = type;
	return action;
}

bool attr_next(struct attr *attr, struct attr_action *action)
{
	if (attr->changed) {
		attr->changed = false;
		*action = (struct attr_action){ .type = ATTR_CHANGED };
		return true;
	}
	if (!attr->action_count)
		return false;
	*action = attr->action[attr->action_first];
	attr->action_first = (attr->action_first + 1) % ATTR_ACTIONS_MAX;
	attr->action_count--;
	return true;
}

static void receive(struct attr *attr, u16 from, const struct attr_message *message)
{
	int position = core_view_find(&attr->view, from);

	if (position < 0 || message->epoch != attr->view.epoch)
		return;
	switch (message->type) {
	case ATTR_MSG_WRITE:
		attr_wish_take(attr, (u16)position, message);
		break;
	case ATTR_MSG_REPLY:
		attr_ask_reply(attr, message);
		break;
	case ATTR_MSG_QUESTION:
		attr_saved_tell(attr, from);
		break;
	case ATTR_MSG_SAVED:
		if (message->stamp.version > attr->saved[position])
			attr->saved[position] = message->stamp.version;
		break;
	case ATTR_MSG_RECALL:
		attr_open_offer(attr, from, message->index);
		break;
	case ATTR_MSG_OFFER:
		attr_open_take(attr, (u16)position, message);
		break;
	}
}

/* Messages are repeated, so they leave room for what is not. */
void attr_send(struct attr *attr, u16 node, struct attr_message *message)
{
	struct attr_action *action;

	message->epoch = attr->view.epoch;
	if (node == attr->self) {
		receive(attr, node, message);
	} else if (attr->action_count < 2 * CORE_VIEW_MEMBERS_MAX) {
		action = attr_act(attr, ATTR_SEND);
		action->node = node;
		action->length = attr_message_encode(message, action->data);
	}
}

/* ---- events ---- */

static void step_view(struct attr *attr, const struct core_view *view)
{
	attr->view = *view;
	if (!attr->first_epoch)
		attr->first_epoch = view->epoch;
	attr->pending = false;
	attr->wished = 0;
	attr->decide_ns = 0;
	attr->sweep = true;
	attr->dirty = true;
	attr->changed |= attr->used;
	memset(&attr->reading, 0, sizeof(attr->reading));
	attr_ask_view(attr);
}

static void step_committed(struct attr *attr, u32 n, const u8 *data, u16 length)
{
	struct attr_record record;

	attr->pending = false;
	attr->decide_ns = 0;
	if (n >= ATTR_KEYS || !attr_record_decode(&record, data, length))
		return;
	if (record.version > attr->version)
		attr->version = record.version;
	attr->changed = true;
	if (n == ATTR_SLOTS) {
		attr->opening = !attr->open;
		return;
	}
	attr->dirty |= record.entry.durable;
	attr->slot[n] = record;
	if (record.writer)
		attr_wish_end(attr, record.writer, record.ticket, ATTR_DONE);
}

/*
 * A node that joins is given the records one by one, in any order.  The table opens, and is saved,
 * only here, so that neither a reader nor the file gets a part of them.
 */
static void step_timer(struct attr *attr, bool may_update)
{
	attr->open |= attr->opening;
	attr->changed |= attr->opening;
	attr->opening = false;
	attr_save_begin(attr);
	if (!attr_is_coordinator(attr) || attr->pending || attr->now_ns < attr->decide_ns)
		return;
	attr->decide_ns = may_update ? UINT64_MAX : attr->now_ns + ATTR_RETRY_NS;
	if (may_update)
		attr_decide(attr);
}

static void dispatch(struct attr *attr, const struct attr_event *event)
{
	struct attr_message message;

	switch (event->type) {
	case ATTR_TIMER:
		step_timer(attr, event->ok);
		break;
	case ATTR_VIEW:
		step_view(attr, event->view);
		break;
	case ATTR_COMMITTED:
		step_committed(attr, event->key - ATTR_KEY_FIRST, event->data, event->length);
		break;
	case ATTR_FAILED:
		attr->pending = false;
		attr->decide_ns = attr->now_ns + ATTR_RETRY_NS;
		break;
	case ATTR_MESSAGE:
		if (attr_message_decode(&message, event->data, event->length))
			receive(attr, event->from, &message);
		break;
	case ATTR_ASK:
		attr_ask_begin(attr, event->id, event->write);
		break;
	case ATTR_CANCEL:
		attr_ask_cancel(attr, event->id);
		break;
	case ATTR_SAVED:
		attr_save_ended(attr, event->ok);
		break;
	}
}

void attr_step(struct attr *attr, u64 now_ns, const struct attr_event *event)
{
	attr->now_ns = now_ns;
	attr->deadline_ns = UINT64_MAX;
	dispatch(attr, event);
	if (attr->opening)
		attr_wake(attr, 0);
	attr_save_settle(attr);
	attr_ask_settle(attr);
	if (attr_is_coordinator(attr) && !attr->pending &&
	    (attr->open || attr_open_is_wanted(attr)))
		attr_wake(attr, attr->decide_ns);
}
