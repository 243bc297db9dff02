// SPDX-License-Identifier: GPL-2.0-or-later
/* Bytes of messages. */
#include "pkg_codec.h"

#include <bytes/previous_release.h>

/* So many bytes of pkg_node_status.unfit are always sent. The rest follows its length. */
#define UNFIT_FIXED	38

static_assert(17 + PKG_SLOT_BYTES <= PKG_MESSAGE_MAX, "a node's status is one message");
static_assert(23 + 4 * PKG_MOVES_MAX <= PKG_MESSAGE_MAX, "a request is one message");
static_assert(33 + PKG_RECORD_MAX <= PKG_MESSAGE_MAX, "an offer is one message");

static void code_migration(struct bytes *b, struct pkg_migration *m, bool more_follows)
{
	if (!bytes_optional(b, m->stage || more_follows, 7))
		return;
	BYTES_FIELD(b, m->stage, 1);
	BYTES_FIELD(b, m->setback, 1);
	BYTES_FIELD(b, m->copied, 1);
	BYTES_FIELD(b, m->attempt, 2);
	BYTES_FIELD(b, m->paused_ms, 2);
	if (!m->stage)
		*m = (struct pkg_migration){ 0 };
}

static void code_report(struct bytes *b, struct pkg_report *r)
{
	bool recovery = r->sight || r->repeats || r->commanded || r->migration.stage ||
			r->definition;
	bool appends = r->writes || recovery;

	BYTES_FIELD(b, r->kind, 1);
	BYTES_FIELD(b, r->outcome, 1);
	BYTES_FIELD(b, r->why, 1);
	BYTES_FIELD(b, r->clean, 1);
	BYTES_FIELD(b, r->slot, 2);
	BYTES_FIELD(b, r->run, 4);
	BYTES_FIELD(b, r->incarnation, 8);
	code_restarts(b, r->restarts);
	if (bytes_optional(b, true, 1)) {
		/* Each of the others implies the first. */
		r->reset = BYTES_FLAGS(b, &r->reset, &r->stalled, &r->witnessed);
		BYTES_FIELD(b, r->failing, 4);
		code_fact(b, &r->fact);
	}
	if (bytes_optional(b, r->flip || appends, 4)) {
		BYTES_FIELD(b, r->flip, 4);
		if (bytes_optional(b, appends, 1))
			code_why_appended(b, &r->why);
		if (bytes_optional(b, r->writes || recovery, 1))
			r->writes = (enum pkg_writes)(bytes_number(b, r->writes, 1) & 7);
		if (bytes_optional(b, recovery, 3)) {
			BYTES_FIELD(b, r->sight, 1);
			BYTES_FIELD(b, r->repeats, 1);
			BYTES_FLAGS(b, &r->commanded);
			code_migration(b, &r->migration, r->definition);
			if (bytes_optional(b, r->definition, 4))
				BYTES_FIELD(b, r->definition, 4);
		}
	}
	bytes_require(b, r->kind != PKG_REPORT_NONE && r->kind < PKG_REPORT_KINDS &&
		      r->outcome <= PKG_UNABLE && r->why < PKG_WHY_COUNT && r->slot < PKG_SLOTS);
}

static void code_moves(struct bytes *b, struct pkg_moves *moves)
{
	BYTES_FIELD(b, moves->count, 1);
	bytes_require(b, moves->count <= PKG_MOVES_MAX);
	for (u8 i = 0; i < moves->count && i < PKG_MOVES_MAX; i++) {
		struct pkg_move_item *item = &moves->item[i];
		u32 bits = item->id | item->node << 12 | (u32)item->run << 24;

		BYTES_FIELD(b, bits, 4);
		*item = (struct pkg_move_item){ bits & 0xfff, bits >> 12 & 0xfff, bits >> 24 };
		bytes_require(b, item->id < PKG_SLOTS && item->node <= CORE_NODE_ID_MAX);
	}
}

static void code_request(struct bytes *b, struct pkg_request *r)
{
	BYTES_FIELD(b, r->id, 8);
	BYTES_FIELD(b, r->op, 1);
	BYTES_FIELD(b, r->slot, 2);
	BYTES_FIELD(b, r->node, 2);
	BYTES_FIELD(b, r->run, 4);
	BYTES_FLAGS(b, &r->force, &r->again, &r->cancel, &r->manual.maintenance,
		    &r->manual.abandon, &r->manual.restart, &r->manual.discard,
		    &r->manual.recover);
	if (bytes_optional(b, r->manual.omit || r->repeat || r->moves.count, 1))
		BYTES_FIELD(b, r->manual.omit, 1);
	if (bytes_optional(b, r->repeat || r->moves.count, 1))
		BYTES_FLAGS(b, &r->repeat);
	if (bytes_optional(b, r->moves.count, 1))
		code_moves(b, &r->moves);
	bytes_require(b, r->op <= PKG_OP_RESUME && r->node <= CORE_NODE_ID_MAX &&
		      (r->slot < PKG_SLOTS || r->op >= PKG_OP_HALT_CLUSTER));
}

/* Release 0.6 writes a similar result for a later one, and appends the true one. */
static void code_reply(struct bytes *b, struct pkg_reply *r)
{
	bool appends = r->about || r->repeat || (r->result == PKG_E_NODE_UNABLE && r->other);
	u64 appended = 0;

	BYTES_FIELD(b, r->id, 8);
	BYTES_FIELD(b, r->answer, 1);
	BYTES_FIELD(b, r->result, 1);
	BYTES_FIELD(b, r->slot, 2);
	BYTES_FIELD(b, r->node, 2);
	BYTES_FIELD(b, r->version, 4);
	BYTES_FIELD(b, r->run, 4);
	if (r->result > PKG_E_CANCELLED || bytes_optional(b, appends, 3))
		BYTES_FIELD(b, r->other, 2);
	if (bytes_optional(b, appends, 1))
		BYTES_FIELD(b, appended, 1);
	if (appended >= PKG_E_ACTIVE && appended < PKG_RESULTS)
		r->result = (enum pkg_result)appended;
	if (bytes_optional(b, r->about || r->repeat, 2))
		BYTES_FIELD(b, r->about, 2);
	if (bytes_optional(b, r->repeat, 1))
		BYTES_FLAGS(b, &r->repeat);
	bytes_require(b, r->answer < PKG_ANSWERS && r->result < PKG_RESULTS &&
		      r->about <= PKG_SLOTS);
}

/* For a writer: the size of a set without its trailing zeros. */
static u16 set_size(const struct bytes *b, const u8 *set, u16 room)
{
	u16 size = b->out ? room : 0;

	while (size && !set[size - 1])
		size--;
	return size;
}

static void code_set(struct bytes *b, u8 *set, u16 room)
{
	u16 size = set_size(b, set, room);

	BYTES_FIELD(b, size, 2);
	bytes_array(b, set, size < room ? size : room);
	if (size > room)
		bytes_skip(b, size - room);
}

/* A message has a largest size, so the last packages of a huge cluster may be cut off. */
static u16 room_left(const struct bytes *b, size_t reserved)
{
	size_t left = b->at + reserved < PKG_MESSAGE_MAX ? PKG_MESSAGE_MAX - b->at - reserved : 0;

	return (u16)(left < PKG_SLOT_BYTES ? left : PKG_SLOT_BYTES);
}

static void code_lacks(struct bytes *b, struct pkg_lacks *l)
{
	size_t size = 3 + 3 * (size_t)l->count;

	if (!bytes_optional(b, (l->node || l->usual || l->count) && b->at + size <= PKG_MESSAGE_MAX,
			    3))
		return;
	BYTES_FIELD(b, l->node, 1);
	BYTES_FIELD(b, l->usual, 1);
	BYTES_FIELD(b, l->count, 1);
	bytes_require(b, l->count <= PKG_LACKS_NAMED);
	for (u8 i = 0; i < l->count && i < PKG_LACKS_NAMED; i++) {
		BYTES_FIELD(b, l->slot[i], 2);
		BYTES_FIELD(b, l->lack[i], 1);
	}
}

static void code_status(struct bytes *b, struct pkg_node_status *s)
{
	const u16 room = PKG_SLOT_BYTES - UNFIT_FIXED;
	bool doubts = set_size(b, s->unready, PKG_SLOT_BYTES) ||
		      set_size(b, s->unchecked, PKG_SLOT_BYTES) ||
		      s->lacks.node || s->lacks.usual || s->lacks.count;
	bool previous = PREVIOUS_STATUS_FLAG;

	BYTES_FIELD(b, s->incarnation, 8);
	BYTES_FLAGS(b, &s->able, &s->leaving, &previous, &s->arbiter_lost, &s->recalls, &previous,
		    &previous, &s->attended);
	bytes_array(b, s->unfit, UNFIT_FIXED);
	if (bytes_optional(b, doubts || set_size(b, s->unfit + UNFIT_FIXED, room), 1))
		code_set(b, s->unfit + UNFIT_FIXED, room);
	if (bytes_optional(b, doubts, 4)) {
		code_set(b, s->unready, room_left(b, 4));
		code_set(b, s->unchecked, room_left(b, 2));
		code_lacks(b, &s->lacks);
	}
	bytes_require(b, s->incarnation);
}

static void code_offer(struct bytes *b, struct pkg_offer *o, bool answer)
{
	u8 record[PKG_RECORD_MAX];
	u16 length;

	BYTES_FIELD(b, o->epoch, 8);
	BYTES_FIELD(b, o->pass, 1);
	BYTES_FIELD(b, o->index, 2);
	bytes_require(b, o->pass < PKG_PASSES);
	if (!answer)
		return;
	BYTES_FIELD(b, o->stamp.epoch, 8);
	BYTES_FIELD(b, o->stamp.sequence, 8);
	BYTES_FIELD(b, o->next, 2);
	length = b->out && o->next ? (u16)pkg_record_encode(&o->record, record) : 0;
	BYTES_FIELD(b, length, 2);
	if (!o->next)
		return code_standby(b, o->standby);
	if (b->out)
		bytes_array(b, record, length);
	else if (bytes_skip(b, length))
		bytes_require(b, o->next > o->index &&
			      pkg_record_decode(&o->record, b->data + b->at - length, length));
}

static void code_slot(struct bytes *b, u16 *slot)
{
	BYTES_FIELD(b, *slot, 2);
	bytes_require(b, *slot < PKG_SLOTS);
}

static void code_probed(struct bytes *b, struct pkg_probed *p)
{
	BYTES_FIELD(b, p->incarnation, 8);
	code_slot(b, &p->slot);
	BYTES_FIELD(b, p->digest, 4);
	BYTES_FIELD(b, p->active, 1);
	bytes_require(b, p->incarnation && p->active <= CONF_SERVICES_MAX);
}

static void code_message(struct bytes *b, struct pkg_message *m)
{
	code_format(b);
	BYTES_FIELD(b, m->type, 1);
	switch (m->type) {
	case PKG_MSG_REPORT:
		code_report(b, &m->report);
		return;
	case PKG_MSG_STATUS:
		code_status(b, &m->status);
		return;
	case PKG_MSG_REQUEST:
		code_request(b, &m->request);
		return;
	case PKG_MSG_REPLY:
		code_reply(b, &m->reply);
		return;
	case PKG_MSG_HINT:
		code_slot(b, &m->hint.slot);
		BYTES_FIELD(b, m->hint.run, 4);
		return;
	case PKG_MSG_RECALL:
	case PKG_MSG_OFFER:
		code_offer(b, &m->offer, m->type == PKG_MSG_OFFER);
		return;
	case PKG_MSG_PROBED:
		code_probed(b, &m->probed);
		return;
	case PKG_MSG_DISKS_QUESTION:
	case PKG_MSG_DISKS_ANSWER:
		code_slot(b, &m->question.slot);
		BYTES_FIELD(b, m->question.stamp, 8);
		BYTES_FIELD(b, m->question.reads, 1);
		return;
	case PKG_MSG_INSPECT:
	case PKG_MSG_INSPECTED:
		code_slot(b, &m->remains.slot);
		BYTES_FIELD(b, m->remains.stamp, 8);
		code_fact(b, &m->remains.found);
		return;
	case PKG_MSG_WELCOME:
		code_slot(b, &m->welcome.slot);
		BYTES_FIELD(b, m->welcome.attempt, 2);
		BYTES_FIELD(b, m->welcome.setback, 1);
		return;
	}
	bytes_require(b, false);
}

int pkg_message_encode(const struct pkg_message *m, u8 *out)
{
	struct bytes b = bytes_writer(out, PKG_MESSAGE_MAX, BYTES_LITTLE);
	struct pkg_message copy = *m;

	code_message(&b, &copy);
	return (int)b.at;
}

bool pkg_message_decode(struct pkg_message *m, const u8 *data, u16 length)
{
	struct bytes b = bytes_reader(data, length, BYTES_LITTLE);

	memset(m, 0, sizeof(*m));
	code_message(&b, m);
	return !b.bad;
}
