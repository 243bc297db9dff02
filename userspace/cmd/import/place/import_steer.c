// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Pacemaker places two resources without regard to each other, although a third one follows both.
 * But both get the scores of that follower, and so they meet if nothing else tells the nodes apart.
 * "Clusters from Scratch" relies on this.
 */
#include "import_steer.h"
#include "import_fail.h"
#include "import_placing.h"
#include "import_reach.h"
#include "import_setting.h"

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

bool import_steers(struct import *im, struct resource *follower)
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
