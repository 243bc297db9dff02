// SPDX-License-Identifier: GPL-2.0-or-later
/* For cmcheckconf: what is wrong with a unit, or with what the unit starts. */
#include "cmservice_account.h"
#include "cmservice_family.h"

#include <base/base_json.h>

/* The guard of an enabled unit takes the place of "systemctl disable --now". */
static void outside_report(const struct service *service, const struct family *family,
			   const char *unit)
{
	if (service_unit_is_guarded(service->unit) ||
	    !service_family_is_enabled(family, service->unit))
		service_finding(false, "%s runs outside the cluster; run systemctl stop %s", unit,
				unit);
	else if (!strcmp(unit, service->unit))
		service_finding(false, "%s runs here now; the cluster will stop it, and start it "
				"only where package %s runs", unit, service_package());
}

static void head_validate(const struct service *service, const struct family *family)
{
	json_auto_t *triggers = json_object();
	const char *head = service->unit;
	struct unit_state state;

	if (service_bus_state(head, &state) >= 0 && unit_is_up(&state) && !state.drop_in)
		outside_report(service, family, head);
	service_bus_list(head, "TriggeredBy", triggers);
	each_unit(triggers, name)
		if (!json_object_get(family->named, name) &&
		    !json_object_get(family->members, name))
			service_finding(false, "%s triggers %s, but does not move with the "
					"package; name it in a service_unit, or disable it", name,
					head);
}

static void member_validate(const struct service *service, const struct family *family,
			    const char *unit)
{
	struct service member = service_member(service, unit);
	const char *head = service->unit;
	bool strict = !json_object_get(family->parts, unit);
	struct unit_state state;

	if (service_bus_state(unit, &state) < 0) {
		service_finding(true, "%s: %s", unit, service_bus_error());
		return;
	}
	if (strcmp(state.load, "loaded")) {
		service_finding(strict, "%s starts %s, which is %s; see systemctl status %s", head,
				unit, state.load, state.id);
		return;
	}
	if (!unit_is_down(&state) && !state.drop_in && !service_unit_marked(head, UNIT_PERMIT))
		outside_report(service, family, unit);
	else if (!state.guarded && !state.drop_in && service_unit_is_guarded(head))
		service_finding(false, "%s starts %s, which has no guard yet; run systemctl "
				"daemon-reload", head, unit);
	service_unit_needs_validate(&member, strict);
	service_unit.timeouts(&member);
	service_unit_timeout_validate(&member, false);
	service_engine_validate(&member);
}

void service_family_validate(struct service *service)
{
	const char *head = service->unit;
	struct family family;

	service_bus_remember(true);
	if (conf_unit_is_head(head) && service_unit_is_basic(head)) {
		service_finding(true, "%s belongs to the system; write a target for the "
				"application", head);
		return;
	}
	service_unit.validate(service);
	if (!service_family_read(&family, head, service->units))
		service_finding(true, "%s: %s", head, service_bus_error());
	head_validate(service, &family);
	service_required_validate(&family, head);
	service_unit_accounts_print(service, head);
	each_unit(family.members, name) {
		member_validate(service, &family, name);
		service_unit_accounts_print(service, name);
	}
	if (service_unit_is_group(head) && !family.starts_named &&
	    !json_object_size(family.members) && !json_object_size(family.others))
		service_finding(false, "%s runs no program and starts no unit; name the unit that "
				"has the processes", head);
	service_family_free(&family);
}
