/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The words that members, quorum server and disks share. */
#ifndef TOCSIN_MEMBER_VALUE_H
#define TOCSIN_MEMBER_VALUE_H

#include "view.h"

/* Distinct values of undecided epochs that an acceptor remembers and reports. */
#define MEMBER_VALUES_MAX	4
/* Exclusions whose wait may still run; also bounds admission of joiners. */
#define MEMBER_WAITS_MAX	(2 * CORE_VIEW_MEMBERS_MAX)
/* Replicated state (rule 10): records, bytes of one value, records of one
 * message, updates under way. */
#define MEMBER_RECORDS_MAX	3072
#define MEMBER_VALUE_BYTES_MAX	256
#define MEMBER_RECORDS_CHUNK	24
#define MEMBER_WINDOW		32

/* Totally ordered: counter first, then node id. */
struct member_ballot {
	u64 counter;
	u16 node;
};

/* A view that was accepted at a ballot. @formed: by a formation (rule 9). */
struct member_value {
	struct member_ballot ballot;
	bool formed;
	struct core_view view;
};

/**
 * struct member_wait - an excluded incarnation and the time still to wait
 * @remaining_ns: from now (actions) or from arrival (messages); 0: over
 * @full_ns: the same without last words
 * @clean: it left in order; never a wait
 * @fencing: the wait also lasts until the coordinator has had it switched off (rule 31)
 */
struct member_wait {
	u64 incarnation;
	u64 remaining_ns;
	u64 full_ns;
	u16 id;
	bool clean;
	bool fencing;
};

/* One entry of the replicated state; @length 0 stands for "deleted". */
struct member_record {
	u64 sequence;
	u32 key;
	u16 length;
	u8 value[MEMBER_VALUE_BYTES_MAX];
};

/* Incarnations that the sender hears and acknowledges, ids ascending. */
struct member_heard {
	u64 cut;	/* HEARD only: members heard without a session, by index in its view */
	u32 switch_ms;	/* how long its slowest device takes to stop a node */
	u16 count;
	struct core_member peer[CORE_VIEW_MEMBERS_MAX];
};

/* <0, 0, >0 */
int member_ballot_compare(const struct member_ballot *a, const struct member_ballot *b);

/**
 * member_rest_goes_on - would @votes members of @view go on without the others (rule 33)?
 * @arbiter: the view's arbiter would vote for them
 * @proof: the member that goes can prove its end, by last words or by its fence device
 */
bool member_rest_goes_on(const struct core_view *view, unsigned int votes, bool arbiter,
			 bool proof);

/* An override begins an era at a multiple of this epoch (membership.rst, Nodes that are off). */
#define MEMBER_ERA_EPOCHS	1000000ULL

/* Has an override come between the epochs @former and @epoch? */
static inline bool member_era_later(u64 epoch, u64 former)
{
	return epoch > former + MEMBER_ERA_EPOCHS / 4;
}

#endif
