// SPDX-License-Identifier: GPL-2.0-or-later
/* The coordinator: it decides one write at a time, on committed records only. */
#include <conf/conf_replica.h>

#include "attr_private.h"

void attr_propose(struct attr *attr, u16 slot, const struct attr_record *record)
{
	struct attr_action *action = attr_act(attr, ATTR_PROPOSE);
	struct attr_record next = *record;

	next.version = attr->version + 1;
	action->key = ATTR_KEY_FIRST + slot;
	action->length = attr_record_encode(&next, action->data);
	attr->pending = true;
}

static void reply_send(struct attr *attr, u16 node)
{
	struct attr_message reply = {
		.type = ATTR_MSG_REPLY, .result = attr->decided[node].result,
		.stamp.version = attr->version, .record.ticket = attr->decided[node].ticket,
	};

	attr_send(attr, node, &reply);
}

/* Does @ticket name the same write as @newest, or one before it? */
static bool is_past(struct attr_ticket ticket, struct attr_ticket newest)
{
	return ticket.life == newest.life && ticket.counter <= newest.counter;
}

void attr_wish_take(struct attr *attr, u16 position, const struct attr_message *wish)
{
	const struct core_member *member = &attr->view.member[position];

	if (!attr_is_coordinator(attr) || wish->record.ticket.life != (u32)member->incarnation ||
	    (attr->wished >> position & 1 &&
	     is_past(wish->record.ticket, attr->wish[position].record.ticket)))
		return;
	attr->wish[position] = *wish;
	attr->wish[position].record.writer = member->id;
	attr->wished |= 1ULL << position;
	attr->waived |= wish->go_on;
	attr->decide_ns = 0;
}

void attr_wish_end(struct attr *attr, u16 node, struct attr_ticket ticket, enum attr_result result)
{
	if (!is_past(ticket, attr->decided[node].ticket))
		attr->decided[node] = (struct attr_decided){ ticket, result };
}

/* Return: ATTR_SLOTS if there is none for @entry.  Promotions go on when others fill the table. */
static u16 slot_free(const struct attr *attr, const struct attr_entry *entry)
{
	u16 first = ATTR_SLOTS, count = 0;

	for (u16 n = ATTR_SLOTS; n--;) {
		if (attr_at(attr, n))
			continue;
		first = n;
		count++;
	}
	return count > ATTR_RESERVED || attr_name_after(entry, CONF_ATTR_OWN) ||
	       attr_name_after(entry, CONF_ATTR_SCORE) ? first : ATTR_SLOTS;
}

/* Return: false if a record is under way; the wish is looked at again after it. */
static bool wish_decide(struct attr *attr, const struct attr_message *wish)
{
	const struct attr_record *record = &wish->record;
	u16 n = attr_find(attr, &record->entry);
	const char *value = n < ATTR_SLOTS ? attr_value(&attr->slot[n].entry) : "";
	enum attr_result result = ATTR_E_FULL;

	if (n == ATTR_SLOTS)
		n = slot_free(attr, &record->entry);
	if (is_past(record->ticket, attr->decided[record->writer].ticket) || wish->go_on ||
	    !strcmp(value, attr_value(&record->entry))) {
		result = ATTR_DONE;
	} else if (wish->compare && strcmp(value, wish->expected)) {
		result = ATTR_E_DIFFERS;
	} else if (n < ATTR_SLOTS) {
		attr_propose(attr, n, record);
		return false;
	}
	attr_wish_end(attr, record->writer, record->ticket, result);
	reply_send(attr, record->writer);
	return true;
}

/* Only a newer configuration than the writer's shows that its package or node is gone. */
static bool is_obsolete(const struct attr *attr, const struct attr_record *record)
{
	const char *scope = attr_scope(&record->entry);

	if (record->generation >= attr->generation)
		return false;
	if (record->entry.node && !attr->configured[record->entry.node])
		return true;
	for (u16 i = 0; i < attr->package_count; i++)
		if (!strcmp(attr->package[i], scope))
			return false;
	return !strchr(scope, ':');
}

static void sweep(struct attr *attr)
{
	for (u16 n = 0; n < ATTR_SLOTS; n++) {
		if (attr_at(attr, n) && is_obsolete(attr, &attr->slot[n])) {
			attr_propose(attr, n, &(struct attr_record){ .entry.durable = true });
			return;
		}
	}
	attr->sweep = false;
}

void attr_decide(struct attr *attr)
{
	if (!attr->open) {
		attr_open_decide(attr);
		return;
	}
	/* The members take turns, so that none is starved. */
	for (; attr->wished; attr->turn = (attr->turn + 1) % CORE_VIEW_MEMBERS_MAX) {
		if (!(attr->wished >> attr->turn & 1))
			continue;
		if (!wish_decide(attr, &attr->wish[attr->turn]))
			return;
		attr->wished &= ~(1ULL << attr->turn);
	}
	if (attr->sweep)
		sweep(attr);
}
