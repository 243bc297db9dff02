// SPDX-License-Identifier: GPL-2.0-or-later
/* Node half: a run takes the configured definition while it is up. */
#include <pkg/pkg_amend.h>

#include "pkg_service.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_answers.h>

void pkg_amend_begin(struct pkg *pkg, u16 package)
{
	pkg->settings[package].local.amending = true;
}

enum pkg_amend_turn pkg_amend_turn(struct pkg *pkg, u16 package, struct pkg_obstacle *active)
{
	const struct pkg_local *local = &pkg->settings[package].local;
	u16 n = pkg_slot_here(pkg, &pkg->settings[package]);
	const struct pkg_record *record;

	if (n == PKG_NOBODY || !pkg_owned_here(pkg, &pkg->slot[n]))
		return PKG_AMEND_NOT_UP;
	record = &pkg->slot[n].record;
	if (record->state != PKG_RUNNING || record->run != local->run || local->phase != PKG_UP ||
	    local->failure)
		return PKG_AMEND_NOT_UP;
	if (!pkg_watched(pkg, package) || pkg->detach.stage)
		return PKG_AMEND_UNWATCHED;
	/* The record decides how long a takeover waits for the writes of this node. */
	if (!pkg->assist_ready || (record->writes && record->writes != pkg_writes_here(local)) ||
	    pkg_answers_due(pkg, package))
		return PKG_AMEND_WAIT;
	*active = pkg_answers_check(pkg, package, pkg->self, NULL);
	return active->result == PKG_DONE ? PKG_AMEND_GO : PKG_AMEND_ACTIVE;
}

u16 pkg_amend_services(const struct pkg *pkg, u16 package)
{
	return pkg->settings[package].local.rules.service_count;
}

static void service_forget(struct pkg_local *local, u16 service)
{
	u32 others = ~(1U << service);

	local->restarts[service] = local->lasted_s[service] = 0;
	local->streak[service] = local->relapses[service] = 0;
	local->started_ns[service] = 0;
	local->services_due &= others;
	local->coming &= others;
	local->waiting &= others;
	local->excused &= others;
	local->failing &= others;
	local->ended &= others;
}

bool pkg_amend_end(struct pkg *pkg, u16 package, enum pkg_amended how)
{
	struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_local *local = &settings->local;

	local->amending = false;
	if ((how == PKG_AMENDED_STUCK || how == PKG_AMENDED_KEPT) && local->phase == PKG_UP &&
	    !local->failure && pkg_watched(pkg, package)) {
		local->failure = PKG_WHY_RUN_UNDO;
		local->commanded_ns = UINT64_MAX;
		local->fact = (struct pkg_fact){ 0 };
		local->services_due = 0;
	}
	if (how == PKG_AMENDED_NOT || how >= PKG_AMENDED_KEPT)
		return false;
	for (u16 s = settings->rules.service_count; s < local->rules.service_count; s++)
		service_forget(local, s);
	local->rules = settings->rules;
	local->outdated = false;
	/* The storage monitor has not seen the added storage yet. */
	local->reserved = false;
	pkg_service_up(pkg, settings);
	return true;
}
