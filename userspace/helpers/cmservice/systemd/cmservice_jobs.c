// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_jobs.h"

/* Sets of units. */
static json_t *jobs, *failed;
/* The result of the last reload is noted, so that an idle unit costs no request for it. */
static bool reload_known;

static void failed_save(const struct service *service)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s" ASSIST_JOBS_SUFFIX, service->note);
	service_members_save(path, failed);
}

static bool starts_jobs(const char *unit)
{
	return unit_is(unit, ".timer") || unit_is(unit, ".path");
}

/* The steps that a job pulls in have no trigger of their own. */
void service_jobs_begin(const struct service *service, const struct family *family)
{
	struct unit_state state;

	jobs = jobs ?: json_object();
	failed = failed ?: json_object();
	json_object_clear(jobs);
	json_object_clear(failed);
	reload_known = false;
	each_unit(family->members, name)
		if (unit_is(name, ".service") && !unit_is(name, "@.service") &&
		    (starts_jobs(service->unit) ||
		     (service_bus_state(name, &state) >= 0 && starts_jobs(state.trigger))))
			utf8_object_set_new(jobs, name, json_true());
	failed_save(service);
}

/* While a job runs again, the result of its last run stands. */
void service_jobs_look(const struct service *service)
{
	struct unit_state state;

	each_unit(jobs, name) {
		if (service_bus_activity(name, &state) < 0)
			continue;
		if (!strcmp(state.active, "failed"))
			utf8_object_set_new(failed, name, json_true());
		else if (unit_is_down(&state) || unit_is_up(&state))
			json_object_del(failed, name);
	}
	if (json_object_size(jobs))
		failed_save(service);
}

/* systemd forgets the result when a start or another reload begins. */
void service_jobs_reload_look(const struct service *service, const struct unit_state *state,
			      bool job_ended)
{
	json_auto_t *units = json_object();
	char path[BASE_PATH_MAX];
	const char *result;

	reload_known &= !job_ended;
	if (reload_known || strcmp(state->active, "active") || !unit_is(service->unit, ".service"))
		return;
	result = service_bus_property(service->unit, "ReloadResult");
	if (!*result)
		return;
	if (strcmp(result, "success"))
		utf8_object_set_new(units, service->unit, json_true());
	base_str_print(path, sizeof(path), "%s" ASSIST_RELOAD_SUFFIX, service->note);
	reload_known = !service_members_save(path, units);
}
