/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the steps share that decide where packages run. */
#ifndef TOCSIN_IMPORT_PLACING_H
#define TOCSIN_IMPORT_PLACING_H

#include "import_resource.h"

#define each_dependency(package, at) \
	for (struct dependency *at = (package)->dependency; at; at = at->next)
#define each_of_party(one, at) \
	for (struct package *at = (one)->party; at; at = at->party_next)

static inline bool import_at_most_one(u64 nodes)
{
	return !(nodes & (nodes - 1));
}

static inline bool import_is_placed(const struct resource *resource)
{
	return import_is_member(resource) || (resource->kind == ROLE && !resource->lost);
}

/* A mandatory colocation of two resources that each run on one node. */
static inline bool import_is_following(const struct relation *relation)
{
	return relation->kind == RELATION_WITH && relation->binding &&
	       relation->subject->top->kind != CLONE && relation->other->top->kind != CLONE &&
	       relation->subject->top != relation->other->top;
}

#endif
