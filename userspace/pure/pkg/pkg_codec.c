// SPDX-License-Identifier: GPL-2.0-or-later
/* Bytes of records. */
#include "pkg_codec.h"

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
	put(c, (u64)r->instance | (u64)r->order << 1 | (u64)r->expired << 3 |
	    (u64)r->writes << 4, 1);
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
	r->writes = (enum pkg_writes)(flags >> 4 & 7);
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
