// SPDX-License-Identifier: GPL-2.0-or-later
/* Colocations with a finite score, and SAP's rule on runs_ers, as preferences of packages. */
#include "import_preference.h"
#include "import_dependency.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"

#include <stdlib.h>

#define RUNS_ERS	"runs_ers_"

/* The agent of an ERS sets runs_ers_SID to 1 on its node. */
struct resource *import_ers_of(struct import *im, const struct element *rule)
{
	const struct element *test = element_first(rule);
	const char *attribute = element_text(test, "attribute"), *sid;
	struct resource *found = NULL;

	if (!element_is(test, "expression") || test->next ||
	    strncmp(attribute, RUNS_ERS, strlen(RUNS_ERS)) ||
	    !value_is(element_get(test, "operation"), "eq") ||
	    !value_is(element_get(test, "value"), "1") || !import_spend(im, im->resource_count))
		return NULL;
	sid = arena_print(im->arena, "%s_", attribute + strlen(RUNS_ERS));
	each_resource(im, at) {
		if (!import_is_agent(at, "SAPInstance") ||
		    !value_true(import_setting(at->parameter, "IS_ERS")) ||
		    strncmp(import_setting(at->parameter, "InstanceName") ?: "", sid, strlen(sid)))
			continue;
		if (found)
			return NULL;
		found = at;
	}
	return found;
}

struct preference *import_preference_find(const struct package *package,
					  const struct package *other)
{
	for (struct preference *at = package->preference; at; at = at->next)
		if (at->other == other)
			return at;
	return NULL;
}

const char *import_preference_keyword(const struct preference *preference)
{
	return preference->score > 0 ? "prefer_with" : "prefer_away_from";
}

bool import_is_preference(const struct relation *relation)
{
	return !relation->binding &&
	       (relation->kind == RELATION_WITH || relation->kind == RELATION_APART);
}

static bool is_settled(const struct package *package, const struct package *other)
{
	const struct dependency *dependency = import_dependency_find(package, other);

	return dependency && dependency->location != CONF_ANY_NODE;
}

/* The scores of all constraints between two packages add up. */
static void score_add(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;
	struct preference **at = &package->preference;

	while (*at && (*at)->other != other)
		at = &(*at)->next;
	if (!*at) {
		*at = arena_take(im->arena, sizeof(**at));
		**at = (struct preference){ other, .element = relation->element };
	}
	(*at)->score = value_score_add((*at)->score, relation->score);
}

static void differences_note(struct import *im, const struct relation *relation, int score)
{
	struct package *package = relation->subject->package;
	struct entry *entry = relation->entry;

	if (package->failback)
		import_note(im, entry, "that rules out automatic failback to its first node");
	else if (package->spread > abs(score))
		import_note(im, entry, "unlike before, it counts more than the order of its nodes");
	if (score < 0 && package->role)
		import_note(im, entry, "it decides only between replicas of equal score");
	else if (score < 0 && -score <= package->stickiness)
		import_note(im, entry, "unlike before, it also moves away while it runs");
	if (score > package->stickiness && !element_is(relation->element, "rsc_location"))
		import_note(im, entry, "unlike before, it does not follow while it runs");
}

void import_preference_form(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;

	if (package->type != CONF_FAILOVER && relation->score > 0)
		import_say(im, relation->entry, NOT_NEEDED, "it runs on all its nodes anyway");
	else if (package->type != CONF_FAILOVER)
		import_say(im, relation->entry, NOT_POSSIBLE,
			   "a multi-node package runs on all its nodes, and has no preferences");
	else if (is_settled(package, other) || is_settled(other, package))
		import_say(im, relation->entry, NOT_NEEDED,
			   "a dependency decides whether %s and %s share a node", package->name,
			   other->name);
	else if (package->failback && package->spread >= abs(relation->score))
		import_say(im, relation->entry, NOT_POSSIBLE, "the scores of its nodes count more, "
			   "and a package with automatic failback has no preferences");
	else
		score_add(im, relation);
}

void import_preferences_judge(struct import *im)
{
	each_relation(im, at) {
		const struct package *package = at->subject->package;
		const struct preference *sum = package && import_is_preference(at) ?
			import_preference_find(package, at->other->package) : NULL;

		if (sum && !sum->score) {
			import_say(im, at->entry, NOT_NEEDED, "other scores cancel it out");
		} else if (sum) {
			import_say(im, at->entry, CARRIED, "package %s has %s %s", package->name,
				   import_preference_keyword(sum), sum->other->name);
			differences_note(im, at, sum->score);
		}
	}
	each_package(im, package)
		for (const struct preference *at = package->preference; at; at = at->next)
			package->failback &= !at->score;
}
