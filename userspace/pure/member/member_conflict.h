/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a node out of a running cluster or a formation (membership.rst, rule 30). */
#ifndef TOCSIN_MEMBER_CONFLICT_H
#define TOCSIN_MEMBER_CONFLICT_H

#include "member_value.h"

struct member;

/* How a node that wants to take part differs from the others. */
enum member_conflict_cause {
	MEMBER_CONFLICT_NONE,
	MEMBER_CONFLICT_ERA,		/* its disk is of a later era than their view */
	MEMBER_CONFLICT_OLDER,		/* it has an older generation, and fetches theirs */
	MEMBER_CONFLICT_NEWER,		/* it has a newer generation than they use */
	MEMBER_CONFLICT_CONTENT,	/* it has their generation with another content */
};

/**
 * struct member_conflict
 * @with: the node that it differs from; a member, unless no cluster runs
 * @generation, @their_generation: of the node that is kept out, and of @with
 * @since_ns: when this node learned of it
 */
struct member_conflict {
	enum member_conflict_cause cause;
	u16 with;
	u64 generation, their_generation;
	u64 since_ns;
};

/*
 * Why node @id is kept out. A member knows that of the nodes that it hears, and any other node
 * only of itself. The cause is never MEMBER_CONFLICT_OLDER: see member_outdated().
 */
struct member_conflict member_conflict_find(const struct member *m, u16 id);

/* May this node take over @generation by itself, without the agreement of the other members? */
bool member_may_catch_up(const struct member *m, u64 generation);

#endif
