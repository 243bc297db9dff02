// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that a probe has found active outside the cluster. */
#include "story_private.h"

#include <string.h>

/* The newest finding about the package, or about any, if it still holds. */
static const struct story_event *finding(const struct story_events *events, const char *package)
{
	const struct story_event *over, *found = story_newest(
		events, "outside-found", package ? "package" : NULL, package, INT64_MIN, INT64_MAX);

	if (!found)
		return NULL;
	package = story_field(found, "package");
	over = story_newest(events, "outside-over", "package", package, found->at_us, INT64_MAX);
	if (over && !strcmp(story_field(over, "peer"), story_field(found, "peer")))
		return NULL;
	/* A cmcld that was stopped has logged no end. A later start shows that there was one. */
	return story_newest(events, "package-start", "package", package, found->at_us, INT64_MAX) ?
	       NULL : found;
}

static void say(struct story_case *c, const struct story_event *found, bool blocks)
{
	const char *service = story_field(found, "service"), *node = story_field(found, "peer");
	const char *package = story_field(found, "package");

	if (blocks)
		json_object_set_new(c->story, "headline", json_sprintf(
			"Package %s is not started: its service %s is active on %s outside the "
			"cluster.", package, service, node));
	story_say(c, "now", "Service %s is active on %s outside the cluster: no other node starts "
		  "%s.", service, node, package);
	json_array_append_new(json_object_get(c->story, "todo"), json_pack(
		"{s:o,s:s}", "text",
		json_sprintf("On %s: stops it. The cluster detects that automatically.", node),
		"command", story_field(found, "command")));
}

void story_outside_say(struct story_case *c)
{
	const struct story_event *found = finding(c->events, c->package);

	if (found)
		say(c, found, c->last->auto_run && !strcmp(c->last->state, "halted"));
}

void story_outside_other(struct story_case *c)
{
	const struct story_event *found = finding(c->events, NULL);

	if (found && (!c->package || strcmp(c->package, story_field(found, "package"))))
		say(c, found, false);
}

/* A package that has never started has no other events. */
void story_outside_alone(struct story_case *c, const char *package)
{
	const struct story_event *found = finding(c->events, package);
	bool blocks;

	if (!found)
		return;
	package = story_field(found, "package");
	blocks = !story_newest(c->events, "package-state", "package", package, INT64_MIN,
			       INT64_MAX);
	say(c, found, blocks);
	if (!blocks)
		return;
	json_object_set_new(c->story, "kind", json_string("down"));
	json_object_set_new(c->story, "package", json_string(package));
}
