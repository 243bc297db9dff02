/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Bytes of records and messages.  Little endian, fields in a fixed order.  A
 * later format may append fields: a reader takes what it knows and ignores the
 * rest, so that a cluster can be upgraded node by node.
 */
#ifndef PKG_CODEC_H
#define PKG_CODEC_H

#include "pkg_message.h"

#define FORMAT	1

/*
 * Earlier releases refuse a record whose reason they do not know.  They get
 * a similar one for the later ones, and the true reason is appended.
 */
#define WHY_RELEASED	19

static_assert(PKG_WHY_FAILBACK + 1 == WHY_RELEASED, "released reasons keep their numbers");

struct cursor {
	u8 *out;
	const u8 *in;
	u16 at;
	u16 end;
	bool short_of;
};

static inline void put(struct cursor *c, u64 value, u16 bytes)
{
	core_assert(c->at + bytes <= c->end);
	for (u16 i = 0; i < bytes; i++)
		c->out[c->at++] = (u8)(value >> (8 * i));
}

static inline void put_bytes(struct cursor *c, const void *data, u16 bytes)
{
	core_assert(c->at + bytes <= c->end);
	memcpy(c->out + c->at, data, bytes);
	c->at = (u16)(c->at + bytes);
}

static inline bool has(struct cursor *c, u16 bytes)
{
	if (c->end - c->at < bytes)
		c->short_of = true;
	return !c->short_of;
}

static inline u64 get(struct cursor *c, u16 bytes)
{
	u64 value = 0;

	if (!has(c, bytes))
		return 0;
	for (u16 i = 0; i < bytes; i++)
		value |= (u64)c->in[c->at++] << (8 * i);
	return value;
}

static inline void get_bytes(struct cursor *c, void *data, u16 bytes)
{
	if (!has(c, bytes)) {
		memset(data, 0, bytes);
		return;
	}
	memcpy(data, c->in + c->at, bytes);
	c->at = (u16)(c->at + bytes);
}

/* An earlier coordinator disables the node after PKG_WHY_LOST_TRACK, and not after the others. */
static inline enum pkg_reason why_released(enum pkg_reason why)
{
	if (why == PKG_WHY_DISKS)
		return PKG_WHY_RESOURCE;
	if (why == PKG_WHY_STORAGE)
		return PKG_WHY_LOST_TRACK;
	return why < WHY_RELEASED ? why : PKG_WHY_DEPENDENCY;
}

static inline void put_restarts(struct cursor *c, const u16 *restarts)
{
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		put(c, restarts[i], 2);
}

static inline void get_restarts(struct cursor *c, u16 *restarts)
{
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		restarts[i] = (u16)get(c, 2);
}

static inline void put_fact(struct cursor *c, const struct pkg_fact *fact)
{
	put(c, fact->service, 1);
	put(c, fact->status, 2);
	put(c, fact->ran_ms, 4);
	put(c, fact->node, 2);
	put(c, fact->by, 2);
}

/* Facts are for people: what makes no sense here is left out. */
static inline void get_fact(struct cursor *c, struct pkg_fact *fact)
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

#endif
