// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a package's units pull in stops after them, unless another unit still needs it. That is the
 * rule of StopWhenUnneeded=, which a unit that runs could get only by a slow reload of systemd.
 */
#include "cmservice_family.h"

#include <glob.h>
#include <unistd.h>

/* Does the system's early boot have this service, or do the cluster's daemons stand on it? */
static bool is_foundation(const char *unit)
{
	return (unit_is(unit, ".service") &&
		!*service_bus_related(unit, "Requires", "sysinit.target")) ||
	       *service_bus_related(unit, "Before", UNIT_CMCLD) ||
	       *service_bus_related(unit, "Before", "tocsin-cmsrvassistd.service");
}

/* Of the other types only the mount of a disk can harm the package's next node. */
static bool may_harm(const char *unit)
{
	if (unit_is(unit, ".mount"))
		return !strncmp(service_bus_property(unit, "What"), "/dev/", strlen("/dev/"));
	return unit_is(unit, ".service") || conf_unit_is_head(unit);
}

/* Adds @names, and what they pull in, to @pulled. The value says whether a unit is up. */
static void pulled_add(json_t *names, json_t *own, json_t *pulled)
{
	struct unit_state state;

	each_unit(names, name) {
		json_auto_t *further = json_object();

		if (json_object_get(pulled, name) || json_object_get(own, name) ||
		    service_unit_is_basic(name) || !may_harm(name) ||
		    service_bus_state(name, &state) < 0 || !unit_is_loaded(&state) ||
		    state.guarded || state.drop_in || is_foundation(name))
			continue;
		utf8_object_set_new(pulled, name, json_boolean(!unit_is_down(&state) || state.job));
		service_unit_pulls(name, further);
		/* The stop of a timer, path or socket leaves what that has started. */
		if (!unit_is(name, ".service"))
			service_bus_list(name, "Triggers", further);
		pulled_add(further, own, pulled);
	}
}

json_t *service_pulled_wanted(json_t *own)
{
	json_t *wanted = json_object();

	service_bus_remember(true);
	each_unit(own, name)
		service_unit_pulls(name, wanted);
	return wanted;
}

static json_t *pulled_read(json_t *own, json_t *wanted)
{
	json_t *pulled = json_object();

	service_bus_remember(true);
	pulled_add(wanted, own, pulled);
	return pulled;
}

static void mark_print(const struct service *service, char mark[BASE_PATH_MAX])
{
	base_str_print(mark, BASE_PATH_MAX, UNIT_PULLED_BY "%s", service->unit);
}

void service_pulled_mark(const struct service *service, json_t *members)
{
	json_auto_t *own = members ? json_copy(members) : json_object();
	json_auto_t *wanted = NULL, *pulled = NULL;
	char mark[BASE_PATH_MAX];

	utf8_object_set_new(own, service->unit, json_false());
	wanted = service_pulled_wanted(own);
	pulled = pulled_read(own, wanted);
	mark_print(service, mark);
	each_unit(pulled, name)
		if (json_is_false(json_object_get(pulled, name)))
			service_unit_mark(name, mark, true);
}

/* The marks still name what the start has pulled in when the units' files have changed. */
static json_t *marked_read(const char *mark)
{
	char pattern[BASE_PATH_MAX];
	json_t *marked = json_object();
	glob_t found = { 0 };

	base_str_print(pattern, sizeof(pattern), UNIT_RUN_DIR "/*.d/%s", mark);
	glob(pattern, GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		found.gl_pathv[i][strlen(found.gl_pathv[i]) - strlen(".d/") - strlen(mark)] = 0;
		utf8_object_set_new(marked, basename(found.gl_pathv[i]), json_true());
	}
	globfree(&found);
	return marked;
}

/* Does a unit beside @leaving need @unit? The system's targets still do during a shutdown. */
static bool is_needed(const char *unit, json_t *leaving)
{
	static const char *const relations[] = {
		"WantedBy", "RequiredBy", "RequisiteOf", "BoundBy", "UpheldBy", "TriggeredBy",
	};
	json_auto_t *users = json_object();
	struct unit_state state;

	if (service_bus_state(unit, &state) < 0 || state.guarded || state.drop_in)
		return true;
	for (size_t i = 0; i < sizeof(relations) / sizeof(relations[0]); i++)
		service_bus_list(unit, relations[i], users);
	each_unit(users, name)
		if (!json_object_get(leaving, name) &&
		    ((unit_is(name, ".target") && service_unit_is_basic(name)) ||
		     service_bus_state(name, &state) < 0 || !unit_is_down(&state) || state.job))
			return true;
	return false;
}

static const char *needed_find(json_t *leaving)
{
	each_unit(leaving, name)
		if (is_needed(name, leaving))
			return name;
	return NULL;
}

/* A unit with RefuseManualStop= stays. */
static bool leaving_stop(struct service *service, json_t *leaving)
{
	json_auto_t *stopping = json_object();
	const char *needed;

	while ((needed = needed_find(leaving)))
		json_object_del(leaving, needed);
	service_bus_remember(false);
	each_unit(leaving, name)
		if (service_bus_call("StopUnit", "ss", name, "replace") >= 0)
			utf8_object_set_new(stopping, name, json_true());
	return service_units_stop(service, stopping);
}

/* A mount that was there before the start may be the package's own, which a later step unmounts. */
bool service_pulled_end(struct service *service, json_t *own, json_t *wanted)
{
	json_auto_t *pulled = pulled_read(own, wanted), *marked = NULL, *leaving = NULL;
	char mark[BASE_PATH_MAX], directory[BASE_PATH_MAX];

	mark_print(service, mark);
	marked = marked_read(mark);
	leaving = json_copy(marked);
	each_unit(pulled, name)
		if (json_is_true(json_object_get(pulled, name)) && !unit_is(name, ".mount"))
			utf8_object_set_new(leaving, name, json_true());
	if (!leaving_stop(service, leaving))
		return false;
	each_unit(marked, name) {
		service_unit_mark(name, mark, false);
		base_str_print(directory, sizeof(directory), UNIT_RUN_DIR "/%s.d", name);
		rmdir(directory);
	}
	return true;
}
