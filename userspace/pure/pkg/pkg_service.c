// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Node half: services that end.  One that ends soon after each start is started
 * after a pause that grows, so that a fault that stays costs the node little.
 */
#include "pkg_private.h"

static u32 ran_ms(const struct pkg *pkg, const struct pkg_local *local, u16 service)
{
	u64 ms;

	if (!local->started_ns[service])
		return local->phase == PKG_BUSY_STARTING ? 0 : PKG_RAN_UNKNOWN;
	ms = (pkg->now_ns - local->started_ns[service]) / CORE_NS_PER_MS;
	return ms < PKG_RAN_UNKNOWN ? (u32)ms : PKG_RAN_UNKNOWN - 1;
}

static u64 pause_ns(u8 streak, u64 most_ns)
{
	u64 pause = PKG_PAUSE_FIRST_NS;

	if (!streak)
		return 0;
	while (--streak && pause < most_ns)
		pause *= 2;
	return pause < most_ns ? pause : most_ns;
}

static void restart_later(struct pkg *pkg, struct pkg_settings *settings, u16 service)
{
	struct pkg_local *local = &settings->local;
	bool limited = local->rules.restart[service] != CONF_RESTART_UNLIMITED;

	if (local->restarts[service] < UINT16_MAX)
		local->restarts[service]++;
	if (local->fact.ran_ms >= PKG_WELL_NS / CORE_NS_PER_MS)
		local->streak[service] = 0;
	local->due_ns[service] = pkg->now_ns +
		pause_ns(local->streak[service], limited ? PKG_PAUSE_LIMITED_NS :
			 PKG_PAUSE_MAX_NS);
	if (local->streak[service] < UINT8_MAX)
		local->streak[service]++;
	if (local->streak[service] >= PKG_FAILING_RESTARTS)
		local->failing |= 1U << service;
	local->services_due |= 1U << service;
	pkg->tell_status |= settings->primary != 0;
	local->told = PKG_REPORT_NONE;
}

void pkg_service_exit(struct pkg *pkg, const struct pkg_event *event)
{
	u16 index = event->exited.package, service = event->exited.service;
	struct pkg_local *local = pkg_node_local(pkg, index, event->exited.run, PKG_UP);
	struct pkg_settings *settings;

	if (!local)
		local = pkg_node_local(pkg, index, event->exited.run, PKG_BUSY_STARTING);
	if (!local || local->failure || service >= local->rules.service_count)
		return;
	if (!pkg_watched(pkg, index)) {
		local->ended |= 1U << service;
		local->deferred = true;
		return;
	}
	settings = &pkg->settings[index];
	local->fact.service = pkg_rules_number(&settings->rules, local->rules.name[service]);
	local->fact.status = event->exited.status < 0 ? PKG_EXIT_UNKNOWN :
			     (u16)event->exited.status;
	local->fact.ran_ms = ran_ms(pkg, local, service);
	if (event->exited.again || local->rules.restart[service] == CONF_RESTART_UNLIMITED ||
	    local->restarts[service] < local->rules.restart[service]) {
		restart_later(pkg, settings, service);
	} else if (local->rules.fail_fast[service]) {
		pkg_node_reset(pkg, index, PKG_WHY_SERVICE);
	} else {
		local->failure = PKG_WHY_SERVICE;
		local->services_due = 0;
	}
}

int pkg_run_forgive(struct pkg *pkg, u16 package, const char *service)
{
	struct pkg_local *local = &pkg->settings[package].local;
	u8 number = pkg_rules_number(&local->rules, pkg_name_digest(service));

	if (local->phase != PKG_UP || local->failure)
		return -ESRCH;
	if (!number)
		return -ENOENT;
	local->restarts[number - 1] = 0;
	local->told = PKG_REPORT_NONE;
	return 0;
}

/* All services have been started; those that were started again have their own time. */
void pkg_service_up(struct pkg *pkg, struct pkg_settings *settings)
{
	for (u16 s = 0; s < settings->local.rules.service_count; s++)
		if (!settings->local.started_ns[s])
			settings->local.started_ns[s] = pkg->now_ns;
}

/* Is one well again, is one due? */
void pkg_service_settle(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_local *local = &settings->local;

	for (u16 s = 0; s < local->rules.service_count; s++) {
		u64 well_ns = local->started_ns[s] + PKG_WELL_NS;

		if (local->services_due >> s & 1) {
			if (pkg->now_ns < local->due_ns[s])
				pkg_wake(pkg, local->due_ns[s]);
		} else if (local->failing >> s & 1) {
			if (pkg->now_ns >= well_ns)
				local->failing &= ~(1U << s);
			else
				pkg_wake(pkg, well_ns);
		}
	}
}

bool pkg_service_next(struct pkg *pkg, u16 index, struct pkg_action *action)
{
	struct pkg_local *local = &pkg->settings[index].local;

	if (!local->services_due || !pkg->assist_ready || !pkg_watched(pkg, index))
		return false;
	if (local->phase != PKG_UP && local->phase != PKG_BUSY_STARTING)
		return false;
	for (u16 s = 0; s < local->rules.service_count; s++) {
		if (!(local->services_due >> s & 1) || pkg->now_ns < local->due_ns[s] ||
		    pkg_primary_delays(pkg, &pkg->settings[index], s))
			continue;
		local->services_due &= ~(1U << s);
		local->started_ns[s] = pkg->now_ns;
		/* Its primary may start here again. */
		if (pkg->settings[index].primary) {
			pkg->status_ns = 0;
			pkg_wake(pkg, pkg->now_ns);
		}
		action->type = PKG_SERVICE_START;
		action->package = index;
		action->service = s;
		action->run = local->run;
		action->restarts = local->restarts[s];
		return true;
	}
	return false;
}
