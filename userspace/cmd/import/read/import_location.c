// SPDX-License-Identifier: GPL-2.0-or-later
/* Location constraints: scores of resources on nodes. */
#include "import_location.h"
#include "import_constraint.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_ping.h"
#include "import_preference.h"
#include "import_report.h"
#include "import_rule.h"
#include "import_setting.h"

#include <regex.h>

#define PATTERN_SIGNS_MAX	8

bool import_pattern_is_simple(const char *pattern)
{
	unsigned int signs = 0;

	for (const char *at = pattern; *at; at++) {
		if (*at == '{' || (*at == '\\' && (!at[1] || !strchr(".-", at[1]))))
			return false;
		signs += !!strchr("*+?^$", *at);
	}
	return signs <= PATTERN_SIGNS_MAX;
}

/* Pacemaker holds a pattern against the outermost resources only. */
static bool pattern_read(struct import *im, struct targets *targets, const char *pattern)
{
	bool inverted = *pattern == '!';
	regex_t compiled;

	if (!import_spend(im, 1000 + im->resource_count) || !import_pattern_is_simple(pattern) ||
	    regcomp(&compiled, pattern + inverted, REG_EXTENDED | REG_NOSUB))
		return false;
	each_resource(im, at)
		if (!at->parent && at->kind != ROLE &&
		    !regexec(&compiled, at->id, 0, NULL, 0) != inverted)
			import_target_add(im, targets, at);
	regfree(&compiled);
	return true;
}

struct location {
	struct import *im;
	struct element *element;
	struct entry *entry;
	struct targets targets;
	const char *fault, *role;
};

/* A constraint's verdict has to wait until the packages are known. */
struct located {
	const struct resource *resource;
	struct entry *entry;
	bool has_nodes;
	struct located *next;
	u64 disliked;
	const char *id;
};

static void score_add(const struct location *location, struct resource *target, u64 nodes,
		      const int *score)
{
	struct import *im = location->im;
	struct located *located = arena_take(im->arena, sizeof(*located));

	*located = (struct located){ target, location->entry, false, im->located, 0,
				     element_text(location->element, "id") };
	im->located = located;
	target->named |= nodes;
	for (unsigned int i = 0; i < im->node_count; i++) {
		if (!(nodes >> i & 1))
			continue;
		target->score[i] = value_score_add(target->score[i], score[i]);
		located->has_nodes = true;
		located->disliked |= (u64)(score[i] < 0) << i;
	}
}

/* A device's scores say which nodes may use it. @score: NULL if it is not known. */
static void device_score_add(const struct location *location, struct resource *target, u64 nodes,
			     const int *score)
{
	import_say(location->im, location->entry, NOT_NEEDED, "it is about a fence device");
	if (!target->top->fence)
		return;		/* they would count for the package of its group */
	target->named |= nodes;
	for (unsigned int i = 0; score && i < location->im->node_count; i++)
		if (nodes >> i & 1)
			target->score[i] = value_score_add(target->score[i], score[i]);
}

/* @source: the constraint itself, or one of its rules. Any role but the promoted one means all. */
static void score_give(const struct location *location, struct element *source)
{
	bool exclusive = value_is(element_get(location->element, "resource-discovery"),
				  "exclusive");
	const char *fault = location->fault, *role = element_get(source, "role") ?: location->role;
	bool promoted = value_among(role, IMPORT_PROMOTED);
	struct import *im = location->im;
	struct resource *ers = import_ers_of(im, source);
	u64 nodes = import_node_bits(im, element_get(source, "node"));
	int score = -SCORE_INFINITY, scores[CONF_NODES_MAX];
	bool plain = value_score(element_get(source, "score"), &score);

	for (unsigned int i = 0; i < CONF_NODES_MAX; i++)
		scores[i] = score;
	if (score <= 0 || score == SCORE_INFINITY || exclusive || promoted)
		ers = NULL;
	if (source != location->element && !ers && !import_rule_nodes(im, source, &nodes))
		fault = "its rule asks for the time, or for an attribute whose result the "
			"configuration does not fix; see monitored_subnet and "
			"generic_resource_name";
	else if (!plain &&
		 !import_rule_scores(im, element_text(source, "score-attribute"), nodes, scores))
		fault = "its score is neither a number nor a fixed attribute of each node";
	for (unsigned int i = 0; i < location->targets.count && import_spend(im, 1); i++) {
		struct resource *target = location->targets.resource[i];

		if (promoted && target->top->primary)
			target = target->top->primary;
		if ((!promoted || target->kind == ROLE) &&
		    import_ping_location(im, target, source, location->entry,
					 !location->fault && !exclusive))
			continue;
		if (target->fence) {
			device_score_add(location, target, fault ? ~0ULL : nodes,
					 fault ? NULL : scores);
		} else if (promoted && target->kind != ROLE) {
			import_say(im, location->entry, NOT_NEEDED, IMPORT_NO_ROLE);
		} else if (fault && (score < 0 || exclusive)) {
			import_hold(im, target, location->entry, fault);
		} else if (fault) {
			import_say(im, location->entry, NOT_POSSIBLE, "%s", fault);
		} else if (ers) {
			import_relation_add(im, (struct relation){
				RELATION_WITH, target, ers, location->element, location->entry,
				.score = score }, NULL);
		} else {
			score_add(location, target, nodes, scores);
			target->exclusive |= exclusive ? nodes : 0;
			target->confined |= exclusive;
		}
	}
}

void import_location_read(struct import *im, struct element *constraint, struct entry *entry)
{
	struct location location = { .im = im, .element = constraint, .entry = entry,
				     .role = element_get(constraint, "role") };
	const char *pattern = element_get(constraint, "rsc-pattern");
	bool known = !element_get(constraint, "rsc") ||
		     import_targets_add(im, &location.targets, element_text(constraint, "rsc"));

	each_child(constraint, at) {
		unsigned int before = location.targets.count;
		const char *role;

		if (!element_is(at, "resource_set"))
			continue;
		known &= import_targets_add_set(im, &location.targets, at);
		role = element_get(import_resolve(im, at), "role") ?:
		       element_get(constraint, "role");
		if (before && value_among(role, IMPORT_PROMOTED) !=
			      value_among(location.role, IMPORT_PROMOTED))
			location.fault = "its sets name different roles";
		location.role = location.fault ? NULL : role;
	}
	if (!known)
		import_hold(im, NULL, entry, "it names a resource that is not there");
	if (pattern && !pattern_read(im, &location.targets, pattern))
		import_hold(im, NULL, entry, "its pattern is malformed, or too complex");
	if (element_child(constraint, "lifetime"))
		location.fault = "it has a lifetime";
	if (element_get(constraint, "node"))
		score_give(&location, constraint);
	else
		each_child(constraint, at)
			if (element_is(at, "rule") && import_resolve(im, at))
				score_give(&location, import_resolve(im, at));
}

/* ---- verdicts ---- */

static bool is_in_party(const struct resource *resource, const struct package *package)
{
	return resource->package && resource->package->party == package->party;
}

/* Can a score or the stickiness of a colocated resource make up for its score on @node? */
static bool may_be_outweighed(struct import *im, const struct resource *resource, unsigned int node)
{
	const struct package *package = resource->package;
	bool follows = resource->parent && resource->parent + 1 < resource;

	if (!import_spend(im, (im->relation_count + im->resource_count) / 512))
		return false;
	each_resource(im, at)
		if (is_in_party(at, package) && (at->score[node] > 0 || at->kind == ROLE))
			return true;
	each_relation(im, at) {
		bool subject = is_in_party(at->subject, package);
		bool other = is_in_party(at->other, package);

		if (at->kind != RELATION_WITH && at->kind != RELATION_APART)
			continue;
		if (subject ? !at->binding : other)
			return true;
		follows |= other && at->subject->top == resource->top;
	}
	return follows && package->stickiness > 0;
}

/* A finite negative score is a ban only as long as nothing outweighs it. */
static void dislike_judge(struct import *im, const struct located *located)
{
	const struct resource *resource = located->resource;

	for (unsigned int k = 0; k < im->node_count; k++) {
		if (!(located->disliked >> k & 1) || resource->score[k] >= 0 ||
		    resource->score[k] == -SCORE_INFINITY)
			continue;
		if (resource->kind == ROLE)
			import_say(im, located->entry, NOT_POSSIBLE, "Pacemaker adds it to the "
				   "agent's score, and Tocsin takes that score alone; so it bans "
				   "no node of package %s", resource->package->name);
		else if (may_be_outweighed(im, resource, k))
			import_say(im, located->entry, NOT_POSSIBLE, "Pacemaker weighs it against "
				   "the scores of colocated resources; check node_name of package "
				   "%s", resource->package->name);
	}
}

static void location_judge(struct import *im, const struct located *located)
{
	const struct package *package = located->resource->package;
	struct entry *entry = located->entry;

	if (!package && located->resource->lost)
		import_say(im, entry, NOT_POSSIBLE, "%s is not possible", located->resource->id);
	else if (!package || !located->has_nodes)
		import_say(im, entry, NOT_NEEDED, "it has no effect on these nodes");
	else
		import_say(im, entry, CARRIED, "node_name of package %s", package->name);
	if (package)
		dislike_judge(im, located);
	if (package && package->uneven)
		import_note(im, entry, "unlike before, %s", package->failback ?
			    "it also fails back to nodes other than its first" :
			    "it does not fail back from its last node");
	if (package && package->role && package->spread)
		import_note(im, entry, "their order decides only between replicas of equal score");
	if (!strncmp(located->id, "drbd-fence-", strlen("drbd-fence-")))
		import_note(im, entry, "DRBD's handler has left it, because a disk is stale; add "
			    "that node to the package once its disk is up to date");
	if (!strncmp(located->id, "cli-", strlen("cli-")))
		import_note(im, entry,
			    "a manual move has left it, so see whether it is still wanted");
}

void import_locations_judge(struct import *im)
{
	for (const struct located *at = im->located; at; at = at->next)
		location_judge(im, at);
}
