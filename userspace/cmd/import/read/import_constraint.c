// SPDX-License-Identifier: GPL-2.0-or-later
/* Takes colocations and orders apart into relations of two resources. */
#include "import_constraint.h"
#include "import_fail.h"
#include "import_location.h"
#include "import_pass.h"
#include "import_ping.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"

#include <stdlib.h>

/* ---- what a constraint names ---- */

void import_target_add(struct import *im, struct targets *targets, struct resource *resource)
{
	if (!import_spend(im, 1))
		return;
	if (targets->count == targets->size) {
		struct resource **old = targets->resource;

		targets->size = 2 * targets->size + 4;
		targets->resource = arena_take(im->arena, targets->size * sizeof(*old));
		if (old)
			memcpy(targets->resource, old, targets->count * sizeof(*old));
	}
	targets->resource[targets->count++] = resource;
}

static bool resources_add(struct import *im, struct targets *targets, const char *id)
{
	struct resource *resource = import_resource_find(im, id);
	const struct element *template = import_find(im, "template", id);

	import_spend(im, im->resource_count / 64);
	if (resource)
		import_target_add(im, targets, resource);
	else if (template)
		each_resource(im, at)
			if (at->agent == template)
				import_target_add(im, targets, at);
	return resource || template;
}

bool import_targets_add(struct import *im, struct targets *targets, const char *id)
{
	const struct element *tag = import_find(im, "tag", id);
	bool known = true;

	if (!tag)
		return resources_add(im, targets, id);
	each_child(tag, at)
		known &= import_spend(im, 1) && resources_add(im, targets, element_text(at, "id"));
	return known;
}

bool import_targets_add_set(struct import *im, struct targets *targets, struct element *set)
{
	bool known = true;

	each_child(import_resolve(im, set), at)
		known &= import_spend(im, 1) &&
			 import_targets_add(im, targets, element_text(at, "id"));
	return known;
}

/* ---- pairs ---- */

/* A resource_set, or one side of a constraint without sets. */
struct side {
	struct targets targets;
	const struct element *set;
	const char *role, *action;
};

struct constraint {
	struct import *im;
	struct element *element;
	struct entry *entry;
	bool order;
};

void import_relation_add(struct import *im, struct relation relation, const char *fault)
{
	if (import_ping_relation(im, &relation))
		return;
	if (relation.subject->fence || relation.other->fence) {
		import_say(im, relation.entry, NOT_NEEDED, "it is about a fence device");
		return;
	}
	if (im->relation_count == IMPORT_RELATIONS_MAX) {
		import_fail(im, relation.element, "the constraints tie more than %d pairs of "
			    "resources", IMPORT_RELATIONS_MAX);
		return;
	}
	fault = fault ?: relation.element->refused;
	if (!fault && element_child(relation.element, "lifetime"))
		fault = "it has a lifetime";
	if (fault) {
		relation.kind = RELATION_UNKNOWN;
		import_say(im, relation.entry, NOT_POSSIBLE, "%s", fault);
	}
	im->relation[im->relation_count++] = relation;
	/* With interleave Pacemaker pairs the instances, whatever their role. */
	if (!fault && relation.needs && relation.subject->replicas &&
	    relation.other->kind == CLONE && !relation.other->primary &&
	    !value_false(element_get(relation.element, "symmetrical")) &&
	    value_true(import_meta(im, relation.subject->replicas, "interleave"))) {
		relation.subject = relation.subject->replicas;
		import_relation_add(im, relation, NULL);
	}
}

/* With @promoted, the role takes the place of its clone. Return: false if there is none. */
static bool role_take(struct resource **resource, bool promoted)
{
	if (promoted && !(*resource)->top->primary)
		return false;
	if (promoted)
		*resource = (*resource)->top->primary;
	return true;
}

/* Return: why the roles are not possible, or NULL. */
static const char *roles_read(struct relation *relation, const char *own, const char *other)
{
	if (!role_take(&relation->subject, value_among(own, IMPORT_PROMOTED)) ||
	    !role_take(&relation->other, value_among(other, IMPORT_PROMOTED)))
		return IMPORT_NO_ROLE;
	if (value_among(other, IMPORT_UNPROMOTED) && relation->other->top->primary &&
	    relation->needs)
		relation->kind = RELATION_WITH_REPLICA;
	else if (other && !value_among(other, "Started " IMPORT_PROMOTED))
		return "of that role, a package can only need the node";
	if (own && !value_among(own, "Started " IMPORT_PROMOTED))
		return "replicas run on all their nodes, so that role follows nothing";
	return NULL;
}

/* @set: the one whose score goes before the constraint's, or NULL */
static void colocation_add(const struct constraint *constraint, struct relation relation,
			   const struct side *subject, const struct side *other,
			   const struct element *set)
{
	const struct element *element = constraint->element;
	const char *attribute = element_get(element, "node-attribute"), *fault;
	int score = SCORE_INFINITY;
	bool known = !element_get(element, "score-attribute") && value_score(
		element_get(set, "score") ?: element_get(element, "score") ?: "0", &score);

	if (!score) {
		import_say(constraint->im, constraint->entry, NOT_NEEDED, "its score is 0");
		return;
	}
	relation.kind = score > 0 ? RELATION_WITH : RELATION_APART;
	relation.score = score;
	relation.binding = abs(score) == SCORE_INFINITY;
	relation.needs = score == SCORE_INFINITY;
	relation.loose = value_false(element_get(element, "influence") ?:
				     import_meta(constraint->im, relation.subject, "critical"));
	fault = roles_read(&relation, subject->role, other->role);
	if (!known)
		fault = "its score is no number";
	else if (attribute && strcmp(attribute, "#uname"))
		fault = "it compares an attribute of the nodes, and Tocsin's have none";
	import_relation_add(constraint->im, relation, fault);
}

/* Before there was kind, a score of 0 made an order optional. */
static const char *order_kind(const struct element *element)
{
	int score;

	if (element_get(element, "kind") || !value_score(element_get(element, "score"), &score))
		return element_get(element, "kind");
	return score ? "Mandatory" : "Optional";
}

/* A promotion is the start of the role, and a demotion its stop. */
static void order_add(const struct constraint *constraint, struct relation relation,
		      const struct side *then, const struct side *first, const struct element *set)
{
	const char *kind = order_kind(set) ?: order_kind(constraint->element);
	bool one_way = value_false(element_get(constraint->element, "symmetrical"));
	bool first_stops = value_among(first->action, "stop demote");
	bool then_stops = value_among(then->action, "stop demote");
	const char *fault = NULL;

	relation.kind = RELATION_AFTER;
	relation.binding = !value_among(kind, "Optional Serialize");
	relation.serial = value_among(kind, "Serialize");
	relation.needs = relation.binding && !then_stops && !first_stops;
	if (!role_take(&relation.subject, value_among(then->action, "promote demote")) ||
	    !role_take(&relation.other, value_among(first->action, "promote demote"))) {
		fault = IMPORT_NO_ROLE;
	} else if (first_stops && then_stops && !one_way) {
		struct resource *stops_first = relation.other;

		relation.other = relation.subject;
		relation.subject = stops_first;
		relation.needs = relation.binding;
	} else if (first_stops && then_stops) {
		relation.kind = RELATION_STOPS_AFTER;
	} else if (value_is(first->action, "start") && then_stops && !relation.binding) {
		relation.kind = RELATION_LEAVES_AFTER;
	} else if (!value_among(first->action, "start promote") ||
		   !value_among(then->action, "start promote")) {
		fault = IMPORT_ONLY_STARTS;
	}
	import_relation_add(constraint->im, relation, fault);
}

static void pair_add(const struct constraint *constraint, const struct side *subject,
		     unsigned int i, const struct side *other, unsigned int k)
{
	const struct element *set = subject == other ? other->set : NULL;
	struct relation relation = {
		.subject = subject->targets.resource[i],
		.other = other->targets.resource[k],
		.element = constraint->element,
		.entry = constraint->entry,
	};

	if (!import_spend(constraint->im, 1) || relation.subject == relation.other)
		return;
	if (constraint->order)
		order_add(constraint, relation, subject, other, set);
	else
		colocation_add(constraint, relation, subject, other, set);
}

static void sides_tie(const struct constraint *constraint, const struct side *subject,
		      const struct side *other)
{
	for (unsigned int i = 0; i < subject->targets.count; i++)
		for (unsigned int k = 0; k < other->targets.count && !constraint->im->result->fault;
		     k++)
			pair_add(constraint, subject, i, other, k);
}

/* Each member follows the one before it. Members that exclude each other exclude all. */
static void set_tie(const struct constraint *constraint, const struct side *side)
{
	bool listed = value_is(element_get(side->set, "ordering"), "listed");
	int score = 0;

	if (value_false(element_get(side->set, "sequential")))
		return;
	value_score(element_get(side->set, "score") ?: element_get(constraint->element, "score"),
		    &score);
	for (unsigned int i = 1; i < side->targets.count && !constraint->im->result->fault; i++) {
		if (!constraint->order && score < 0)
			for (unsigned int k = 0; k < i; k++)
				pair_add(constraint, side, i, side, k);
		else if (!constraint->order && listed)
			pair_add(constraint, side, i - 1, side, i);
		else
			pair_add(constraint, side, i, side, i - 1);
	}
}

/* Of sequential sets Pacemaker ties only the first member of one with the last of the next. */
static void sets_colocate(const struct constraint *constraint, struct side subject,
			  struct side other)
{
	if (subject.targets.count && !value_false(element_get(subject.set, "sequential")))
		subject.targets.count = 1;
	if (other.targets.count && !value_false(element_get(other.set, "sequential"))) {
		other.targets.resource += other.targets.count - 1;
		other.targets.count = 1;
	}
	sides_tie(constraint, &subject, &other);
}

/* In an order a set follows the set before it. In a colocation it follows the one behind it. */
static bool sets_read(const struct constraint *constraint)
{
	struct import *im = constraint->im;
	struct side before = { 0 };

	each_child(constraint->element, at) {
		struct side side = { .set = import_resolve(im, at) };

		if (!element_is(at, "resource_set"))
			continue;
		if (!import_targets_add_set(im, &side.targets, at))
			return false;
		side.role = element_get(side.set, "role");
		side.action = element_get(side.set, "action") ?:
			      element_get(constraint->element, "first-action") ?: "start";
		set_tie(constraint, &side);
		if (constraint->order && before.targets.count > 1 &&
		    value_false(element_get(before.set, "require-all")))
			import_say(im, constraint->entry, NOT_POSSIBLE, "one resource of a set is "
				   "enough for Pacemaker, but the package needs them all");
		if (constraint->order)
			sides_tie(constraint, &side, &before);
		else
			sets_colocate(constraint, before, side);
		before = side;
	}
	return true;
}

/* Return: false if it names something that is not there. */
static bool relations_read(const struct constraint *constraint)
{
	const struct element *element = constraint->element;
	struct side subject = { .role = element_get(element, "rsc-role") };
	struct side other = { .role = element_get(element, "with-rsc-role") };

	if (element_child(element, "resource_set"))
		return sets_read(constraint);
	other.action = element_get(element, "first-action") ?: "start";
	subject.action = element_get(element, "then-action") ?: other.action;
	if (!import_targets_add(constraint->im, &subject.targets,
				element_text(element, constraint->order ? "then" : "rsc")) ||
	    !import_targets_add(constraint->im, &other.targets,
				element_text(element, constraint->order ? "first" : "with-rsc")))
		return false;
	sides_tie(constraint, &subject, &other);
	return true;
}

static bool ticket_read(struct import *im, struct element *element, struct entry *entry)
{
	const char *reason = "Tocsin has no tickets, so nothing would keep it from running at two "
			     "sites";
	struct targets targets = { 0 };
	bool known = !element_get(element, "rsc") ||
		     import_targets_add(im, &targets, element_text(element, "rsc"));

	each_child(element, at)
		known &= import_targets_add_set(im, &targets, at);
	import_say(im, entry, NOT_POSSIBLE, "%s", reason);
	for (unsigned int i = 0; i < targets.count; i++)
		import_hold(im, targets.resource[i], entry, reason);
	return known;
}

void import_constraints_read(struct import *im)
{
	im->relation = arena_take(im->arena, IMPORT_RELATIONS_MAX * sizeof(*im->relation));
	each_child(element_child(im->configuration, "constraints"), at) {
		struct entry *entry = import_entry(im, at, "constraint %s", element_text(at, "id"));
		struct constraint constraint = { im, at, entry, element_is(at, "rsc_order") };
		unsigned int before = im->relation_count;
		bool known = true;

		if (im->result->fault)
			return;
		if (element_is(at, "rsc_location"))
			import_location_read(im, at, entry);
		else if (element_is(at, "rsc_ticket"))
			known = ticket_read(im, at, entry);
		else if (constraint.order || element_is(at, "rsc_colocation"))
			known = relations_read(&constraint);
		else
			import_hold(im, NULL, entry,
				    "cmimport does not know this kind of constraint");
		if (!known)
			import_hold(im, NULL, entry, "it names a resource that is not there");
		if (im->relation_count == before)
			import_say(im, entry, NOT_NEEDED, "it has no effect");
	}
}
