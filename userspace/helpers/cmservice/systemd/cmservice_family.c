// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that is a systemd unit with its members: the start. */
#include "cmservice_copy.h"
#include "cmservice_health.h"
#include "cmservice_output.h"

#include <stdlib.h>
#include <unistd.h>

static const char *foreign_unit(json_t *units)
{
	each_unit(units, name)
		if (service_guard_is_foreign(name))
			return name;
	return NULL;
}

static bool all_are_guarded(const struct service *service, const struct family *family)
{
	each_unit(family->members, name)
		if (!service_unit_is_guarded(name))
			return false;
	return service_unit_is_guarded(service->unit);
}

static bool none_is_foreign(const struct service *service, const struct family *family)
{
	return !foreign_unit(family->members) && !foreign_unit(family->others);
}

/*
 * Updates the guards unless they are @good, and then reads @family anew. After a change all new
 * packages are probed at once, and one update serves them all.
 * Return: false if systemd does not tell.
 */
static bool guards_complete(const struct service *service, struct family *family,
			    bool (*good)(const struct service *, const struct family *))
{
	json_auto_t *units = json_object();
	struct conf *conf = NULL;
	int lock;

	if (good(service, family))
		return true;
	service_family_survey(family, service->unit, units);
	lock = service_guards_lock();
	service_bus_remember(false);
	service_bus_remember(true);
	if (!good(service, family))
		service_guards_update(&conf, lock, units);
	free(conf);
	if (lock >= 0)
		close(lock);
	service_family_free(family);
	return service_family_read(family, service->unit, service->units);
}

/* The guards may be outdated, if a unit has just moved to this package. */
static bool members_read(const struct service *service, struct family *family)
{
	return service_family_read(family, service->unit, service->units) &&
	       guards_complete(service, family, none_is_foreign);
}

static bool members_are_free(struct service *service, const struct family *family)
{
	const char *foreign = foreign_unit(family->members);

	return !foreign || service_fail(service, ASSIST_CAUSE_START, "%s starts %s, which belongs "
					"to another package", service->unit, foreign);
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

static bool head_start(struct service *service)
{
	enum health_verdict members;
	struct unit_state state;

	service_output_start(service->unit);
	if (!service_unit_job(service, "StartUnit", service->start_ns, &state)) {
		service_health_late_log(service);
		return false;
	}
	if (!strcmp(state.active, "inactive") && service_health_blame(service))
		return false;
	if (!unit_is_up(&state))
		return service_unit_failed(service, ASSIST_CAUSE_START, &state);
	while ((members = service_health_look(service, service->start_ns)) == HEALTH_COMING)
		service_bus_wait(&state, base_clock_ns() + UNIT_POLL_NS);
	service_unit_watch_begin(&state);
	return members == HEALTH_UP;
}

static bool units_start(struct service *service, const struct family *family)
{
	service_pulled_mark(service, family->members);
	if (!drop_ins_load(service, family))
		return false;
	service_copy_save(service, service->unit);
	each_unit(family->members, name)
		service_copy_save(service, name);
	if (service_health_begin(service, family) && head_start(service)) {
		service_freeze_note(service, family->members);
		return true;
	}
	service->cause = ASSIST_CAUSE_START;
	if (unit_is(service->unit, ".service"))
		service_unit_refusal_reset(service->unit);
	return false;
}

static bool family_start(struct service *service)
{
	bool again = service_note_recall(service), good;
	struct family family;

	if (!again && !service_unit_may_start(service))
		return false;
	if (service_is_single(service)) {
		service_pulled_mark(service, NULL);
		return service_unit.start(service);
	}
	good = (members_read(service, &family) || service_bus_failed(service)) &&
	       members_are_free(service, &family) && service_note_save(service);
	/* The last run has failed, or something was started outside the cluster. */
	if (good && (again || any_runs(service, &family)))
		good = service_family_end(service) && service_unit_may_start(service);
	good = good && units_start(service, &family);
	service_family_free(&family);
	return good;
}

/* A restart policy starts a container at boot, without its unit. */
static bool any_container_runs(struct service *service, const struct family *family)
{
	each_unit(family->members, name) {
		struct service member = service_member(service, name);

		if (unit_is(name, ".service") && !service_unit_marked(name, UNIT_PERMIT) &&
		    service_container_look(&member) == SERVICE_ACTIVE)
			return true;
	}
	return unit_is(service->unit, ".service") &&
	       service_container_look(service) == SERVICE_ACTIVE;
}

/* The guards come first, so that the answer stays true. */
static bool family_is_active(struct service *service)
{
	struct family family;
	bool active;

	members_read(service, &family);
	guards_complete(service, &family, all_are_guarded);
	service_booted_stop(service_package(), service->unit, service->units);
	while ((active = any_runs(service, &family)) &&
	       service_booted_may_stop_soon(service->unit)) {
		service_bus_remember(false);
		service_wait(-1, base_clock_ns() + UNIT_POLL_NS);
	}
	active = active || any_container_runs(service, &family);
	service_family_free(&family);
	return active;
}

static void family_timeouts(struct service *service)
{
	struct family family;

	service_family_read(&family, service->unit, service->units);
	service_unit.timeouts(service);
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
