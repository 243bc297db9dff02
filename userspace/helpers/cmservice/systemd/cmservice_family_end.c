// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The end of a family's run. Without their permits no unit can start. All are then stopped
 * together, in systemd's order, and each service is examined like one that the package names.
 */
#include "cmservice_copy.h"
#include "cmservice_crash.h"
#include "cmservice_family.h"
#include "cmservice_output.h"

#include <signal.h>
#include <unistd.h>

/* The units' files may have changed since the start, so the members of both times count. */
static bool family_recall(struct service *service, struct family *family)
{
	bool known = service_family_read(family, service->unit, service->units);
	char path[BASE_PATH_MAX];
	json_t *own = json_object();

	base_str_print(path, sizeof(path), FAMILY_OF_RUN, service->unit);
	service_members_load(path, own);
	service_guard_masked_add(service->unit, family);
	each_unit(family->members, name)
		if (!service_guard_is_foreign(name))
			utf8_object_set_new(own, name, json_false());
	json_decref(family->members);
	family->members = own;
	return known || service_bus_failed(service);
}

bool service_is_single(const struct service *service)
{
	char path[BASE_PATH_MAX];
	struct family family;
	bool single;

	base_str_print(path, sizeof(path), FAMILY_OF_RUN, service->unit);
	if (!unit_is(service->unit, ".service") || !access(path, F_OK))
		return false;
	single = service_family_read(&family, service->unit, service->units) &&
		 !json_object_size(family.members) &&
		 !(json_object_size(family.others) && service_unit_is_group(service->unit));
	service_family_free(&family);
	return single;
}

/* A service that is down may have ended while systemd did not know its ExecStop. */
static void copy_load(struct service *service, const char *unit)
{
	struct service member = service_member(service, unit);
	struct unit_state state;

	if (!service_copy_load(service, unit))
		return;
	service_unit.timeouts(&member);
	service->halt_ns = member.halt_ns;
	if (!unit_is(unit, "@.service") &&
	    (service_bus_state(unit, &state) < 0 || unit_is_down(&state)))
		service_unit_mark(unit, UNIT_STOP_DUE, true);
}

/*
 * systemd skips the ExecStop of a service that is starting or reloading, and may then forget it.
 * Unlike a member, an inactive head has surely been started.
 */
static void unsettled_mark(const char *head, json_t *units)
{
	struct unit_state state;

	each_unit(units, name) {
		bool settled;

		if (!unit_is(name, ".service") || service_bus_state(name, &state) < 0)
			continue;
		if (unit_is_up(&state))
			service_unit_mark(name, UNIT_STOP_ASKED, true);
		if (!strcmp(state.active, "inactive"))
			settled = strcmp(name, head);
		else
			settled = !strcmp(state.active, "active") && unit_is_loaded(&state);
		if (!settled)
			service_unit_mark(name, UNIT_STOP_DUE, true);
	}
}

/* Give a stop job to each of @units that lacks one. @last: the state of one that is @busy */
static void stops_queue(const struct service *service, json_t *units, json_t *busy,
			struct unit_state *last)
{
	struct unit_state state;

	json_object_clear(busy);
	each_unit(units, name) {
		if (service_bus_state(name, &state) >= 0 && unit_is_down(&state) && !state.job)
			continue;
		if (!service_bus_stopping(&state))
			service_bus_call("StopUnit", "ss", name, "replace");
		service_crash_review(service, name, &state);
		utf8_object_set_new(busy, name, json_true());
		*last = state;
	}
}

/* In a shutdown the jobs wait for cmcld. Those that wait for no other member go ahead. */
static void stops_hurry(json_t *busy)
{
	each_unit(busy, name) {
		json_t *later = json_object();
		bool waits = false;

		service_bus_list(name, "Before", later);
		each_unit(later, other)
			waits |= !!json_object_get(busy, other);
		if (!waits)
			service_bus_call("StopUnit", "ss", name, "ignore-dependencies");
		json_decref(later);
	}
}

/* Units may stop one after the other, so each gets the time, unless the package file limits it. */
static bool stops_await(const struct service *service, json_t *units, json_t *busy, u64 time_ns)
{
	u64 end_ns = base_clock_ns() + time_ns;
	size_t fewest = SIZE_MAX;
	struct unit_state state;

	for (;;) {
		stops_queue(service, units, busy, &state);
		if (!json_object_size(busy))
			return true;
		if (json_object_size(busy) < fewest && !service->halt_given) {
			fewest = json_object_size(busy);
			end_ns = base_clock_ns() + time_ns;
		}
		if (base_clock_ns() >= end_ns)
			return false;
		if (service_cmcld_stops())
			stops_hurry(busy);
		service_bus_wait(&state, base_clock_ns() + UNIT_POLL_NS);
	}
}

bool service_units_stop(struct service *service, json_t *units)
{
	json_t *busy = json_object();
	bool down = stops_await(service, units, busy, service->halt_ns);

	each_unit(busy, name) {
		service_log(service, "%s did not stop in time, and is killed", name);
		service_kill_save(service);
		service_bus_call("KillUnit", "ssi", name, "all", SIGKILL);
	}
	down = down || stops_await(service, units, busy, SERVICE_KILL_NS);
	each_unit(busy, name) {
		service_output_log(service, name);
		service_fail(service, ASSIST_CAUSE_STOP, "%s does not stop; see journalctl -u %s",
			     name, name);
	}
	json_decref(busy);
	return down;
}

static void timeouts_tell(const struct service *service, json_t *units)
{
	each_unit(units, name) {
		if (!service_unit_marked(name, UNIT_STOP_ASKED) ||
		    strcmp(service_bus_property(name, "Result"), "timeout"))
			continue;
		service_log(service, "%s did not stop in time, and is killed", name);
		service_kill_save(service);
	}
}

static bool members_end(struct service *service, json_t *units)
{
	bool gone = true;

	timeouts_tell(service, units);
	each_unit(units, name) {
		struct service member = service_member(service, name);

		if (!unit_is(name, ".service"))
			continue;
		if (service_member_end(&member)) {
			service_unit_mark(name, UNIT_STOP_DUE, false);
			service_unit_mark(name, UNIT_STOP_FAILED, false);
			continue;
		}
		gone = false;
		service->cause = ASSIST_CAUSE_STOP;
		base_str_print(service->why, sizeof(service->why), "%s", member.why);
	}
	return gone;
}

static bool units_end(struct service *service, const struct family *family, json_t *units)
{
	size_t count = 0;

	service_bus_remember(false);
	service_stop_begin(service);
	service_unit_permit(service, false);
	each_unit(family->members, name)
		service_unit_mark(name, UNIT_PERMIT, false);
	copy_load(service, service->unit);
	each_unit(family->members, name)
		copy_load(service, name);
	utf8_object_set_new(units, service->unit, json_false());
	/* A socket accepts connections until it has stopped. */
	while (service_family_units(family, units)) {
		if (count == json_object_size(units))
			return members_end(service, units);
		count = json_object_size(units);
		unsettled_mark(service->unit, units);
		if (!service_units_stop(service, units))
			return false;
	}
	return service_bus_failed(service);
}

bool service_family_end(struct service *service)
{
	json_t *units = json_object();
	char path[BASE_PATH_MAX];
	struct family family;
	bool gone = family_recall(service, &family) && units_end(service, &family, units);

	json_object_update(units, family.members);
	each_unit(units, name)
		service_copy_unload(name);
	/* The end of a head that is a service may have changed the note. */
	service_note_recall(service);
	if (gone) {
		each_unit(units, name)
			service_drop_in_unlink(name);
		base_str_print(path, sizeof(path), FAMILY_OF_RUN, service->unit);
		unlink(path);
		each_unit(units, name)
			service_drop_in_remove(name);
	}
	service_family_free(&family);
	json_decref(units);
	return gone;
}

static json_t *units_recall(struct service *service)
{
	json_t *units = utf8_pack("{s:b}", service->unit, false);
	struct family family;

	family_recall(service, &family);
	service_family_units(&family, units);
	service_family_free(&family);
	return units;
}

bool service_family_stop(struct service *service)
{
	bool single = service_is_single(service);
	json_auto_t *units = single ? utf8_pack("{s:b}", service->unit, false) :
			     units_recall(service);
	json_auto_t *wanted = service_pulled_wanted(units);

	if (single ? !service_unit.stop(service) :
	    !service_family_end(service) || !service_cgroup_end(service))
		return false;
	return service_pulled_end(service, units, wanted);
}

void service_family_kill(struct service *service)
{
	json_t *units = units_recall(service);

	service_bus_remember(false);
	each_unit(units, name) {
		struct service member = service_member(service, name);

		service_unit_kill(&member);
	}
	json_decref(units);
}

bool service_family_remains(struct service *service)
{
	json_t *units = units_recall(service);
	bool remains = false;

	each_unit(units, name) {
		struct service member = service_member(service, name);

		remains |= service_unit.remains(&member);
	}
	json_decref(units);
	return remains;
}
