/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whose replicated records are whose (membership.rst, rule 10): a
 * consumer has ranges of keys and hears of the membership what it needs to decide by them.
 * A new one is a row of the table in cmcld_records.c.
 */
#ifndef CMCLD_RECORDS_H
#define CMCLD_RECORDS_H

#include <member/member.h>

#include "cmcld.h"

#define CMCLD_RANGES_MAX	2

/**
 * struct cmcld_range - keys from @first, @quota of them
 * The key of a deleted record stays in the state and is free for the next: a consumer
 * gives out the keys of its range again, so that names that come and go never fill it.
 */
struct cmcld_range {
	u32 first;
	u16 quota;
};

/**
 * struct cmcld_consumer
 * @committed: a record of its ranges, in sequence; length 0: it was deleted
 * @failed: its proposal for @key will never be committed
 * @view: a view is installed; @left: who is not in it any more
 * @safe: an excluded incarnation is known to be dead; may be NULL
 */
struct cmcld_consumer {
	const char *name;
	struct cmcld_range range[CMCLD_RANGES_MAX];
	void (*committed)(struct cmcld *cmcld, const struct member_record *record);
	void (*failed)(struct cmcld *cmcld, u32 key);
	void (*view)(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left, u16 left_count);
	void (*safe)(struct cmcld *cmcld, const struct core_member *peer);
};

/* Ended by an entry without a name. */
extern const struct cmcld_consumer cmcld_consumers[];

/* NULL: nobody's here, as with records that only a later release knows. */
const struct cmcld_consumer *cmcld_records_consumer(u32 key);

/* From the membership, to whom it concerns. */
void cmcld_records_committed(struct cmcld *cmcld, const struct member_record *record);
void cmcld_records_failed(struct cmcld *cmcld, u32 key);
void cmcld_records_view(struct cmcld *cmcld, const struct core_view *view,
			const struct member_wait *left, u16 left_count);
void cmcld_records_safe(struct cmcld *cmcld, const struct core_member *peer);

#endif
