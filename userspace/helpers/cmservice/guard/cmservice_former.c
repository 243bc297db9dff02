// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A unit that has left the configuration would start on every node where it is enabled. So each
 * node disables it before its guard ends.
 */
#include "cmservice_family.h"

#include <glob.h>
#include <stdio.h>
#include <unistd.h>

#define LINKS_DIR	"/etc/systemd/system/"

json_t *service_former_units(const char *head, json_t *configured)
{
	json_auto_t *family = utf8_pack("{s:b}", head, true);
	json_t *units = json_object();
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
	service_members_load(path, family);
	each_unit(family, unit)
		if (!json_object_get(configured, unit))
			utf8_object_set_new(units, unit, json_true());
	return units;
}

/* A unit that has a guard starts nothing at boot. */
static bool has_guard(const char *unit)
{
	struct unit_state state;

	return service_bus_state(unit, &state) >= 0 && (state.guarded || state.drop_in);
}

/*
 * Remove the links by which other units pull @unit in. Unlike systemctl disable, this keeps its
 * aliases and the links within its family, so that the package can have the unit again.
 * Return: true if there was such a link.
 */
static bool links_remove(const char *unit)
{
	char pattern[BASE_PATH_MAX], parent[UNIT_NAME_SIZE];
	struct unit_state state;
	glob_t found = { 0 };
	bool removed = false;

	if (service_bus_activity(unit, &state) < 0)
		return false;
	base_str_print(pattern, sizeof(pattern), LINKS_DIR "*.{wants,requires,upholds}/%s",
		       state.id);
	glob(pattern, GLOB_BRACE | GLOB_NOESCAPE, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *link = found.gl_pathv[i], *name = link + strlen(LINKS_DIR);

		base_str_print(parent, sizeof(parent), "%.*s", (int)strcspn(name, "/"), name);
		*strrchr(parent, '.') = '\0';
		if (has_guard(parent) || unlink(link))
			continue;
		fprintf(stderr, "cmservice: %s has left its package; removed %s\n", unit, link);
		removed = true;
	}
	globfree(&found);
	return removed;
}

/* Does the system still pull @unit in, as through a generator? True also if that is not known. */
static bool is_pulled_in(const char *unit)
{
	json_auto_t *parents = json_object();
	struct unit_state state;

	if (unit_is(unit, "@.service"))
		return false;
	if (service_bus_list(unit, "WantedBy", parents) < 0 ||
	    service_bus_list(unit, "RequiredBy", parents) < 0)
		return true;
	each_unit(parents, parent)
		if (service_bus_state(parent, &state) < 0 ||
		    (!state.guarded && !state.drop_in &&
		     (state.job || !unit_is_down(&state) || !strcmp(state.file, "enabled") ||
		      !strcmp(parent, "multi-user.target"))))
			return true;
	return false;
}

/* Call @test for each unit of a family. Return: true if any call has. */
static bool family_try(const char *head, json_t *configured, bool (*test)(const char *unit))
{
	json_auto_t *units = service_former_units(head, configured);
	bool any = false;

	each_unit(units, unit)
		any |= test(unit);
	return any;
}

void service_former_disable(json_t *heads, json_t *configured)
{
	json_auto_t *all = json_copy(heads);
	bool removed = false;

	each_unit(all, head)
		removed |= family_try(head, configured, links_remove);
	if (removed && service_bus_call("Reload", "") < 0)
		return;
	each_unit(all, head)
		if (!family_try(head, configured, is_pulled_in))
			json_object_del(heads, head);
}
