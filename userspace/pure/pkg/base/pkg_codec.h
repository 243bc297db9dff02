/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Bytes of records and messages.  Little endian, fields in a fixed order.  A
 * later format may append fields: a reader takes what it knows and ignores the
 * rest, so that a cluster can be upgraded node by node.
 */
#ifndef PKG_CODEC_H
#define PKG_CODEC_H

#include <bytes/bytes.h>

#include "pkg_message.h"

#define FORMAT	1

/* STORED: releases up to 0.6 write a similar reason from here on, and append the true one. */
#define WHY_RELEASED	19

static_assert(PKG_WHY_FAILBACK + 1 == WHY_RELEASED, "released reasons keep their numbers");

static inline void code_format(struct bytes *b)
{
	bytes_require(b, bytes_number(b, FORMAT, 1) >= FORMAT);
}

/* The appended reason replaces the other if this release knows it. */
static inline void code_why_appended(struct bytes *b, enum pkg_reason *why)
{
	u64 appended = bytes_number(b, 0, 1);

	if (appended >= WHY_RELEASED && appended < PKG_WHY_COUNT)
		*why = (enum pkg_reason)appended;
}

static inline void code_restarts(struct bytes *b, u16 *restarts)
{
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		BYTES_FIELD(b, restarts[i], 2);
}

/* At the end of a record or message; an empty set is left out. */
static inline void code_standby(struct bytes *b, u8 standby[PKG_NODE_BYTES])
{
	if (bytes_optional(b, !pkg_nodes_none(standby), PKG_NODE_BYTES))
		bytes_array(b, standby, PKG_NODE_BYTES);
}

/* Facts are for people: what makes no sense here is left out. */
static inline void code_fact(struct bytes *b, struct pkg_fact *fact)
{
	BYTES_FIELD(b, fact->service, 1);
	BYTES_FIELD(b, fact->status, 2);
	BYTES_FIELD(b, fact->ran_ms, 4);
	BYTES_FIELD(b, fact->node, 2);
	BYTES_FIELD(b, fact->by, 2);
	if (fact->service > CONF_SERVICES_MAX || fact->node > CORE_NODE_ID_MAX ||
	    fact->by > PKG_SLOTS)
		memset(fact, 0, sizeof(*fact));
}

#endif
