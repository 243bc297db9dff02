// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_after.h"
#include "import_fail.h"
#include "import_placing.h"
#include "import_report.h"

/* Is @first among the packages that start before @package, for the sake of @relation? */
static bool follows(struct import *im, struct package *package, const struct package *first,
		    const struct relation *relation)
{
	if (package == first)
		return true;
	if (package->searched_for == relation || !import_spend(im, 1))
		return false;
	package->searched_for = relation;
	each_dependency(package, at)
		if (!at->down && follows(im, at->other, first, relation))
			return true;
	for (unsigned int i = 0; i < package->after_count; i++)
		if (follows(im, package->after[i].other, first, relation))
			return true;
	return false;
}

/* Return: why it is not possible, or NULL. */
static const char *after_add(struct import *im, const struct relation *relation)
{
	struct package *package = relation->subject->package, *other = relation->other->package;

	if (relation->serial)
		return "packages can have a fixed order, but do not take turns in any order";
	for (unsigned int i = 0; i < package->after_count; i++)
		if (package->after[i].other == other)
			return NULL;
	if (follows(im, other, package, relation))
		return "other constraints start these packages in the opposite order";
	if (package->after_count == CONF_AFTER_MAX)
		return "the package has as many lines start_after as it may have";
	package->after[package->after_count].other = other;
	package->after[package->after_count++].element = relation->element;
	return NULL;
}

void import_after_form(struct import *im, const struct relation *relation)
{
	const struct package *other = relation->other->package;
	const char *fault = after_add(im, relation);

	if (fault) {
		import_say(im, relation->entry, NOT_POSSIBLE, "%s", fault);
		return;
	}
	import_say(im, relation->entry, CARRIED, "package %s has start_after %s",
		   relation->subject->package->name, other->name);
	if (other->type != CONF_FAILOVER)
		import_note(im, relation->entry, "it waits for one instance, and not for all");
}
