// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Constraints with which Pacemaker does less or more than they say, because it places one resource
 * after the other and adds up scores. selftests/differ holds these rules against crm_simulate.
 */
#include "import_tie.h"
#include "import_constraint.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_placing.h"
#include "import_preference.h"
#include "import_reach.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_role.h"
#include "import_setting.h"

static bool are_alike_roles(const struct resource *one, const struct resource *other)
{
	return one->kind == ROLE && other->kind == ROLE && one->reach.nodes == other->reach.nodes;
}

/* Does @one follow @other, and not by way of their common @follower? */
static bool is_led(struct import *im, struct resource *one, struct resource *other,
		   struct resource *follower)
{
	return import_needs(im, one, other, true) &&
	       (other->top == follower->top || !import_needs(im, one, follower, true));
}

/* Can the node of @leader fail to suit @tie, although another one would? */
static bool may_diverge(struct import *im, struct resource *leader, const struct relation *tie)
{
	struct resource *other = tie->other;
	u64 nodes = leader->reach.nodes;

	if (!tie->binding || tie->subject->top->kind == CLONE ||
	    tie->subject->reach.fatal == REACH_NEVER || other->top == tie->subject->top)
		return false;
	if (tie->kind == RELATION_APART)
		return nodes & other->reach.nodes;
	if (tie->kind != RELATION_WITH)
		return false;
	if (other->top->kind == CLONE)
		return nodes & (tie->subject->end - 1)->allowed & ~other->reach.nodes;
	return !import_at_most_one(nodes | other->reach.nodes) && !are_alike_roles(leader, other) &&
	       leader->top != other->top && !is_led(im, leader, other, tie->subject) &&
	       !is_led(im, other, leader, tie->subject);
}

static int stickiness_of(const struct import *im, const struct resource *resource)
{
	int score = 0;

	value_score(import_meta(im, resource, "resource-stickiness") ?:
		    import_setting(im->property, "default-resource-stickiness"), &score);
	return score;
}

/* Has @resource no reason of its own to choose or to keep a node? */
static bool is_indifferent(const struct import *im, const struct resource *resource,
			   const struct resource *follower)
{
	return resource->kind != GROUP && !resource->score[0] && !resource->score[1] &&
	       (resource->kind != PRIMITIVE ||
		stickiness_of(im, resource) == stickiness_of(im, follower));
}

/*
 * Pacemaker places two resources without regard to each other, although a third one follows both.
 * But both get the scores of that follower, and so they meet if nothing else tells the nodes apart.
 * "Clusters from Scratch" relies on this.
 * Does its location make Pacemaker put all that it follows on one node?
 */
static bool import_steers(struct import *im, struct resource *follower)
{
	int best = follower->score[1] > follower->score[0];
	int lead = follower->score[best], other = follower->score[!best];
	int stickiness = stickiness_of(im, follower);

	/* With a third node there would be a tie again after the loss of the preferred one. */
	if (im->node_count != 2 || follower->reach.nodes != 3 || follower->parent ||
	    follower->kind != PRIMITIVE || other < 0 || lead == other)
		return false;
	/* A failback that only just outweighs the stickiness could move only one of the two. */
	if (stickiness < 0 || (stickiness && stickiness <= lead && lead < SCORE_INFINITY))
		return false;
	if (!import_spend(im, im->resource_count + im->relation_count))
		return false;
	each_resource(im, at)
		if (at != follower && import_needs(im, follower, at, true) &&
		    !is_indifferent(im, at, follower))
			return false;
	each_relation(im, at) {
		bool inside = import_needs(im, follower, at->subject, true);

		if (at->kind == RELATION_AFTER && !inside)
			continue;
		if (inside != import_needs(im, follower, at->other, true) ||
		    (inside && (!at->needs || at->loose || at->subject->top->kind != PRIMITIVE)))
			return false;
	}
	return true;
}

static void tie_judge(struct import *im, struct resource *leader, const struct relation *tie)
{
	if (may_diverge(im, leader, tie) && !import_steers(im, tie->subject))
		import_say(im, tie->entry, NOT_POSSIBLE, "%s also follows %s, which Pacemaker "
			   "places without regard to %s; so it may run under one cluster and not "
			   "under the other", tie->subject->id, leader->id, tie->other->id);
}

/* The resource at the end of the colocations of @resource; NULL if that one cannot follow more. */
static struct resource *free_end(struct import *im, struct resource *resource)
{
	for (unsigned int i = 0; i <= im->relation_count; i++) {
		struct resource *next = NULL;

		resource = resource->top;
		if (resource->kind == ROLE || resource->lost ||
		    !import_spend(im, im->relation_count / 512))
			return NULL;
		each_relation(im, at) {
			if (at->kind == RELATION_APART && at->binding &&
			    (at->subject->top == resource || at->other->top == resource))
				return NULL;
			if (at->subject->top == resource && import_is_following(at))
				next = at->other;
		}
		if (!next)
			return resource;
		resource = next;
	}
	return NULL;
}

/* Adds the colocation that the follower of @own and @other needs in order to run. */
static bool leader_join(struct import *im, const struct relation *own, const struct relation *other)
{
	struct relation with = *other;

	with.subject = free_end(im, own->other);
	if (!with.subject || with.other->lost || im->relation_count == IMPORT_RELATIONS_MAX ||
	    import_needs(im, with.other, with.subject, false))
		return false;
	with.entry = import_entry(im, own->element, "added colocation of %s with %s",
				  with.subject->id, with.other->id);
	import_say(im, with.entry, CARRIED, "%s needs both on its node. Pacemaker may place them "
		   "apart, and then does not run %s; unlike before, %s runs only where %s runs",
		   own->subject->id, own->subject->id, with.subject->id, with.other->id);
	import_relation_add(im, with, NULL);
	return true;
}

static bool is_plain_following(const struct relation *relation)
{
	return import_is_following(relation) && relation->needs && !relation->loose;
}

/* The leader with fewer nodes follows the other, which then keeps all of its own. */
void import_leaders_join(struct import *im)
{
	each_relation(im, at) {
		if (!is_plain_following(at) || !import_spend(im, im->relation_count / 512))
			continue;
		for (const struct relation *tie = im->relation; tie < at; tie++) {
			bool wider = tie->other->reach.nodes & ~at->other->reach.nodes;

			if (tie->subject->top == at->subject->top && is_plain_following(tie) &&
			    may_diverge(im, at->other, tie) && !import_steers(im, at->subject) &&
			    !leader_join(im, wider ? at : tie, wider ? tie : at))
				leader_join(im, wider ? tie : at, wider ? at : tie);
		}
	}
	import_reach_find(im);
}

/* Pacemaker ignores a finite negative score that leaves no node, but not one that comes first. */
static void aversion_judge(struct import *im, const struct relation *aversion)
{
	const struct resource *subject = aversion->subject;
	bool bound = subject->parent && subject->parent + 1 < subject;

	each_relation(im, at)
		bound |= at->binding && at->subject->top == subject->top &&
			 (at->kind == RELATION_APART ? at->other != aversion->other :
			  import_is_following(at) && at->other->kind != ROLE);
	if (bound || import_needs(im, aversion->other, aversion->subject, true))
		import_say(im, aversion->entry, NOT_POSSIBLE, "together with a mandatory "
			   "colocation it can stop %s under Pacemaker; here it never does",
			   subject->id);
}

static bool is_after(const struct import *im, const struct resource *then,
		     const struct resource *first)
{
	each_relation(im, at)
		if (at->kind == RELATION_AFTER && at->needs && at->subject->top == then->top &&
		    at->other->top == first->top)
			return true;
	return false;
}

/* Is there a loss after which it has a node, and yet does not run for want of another resource? */
static bool may_wait(const struct import *im, const struct resource *resource)
{
	const struct reach *reach = &resource->reach;

	return reach->fatal && reach->fatal != (reach->nodes & ~im->standby) &&
	       !(resource->kind == ROLE ? import_role_is_stopped(im, resource) :
		 import_is_stopped(im, resource->end - 1));
}

/* Only an order makes a follower wait. A role does not even need the other to have a node. */
static void wait_judge(struct import *im, const struct relation *with)
{
	const struct resource *subject = with->subject, *other = with->other;

	if (is_after(im, subject, other) && (subject->kind != ROLE || other->kind != CLONE))
		return;
	if (may_wait(im, other) ||
	    (subject->kind == ROLE && other->reach.fatal & ~subject->replicas->reach.fatal))
		import_say(im, with->entry, NOT_POSSIBLE, "Pacemaker may run %s while %s cannot "
			   "run, and Tocsin does not", subject->id, other->id);
}

static void role_judge(struct import *im, const struct relation *relation)
{
	const struct resource *role = relation->subject, *other = relation->other;

	if (relation->kind == RELATION_APART || (relation->kind == RELATION_WITH && other->primary))
		import_say(im, relation->entry, NOT_POSSIBLE, "Pacemaker also adds the scores of "
			   "%s to the agent's, and may then promote no replica; Tocsin does not",
			   other->id);
	else if (import_is_following(relation) && other->reach.nodes & ~role->reach.nodes)
		import_say(im, relation->entry, NOT_POSSIBLE, "Pacemaker may place %s where %s "
			   "cannot be promoted, and Tocsin avoids that", other->id,
			   role->replicas->id);
}

static void interleave_judge(struct import *im, const struct relation *order)
{
	struct resource *then = order->subject, *first = order->other;
	const struct resource *clone = then->replicas ?: then->top;

	if ((clone->kind == CLONE || element_is(clone->element, "clone")) &&
	    first->kind == ROLE && first->replicas != clone &&
	    value_true(import_meta(im, clone, "interleave")) &&
	    !import_needs(im, then, first, true) && !import_needs(im, first, then, true))
		import_hold(im, then, order->entry,
			    "with interleave it lets only the instance beside the primary go on");
}

/* The bans of a follower do not pass through a group, and yield to the scores of an avoider. */
static void ban_judge(struct import *im, const struct relation *with, const struct relation *tie)
{
	struct resource *leader = with->other;

	if (!(leader->reach.nodes & ~with->subject->reach.nodes))
		return;
	if (tie->kind == RELATION_APART ? import_needs(im, leader, tie->other, true) :
	    import_is_following(tie) && tie->subject->top == leader->top &&
	    leader->top->kind == GROUP)
		import_say(im, with->entry, NOT_POSSIBLE, "because of %s, Pacemaker may place %s "
			   "where %s cannot run, and Tocsin avoids that", tie->entry->subject,
			   leader->id, with->subject->id);
}

void import_ties_judge(struct import *im)
{
	each_relation(im, at) {
		struct resource *subject = at->subject;

		if (!import_spend(im, im->relation_count / 512))
			return;
		if (subject->parent && subject->parent + 1 < subject)
			tie_judge(im, subject - 1, at);
		if (subject->kind == ROLE)
			role_judge(im, at);
		/* A preference of a role or for a clone can act as a negative one. */
		if (import_is_preference(at) && subject->top->kind != CLONE &&
		    (at->score < 0 || subject->kind == ROLE ||
		     (at->other->kind != ROLE && element_is(at->other->element, "clone"))))
			aversion_judge(im, at);
		if (at->kind == RELATION_AFTER && at->needs)
			interleave_judge(im, at);
		if (at->kind == RELATION_WITH && at->needs)
			wait_judge(im, at);
		if (!import_is_following(at))
			continue;
		each_relation(im, tie) {
			if (tie != at && tie->subject->top == subject->top)
				tie_judge(im, at->other, tie);
			ban_judge(im, at, tie);
		}
	}
}
