// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that is a timer, socket, path or target: its start. */
#include "cmservice_family.h"

/* The guard may be outdated, if the unit has just moved to this package. */
static bool members_are_free(struct service *service, const struct family *family)
{
	each_unit(family->members, name) {
		if (!service_guard_is_foreign(name))
			continue;
		service_guards_update(true);
		if (service_guard_is_foreign(name))
			return service_fail(service, ASSIST_CAUSE_START, "%s starts %s, which "
					    "belongs to another package", service->unit, name);
	}
	return true;
}

/* A member with a permit may have been started by another timer or socket of the package. */
static bool any_runs(const struct service *service, const struct family *family)
{
	json_t *units = json_object();
	struct unit_state state;
	bool runs = false;

	service_family_units(family, units);
	each_unit(units, name)
		if (!runs && !service_unit_marked(name, UNIT_PERMIT))
			runs = service_bus_state(name, &state) >= 0 && !unit_is_down(&state);
	json_decref(units);
	return runs || (service_bus_state(service->unit, &state) >= 0 && !unit_is_down(&state));
}

static int permit(const struct service *service)
{
	return service_unit_permit(service, true) ?: service_drop_in_write(service, false);
}

/* All drop-ins are written before any is loaded, so that one reload of systemd is enough. */
static bool drop_ins_load(struct service *service, const struct family *family)
{
	char path[BASE_PATH_MAX];
	int err;

	base_str_print(path, sizeof(path), FAMILY_OF_RUN, service->unit);
	service->starts_named = family->starts_named;
	err = permit(service) ?: service_members_save(path, family->members);
	each_unit(family->members, name) {
		struct service member = service_member(service, name);

		if (!err && !service_unit_marked(name, UNIT_PERMIT))
			err = permit(&member);
	}
	if (err)
		return service_fail(service, ASSIST_CAUSE_START, UNIT_RUN_DIR ": %s",
				    strerror(-err));
	each_unit(family->members, name)
		if (service_drop_in_refresh(name, false) < 0)
			return service_bus_failed(service);
	return service_drop_in_refresh(service->unit, false) >= 0 || service_bus_failed(service);
}

/* A target stays active when its units fail. Jobs may fail. */
static json_t *watched_of(const struct family *family)
{
	json_t *watched = json_object();

	each_unit(family->members, name)
		if (json_is_true(json_object_get(family->members, name)) &&
		    !service_unit_is_job(name))
			json_object_set_new(watched, name, json_true());
	return watched;
}

static bool head_start(struct service *service, const struct family *family)
{
	struct unit_state state;

	service_freeze_note(service, family->members);
	if (!drop_ins_load(service, family) ||
	    !service_unit_job(service, "StartUnit", service->start_ns, &state))
		return false;
	if (!unit_is_up(&state))
		return service_unit_failed(service, ASSIST_CAUSE_START, &state);
	service_unit_watch_begin(&state, watched_of(family));
	return service_unit_watch(service, 0);
}

static bool family_start(struct service *service)
{
	bool again = service_note_recall(service), good;
	struct family family;

	good = (service_family_read(&family, service->unit, service->units) ||
		service_bus_failed(service)) && members_are_free(service, &family) &&
	       service_note_save(service);
	/* The last run has failed, or something was started outside the cluster. */
	if (good && (again || any_runs(service, &family)))
		good = service_family_end(service);
	good = good && head_start(service, &family);
	service_family_free(&family);
	return good;
}

/* The guards come first, so that the answer stays true. */
static bool family_is_active(struct service *service)
{
	struct family family;
	bool guarded = service_unit_is_guarded(service->unit), active;

	service_guard_members_save(service->unit);
	service_family_read(&family, service->unit, service->units);
	each_unit(family.members, name)
		guarded &= service_unit_is_guarded(name);
	if (!guarded)
		service_guards_update(false);
	active = any_runs(service, &family);
	service_family_free(&family);
	return active;
}

static void family_timeouts(struct service *service)
{
	struct family family;

	service_family_read(&family, service->unit, service->units);
	each_unit(family.members, name) {
		struct service member = service_member(service, name);

		service_unit.timeouts(&member);
		service->halt_ns = member.halt_ns;
		if (json_is_true(json_object_get(family.members, name)))
			service->start_ns = member.start_ns;
	}
	service_family_free(&family);
}

const struct service_type service_family = {
	.start = family_start, .watch = service_unit_watch, .abort = service_family_kill,
	.stop = service_family_stop, .validate = service_family_validate,
	.is_active = family_is_active, .remains = service_family_remains,
	.timeouts = family_timeouts,
};
