// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The list of the units that each head reaches (UNIT_LISTS). To answer for an idle unit, systemd
 * has to load it. So a list is kept until systemd reloads, or one of its units changes hands.
 */
#include "cmservice_family.h"

#include <base/base_json.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

void service_list_save(const char *path, json_t *units)
{
	int err;

	if (json_object_size(units))
		mkdir(MEMBERS_DIR, 0755);
	err = service_members_save(path, units);
	if (err)
		fprintf(stderr, "cmservice: the guards of units are outdated: %s: %s\n", path,
			strerror(-err));
}

static bool has_any(json_t *list, const json_t *units)
{
	each_unit(list, name)
		if (json_object_get(units, name))
			return true;
	return false;
}

/* Return: a new set of the units that @head reaches; NULL if systemd does not tell. */
static json_t *reached_read(const char *head)
{
	struct family family;
	json_t *reached = service_family_read(&family, head, NULL) ? json_object() : NULL;

	if (reached)
		service_family_survey(&family, head, reached);
	service_family_free(&family);
	return reached;
}

/* Saves the units that several packages reach. Return: a new set of those that came or went. */
static json_t *shared_save(json_t *heads, const json_t *lists)
{
	json_auto_t *users = json_object(), *shared = json_object();
	json_t *changed = json_object(), *package;
	const char *head;

	json_object_foreach(heads, head, package) {
		json_t *list = json_object_get(lists, head);

		if (!list)
			return changed;
		each_unit(list, name)
			if (!json_object_get(users, name))
				utf8_object_set(users, name, package);
			else if (!json_equal(json_object_get(users, name), package))
				utf8_object_set_new(shared, name, json_true());
	}
	service_members_load(MEMBERS_SHARED, changed);
	each_unit(shared, name)
		if (json_object_del(changed, name))
			utf8_object_set_new(changed, name, json_true());
	service_list_save(MEMBERS_SHARED, shared);
	return changed;
}

/*
 * Saves the members of @head for the generator, which cannot ask systemd. A member keeps its guard
 * while it is masked or missing, or while its head is.
 * Return: its new list; NULL if the head is missing, or systemd does not tell.
 */
static json_t *members_save(const char *head)
{
	json_auto_t *reached = json_object();
	char path[BASE_PATH_MAX];
	struct unit_state state;
	struct family family;
	json_t *list = NULL;

	if (service_family_read(&family, head, NULL) && service_bus_state(head, &state) >= 0 &&
	    unit_is_loaded(&state)) {
		list = json_object();
		service_family_survey(&family, head, reached);
		each_unit(reached, name)
			utf8_object_set_new(list, name, utf8_string(
				!json_object_get(family.members, name) ? "" :
				json_object_get(family.parts, name) ? UNIT_PART : UNIT_MEMBER));
		service_guard_masked_add(head, &family);
		base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
		service_list_save(path, family.members);
	}
	service_family_free(&family);
	return list;
}

void service_lists_renew(json_t *heads, const json_t *touched, bool all)
{
	json_auto_t *old = all ? NULL : json_load_file(UNIT_LISTS, 0, NULL);
	json_auto_t *lists = json_object(), *changed = NULL;

	each_unit(heads, head) {
		json_t *list = json_object_get(old, head);

		if (list && !has_any(list, touched)) {
			utf8_object_set(lists, head, list);
			continue;
		}
		json_object_del(old, head);
		utf8_object_set_new(lists, head, reached_read(head));
	}
	/* What is shared decides which units are members. */
	changed = shared_save(heads, lists);
	each_unit(heads, head)
		if ((!json_object_get(old, head) || has_any(json_object_get(old, head), changed)) &&
		    utf8_object_set_new(lists, head, members_save(head)))
			json_object_del(lists, head);
	if (!json_equal(old, lists))
		service_cache_save(UNIT_LISTS, lists);
}
