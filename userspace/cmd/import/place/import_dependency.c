// SPDX-License-Identifier: GPL-2.0-or-later
/* What becomes of each relation: nothing more inside a package, a dependency between two. */
#include "import_dependency.h"
#include "import_after.h"
#include "import_placing.h"
#include "import_preference.h"
#include "import_report.h"
#include "import_resource.h"

struct dependency *import_dependency_find(const struct package *package,
					  const struct package *other)
{
	for (struct dependency *at = package->dependency; at; at = at->next)
		if (at->other == other)
			return at;
	return NULL;
}

static struct dependency *dependency_add(struct import *im, struct package *package,
					 struct package *other, struct element *element)
{
	struct dependency **end = &package->dependency;

	while (*end)
		end = &(*end)->next;
	*end = arena_take(im->arena, sizeof(**end));
	**end = (struct dependency){ other, element, .location = CONF_SAME_NODE };
	return *end;
}

/* ---- between two packages ---- */

static void with_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;
	struct dependency *dependency = import_dependency_find(package, other) ?:
					dependency_add(im, package, other, relation->element);

	dependency->drags |= import_is_following(relation) && !relation->loose && !package->stopped;
	dependency->loose |= relation->loose;
	import_say(im, relation->entry, CARRIED, "package %s depends on %s on the same node",
		   package->name, other->name);
}

static void with_replica_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package;
	struct package *primary = relation->other->top->primary->package;
	struct dependency *known = import_dependency_find(package, primary);

	if (package == primary || (known && known->location == CONF_SAME_NODE)) {
		import_hold(im, relation->subject, relation->entry,
			    "another constraint ties it to the primary");
		return;
	}
	with_form(im, relation);
	if (!known)
		dependency_add(im, package, primary, relation->element)->location =
			CONF_DIFFERENT_NODE;
	import_note(im, relation->entry, "it needs %s on another node, so unlike before it halts "
		    "while there is no primary", primary->name);
}

static void after_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;
	struct dependency *dependency = import_dependency_find(package, other);

	if (!dependency) {
		dependency = dependency_add(im, package, other, relation->element);
		if (package->party == other->party)
			each_dependency(package, at)
				dependency->drags |= at->drags;
		else if (package->type == CONF_FAILOVER || other->type == CONF_FAILOVER)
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
	struct dependency *own = import_dependency_find(package, other);
	struct dependency *known = own ?: import_dependency_find(other, package);

	if (!known) {
		dependency_add(im, package, other, relation->element)->down = true;
		dependency_add(im, other, package, relation->element)->down = true;
		import_dependency_find(package, other)->yields = true;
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

	if (first->kind == ROLE || then->kind == ROLE)
		return first->kind == ROLE;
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
	else if (relation->binding && relation->subject->kind == ROLE)
		import_hold(im, relation->subject, relation->entry,
			    "a package promotes before all else");
	else
		import_say(im, relation->entry, NOT_POSSIBLE, "package %s needs another order",
			   name);
}

/* ---- orders of stops, which hold only if they follow from the rest ---- */

/* A primary without storage keeps its addresses until it is demoted. */
static bool stops_after(struct resource *subject, struct resource *other)
{
	const struct dependency *dependency = import_dependency_find(other->package,
								     subject->package);
	bool addresses = other->kind == ROLE;

	if (subject->package != other->package)
		return dependency && !dependency->down;
	each_within(subject, at)
		addresses &= !import_is_member(at) || at->part == PART_ADDRESS;
	for (unsigned int i = 0; i < other->package->member_count; i++)
		addresses &= other->package->member[i]->part >= PART_ADDRESS;
	return addresses || starts_before(subject, other);
}

static void stop_judge(struct import *im, const struct relation *relation)
{
	const struct package *package = relation->subject->package;
	const struct preference *own = import_preference_find(package, relation->other->package);

	if (relation->kind == RELATION_LEAVES_AFTER && own && own->score < 0)
		import_say(im, relation->entry, CARRIED, "package %s leaves the node of %s only "
			   "once that one runs", package->name, own->other->name);
	else if (relation->kind == RELATION_STOPS_AFTER &&
		 stops_after(relation->subject, relation->other))
		import_say(im, relation->entry, CARRIED, "the order of the halt of package %s",
			   package->name);
	else if (relation->binding)
		import_hold(im, relation->subject, relation->entry, IMPORT_ONLY_STARTS);
	else
		import_say(im, relation->entry, NOT_POSSIBLE, IMPORT_ONLY_STARTS);
}

/* An optional order of two packages, of which the later one depends on the other anyway. */
static bool is_implied(const struct relation *relation)
{
	const struct dependency *dependency = import_dependency_find(relation->subject->package,
								     relation->other->package);

	return relation->kind == RELATION_AFTER && dependency && !dependency->down;
}

/* An order of a clone after a resource that is colocated with that clone. */
static bool is_against_colocation(const struct relation *relation)
{
	const struct package *then = relation->subject->package, *first = relation->other->package;
	const struct dependency *reverse = import_dependency_find(first, then);

	return relation->kind == RELATION_AFTER && relation->binding &&
	       then->type == CONF_MULTI_NODE && first->type == CONF_FAILOVER &&
	       reverse && reverse->location == CONF_SAME_NODE;
}

static void relation_form(struct import *im, const struct relation *relation)
{
	static void (*const forms[])(struct import *im, const struct relation *relation) = {
		[RELATION_WITH] = with_form,
		[RELATION_WITH_REPLICA] = with_replica_form,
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
	else if (relation->kind >= RELATION_STOPS_AFTER)
		stop_judge(im, relation);
	else if (subject->package == other->package)
		inner_judge(im, relation);
	else if (is_against_colocation(relation))
		import_hold(im, subject, relation->entry, "a clone starts before what is colocated "
			    "with it, and must be able to start without that");
	else if (relation->binding || is_implied(relation))
		forms[relation->kind](im, relation);
	else if (relation->kind == RELATION_AFTER)
		import_after_form(im, relation);
	else
		import_preference_form(im, relation);
}

/* Preferences and optional orders come after the dependencies, and before the orders of stops. */
static unsigned int turn_of(const struct relation *relation)
{
	if (import_is_preference(relation) ||
	    (relation->kind == RELATION_AFTER && !relation->binding))
		return RELATION_STOPS_AFTER;
	return relation->kind + (relation->kind >= RELATION_STOPS_AFTER);
}

void import_dependencies_form(struct import *im)
{
	each_package(im, package)
		if (package->role)
			dependency_add(im, package, package->role->replicas->package, NULL);
	for (unsigned int turn = 0; turn <= RELATION_UNKNOWN + 1; turn++)
		each_relation(im, at)
			if (turn_of(at) == turn)
				relation_form(im, at);
	import_preferences_judge(im);
}
