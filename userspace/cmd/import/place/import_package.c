// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Which resources share a package, and in which order they start there. Resources in a group, or
 * with a colocation of INFINITY, become one package. They stay apart, with a dependency, if only
 * one is stopped, with influence=false or critical=false, above 30 members, or if the follower has
 * bans or requirements of its own.
 */
#include "import_package.h"
#include "import_fail.h"
#include "import_part.h"
#include "import_ping.h"
#include "import_placing.h"
#include "import_reach.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_role.h"
#include "import_text.h"

static bool is_stopped(const struct import *im, struct resource *top)
{
	if (top->kind == ROLE)
		return import_role_is_stopped(im, top);
	each_within(top, at)
		if (import_is_member(at) && import_is_stopped(im, at))
			return true;
	return false;
}

static bool may_merge(const struct resource *leader)
{
	return leader->kind != CLONE && !leader->lost && leader->size;
}

/* A package promotes one replica, and that comes first in its start. */
static bool role_fits(struct import *im, const struct resource *one, const struct resource *other)
{
	if (!one->role)
		return true;
	import_spend(im, im->relation_count / 64);
	each_relation(im, at)
		if (at->kind == RELATION_AFTER && at->binding && at->subject == one->role &&
		    import_leader(at->other) == other)
			return false;
	return !other->role;
}

static bool has_part(const struct resource *top, enum part part)
{
	for (const struct resource *at = top; at < top->end; at++)
		if (import_is_member(at) && import_part_of(at) == part)
			return true;
	return false;
}

/* Can @other run in cases in which its follower @one cannot? */
static bool is_narrower(struct import *im, struct resource *one, struct resource *other)
{
	if (other->reach.nodes & ~one->reach.nodes || import_ping_needs_more(im, one, other))
		return true;
	import_spend(im, im->relation_count / 512);
	each_relation(im, at) {
		if (!at->binding || import_leader(at->subject) != one ||
		    import_leader(at->other) == one)
			continue;
		if (at->kind == RELATION_APART ||
		    (at->needs && !import_needs(im, other, at->other, at->kind != RELATION_AFTER)))
			return true;
	}
	return false;
}

/* With a dependency, @one would start after @other and halt before it. */
static bool may_depend(struct import *im, struct resource *one, struct resource *other)
{
	each_relation(im, at) {
		const struct resource *then = import_leader(at->subject);
		const struct resource *first = import_leader(at->other);

		if ((at->kind == RELATION_AFTER && then == other && first == one) ||
		    (at->kind == RELATION_STOPS_AFTER && then == one && first == other))
			return false;
	}
	return !import_needs(im, other, one, false) &&
	       !(has_part(one, PART_FS) && has_part(other, PART_VG));
}

/*
 * Pacemaker moves what is colocated when any of it fails, and so does one package. It would be
 * wrong where a failure is not to move the other, or where only one of them is to run.
 */
static bool merge(struct import *im, const struct relation *relation, bool crowded)
{
	struct resource *one = import_leader(relation->subject);
	struct resource *other = import_leader(relation->other);

	if (!import_is_following(relation) || relation->loose ||
	    one == other || !may_merge(one) || !may_merge(other) ||
	    one->size + other->size > CONF_SERVICES_MAX ||
	    is_stopped(im, one) != is_stopped(im, other) ||
	    !role_fits(im, one, other) || !role_fits(im, other, one))
		return false;
	if (!crowded && !import_needs(im, other, one, true) &&
	    (one->role || is_narrower(im, one, other)) && may_depend(im, one, other))
		return false;
	one->role = other->role = one->role ?: other->role;
	/* The package gets the name of a group, or else of what the others follow. */
	if (element_is(one->element, "group") && !element_is(other->element, "group")) {
		other->leader = one;
		one->size += other->size;
	} else {
		one->leader = other;
		other->size += one->size;
	}
	return true;
}

static bool is_package_name(const struct import *im, const char *name)
{
	each_package(im, at)
		if (value_is(at->name, name))
			return true;
	return false;
}

static void package_add(struct import *im, struct resource *first)
{
	unsigned int number = 1;
	const char *name;

	while (is_package_name(im, name = import_name(im, first->id, number)) &&
	       import_spend(im, 2))
		number++;
	first->package = &im->package[im->package_count++];
	first->package->name = name;
	first->package->first = first;
	first->package->role = first->role;
	first->package->type = first->kind == CLONE ? CONF_MULTI_NODE : CONF_FAILOVER;
}

/* ---- the order inside a package ---- */

static bool is_inner_order(const struct package *package, const struct relation *relation)
{
	return relation->kind == RELATION_AFTER && relation->subject->package == package &&
	       relation->other->package == package;
}

static bool is_blocked(const struct resource *member, unsigned int turn)
{
	for (const struct resource *at = member; at; at = at->parent)
		if (at->blocked == turn)
			return true;
	if (!member->parent)
		return false;
	for (const struct resource *at = member->parent + 1; at < member; at++)
		if (at->waiting)
			return true;
	return false;
}

/* Of those that may start next, storage and addresses go first: then they need no agent. */
static struct resource **next_member(struct import *im, struct package *package, unsigned int done,
				     bool preferences)
{
	unsigned int turn = 2 * done + preferences + 1;
	struct resource **best = NULL;

	import_spend(im, im->relation_count / 64);
	each_relation(im, at)
		if (is_inner_order(package, at) && at->other->waiting &&
		    (at->binding || preferences))
			at->subject->blocked = turn;
	for (unsigned int i = done; i < package->member_count; i++) {
		struct resource **at = &package->member[i];

		if (!is_blocked(*at, turn) && (!best || (*at)->part < (*best)->part ||
					       ((*at)->part == (*best)->part && *at < *best)))
			best = at;
	}
	return best;
}

static void cycle_refuse(struct import *im, const struct package *package)
{
	each_relation(im, at)
		if (is_inner_order(package, at) && at->binding && at->other->waiting &&
		    at->subject->waiting)
			import_refuse(im, at->element,
				      "the orders of these resources form a cycle");
}

static void members_sort(struct import *im, struct package *package)
{
	for (unsigned int done = 0; done < package->member_count; done++) {
		struct resource **next = next_member(im, package, done, true) ?:
					 next_member(im, package, done, false);
		struct resource *member;

		if (!next) {
			cycle_refuse(im, package);
			return;
		}
		member = *next;
		*next = package->member[done];
		package->member[done] = member;
		member->position = done;
		for (struct resource *at = member; at; at = at->parent)
			at->waiting--;
	}
}

static void members_collect(struct import *im)
{
	each_resource(im, at) {
		struct package *package = import_leader(at)->package;

		if (at->kind == ROLE && !at->lost) {
			at->package = package;
			package->stopped |= is_stopped(im, at);
		}
		if (!import_is_member(at))
			continue;
		package->member[package->member_count++] = at;
		package->stopped |= import_is_stopped(im, at);
		at->part = import_part_of(at);
		for (struct resource *outer = at; outer; outer = outer->parent) {
			outer->package = package;
			outer->waiting++;
		}
	}
}

/* Return: the number of packages. */
static unsigned int merge_all(struct import *im, bool crowded)
{
	unsigned int count = 0;

	for (bool merged = true; merged && !im->result->fault; ) {
		merged = false;
		each_relation(im, at)
			merged |= merge(im, at, crowded);
	}
	each_resource(im, at)
		count += at->size && !at->leader;
	return count;
}

void import_packages_form(struct import *im)
{
	unsigned int count;

	each_resource(im, at)
		at->top->size += import_is_placed(at);
	count = merge_all(im, false);
	if (count > CONF_PACKAGES_MAX) {
		import_say(im, import_entry(im, NULL, "separate packages for followers"),
			   NOT_POSSIBLE, "there would be more than %d, so the bans and orders of a "
			   "follower also bind what it follows", CONF_PACKAGES_MAX);
		count = merge_all(im, true);
	}
	if (count > CONF_PACKAGES_MAX) {
		import_fail(im, NULL, "the resources make more than %d packages",
			    CONF_PACKAGES_MAX);
		return;
	}
	im->package = arena_take(im->arena, count * sizeof(*im->package));
	each_resource(im, at)
		if (at->size && !at->leader)
			package_add(im, at);
	members_collect(im);
	each_package(im, package)
		members_sort(im, package);
}
