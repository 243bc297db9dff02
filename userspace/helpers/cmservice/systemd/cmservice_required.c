// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * For cmcheckconf: does every name that a unit requires resolve on this node? An alias exists only
 * while its unit is enabled, so "systemctl disable" can break a unit that is otherwise complete.
 */
#include "cmservice_family.h"

#include <stdlib.h>

#define UNIT_FILE_MAX	(1 << 16)

/* @seen: the units that were looked at; @strict: the head cannot start without the present one */
struct walk {
	const struct family *family;
	json_t *seen;
	bool strict;
};

static bool declares_alias(const char *unit, const char *alias)
{
	struct unit_state state;
	char *text, *rest, *line;
	bool declares = false;

	if (service_bus_state(unit, &state) < 0 ||
	    base_file_read(state.fragment, UNIT_FILE_MAX, &text) < 0)
		return false;
	for (rest = text; !declares && (line = strsep(&rest, "\n")); )
		declares = !strncmp(line, "Alias=", strlen("Alias=")) && strstr(line, alias);
	free(text);
	return declares;
}

static const char *alias_owner(const struct walk *walk, const char *alias)
{
	each_unit(walk->seen, name)
		if (declares_alias(name, alias))
			return name;
	return NULL;
}

static void lack_report(const struct walk *walk, bool error, const char *parent, const char *unit,
			const struct unit_state *state)
{
	bool missing = !strcmp(state->load, "not-found");
	const char *owner = missing ? alias_owner(walk, unit) : NULL;

	if (owner)
		service_finding(error, "%s needs %s, an alias that exists only while %s is "
				"enabled; run systemctl enable %s", parent, unit, owner, owner);
	else if (missing)
		service_finding(error, "%s needs %s, which is not-found; install it, or if it is "
				"an alias, enable the unit that has it", parent, unit);
	else
		service_finding(error, "%s needs %s, which is %s; run systemctl %s %s", parent,
				unit, state->load,
				strcmp(state->load, "masked") ? "status" : "unmask", unit);
}

/* The package's storage may bring mounts and devices. */
static bool is_checked(const char *unit)
{
	return (unit_is(unit, ".service") || conf_unit_is_head(unit)) &&
	       !service_unit_is_basic(unit);
}

static void required_walk(struct walk *walk, const char *parent)
{
	static const char *const relations[] = { "Requires", "Requisite", "BindsTo" };
	json_auto_t *required = json_object(), *triggered = json_object();
	struct unit_state own, state;

	service_unit_sources_print(parent, !json_object_size(walk->seen));
	utf8_object_set_new(walk->seen, parent, json_true());
	if (service_bus_state(parent, &own) < 0)
		return;
	for (size_t i = 0; i < sizeof(relations) / sizeof(relations[0]); i++)
		service_bus_list(parent, relations[i], required);
	service_bus_list(parent, "Triggers", triggered);
	json_object_update(required, triggered);
	each_unit(required, name) {
		bool is_own = json_object_get(walk->family->members, name) ||
			      json_object_get(walk->family->named, name);
		/* A socket that is up already keeps working until the node reboots. */
		bool works = json_object_get(triggered, name) && unit_is_up(&own);

		if (json_object_get(walk->seen, name) || !is_checked(name) ||
		    service_bus_state(name, &state) < 0)
			continue;
		/* The package's own units have checks of their own. */
		if (!unit_is_loaded(&state) && !is_own)
			lack_report(walk, walk->strict && !works, parent, name, &state);
		else if (!json_object_get(triggered, name))
			required_walk(walk, name);
	}
}

void service_required_validate(const struct family *family, const char *head)
{
	struct walk walk = { family, json_object(), true };

	required_walk(&walk, head);
	walk.strict = false;
	each_unit(family->members, name)
		if (!json_object_get(walk.seen, name))
			required_walk(&walk, name);
	json_decref(walk.seen);
}
