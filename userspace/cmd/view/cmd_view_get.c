// SPDX-License-Identifier: GPL-2.0-or-later
/* Reading the status document. */
#include "cmd_view.h"

#include <hold/hold.h>

#include <string.h>

const char *view_text(const json_t *object, const char *member)
{
	const json_t *value = json_object_get(object, member);

	if (json_is_null(value))
		return "-";
	return json_is_string(value) ? json_string_value(value) : "unknown";
}

bool view_is(const json_t *object, const char *member, const char *text)
{
	return !strcmp(view_text(object, member), text);
}

const char *view_switch(const json_t *object, const char *member)
{
	if (!json_object_get(object, member))
		return "unknown";
	return base_json_flag(object, member) ? "enabled" : "disabled";
}

json_t *view_find(const json_t *status, const char *list, const char *name)
{
	return base_json_named(json_object_get(status, list), name);
}

bool view_wanted(const char *const *names, const char *name)
{
	if (!names)
		return true;
	for (; *names; names++)
		if (!strcmp(*names, name))
			return true;
	return false;
}

bool view_hold_wanted(const json_t *hold, const struct view_filter *filter)
{
	const char *purpose = view_text(hold, "for");

	if (!view_wanted(filter->nodes, view_text(hold, "node")))
		return false;
	return !filter->packages ||
	       (!strncmp(purpose, HOLD_FOR_PACKAGE, strlen(HOLD_FOR_PACKAGE)) &&
		view_wanted(filter->packages, purpose + strlen(HOLD_FOR_PACKAGE)));
}

const json_t *view_arbiter(const json_t *status, const json_t *node, const char *kind)
{
	const json_t *server = json_object_get(node, kind);

	if (!server && view_is(status, "self", view_text(node, "name")))
		server = json_object_get(json_object_get(status, "cluster"), kind);
	return json_is_object(server) ? server : NULL;
}

/* "up" of one interface is enough. */
const char *view_subnet_on(const json_t *node, const char *subnet)
{
	const json_t *reported = view_find(node, "subnets", subnet);
	const char *found = NULL;
	const json_t *link;
	size_t at;

	json_array_foreach(json_object_get(node, "interfaces"), at, link) {
		if (!json_object_get(link, "subnet") || !view_is(link, "subnet", subnet))
			continue;
		if (!found || view_is(link, "status", "up"))
			found = view_text(link, "status");
		/* A standby carries it, or the interface is down for another of its subnets. */
		if (reported && (json_object_get(link, "moved_to") || json_object_get(link, "why")))
			return view_text(reported, "status");
	}
	return found;
}

const char *view_subnet_status(const json_t *status, const json_t *package, const char *subnet)
{
	const char *owner = json_string_value(json_object_get(package, "node"));
	const char *best = NULL, *found;
	const json_t *node;
	size_t at;

	if (owner)
		return view_subnet_on(view_find(status, "nodes", owner), subnet);
	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		found = view_subnet_on(view_find(status, "nodes", view_text(node, "name")),
				       subnet);
		if (found && (!best || !strcmp(found, "up")))
			best = found;
	}
	return best;
}
