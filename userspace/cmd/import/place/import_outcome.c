// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each constraint can be carried over, and yet other resources may run than under Pacemaker. This
 * file looks for that, with all nodes up and with each node lost. No restriction is lost in these
 * cases, so no package is held. selftests/differ holds the rules against crm_simulate.
 */
#include "import_outcome.h"
#include "import_constraint.h"
#include "import_dependency.h"
#include "import_fail.h"
#include "import_placing.h"
#include "import_reach.h"
#include "import_report.h"

/* Here @lost is the nodes in standby, and at most one more. */
static const char *when(struct import *im, u64 lost)
{
	lost &= ~im->standby;
	return lost ? arena_print(im->arena, "without node %s",
				  im->node[__builtin_ctzll(lost)].name) : "with all nodes up";
}

static u64 nodes_left(const struct reach *reach, u64 lost)
{
	return reach->fatal == REACH_NEVER || reach->fatal & lost ? 0 : reach->nodes & ~lost;
}

static u64 loss(const struct import *im, unsigned int number)
{
	return im->standby | (number ? 1ULL << (number - 1) : 0);
}

/* ---- packages that run as a whole ---- */

static void reach_spread(struct import *im)
{
	bool changed = true;

	while (changed && import_spend(im, im->package_count / 32)) {
		changed = false;
		each_package(im, package)
			each_dependency(package, at)
				changed |= !at->down && import_reach_narrow(im, &package->reach,
					at->other->reach, at->location == CONF_SAME_NODE);
	}
}

static void member_judge(struct import *im, const struct resource *member)
{
	const struct package *package = member->package;

	for (unsigned int i = 0; i <= im->node_count && !package->stopped; i++) {
		u64 theirs = nodes_left(&member->reach, loss(im, i));
		u64 ours = nodes_left(&package->reach, loss(im, i));

		if (package->type == CONF_FAILOVER ? !theirs == !ours : theirs == ours)
			continue;
		import_say(im, import_entry(im, member->element, "resource %s, nodes", member->id),
			   NOT_POSSIBLE, "%s Pacemaker can run it on %s, but package %s cannot run "
			   "there, because of another member or a dependency",
			   when(im, loss(im, i)), im->node[__builtin_ctzll(theirs & ~ours)].name,
			   package->name);
		return;
	}
}

/* An order that is not symmetrical stops nothing that runs, and none is sure to demote. */
static void one_way_judge(struct import *im, const struct relation *order)
{
	const struct reach *then = &order->subject->reach;

	if (order->kind != RELATION_AFTER || !order->needs || then->fatal == REACH_NEVER ||
	    (order->subject->kind != ROLE &&
	     !value_false(element_get(order->element, "symmetrical"))))
		return;
	for (unsigned int i = 1; i <= im->node_count; i++)
		if (order->other->reach.fatal & loss(im, i) && then->nodes & ~loss(im, i))
			import_say(im, order->entry, NOT_POSSIBLE, "%s %s cannot run; Tocsin then "
				   "halts %s, and Pacemaker may not", when(im, loss(im, i)),
				   order->other->id, order->subject->id);
}

/* ---- followers ---- */

static void follower_judge(struct import *im, const struct relation *relation)
{
	const struct package *package = relation->subject->package;
	const struct package *other = relation->other->package;
	u64 own = nodes_left(&package->reach, 0);

	each_of_party(package, at)
		if (own && at->reach.nodes & ~own &&
		    (own & ~at->reach.nodes || at->rank >= package->rank))
			import_say(im, relation->entry, NOT_POSSIBLE, "packages %s and %s have "
				   "different nodes, and no priority makes Tocsin choose between "
				   "them as Pacemaker does", package->name, at->name);
	if (relation->entry->verdict == CARRIED)
		import_note(im, relation->entry, "%s", package->rank > other->rank ?
			    "its higher priority lets it take that one along" :
			    "it follows that package, and does not move it");
}

/* ---- exclusions ---- */

static bool is_exclusion(const struct relation *relation)
{
	return relation->kind == RELATION_APART && relation->binding &&
	       relation->subject->package && relation->other->package;
}

/* The nodes that suit all of its party that can run. */
static u64 nodes_shared(const struct package *package, u64 lost)
{
	u64 nodes = package->reach.nodes & ~lost;

	each_of_party(package, at)
		if (nodes & nodes_left(&at->reach, lost))
			nodes &= at->reach.nodes;
	return package->stopped ? 0 : nodes;
}

static bool excludes(const struct package *one, const struct package *other)
{
	const struct dependency *dependency = import_dependency_find(one, other) ?:
					      import_dependency_find(other, one);

	return dependency && (dependency->down || dependency->location == CONF_DIFFERENT_NODE);
}

/* Does it get the last node under Tocsin, too? Pacemaker keeps that even for one that waits. */
static bool wins(struct import *im, const struct package *rival, const struct package *package,
		 u64 lost)
{
	return nodes_left(&rival->reach, lost) &&
	       (rival->rank > package->peak ||
		import_needs(im, package->first, rival->first, false));
}

/* Return: whether @package gets a node does not depend on the choices of the @rivals. */
static bool room_is_certain(struct import *im, const struct package *package,
			    const struct targets *rivals, u64 lost)
{
	u64 own = nodes_shared(package, lost), left = own;
	bool alike = true, ranked = true;
	int roaming = 0;

	for (unsigned int i = 0; i < rivals->count; i++) {
		const struct package *rival = rivals->resource[i]->package;
		u64 nodes = nodes_shared(rival, lost);

		if (!(nodes & own))
			continue;
		if (import_at_most_one(nodes))
			left &= ~nodes;
		else
			roaming++;
		ranked &= wins(im, rival, package, lost);
		alike &= nodes == own;
		for (unsigned int k = 0; alike && k < i; k++)
			alike = excludes(rivals->resource[k]->package, rival);
	}
	/* Its first member may have other nodes to go to. */
	if (package->member_count && package->member[0]->reach.nodes != package->reach.nodes)
		ranked = false;
	return __builtin_popcountll(left) > roaming || (ranked && (!left || alike));
}

static void exclusions_judge(struct import *im, const struct package *package)
{
	struct targets rivals = { 0 };
	struct entry *entry = NULL;

	im->visit++;
	each_relation(im, at) {
		if (!is_exclusion(at) || at->subject->package != package ||
		    at->other->package->first->visit == im->visit)
			continue;
		if (at->other->package->party == package->party)
			import_say(im, at->entry, NOT_POSSIBLE, "other constraints tie the two");
		at->other->package->first->visit = im->visit;
		import_target_add(im, &rivals, at->other);
		entry = at->entry;
	}
	for (unsigned int i = 0; entry && i <= im->node_count; i++)
		if (nodes_left(&package->reach, loss(im, i)) &&
		    !room_is_certain(im, package, &rivals, loss(im, i)))
			import_say(im, entry, NOT_POSSIBLE, "the packages never share a node, but "
				   "%s there may be none left for %s, and Pacemaker may then "
				   "choose otherwise", when(im, loss(im, i)), package->name);
}

void import_outcomes_judge(struct import *im)
{
	reach_spread(im);
	each_resource(im, at)
		if (at->package && import_is_placed(at))
			member_judge(im, at);
	each_relation(im, at) {
		one_way_judge(im, at);
		if (import_is_following(at) && at->subject->package && at->other->package &&
		    at->subject->package != at->other->package)
			follower_judge(im, at);
	}
	each_package(im, package)
		exclusions_judge(im, package);
}
