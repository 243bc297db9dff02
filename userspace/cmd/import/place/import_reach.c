// SPDX-License-Identifier: GPL-2.0-or-later
/* Where Pacemaker can run each resource, and which node's loss stops it. */
#include "import_reach.h"
#include "import_fail.h"
#include "import_maintenance.h"
#include "import_placing.h"
#include "import_resource.h"
#include "import_role.h"
#include "import_setting.h"

static u64 nodes_named(const struct import *im, const struct resource *member)
{
	u64 named = 0, exclusive = 0;
	bool confined = false;

	for (const struct resource *at = member; at; at = at->parent) {
		named |= at->named;
		exclusive |= at->exclusive;
		confined |= at->confined;
	}
	if (member->kind == ROLE || !value_false(import_setting(im->property, "symmetric-cluster")))
		named = ~0ULL;
	return confined ? named & exclusive : named;
}

int import_finite_score(const struct resource *top, unsigned int node)
{
	int sum = 0;

	for (const struct resource *at = top; at < top->end; at++)
		if (at->score[node] != -SCORE_INFINITY)
			sum = value_score_add(sum, at->score[node]);
	return sum;
}

/* A negative sum is a ban. But that of a promoted role is added to the score from its agent. */
static u64 nodes_allowed(const struct import *im, const struct resource *member)
{
	u64 nodes = 0;

	for (unsigned int k = 0; k < im->node_count; k++) {
		bool banned = false;

		for (const struct resource *at = member->top; at <= member; at++)
			banned |= at->score[k] < 0 && at->kind != ROLE;
		banned = banned && import_finite_score(member->top, k) < 0;
		for (const struct resource *at = member; at; at = at->parent)
			banned |= at->score[k] == -SCORE_INFINITY;
		nodes |= (u64)!banned << k;
	}
	return nodes & nodes_named(im, member);
}

/* A node that is only there for the quorum stays in standby, and clone-max does not count it. */
static u64 nodes_counted(const struct import *im, const struct resource *member)
{
	u64 nodes = nodes_allowed(im, member), active = nodes & ~im->standby;
	int most = 0;

	if (member->top->kind == CLONE)
		value_score(import_meta(im, member->top, "clone-max"), &most);
	return most && most == __builtin_popcountll(active) ? active : nodes;
}

bool import_reach_narrow(const struct import *im, struct reach *own, struct reach needed,
			 bool beside)
{
	const struct reach before = *own;

	if (beside)
		own->nodes &= needed.nodes;
	own->fatal |= needed.fatal;
	if (import_at_most_one(own->nodes & ~im->standby))
		own->fatal |= (own->nodes & ~im->standby) ?: REACH_NEVER;
	return own->nodes != before.nodes || own->fatal != before.fatal;
}

static bool relation_narrow(const struct import *im, const struct relation *relation)
{
	struct resource *subject = relation->subject, *other = relation->other;
	bool beside = relation->kind != RELATION_AFTER, changed = false;

	if (!relation->needs || relation->kind == RELATION_UNKNOWN)
		return false;
	if (subject->top->kind == CLONE && other->top->kind == CLONE &&
	    !value_false(element_get(relation->element, "symmetrical")))
		beside |= value_true(import_meta(im, subject->top, "interleave"));
	each_within(subject, at)
		changed |= import_reach_narrow(im, &at->reach, other->reach, beside);
	return changed;
}

/* A member needs the one before it, and a group or clone is up when its last member is. */
static bool structure_narrow(const struct import *im, struct resource *resource)
{
	const struct resource *needed = resource->replicas ?: resource->end - 1;

	if (resource->kind == PRIMITIVE && resource->parent && resource->parent + 1 < resource)
		needed = resource - 1;
	return import_reach_narrow(im, &resource->reach, needed->reach, true);
}

/* A plain clone that follows a single resource has one instance, which moves as a group does. */
static bool has_one_instance(const struct import *im, const struct resource *clone)
{
	bool follows = false;

	if (clone->primary || value_true(import_meta(im, clone, "notify")) ||
	    value_is(import_meta(im, clone, "clone-max"), "0") ||
	    import_meta(im, clone, "clone-min"))
		return false;
	each_relation(im, at) {
		if (at->subject->top != clone && at->other->top != clone)
			continue;
		if (at->subject->top->kind == CLONE && at->other->top->kind == CLONE)
			return false;
		follows |= at->subject->top == clone && at->kind == RELATION_WITH && at->binding;
	}
	return follows;
}

void import_reach_find(struct import *im)
{
	bool changed = true;

	for (unsigned int k = 0; k < im->node_count; k++)
		im->standby |= (u64)import_is_standby(&im->node[k]) << k;
	each_resource(im, at) {
		if (at->kind == CLONE && has_one_instance(im, at))
			at->kind = GROUP;
		at->allowed = import_is_placed(at) ? nodes_counted(im, at) : ~0ULL;
		at->reach.nodes = at->allowed;
		if (import_is_placed(at) &&
		    (at->kind == ROLE ? import_role_is_stopped(im, at) : import_is_stopped(im, at)))
			at->reach.fatal = REACH_NEVER;
	}
	while (changed && import_spend(im, (im->resource_count + im->relation_count) / 64)) {
		changed = false;
		each_resource(im, at)
			changed |= structure_narrow(im, at);
		each_relation(im, at)
			changed |= relation_narrow(im, at);
	}
}

struct resource *import_leader(struct resource *resource)
{
	resource = resource->top;
	while (resource->leader)
		resource = resource->leader;
	return resource;
}

static bool visit(const struct import *im, struct resource *resource)
{
	struct resource *leader = import_leader(resource);

	if (leader->visit == im->visit)
		return false;
	leader->visit = im->visit;
	if (leader->role)
		leader->role->replicas->visit = im->visit;
	return true;
}

bool import_needs(struct import *im, struct resource *one, struct resource *other, bool beside)
{
	bool more;

	im->visit++;
	other = import_leader(other);
	more = visit(im, one);
	while (more && other->visit != im->visit && import_spend(im, im->relation_count / 512)) {
		more = false;
		each_relation(im, at)
			if (at->needs && (!beside || at->kind == RELATION_WITH) &&
			    import_leader(at->subject)->visit == im->visit)
				more |= visit(im, at->other);
	}
	return other->visit == im->visit;
}
