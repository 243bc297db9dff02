// SPDX-License-Identifier: GPL-2.0-or-later
/* What becomes of each relation: nothing more inside a package, a dependency between two. */
#include "import_pass.h"

#include <limits.h>

static struct dependency *dependency_find(const struct package *package,
					  const struct package *other)
{
	for (struct dependency *at = package->dependency; at; at = at->next)
		if (at->other == other)
			return at;
	return NULL;
}

static struct dependency *dependency_add(struct import *im, struct package *package,
					 struct package *other, const struct relation *relation)
{
	struct dependency **end = &package->dependency;

	while (*end)
		end = &(*end)->next;
	*end = arena_take(im->arena, sizeof(**end));
	**end = (struct dependency){ other, relation->element, .location = CONF_SAME_NODE };
	return *end;
}

/* ---- between two packages ---- */

static void with_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;

	if (!dependency_find(package, other))
		dependency_add(im, package, other, relation);
	import_say(im, relation->entry, CARRIED, "package %s depends on %s on the same node",
		   package->name, other->name);
	if (other->type == CONF_FAILOVER)
		import_note(im, relation->entry, "it follows that package, and does not move it");
}

static void after_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;
	struct dependency *dependency = dependency_find(package, other);

	if (!dependency) {
		dependency = dependency_add(im, package, other, relation);
		if (package->type == CONF_FAILOVER)
			dependency->location = CONF_ANY_NODE;
	}
	import_say(im, relation->entry, CARRIED, "package %s depends on %s", package->name,
		   other->name);
	if (value_false(element_get(relation->element, "symmetrical")))
		import_note(im, relation->entry, "unlike before, it also halts when that one does");
	if (other->type != CONF_FAILOVER)
		import_note(im, relation->entry, "it waits for %s, and not for all",
			    dependency->location == CONF_ANY_NODE ? "one instance" :
			    "the instance of its node");
}

/* A package has one dependency on another, so an order and an exclusion become one. */
static void apart_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;
	struct dependency *own = dependency_find(package, other);
	struct dependency *known = own ?: dependency_find(other, package);

	if (!known) {
		dependency_add(im, package, other, relation)->down = true;
		dependency_add(im, other, package, relation)->down = true;
		dependency_find(package, other)->yields = true;
	} else if (!known->down && (known->location == CONF_SAME_NODE ||
				    package->type != CONF_FAILOVER ||
				    other->type != CONF_FAILOVER)) {
		import_hold(im, relation->subject, relation->entry,
			    "another constraint already ties these packages");
	} else if (!known->down) {
		known->location = CONF_DIFFERENT_NODE;
	}
	import_say(im, relation->entry, CARRIED, "packages %s and %s never share a node",
		   package->name, other->name);
}

/* ---- inside a package ---- */

static bool starts_before(struct resource *first, struct resource *then)
{
	unsigned int last = 0;

	each_within(first, at)
		if (import_is_member(at) && at->position > last)
			last = at->position;
	each_within(then, at)
		if (import_is_member(at) && at->position <= last)
			return false;
	return true;
}

static void inner_judge(struct import *im, const struct relation *relation)
{
	const char *name = relation->subject->package->name;

	if (relation->kind == RELATION_WITH)
		import_say(im, relation->entry, CARRIED, "both are in package %s", name);
	else if (relation->kind == RELATION_APART && relation->binding)
		import_hold(im, relation->subject, relation->entry, "both are in one package");
	else if (relation->kind == RELATION_APART)
		import_say(im, relation->entry, NOT_POSSIBLE, "both are in one package");
	else if (starts_before(relation->other, relation->subject))
		import_say(im, relation->entry, CARRIED, "the order in package %s", name);
	else
		import_say(im, relation->entry, NOT_POSSIBLE, "package %s needs another order",
			   name);
}

static void relation_form(struct import *im, const struct relation *relation)
{
	static void (*const forms[])(struct import *im, const struct relation *relation) = {
		[RELATION_WITH] = with_form,
		[RELATION_APART] = apart_form,
		[RELATION_AFTER] = after_form,
	};
	struct resource *subject = relation->subject, *other = relation->other;
	const struct resource *missing = subject->package ? other : subject;

	if (!missing->package && missing->lost)
		import_say(im, relation->entry, NOT_POSSIBLE, "%s is not possible", missing->id);
	else if (!missing->package)
		import_say(im, relation->entry, NOT_NEEDED, "%s has no members", missing->id);
	else if (relation->kind == RELATION_UNKNOWN && relation->binding)
		import_hold(im, subject, relation->entry, "");
	else if (relation->kind == RELATION_UNKNOWN)
		return;
	else if (subject->package == other->package)
		inner_judge(im, relation);
	else if (relation->binding)
		forms[relation->kind](im, relation);
	else if (relation->kind == RELATION_AFTER)
		import_say(im, relation->entry, NOT_POSSIBLE,
			   "between packages an order is mandatory, or there is none");
	else
		import_say(im, relation->entry, NOT_POSSIBLE, "a finite score is a preference, and "
			   "packages only need or exclude each other");
}

/* ---- priorities ---- */

/*
 * Pacemaker places a resource after the one that it avoids, so that one wins the last node. And a
 * package with a priority is not to displace what it needs. Return: a rank was raised.
 */
static bool ranks_raise(struct import *im, int lowest)
{
	bool raised = false;

	each_package(im, package) {
		for (struct dependency *at = package->dependency; at; at = at->next) {
			if (at->other->rank > package->rank || at->other->type != CONF_FAILOVER ||
			    (at->down ? !at->yields : package->rank == lowest))
				continue;
			at->other->rank = package->rank + 1;
			raised = true;
		}
	}
	return raised;
}

static void priorities_give(struct import *im)
{
	int lowest = INT_MAX;

	each_package(im, package)
		if (package->type == CONF_FAILOVER && package->rank < lowest)
			lowest = package->rank;
	for (unsigned int i = 0; i < im->package_count && ranks_raise(im, lowest); i++)
		continue;
	each_package(im, package) {
		if (package->type != CONF_FAILOVER || package->rank == lowest)
			continue;
		package->priority = 1;
		each_package(im, at)
			package->priority += at->type == CONF_FAILOVER &&
					     (at->rank > package->rank ||
					      (at->rank == package->rank && at < package));
	}
}

void import_dependencies_form(struct import *im)
{
	static const enum relation_kind turns[] = {
		RELATION_WITH, RELATION_AFTER, RELATION_APART, RELATION_UNKNOWN,
	};

	for (size_t i = 0; i < sizeof(turns) / sizeof(turns[0]); i++)
		each_relation(im, at)
			if (at->kind == turns[i])
				relation_form(im, at);
	priorities_give(im);
}
