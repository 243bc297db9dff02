/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the disks of some nodes and the arbiter know of past views, and whether these nodes
 * may go on (membership.rst, rule 9). Formations and handovers both decide by it.
 */
#ifndef TOCSIN_MEMBER_CENSUS_H
#define TOCSIN_MEMBER_CENSUS_H

#include "member_disk.h"

#define MEMBER_CENSUS_VALUES_MAX	16

/* A set of node ids, in any order. */
struct member_ids {
	u16 count;
	u16 id[CORE_VIEW_MEMBERS_MAX];
};

/**
 * struct member_census - all zero: nothing is known
 * @committed: the newest on any disk; .count 0: none
 * @seen: distinct accepted values; @overflow: there were more
 */
struct member_census {
	struct core_view committed;
	bool overflow;
	u16 seen_count;
	struct member_value seen[MEMBER_CENSUS_VALUES_MAX];
	bool arbiter_answered;
	u64 arbiter_identity;
	u64 arbiter_epoch;
};

/**
 * struct member_verdict
 * @lacking: the view of which the voters are no quorum; NULL: none, or none is known
 * @arbiter_needed: they are exactly half of a view, and count on the arbiter
 */
struct member_verdict {
	const struct core_view *lacking;
	bool arbiter_needed;
};

bool member_ids_hold(const struct member_ids *ids, u16 id);
void member_ids_add(struct member_ids *ids, u16 id);

/* Add one disk's content, or the arbiter's answer to a query. */
void member_census_add(struct member_census *census, const struct core_view *committed,
		       const struct member_value *value, u16 value_count);
void member_census_arbiter(struct member_census *census,
			   const struct member_arbiter_answer *answer);

/* Was this value reported, at this ballot or a higher one? */
bool member_census_has(const struct member_census *census, const struct member_value *value);

/* The epoch of the newest view, committed or accepted. */
u64 member_census_newest(const struct member_census *census);

/* The epoch after all that are known. */
u64 member_census_epoch(const struct member_census *census);

/* Do the views that may be the newest have a last member among @missing? */
bool member_census_misses(const struct member_census *census, const struct member_ids *missing);

/* Are @voters, whose disks are not empty, a quorum of each view that may be the newest? */
bool member_census_allows(const struct member_census *census, const struct member_ids *voters,
			  struct member_verdict *verdict);

#endif
