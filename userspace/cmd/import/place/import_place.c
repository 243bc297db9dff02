// SPDX-License-Identifier: GPL-2.0-or-later
/* A package's list of nodes, and its policies. Pacemaker adds up the scores of a whole party. */
#include "import_place.h"
#include "import_fail.h"
#include "import_placing.h"
#include "import_reach.h"
#include "import_role.h"
#include "import_setting.h"

#define NO_NODE	"the location constraints that are possible leave its package no node"

static void party_join(const struct package *one, const struct package *other)
{
	struct package *last = other->party;

	if (one->party == other->party)
		return;
	while (last->party_next)
		last = last->party_next;
	last->party_next = one->party;
	each_of_party(other, at)
		at->party = other->party;
}

static void parties_form(struct import *im)
{
	each_package(im, package) {
		package->party = package;
		package->reach.nodes = ~0ULL;
	}
	each_resource(im, at)
		if (at->package && import_is_placed(at))
			import_reach_narrow(im, &at->package->reach, at->reach, true);
	each_relation(im, at)
		if (import_is_following(at) && at->subject->package && at->other->package)
			party_join(at->subject->package, at->other->package);
}

static int stickiness_of(const struct import *im, const struct package *package)
{
	int sum = 0;

	for (unsigned int i = 0; i < package->member_count; i++) {
		int own = 0;

		/* That of an instance does not hold what it follows. */
		if (element_is(package->member[i]->top->element, "clone"))
			continue;
		value_score(import_meta(im, package->member[i], "resource-stickiness") ?:
			    import_setting(im->property, "default-resource-stickiness"), &own);
		sum = value_score_add(sum, own);
	}
	return sum;
}

/* Of a party. @takes: how many of its packages a node can run; that counts more than its score. */
struct merits {
	int takes[CONF_NODES_MAX], score[CONF_NODES_MAX], stickiness;
	bool promotes;
};

static void merits_sum(struct import *im, const struct package *party, struct merits *sum)
{
	each_of_party(party, at) {
		for (unsigned int k = 0; k < im->node_count; k++)
			sum->takes[k] += (int)(at->reach.nodes >> k & 1);
		sum->stickiness = value_score_add(sum->stickiness, stickiness_of(im, at));
		sum->promotes |= !!at->role;
	}
	each_resource(im, at) {
		if (at->parent || !at->package || at->package->party != party)
			continue;
		for (unsigned int k = 0; k < im->node_count; k++)
			if (at->package->reach.nodes >> k & 1)
				sum->score[k] = value_score_add(sum->score[k],
								import_finite_score(at, k));
	}
}

static bool is_better(const struct merits *sum, u8 one, u8 other)
{
	if (sum->takes[one] != sum->takes[other])
		return sum->takes[one] > sum->takes[other];
	return sum->score[one] > sum->score[other];
}

static void nodes_list(const struct import *im, struct package *package, const struct merits *sum)
{
	const struct resource *role = package->role;
	u64 allowed = role ? role->allowed & import_promoted(role->replicas)->allowed : ~0ULL;

	for (unsigned int i = 0; i < package->member_count; i++)
		allowed &= package->member[i]->allowed;
	for (u8 k = 0; k < im->node_count; k++) {
		unsigned int at = package->node_count;

		if (!(allowed >> k & 1))
			continue;
		for (; at && is_better(sum, k, package->node[at - 1]); at--)
			package->node[at] = package->node[at - 1];
		package->node[at] = k;
		package->node_count++;
	}
}

static bool returns(const struct merits *sum, u8 to, u8 from)
{
	return sum->score[to] > value_score_add(sum->score[from], sum->stickiness);
}

/* After the loss of one node a package is on its second node, so that one decides the failback. */
static void policies_choose(struct package *package, const struct merits *sum)
{
	const u8 *node = package->node;
	unsigned int count = 1;

	while (count < package->node_count && sum->takes[node[count]] == sum->takes[*node])
		count++;
	package->spread = sum->score[*node] - sum->score[node[count - 1]];
	package->stickiness = sum->stickiness;
	if (sum->promotes || count == 1 || package->type != CONF_FAILOVER)
		return;
	package->failback = package->spread > 0 && returns(sum, node[0], node[1]);
	package->balanced = !package->spread && (count == package->node_count ||
						 !sum->takes[node[count]]);
	for (unsigned int i = 2; i < count; i++)
		package->uneven |= package->failback ? !returns(sum, node[i - 1], node[i]) :
				   returns(sum, *node, node[i]);
}

static void package_place(struct import *im, struct package *package, const struct merits *sum)
{
	nodes_list(im, package, sum);
	if (package->node_count) {
		policies_choose(package, sum);
		return;
	}
	for (unsigned int i = 0; i < package->member_count; i++)
		import_refuse(im, package->member[i]->element, NO_NODE);
	if (!package->member_count)
		import_refuse(im, package->role->element, NO_NODE);
}

void import_packages_place(struct import *im)
{
	parties_form(im);
	each_package(im, party) {
		struct merits sum = { 0 };

		if (party->party != party)
			continue;
		merits_sum(im, party, &sum);
		each_of_party(party, package)
			package_place(im, package, &sum);
	}
}
