// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Node half: services that end.  One that ends soon after each start is started
 * after a pause that grows, so that a fault that stays costs the node little.
 */
#include "pkg_service.h"
#include "pkg_node.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_cause.h>
#include <pkg/pkg_yield.h>

static u32 ran_ms(const struct pkg *pkg, const struct pkg_local *local, u16 service)
{
	u64 ms;

	if (!local->started_ns[service])
		return local->phase == PKG_BUSY_STARTING ? 0 : PKG_RAN_UNKNOWN;
	ms = (pkg->now_ns - local->started_ns[service]) / CORE_NS_PER_MS;
	if (ms >= PKG_RAN_HOURS)
		ms = PKG_RAN_HOURS + ms / (3600 * 1000);
	return ms < PKG_RAN_LONG ? (u32)ms : PKG_RAN_LONG;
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

/* A limit of restarts ends a slow series of crashes. Without one it has to be reported. */
static void relapse_count(struct pkg_local *local, u16 service)
{
	bool steady = local->fact.ran_ms >= PKG_STEADY_NS / CORE_NS_PER_MS;

	local->lasted_s[service] = steady ? 0 : (u16)(local->fact.ran_ms / 1000);
	if (steady)
		local->relapses[service] = 0;
	else if (local->relapses[service] < PKG_FAILING_RELAPSES)
		local->relapses[service]++;
}

static void restart_due(struct pkg *pkg, struct pkg_settings *settings, u16 service, u64 in_ns)
{
	settings->local.due_ns[service] = pkg->now_ns + in_ns;
	settings->local.services_due |= 1U << service;
	settings->local.told = PKG_REPORT_NONE;
	pkg->tell_status |= settings->primary != 0;
}

static void restart_later(struct pkg *pkg, struct pkg_settings *settings, u16 service)
{
	struct pkg_local *local = &settings->local;
	bool limited = local->rules.restart[service] != CONF_RESTART_UNLIMITED;

	if (local->restarts[service] < UINT16_MAX)
		local->restarts[service]++;
	if (local->fact.ran_ms >= PKG_WELL_NS / CORE_NS_PER_MS)
		local->streak[service] = 0;
	restart_due(pkg, settings, service, pause_ns(local->streak[service],
		    limited ? PKG_PAUSE_LIMITED_NS : PKG_PAUSE_MAX_NS));
	if (local->streak[service] < UINT8_MAX)
		local->streak[service]++;
	if (!limited)
		relapse_count(local, service);
	if (local->streak[service] >= PKG_FAILING_RESTARTS ||
	    local->relapses[service] >= PKG_FAILING_RELAPSES)
		local->failing |= 1U << service;
}

/* Return: the service has ended because its storage is or was away, and that is not counted. */
static bool excuse(struct pkg *pkg, struct pkg_settings *settings, u16 service)
{
	struct pkg_local *local = &settings->local;
	u32 bit = 1U << service;

	if (local->loss.since_ns || local->waiting & bit)
		local->waiting |= bit;
	else if (pkg_storage_just_returned(pkg, settings) && !(local->excused & bit))
		local->excused |= bit;
	else
		return false;
	restart_due(pkg, settings, service, 0);
	return true;
}

static bool serves_elsewhere(const struct pkg *pkg, const struct pkg_settings *settings)
{
	for (u16 i = 0; i < settings->node_count; i++) {
		const struct pkg_record *r = pkg_record_on(pkg, settings, settings->node[i]);

		if (r->state == PKG_RUNNING && r->owner != pkg->self && !r->failing && !r->omit &&
		    pkg_node_incarnation(pkg, r->owner) == r->incarnation)
			return true;
	}
	return false;
}

/* If no other node has or would take the package, another restart is better than none. */
static bool restart_must_succeed(struct pkg *pkg, const struct pkg_settings *settings, u16 service)
{
	if (!settings->local.rules.restart_ms[service])
		return false;
	return settings->multi ? !settings->system && serves_elsewhere(pkg, settings) :
	       pkg_yield_helps(pkg, (u16)(settings - pkg->settings), PKG_YIELD_FAILS);
}

static bool may_restart(struct pkg *pkg, const struct pkg_settings *settings, u16 service,
			bool again)
{
	const struct pkg_local *local = &settings->local;
	bool spins = local->streak[service] >= PKG_FAILING_RESTARTS &&
		     local->fact.ran_ms < PKG_WELL_NS / CORE_NS_PER_MS;

	if ((spins || local->coming >> service & 1) && restart_must_succeed(pkg, settings, service))
		return false;
	return again || local->rules.restart[service] == CONF_RESTART_UNLIMITED ||
	       local->restarts[service] < local->rules.restart[service];
}

static void package_fail(struct pkg *pkg, struct pkg_settings *settings, u16 service)
{
	if (settings->local.rules.fail_fast[service]) {
		pkg_node_reset(pkg, (u16)(settings - pkg->settings), PKG_WHY_SERVICE);
		return;
	}
	settings->local.failure = PKG_WHY_SERVICE;
	settings->local.services_due = 0;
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
	if (excuse(pkg, settings, service))
		return;
	if (may_restart(pkg, settings, service, event->exited.again))
		restart_later(pkg, settings, service);
	else
		package_fail(pkg, settings, service);
}

void pkg_service_coming(struct pkg *pkg, const struct pkg_found *coming)
{
	struct pkg_local *local = pkg_node_local(pkg, coming->package, coming->run, PKG_UP) ?:
		pkg_node_local(pkg, coming->package, coming->run, PKG_BUSY_STARTING);

	if (!local)
		return;
	for (u16 s = 0; s < local->rules.service_count; s++)
		if ((coming->services & ~local->coming & ~local->services_due) >> s & 1)
			local->due_ns[s] = pkg->now_ns;
	local->coming = coming->services & ((1U << local->rules.service_count) - 1);
	local->told = PKG_REPORT_NONE;
}

u32 pkg_service_restarting(const struct pkg_local *local)
{
	return local->failing | local->coming | local->waiting;
}

u32 pkg_service_failing(const struct pkg_local *local, const struct pkg_record *record)
{
	return record->maintenance ? local->ended | local->services_due :
	       pkg_service_restarting(local);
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

/* service_restart_timeout begins again after maintenance mode, and when the storage returns. */
static void coming_settle(struct pkg *pkg, struct pkg_settings *settings, u16 service)
{
	struct pkg_local *local = &settings->local;
	u64 late_ns = local->due_ns[service] + local->rules.restart_ms[service] * CORE_NS_PER_MS;

	if (local->failure || !local->rules.restart_ms[service])
		return;
	if (local->phase != PKG_UP || local->loss.since_ns || !pkg->assist_ready ||
	    !pkg_watched(pkg, (u16)(settings - pkg->settings))) {
		local->due_ns[service] = pkg->now_ns;
	} else if (pkg->now_ns < late_ns) {
		pkg_wake(pkg, late_ns);
	} else if (!restart_must_succeed(pkg, settings, service)) {
		/* Ask again later, and not at each event. */
		local->due_ns[service] += pkg->now_ns - late_ns + PKG_STATUS_NS;
		pkg_wake(pkg, pkg->now_ns + PKG_STATUS_NS);
	} else {
		local->fact.service = pkg_rules_number(&settings->rules,
						       local->rules.name[service]);
		local->fact.status = PKG_EXIT_LATE;
		local->fact.ran_ms = local->rules.restart_ms[service];
		package_fail(pkg, settings, service);
	}
}

static void failing_settle(struct pkg *pkg, struct pkg_local *local, u16 service)
{
	u64 well_ns = local->started_ns[service] + PKG_WELL_NS +
		      2 * CORE_NS_PER_S * local->lasted_s[service];

	if (pkg->now_ns < well_ns) {
		pkg_wake(pkg, well_ns);
		return;
	}
	local->failing &= ~(1U << service);
	local->relapses[service] = 0;
}

/* Is one well again, is one due? */
void pkg_service_settle(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_local *local = &settings->local;

	for (u16 s = 0; s < local->rules.service_count; s++) {
		if (local->services_due >> s & 1) {
			if (pkg->now_ns < local->due_ns[s])
				pkg_wake(pkg, local->due_ns[s]);
		} else if (local->coming >> s & 1) {
			coming_settle(pkg, settings, s);
		} else if (local->failing >> s & 1) {
			failing_settle(pkg, local, s);
		}
	}
}

bool pkg_service_next(struct pkg *pkg, u16 index, struct pkg_action *action)
{
	struct pkg_local *local = &pkg->settings[index].local;

	if (!local->services_due || !pkg->assist_ready || !pkg_watched(pkg, index))
		return false;
	if (!pkg_run_up(pkg, index) || local->loss.since_ns)
		return false;
	for (u16 s = 0; s < local->rules.service_count; s++) {
		if (!(local->services_due >> s & 1) || pkg->now_ns < local->due_ns[s] ||
		    pkg_primary_delays(pkg, &pkg->settings[index], s))
			continue;
		local->services_due &= ~(1U << s);
		local->waiting &= ~(1U << s);
		local->started_ns[s] = local->due_ns[s] = pkg->now_ns;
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
