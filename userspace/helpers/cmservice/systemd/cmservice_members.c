// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Which units belong to the unit that a package names. A group brings the units that are PartOf= it
 * or that it pulls in. A service brings those that are PartOf= it, and those that it pulls in if
 * they are bound to it or trigger it. A timer, path or socket brings what it triggers. A job brings
 * its OnSuccess= and the jobs that it pulls in.
 */
#include "cmservice_family.h"

#include <stdio.h>
#include <stdlib.h>

#include <base/base_utf8.h>

#define LIST_MAX	(1 << 20)
#define TEMPLATE	"@.service"

static void words_add(json_t *set, const char *text)
{
	while (*(text += strspn(text, " \n"))) {
		int length = (int)strcspn(text, " \n");
		char name[UNIT_NAME_SIZE];

		base_str_print(name, sizeof(name), "%.*s", length, text);
		if (length < UNIT_NAME_SIZE && base_utf8_valid(name, strlen(name)) &&
		    !strchr(name, '/') && !json_object_get(set, name))
			utf8_object_set_new(set, name, json_false());
		text += length;
	}
}

bool service_family_boots(const struct family *family, const char *unit)
{
	json_t *above = json_object();
	struct unit_state state;
	bool boots = false;

	service_bus_list(unit, "WantedBy", above);
	service_bus_list(unit, "RequiredBy", above);
	each_unit(above, name)
		boots |= unit_is(name, ".target") && !json_object_get(family->members, name) &&
			 !json_object_get(family->named, name) &&
			 service_bus_state(name, &state) >= 0 && !state.guarded && !state.drop_in &&
			 (state.job || !unit_is_down(&state) || !strcmp(name, "multi-user.target"));
	json_decref(above);
	return boots;
}

/* A unit that the system starts, too, is no member merely because it is pulled in. */
static bool is_of_system(const struct family *family, const struct unit_state *state)
{
	/* "systemctl enable" must not take a member out of its package. */
	if (state->guarded || state->drop_in)
		return false;
	return !strncmp(state->id, "systemd-", strlen("systemd-")) ||
	       service_family_boots(family, state->id) ||
	       (unit_is(state->trigger, ".socket") && service_family_boots(family, state->trigger));
}

static bool members_add(struct family *family, const char *unit);
static bool steps_add(struct family *family, const char *job);

/* A unit that stops with its parent stays a member if another package merely pulls it in. */
static bool is_shared(const char *unit, const char *relation)
{
	json_auto_t *shared = json_object();

	if (service_guard_is_foreign(unit))
		return true;
	if (!strcmp(relation, "ConsistsOf") || !strcmp(relation, "BoundBy") ||
	    !strcmp(relation, "TriggeredBy"))
		return false;
	service_members_load(MEMBERS_SHARED, shared);
	return json_object_get(shared, unit);
}

/* Such a unit belongs to the package even if it is enabled. */
static bool serves_only(const char *parent, const char *relation)
{
	return !strcmp(relation, "TriggeredBy") ||
	       (!strcmp(relation, "ConsistsOf") && service_unit_is_group(parent));
}

/* @parent has @unit in its list @relation. */
static bool member_add(struct family *family, const char *parent, const char *unit,
		       const char *relation)
{
	bool pulled = strcmp(relation, "Triggers");
	bool part = (pulled && unit_is(parent, ".service")) ||
		    json_object_get(family->parts, parent);
	struct unit_state state;

	family->starts_named |= !!json_object_get(family->named, unit);
	if (json_object_get(family->named, unit) || json_object_get(family->members, unit) ||
	    service_unit_is_basic(unit) || (part && unit_is(unit, ".mount")))
		return true;
	if (service_bus_state(unit, &state) < 0)
		return false;
	if ((!unit_is(unit, ".service") && !conf_unit_is_head(unit)) ||
	    (!strcmp(relation, "Wants") && !unit_is_loaded(&state)) ||
	    (part && is_shared(unit, relation)) ||
	    (pulled && !serves_only(parent, relation) && is_of_system(family, &state)))
		return !utf8_object_set_new(family->others, unit, json_true());
	json_object_del(family->others, unit);
	if (part)
		utf8_object_set_new(family->parts, unit, json_true());
	return !utf8_object_set_new(family->members, unit, json_boolean(pulled)) &&
	       members_add(family, unit) &&
	       (!unit_is(unit, ".service") || (pulled && !service_unit_is_job(unit)) ||
		steps_add(family, unit));
}

/* A daemon that a job needs may serve others. So do the early units, such as modprobe@.service. */
static bool step_add(struct family *family, const char *job, const char *unit, const char *relation)
{
	struct unit_state state;

	if (!unit_is(unit, ".service") || json_object_get(family->named, unit) ||
	    json_object_get(family->members, unit) || service_unit_is_basic(unit))
		return true;
	if (service_bus_state(unit, &state) < 0)
		return false;
	if (!*service_bus_related(unit, "Requires", "sysinit.target") ||
	    (strcmp(relation, "OnSuccess") && !service_unit_is_job(unit)))
		return true;
	if (is_of_system(family, &state) || (!state.guarded && !state.drop_in && state.trigger[0] &&
					     service_family_boots(family, state.trigger)))
		return !utf8_object_set_new(family->others, unit, json_true());
	return member_add(family, job, unit, "Triggers");
}

/* A unit that is bound to @parent may be a mere client, unless @parent starts it. */
static bool bound_add(struct family *family, const char *parent, const char *unit,
		      const char *relation)
{
	json_auto_t *pulled = json_object();

	return service_unit_pulls(parent, pulled) &&
	       (!json_object_get(pulled, unit) || member_add(family, parent, unit, relation));
}

/* A socket, path or timer that @parent pulls in, or that stops with it, is of no use without it. */
static bool trigger_add(struct family *family, const char *parent, const char *unit,
			const char *relation)
{
	json_auto_t *tied = json_object();

	return service_unit_pulls(parent, tied) &&
	       service_bus_list(parent, "ConsistsOf", tied) >= 0 &&
	       (!json_object_get(tied, unit) || member_add(family, parent, unit, relation));
}

static bool related_add(struct family *family, const char *unit, const char *relation,
			bool (*add)(struct family *, const char *, const char *, const char *))
{
	json_t *related = json_object();
	bool known = service_bus_list(unit, relation, related) >= 0;

	each_unit(related, name)
		known = known && add(family, unit, name, relation);
	json_decref(related);
	return known;
}

/* OnFailure= is left out, because many units share one that sends mail. */
static bool steps_add(struct family *family, const char *job)
{
	return related_add(family, job, "Requires", step_add) &&
	       related_add(family, job, "BindsTo", step_add) &&
	       related_add(family, job, "Wants", step_add) &&
	       related_add(family, job, "OnSuccess", step_add);
}

static bool members_add(struct family *family, const char *unit)
{
	static const char *const relations[] = {
		"ConsistsOf", "Requires", "BindsTo", "Upholds", "Wants",
	};
	const char *accept = unit_is(unit, ".socket") ? service_bus_property(unit, "Accept") : "no";
	char template[UNIT_NAME_SIZE];

	if (unit_is(unit, ".service") && !service_unit_is_group(unit))
		return related_add(family, unit, "TriggeredBy", trigger_add) &&
		       related_add(family, unit, "ConsistsOf", member_add) &&
		       related_add(family, unit, "BoundBy", bound_add);
	if (!strcmp(accept, "yes")) {
		base_str_print(template, sizeof(template), "%.*s" TEMPLATE,
			       (int)((strchr(unit, '@') ?: strrchr(unit, '.')) - unit), unit);
		return !utf8_object_set_new(family->members, template, json_false());
	}
	if (!service_unit_is_group(unit))
		return *accept && related_add(family, unit, "Triggers", member_add);
	for (size_t i = 0; i < sizeof(relations) / sizeof(relations[0]); i++)
		if (!related_add(family, unit, relations[i], member_add))
			return false;
	return true;
}

bool service_family_read(struct family *family, const char *head, const char *named)
{
	json_t *aliases = json_object();
	struct unit_state state;
	bool known = true;

	*family = (struct family){
		json_object(), json_object(), json_object(), json_object(), false,
	};
	service_bus_remember(true);
	words_add(aliases, named ?: head);
	each_unit(aliases, name)
		known = known && service_bus_list(name, "Names", family->named) >= 0;
	json_decref(aliases);
	return known && service_bus_state(head, &state) >= 0 && members_add(family, state.id);
}

/* Is @unit started only because it is pulled in? Then so is what it pulls in. */
static bool is_only_pulled(const struct family *family, const char *unit)
{
	struct unit_state state;

	return service_bus_state(unit, &state) >= 0 && unit_is_loaded(&state) && !state.guarded &&
	       !state.drop_in && !is_of_system(family, &state);
}

static void pulled_survey(const struct family *family, const char *unit, json_t *reached)
{
	json_auto_t *pulled = json_object();

	service_unit_pulls(unit, pulled);
	each_unit(pulled, name) {
		if (json_object_get(reached, name) || service_unit_is_basic(name) ||
		    (!unit_is(name, ".service") && !conf_unit_is_head(name)))
			continue;
		utf8_object_set_new(reached, name, json_true());
		if (is_only_pulled(family, name))
			pulled_survey(family, name, reached);
	}
}

void service_family_survey(const struct family *family, const char *head, json_t *reached)
{
	json_object_update(reached, family->named);
	json_object_update(reached, family->members);
	pulled_survey(family, head, reached);
	each_unit(family->members, name)
		pulled_survey(family, name, reached);
	json_object_update(reached, family->others);
}

void service_family_free(struct family *family)
{
	json_decref(family->members);
	json_decref(family->named);
	json_decref(family->others);
	json_decref(family->parts);
}

bool service_family_units(const struct family *family, json_t *units)
{
	char pattern[UNIT_NAME_SIZE];

	each_unit(family->members, name)
		if (unit_is(name, TEMPLATE) ?
		    service_bus_loaded(unit_instance(name, "*", pattern), units) < 0 :
		    utf8_object_set_new(units, name, json_false()))
			return false;
	return true;
}

struct service service_member(const struct service *service, const char *unit)
{
	struct service member = *service;

	if (!strcmp(unit, service->unit))
		return member;
	member.head = service->unit;
	member.unit = unit;
	member.name = service_drop_in_owner(unit) ?: service->name;
	member.probe = unit_is(service->unit, ".service") ? service->probe : NULL;
	member.stop_failed = service_unit_marked(unit, UNIT_STOP_FAILED);
	return member;
}

/* ---- lists ---- */

void service_members_load(const char *path, json_t *members)
{
	char *text;

	if (base_file_read(path, LIST_MAX, &text) < 0)
		return;
	words_add(members, text);
	free(text);
}

int service_members_save(const char *path, json_t *members)
{
	char *text = NULL;
	size_t length;
	FILE *out = open_memstream(&text, &length);
	json_t *saved;
	bool same;
	int err;

	if (!out)
		return -ENOMEM;
	saved = json_object();
	service_members_load(path, saved);
	same = json_object_size(saved) == json_object_size(members);
	each_unit(members, name) {
		fprintf(out, "%s\n", name);
		same &= !!json_object_get(saved, name);
	}
	err = fclose(out) ? -ENOMEM : same ? 0 : base_file_write(path, text, length, 0644);
	json_decref(saved);
	free(text);
	return err;
}

/* What members_add() would find for most services, without the cost of all their properties. */
static bool has_no_members(const char *unit)
{
	json_auto_t *tied = json_object();

	return unit_is(unit, ".service") && !service_unit_is_group(unit) &&
	       service_bus_list(unit, "ConsistsOf", tied) >= 0 &&
	       service_bus_list(unit, "TriggeredBy", tied) >= 0 &&
	       service_bus_list(unit, "BoundBy", tied) >= 0 && !json_object_size(tied);
}

int service_members_print(const char *units)
{
	json_t *heads = json_object();
	struct family family;
	bool known = true;

	words_add(heads, units);
	each_unit(heads, head) {
		if (has_no_members(head))
			continue;
		known = service_family_read(&family, head, NULL);
		each_unit(family.members, name)
			printf("%s %s%s\n", head, name,
			       json_object_get(family.parts, name) ? " part" : "");
		service_family_free(&family);
		service_bus_remember(false);
		if (!known)
			break;
	}
	json_decref(heads);
	return !known;
}
