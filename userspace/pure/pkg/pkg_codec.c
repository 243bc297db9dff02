// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Bytes of records and messages.  Little endian, fields in a fixed order.  A
 * later format may append fields: a reader takes what it knows and ignores the
 * rest, so that a cluster can be upgraded node by node.
 */
#include "pkg_message.h"

#define FORMAT	1

/*
 * Earlier releases refuse a record whose reason they do not know.  They get
 * a similar one for the later ones, and the true reason is appended.
 */
#define WHY_RELEASED	19
/* They read so many bytes of pkg_node_status.unfit. The rest follows with its length. */
#define UNFIT_RELEASED	((PKG_SLOTS_RELEASED + 7) / 8)

static_assert(PKG_WHY_FAILBACK + 1 == WHY_RELEASED, "released reasons keep their numbers");
static_assert(13 + PKG_SLOT_BYTES <= PKG_MESSAGE_MAX, "a node's status is one message");

struct cursor {
	u8 *out;
	const u8 *in;
	u16 at;
	u16 end;
	bool short_of;
};

static void put(struct cursor *c, u64 value, u16 bytes)
{
	core_assert(c->at + bytes <= c->end);
	for (u16 i = 0; i < bytes; i++)
		c->out[c->at++] = (u8)(value >> (8 * i));
}

static void put_bytes(struct cursor *c, const void *data, u16 bytes)
{
	core_assert(c->at + bytes <= c->end);
	memcpy(c->out + c->at, data, bytes);
	c->at = (u16)(c->at + bytes);
}

static bool has(struct cursor *c, u16 bytes)
{
	if (c->end - c->at < bytes)
		c->short_of = true;
	return !c->short_of;
}

static u64 get(struct cursor *c, u16 bytes)
{
	u64 value = 0;

	if (!has(c, bytes))
		return 0;
	for (u16 i = 0; i < bytes; i++)
		value |= (u64)c->in[c->at++] << (8 * i);
	return value;
}

static void get_bytes(struct cursor *c, void *data, u16 bytes)
{
	if (!has(c, bytes)) {
		memset(data, 0, bytes);
		return;
	}
	memcpy(data, c->in + c->at, bytes);
	c->at = (u16)(c->at + bytes);
}

/* An earlier coordinator disables the node after PKG_WHY_LOST_TRACK, and not after the others. */
static enum pkg_reason why_released(enum pkg_reason why)
{
	if (why == PKG_WHY_DISKS)
		return PKG_WHY_RESOURCE;
	if (why == PKG_WHY_STORAGE)
		return PKG_WHY_LOST_TRACK;
	return why < WHY_RELEASED ? why : PKG_WHY_DEPENDENCY;
}

static void put_restarts(struct cursor *c, const u16 *restarts)
{
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		put(c, restarts[i], 2);
}

static void get_restarts(struct cursor *c, u16 *restarts)
{
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		restarts[i] = (u16)get(c, 2);
}

static void put_fact(struct cursor *c, const struct pkg_fact *fact)
{
	put(c, fact->service, 1);
	put(c, fact->status, 2);
	put(c, fact->ran_ms, 4);
	put(c, fact->node, 2);
	put(c, fact->by, 2);
}

/* Facts are for people: what makes no sense here is left out. */
static void get_fact(struct cursor *c, struct pkg_fact *fact)
{
	fact->service = (u8)get(c, 1);
	fact->status = (u16)get(c, 2);
	fact->ran_ms = (u32)get(c, 4);
	fact->node = (u16)get(c, 2);
	fact->by = (u16)get(c, 2);
	if (fact->service > CONF_SERVICES_MAX || fact->node > CORE_NODE_ID_MAX ||
	    fact->by > PKG_SLOTS)
		memset(fact, 0, sizeof(*fact));
}

/* From here on earlier releases do not read. */
static void put_later(struct cursor *c, const struct pkg_record *r)
{
	put_fact(c, &r->fact);
	put(c, r->reset, 1);
	put(c, r->reset_run, 4);
	put(c, r->resets, 1);
	put(c, r->reset_age_s, 4);
	put(c, r->reset_incarnation, 8);
	put(c, r->failing, 4);
}

static void get_later(struct cursor *c, struct pkg_record *r)
{
	if (c->at == c->end)
		return;
	get_fact(c, &r->fact);
	r->reset = (enum pkg_reset)get(c, 1);
	r->reset_run = (u32)get(c, 4);
	r->resets = (u8)get(c, 1);
	r->reset_age_s = (u32)get(c, 4);
	r->reset_incarnation = get(c, 8);
	r->failing = (u32)get(c, 4);
	if (r->reset >= PKG_RESETS)
		r->reset = PKG_RESET_NONE;
}

static void put_placement(struct cursor *c, const struct pkg_record *r)
{
	put(c, r->why < WHY_RELEASED ? 0 : r->why, 1);
	put(c, r->home, 2);
	put(c, (u64)r->instance | (u64)r->order << 1 | (u64)r->expired << 3, 1);
	put(c, r->serial, 1);
}

static void get_placement(struct cursor *c, struct pkg_record *r)
{
	u64 why = get(c, 1), flags;

	if (why >= WHY_RELEASED && why < PKG_WHY_COUNT)
		r->why = (enum pkg_reason)why;
	r->home = (u16)get(c, 2);
	flags = get(c, 1);
	r->instance = flags & 1;
	r->order = flags >> 1 & 3;
	r->expired = flags & 8;
	r->serial = (u8)get(c, 1);
}

static void put_manual(struct cursor *c, const struct pkg_record *r)
{
	put(c, (u64)r->maintenance | (u64)r->detached << 1 | (u64)r->was_detached << 2 |
	    (u64)r->move << 3 | (u64)r->stall << 5, 1);
	put(c, r->omit, 1);
}

static void get_manual(struct cursor *c, struct pkg_record *r)
{
	u64 flags = get(c, 1);

	r->maintenance = flags & 1;
	r->detached = flags & 2 && r->state == PKG_RUNNING;
	r->was_detached = flags & 4;
	r->move = (flags >> 3 & 3) < PKG_MOVES ? (enum pkg_move)(flags >> 3 & 3) : PKG_MOVE_NONE;
	r->stall = flags >> 5 < PKG_STALLS ? (enum pkg_stall)(flags >> 5) : PKG_STALL_NONE;
	r->omit = (u8)get(c, 1);
}

/* The last bytes that a record has room for: a bit for each disabled node, by ascending id. */
static void put_expiring(struct cursor *c, const struct pkg_record *r)
{
	u64 marks = 0;

	for (u16 bit = 0, at = 0; bit < CORE_NODE_ID_MAX && at < PKG_EXPIRING_MAX; bit++)
		if (r->disabled[bit / 8] >> bit % 8 & 1)
			marks |= (u64)(r->expiring[bit / 8] >> bit % 8 & 1) << at++;
	if (marks)
		put(c, marks, PKG_EXPIRING_MAX / 8);
}

static void get_expiring(struct cursor *c, struct pkg_record *r)
{
	u64 marks = c->at < c->end ? get(c, PKG_EXPIRING_MAX / 8) : 0;

	for (u16 bit = 0; bit < CORE_NODE_ID_MAX && marks; bit++) {
		if (!(r->disabled[bit / 8] >> bit % 8 & 1))
			continue;
		r->expiring[bit / 8] |= (u8)((marks & 1) << bit % 8);
		marks >>= 1;
	}
}

int pkg_record_encode(const struct pkg_record *record, u8 *out)
{
	struct cursor c = { .out = out, .end = PKG_RECORD_MAX };

	put(&c, FORMAT, 1);
	put(&c, record->state, 1);
	put(&c, why_released(record->why), 1);
	put(&c, record->halt_reason, 1);
	put(&c, record->auto_run, 1);
	put(&c, record->owner, 2);
	put(&c, record->target, 2);
	put(&c, record->version, 4);
	put(&c, record->run, 4);
	put(&c, record->incarnation, 8);
	put_bytes(&c, record->disabled, PKG_NODE_BYTES);
	put_restarts(&c, record->restarts);
	put_bytes(&c, record->name, sizeof(record->name));
	put_later(&c, record);
	put_placement(&c, record);
	put_manual(&c, record);
	put_expiring(&c, record);
	return c.at;
}

static bool record_sound(const struct pkg_record *r)
{
	bool owned = r->state != PKG_HALTED;

	if (r->state > PKG_HALT_FAILED || r->why >= PKG_WHY_COUNT ||
	    r->halt_reason > PKG_HALT_AUTOMATIC)
		return false;
	if (r->owner > CORE_NODE_ID_MAX || r->target > CORE_NODE_ID_MAX || !r->version)
		return false;
	if (owned != (r->owner != 0) || owned != (r->incarnation != 0))
		return false;
	if (r->home > CORE_NODE_ID_MAX ||
	    (r->instance && (!r->home || (owned && r->owner != r->home))))
		return false;
	return r->name[0] && !r->name[CONF_NAME_MAX];
}

bool pkg_record_decode(struct pkg_record *record, const u8 *data, u16 length)
{
	struct cursor c = { .in = data, .end = length };

	memset(record, 0, sizeof(*record));
	if (get(&c, 1) < FORMAT)
		return false;
	record->state = (enum pkg_state)get(&c, 1);
	record->why = (enum pkg_reason)get(&c, 1);
	record->halt_reason = (enum pkg_halt_reason)get(&c, 1);
	record->auto_run = get(&c, 1) != 0;
	record->owner = (u16)get(&c, 2);
	record->target = (u16)get(&c, 2);
	record->version = (u32)get(&c, 4);
	record->run = (u32)get(&c, 4);
	record->incarnation = get(&c, 8);
	get_bytes(&c, record->disabled, PKG_NODE_BYTES);
	get_restarts(&c, record->restarts);
	get_bytes(&c, record->name, sizeof(record->name));
	get_later(&c, record);
	if (c.at < c.end) {
		get_placement(&c, record);
		get_manual(&c, record);
		get_expiring(&c, record);
	}
	return !c.short_of && record_sound(record);
}

int pkg_cluster_encode(const struct pkg_cluster *cluster, u8 *out)
{
	struct cursor c = { .out = out, .end = PKG_RECORD_MAX };

	put(&c, FORMAT, 1);
	put(&c, cluster->state, 1);
	put(&c, cluster->version, 4);
	put(&c, cluster->owner, 2);
	put(&c, cluster->incarnation, 8);
	return c.at;
}

bool pkg_cluster_decode(struct pkg_cluster *cluster, const u8 *data, u16 length)
{
	struct cursor c = { .in = data, .end = length };

	if (get(&c, 1) < FORMAT)
		return false;
	cluster->state = (enum pkg_cluster_state)get(&c, 1);
	cluster->version = (u32)get(&c, 4);
	cluster->owner = (u16)get(&c, 2);
	cluster->incarnation = get(&c, 8);
	return !c.short_of && cluster->state <= PKG_CLUSTER_HALTED &&
	       cluster->owner <= CORE_NODE_ID_MAX && cluster->version;
}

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
	if (r->flip || r->why >= WHY_RELEASED)
		put(c, r->flip, 4);
	if (r->why >= WHY_RELEASED)
		put(c, r->why, 1);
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
		    (u64)m->status.recalls << 4 | (u64)m->status.probes << 5, 1);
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
	}
	return sound && !c.short_of;
}
