// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that a probe has found active outside the cluster. */
#include "story_private.h"

#include <string.h>

/* The status says that it is so. The journal has the command that ends it. */
static void say(struct story_case *c, const json_t *package)
{
	const char *name = base_json_text(package, "name"),
		   *what = base_json_text(package, "outside");
	const struct story_event *found = story_newest(c->events, "outside-found", "package", name,
						       INT64_MIN, INT64_MAX);

	story_say(c, "now", "Package %s: %s.", name, what);
	story_say(c, "now", "Until then no other node starts %s.", name);
	if (found && strstr(what, story_field(found, "peer")) &&
	    strstr(what, story_field(found, "service")))
		story_todo(c, story_field(found, "command"), "On %s: stops it. The cluster detects "
			   "that automatically.", story_field(found, "peer"));
	if (strcmp(c->kind, "none") || !base_json_is(package, "status", "start_wait"))
		return;
	json_object_update_new(c->story, utf8_pack(
		"{s:s,s:s,s:o}", "kind", "down", "package", name, "headline",
		utf8_sprintf("Package %s is not started: %s.", name, what)));
}

void story_outside(struct story_case *c, const char *name)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(c->status, "packages"), at, package)
		if (*base_json_text(package, "outside") &&
		    (!name || base_json_is(package, "name", name)))
			say(c, package);
}
