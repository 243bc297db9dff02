// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The coordinator of a new cluster copies the newest file of the members into the records, and
 * then opens the table.  It starts over in each view.
 *
 * The newest file must have every write that has ended.  That is so if it was saved in the last
 * view of the former cluster, or if all nodes of the packages that use attributes are members.
 */
#include <member/member_value.h>

#include "attr_private.h"

void attr_open_offer(struct attr *attr, u16 node, u16 index)
{
	struct attr_message offer = {
		.type = ATTR_MSG_OFFER, .stamp = attr->stamp, .count = attr->file_count,
		.index = index,
		.current = attr->stamp.epoch && attr->stamp.epoch + 1 == attr->first_epoch,
	};

	if (attr->open)
		return;
	if (index < attr->file_count)
		attr_record_decode(&offer.record, attr->file[index + 1], ATTR_RECORD_MAX);
	attr_send(attr, node, &offer);
}

static bool is_newer(const struct attr_stamp *a, const struct attr_stamp *b)
{
	return a->epoch != b->epoch ? a->epoch > b->epoch : a->version > b->version;
}

void attr_open_take(struct attr *attr, u16 position, const struct attr_message *offer)
{
	struct attr_reading *reading = &attr->reading;

	if (!(reading->heard >> position & 1)) {
		reading->epoch[position] = offer->stamp.epoch;
		reading->heard |= 1ULL << position;
		reading->current |= offer->current;
		if (is_newer(&offer->stamp, &reading->stamp)) {
			reading->donor = position;
			reading->stamp = offer->stamp;
			reading->count = offer->count;
			reading->offered = false;
		}
		attr->decide_ns = 0;
	}
	if (position == reading->donor && offer->index == reading->next && !reading->offered) {
		reading->offer = offer->record;
		reading->offer.writer = 0;
		reading->offered = true;
		attr->decide_ns = 0;
	}
}

u16 attr_awaited(const struct attr *attr)
{
	for (u16 node = 1; node <= CORE_NODE_ID_MAX && attr->view.epoch && !attr->open; node++)
		if (attr->needed[node] && core_view_find(&attr->view, node) < 0)
			return node;
	return 0;
}

bool attr_is_behind(const struct attr *attr, u16 node)
{
	const struct attr_reading *reading = &attr->reading;
	int position;

	if (!reading->heard || !member_era_later(attr->view.epoch, reading->stamp.epoch))
		return false;
	position = core_view_find(&attr->view, node);
	return position >= 0 && reading->epoch[position] < reading->stamp.epoch;
}

/* Asks the members at the positions of @set for the record that is next. */
static void ask(struct attr *attr, u64 set)
{
	struct attr_reading *reading = &attr->reading;
	bool due = !reading->asked_ns || attr->now_ns >= reading->asked_ns + ATTR_REPEAT_NS;

	if (due)
		reading->asked_ns = attr->now_ns;
	attr->decide_ns = reading->asked_ns + ATTR_REPEAT_NS;
	for (; set && due; set &= set - 1)
		attr_send(attr, attr->view.member[__builtin_ctzll(set)].id, &(struct attr_message){
			.type = ATTR_MSG_RECALL, .index = reading->next });
}

/* Return: the slot that is next has what the file has, or nothing if the file has ended. */
static bool slot_fill(struct attr *attr)
{
	static const struct attr_record none;
	struct attr_reading *reading = &attr->reading;
	const struct attr_record *wanted = reading->next < reading->count ? &reading->offer : &none;
	const struct attr_entry *entry = &attr->slot[reading->next].entry;

	if (wanted != &none && !reading->offered) {
		ask(attr, 1ULL << reading->donor);
		return false;
	}
	if (memcmp(entry, &wanted->entry, sizeof(*entry))) {
		attr_propose(attr, reading->next, wanted);
		return false;
	}
	return true;
}

bool attr_open_is_wanted(const struct attr *attr)
{
	return attr->used || (attr->on_demand && attr->wished);
}

void attr_open_decide(struct attr *attr)
{
	struct attr_reading *reading = &attr->reading;
	u64 silent = (UINT64_MAX >> (64 - attr->view.count)) & ~reading->heard;

	if (!attr_open_is_wanted(attr))
		return;
	if (silent) {
		ask(attr, silent);
		return;
	}
	if (!reading->current && !attr->waived && attr_awaited(attr))
		return;
	for (; reading->next < ATTR_SLOTS; reading->next++) {
		if (!slot_fill(attr))
			return;
		reading->offered = false;
		reading->asked_ns = 0;
	}
	attr_propose(attr, ATTR_SLOTS, &(struct attr_record){ 0 });
}
