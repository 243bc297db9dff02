// SPDX-License-Identifier: GPL-2.0-or-later
/* Bytes of messages. */
#include "pkg_codec.h"

/* Earlier releases read so many bytes of pkg_node_status.unfit. The rest follows its length. */
#define UNFIT_RELEASED	((PKG_SLOTS_RELEASED + 7) / 8)

static_assert(13 + PKG_SLOT_BYTES <= PKG_MESSAGE_MAX, "a node's status is one message");

static void put_report(struct cursor *c, const struct pkg_report *r)
{
	put(c, r->kind, 1);
	put(c, r->outcome, 1);
	put(c, why_released(r->why), 1);
	put(c, r->clean, 1);
	put(c, r->slot, 2);
	put(c, r->run, 4);
	put(c, r->incarnation, 8);
	put_restarts(c, r->restarts);
	put(c, (u64)r->reset | (u64)r->stalled << 1 | (u64)r->witnessed << 2, 1);
	put(c, r->failing, 4);
	put_fact(c, &r->fact);
	if (r->flip || r->why >= WHY_RELEASED || r->writes)
		put(c, r->flip, 4);
	if (r->why >= WHY_RELEASED || r->writes)
		put(c, r->why, 1);
	if (r->writes)
		put(c, r->writes, 1);
}

/* The appended reason, if there is one and this release knows it. */
static void get_why(struct cursor *c, enum pkg_reason *why)
{
	u64 later = c->at < c->end ? get(c, 1) : 0;

	if (later >= WHY_RELEASED && later < PKG_WHY_COUNT)
		*why = (enum pkg_reason)later;
}

static bool get_report(struct cursor *c, struct pkg_report *r)
{
	r->kind = (enum pkg_report_kind)get(c, 1);
	r->outcome = (enum pkg_outcome)get(c, 1);
	r->why = (enum pkg_reason)get(c, 1);
	r->clean = get(c, 1) != 0;
	r->slot = (u16)get(c, 2);
	r->run = (u32)get(c, 4);
	r->incarnation = get(c, 8);
	get_restarts(c, r->restarts);
	if (c->at < c->end) {
		u64 flags = get(c, 1);

		r->reset = flags != 0;
		r->stalled = flags & 2;
		r->witnessed = flags & 4;
		r->failing = (u32)get(c, 4);
		get_fact(c, &r->fact);
	}
	if (c->end - c->at >= 4) {
		r->flip = (u32)get(c, 4);
		get_why(c, &r->why);
		r->writes = (enum pkg_writes)(c->at < c->end ? get(c, 1) & 7 : 0);
	}
	return r->kind != PKG_REPORT_NONE && r->kind < PKG_REPORT_KINDS &&
	       r->outcome <= PKG_UNABLE && r->why < PKG_WHY_COUNT && r->slot < PKG_SLOTS;
}

static void put_request(struct cursor *c, const struct pkg_request *r)
{
	put(c, r->id, 8);
	put(c, r->op, 1);
	put(c, r->slot, 2);
	put(c, r->node, 2);
	put(c, r->run, 4);
	put(c, (u64)r->force | (u64)r->again << 1 | (u64)r->cancel << 2 |
	    (u64)r->manual.maintenance << 3 | (u64)r->manual.abandon << 4, 1);
	if (r->manual.omit)
		put(c, r->manual.omit, 1);
}

static bool get_request(struct cursor *c, struct pkg_request *r)
{
	u64 flags;

	r->id = get(c, 8);
	r->op = (enum pkg_op)get(c, 1);
	r->slot = (u16)get(c, 2);
	r->node = (u16)get(c, 2);
	r->run = (u32)get(c, 4);
	flags = get(c, 1);
	r->force = flags & 1;
	r->again = flags & 2;
	r->cancel = flags & 4;
	r->manual.maintenance = flags & 8;
	r->manual.abandon = flags & 16;
	if (c->at < c->end)
		r->manual.omit = (u8)get(c, 1);
	return r->op <= PKG_OP_OPEN_CLUSTER && r->node <= CORE_NODE_ID_MAX &&
	       (r->slot < PKG_SLOTS || r->op >= PKG_OP_HALT_CLUSTER);
}

/* Earlier releases refuse a result that they do not know. The true one is appended. */
static enum pkg_result result_released(enum pkg_result result)
{
	if (result == PKG_E_ACTIVE)
		return PKG_E_RUNNING;
	if (result == PKG_E_REMAINS)
		return PKG_E_HALT_FAILED;
	return result < PKG_E_ACTIVE ? result : PKG_E_NODE_UNABLE;
}

static void put_reply(struct cursor *c, const struct pkg_reply *r)
{
	bool appends = r->result >= PKG_E_ACTIVE || r->about;

	put(c, r->id, 8);
	put(c, r->answer, 1);
	put(c, result_released(r->result), 1);
	put(c, r->slot, 2);
	put(c, r->node, 2);
	put(c, r->version, 4);
	put(c, r->run, 4);
	if (r->result > PKG_E_CANCELLED || appends)
		put(c, r->other, 2);
	if (appends)
		put(c, r->result, 1);
	if (r->about)
		put(c, r->about, 2);
}

static bool get_reply(struct cursor *c, struct pkg_reply *r)
{
	u64 later;

	r->id = get(c, 8);
	r->answer = (enum pkg_answer)get(c, 1);
	r->result = (enum pkg_result)get(c, 1);
	r->slot = (u16)get(c, 2);
	r->node = (u16)get(c, 2);
	r->version = (u32)get(c, 4);
	r->run = (u32)get(c, 4);
	if (r->result > PKG_E_CANCELLED || c->end - c->at >= 3)
		r->other = (u16)get(c, 2);
	later = c->at < c->end ? get(c, 1) : 0;
	if (later >= PKG_E_ACTIVE && later < PKG_RESULTS)
		r->result = (enum pkg_result)later;
	if (c->end - c->at >= 2)
		r->about = (u16)get(c, 2);
	return r->answer < PKG_ANSWERS && r->result < PKG_RESULTS && r->about <= PKG_SLOTS;
}

static void put_unfit(struct cursor *c, const u8 *unfit)
{
	u16 more = PKG_SLOT_BYTES - UNFIT_RELEASED;

	while (more && !unfit[UNFIT_RELEASED + more - 1])
		more--;
	put_bytes(c, unfit, UNFIT_RELEASED);
	if (!more)
		return;
	put(c, more, 2);
	put_bytes(c, unfit + UNFIT_RELEASED, more);
}

static void get_unfit(struct cursor *c, u8 *unfit)
{
	const u16 room = PKG_SLOT_BYTES - UNFIT_RELEASED;
	u16 more;

	get_bytes(c, unfit, UNFIT_RELEASED);
	if (c->at == c->end)
		return;
	more = (u16)get(c, 2);
	get_bytes(c, unfit + UNFIT_RELEASED, more < room ? more : room);
}

static bool get_status(struct cursor *c, struct pkg_node_status *s)
{
	u64 flags;

	s->incarnation = get(c, 8);
	flags = get(c, 1);
	s->able = flags & 1;
	s->leaving = flags & 2;
	s->prepares = flags & 4;
	s->arbiter_lost = flags & 8;
	s->recalls = flags & 16;
	s->probes = flags & 32;
	s->inspects = flags & 64;
	get_unfit(c, s->unfit);
	return s->incarnation != 0;
}

static void put_offer(struct cursor *c, const struct pkg_offer *o, bool answer)
{
	u8 record[PKG_RECORD_MAX];
	u16 length;

	put(c, o->epoch, 8);
	put(c, o->pass, 1);
	put(c, o->index, 2);
	if (!answer)
		return;
	put(c, o->stamp.epoch, 8);
	put(c, o->stamp.sequence, 8);
	put(c, o->next, 2);
	length = o->next ? (u16)pkg_record_encode(&o->record, record) : 0;
	put(c, length, 2);
	if (length)
		put_bytes(c, record, length);
}

static bool get_offer(struct cursor *c, struct pkg_offer *o, bool answer)
{
	u16 length;

	o->epoch = get(c, 8);
	o->pass = (enum pkg_pass)get(c, 1);
	o->index = (u16)get(c, 2);
	if (o->pass >= PKG_PASSES || !answer)
		return o->pass < PKG_PASSES;
	o->stamp.epoch = get(c, 8);
	o->stamp.sequence = get(c, 8);
	o->next = (u16)get(c, 2);
	length = (u16)get(c, 2);
	return !o->next || (o->next > o->index && has(c, length) &&
			    pkg_record_decode(&o->record, c->in + c->at, length));
}

static void put_probed(struct cursor *c, const struct pkg_probed *p)
{
	put(c, p->incarnation, 8);
	put(c, p->slot, 2);
	put(c, p->digest, 4);
	put(c, p->active, 1);
}

static bool get_probed(struct cursor *c, struct pkg_probed *p)
{
	p->incarnation = get(c, 8);
	p->slot = (u16)get(c, 2);
	p->digest = (u32)get(c, 4);
	p->active = (u8)get(c, 1);
	return p->incarnation && p->slot < PKG_SLOTS && p->active <= CONF_SERVICES_MAX;
}

int pkg_message_encode(const struct pkg_message *m, u8 *out)
{
	struct cursor c = { .out = out, .end = PKG_MESSAGE_MAX };

	put(&c, FORMAT, 1);
	put(&c, m->type, 1);
	switch (m->type) {
	case PKG_MSG_REPORT:
		put_report(&c, &m->report);
		break;
	case PKG_MSG_STATUS:
		put(&c, m->status.incarnation, 8);
		put(&c, (u64)m->status.able | (u64)m->status.leaving << 1 |
		    (u64)m->status.prepares << 2 | (u64)m->status.arbiter_lost << 3 |
		    (u64)m->status.recalls << 4 | (u64)m->status.probes << 5 |
		    (u64)m->status.inspects << 6, 1);
		put_unfit(&c, m->status.unfit);
		break;
	case PKG_MSG_REQUEST:
		put_request(&c, &m->request);
		break;
	case PKG_MSG_REPLY:
		put_reply(&c, &m->reply);
		break;
	case PKG_MSG_HINT:
		put(&c, m->hint.slot, 2);
		put(&c, m->hint.run, 4);
		break;
	case PKG_MSG_RECALL:
	case PKG_MSG_OFFER:
		put_offer(&c, &m->offer, m->type == PKG_MSG_OFFER);
		break;
	case PKG_MSG_PROBED:
		put_probed(&c, &m->probed);
		break;
	case PKG_MSG_DISKS_QUESTION:
	case PKG_MSG_DISKS_ANSWER:
		put(&c, m->question.slot, 2);
		put(&c, m->question.stamp, 8);
		put(&c, m->question.reads, 1);
		break;
	case PKG_MSG_INSPECT:
	case PKG_MSG_INSPECTED:
		put(&c, m->remains.slot, 2);
		put(&c, m->remains.stamp, 8);
		put_fact(&c, &m->remains.found);
		break;
	}
	return c.at;
}

bool pkg_message_decode(struct pkg_message *m, const u8 *data, u16 length)
{
	struct cursor c = { .in = data, .end = length };
	bool sound = false;

	memset(m, 0, sizeof(*m));
	if (get(&c, 1) < FORMAT)
		return false;
	m->type = (enum pkg_message_type)get(&c, 1);
	switch (m->type) {
	case PKG_MSG_REPORT:
		sound = get_report(&c, &m->report);
		break;
	case PKG_MSG_STATUS:
		sound = get_status(&c, &m->status);
		break;
	case PKG_MSG_REQUEST:
		sound = get_request(&c, &m->request);
		break;
	case PKG_MSG_REPLY:
		sound = get_reply(&c, &m->reply);
		break;
	case PKG_MSG_HINT:
		m->hint.slot = (u16)get(&c, 2);
		m->hint.run = (u32)get(&c, 4);
		sound = m->hint.slot < PKG_SLOTS;
		break;
	case PKG_MSG_RECALL:
	case PKG_MSG_OFFER:
		sound = get_offer(&c, &m->offer, m->type == PKG_MSG_OFFER);
		break;
	case PKG_MSG_PROBED:
		sound = get_probed(&c, &m->probed);
		break;
	case PKG_MSG_DISKS_QUESTION:
	case PKG_MSG_DISKS_ANSWER:
		m->question.slot = (u16)get(&c, 2);
		m->question.stamp = get(&c, 8);
		m->question.reads = get(&c, 1) != 0;
		sound = m->question.slot < PKG_SLOTS;
		break;
	case PKG_MSG_INSPECT:
	case PKG_MSG_INSPECTED:
		m->remains.slot = (u16)get(&c, 2);
		m->remains.stamp = get(&c, 8);
		get_fact(&c, &m->remains.found);
		sound = m->remains.slot < PKG_SLOTS;
		break;
	}
	return sound && !c.short_of;
}
