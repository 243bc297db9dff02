// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_assist.h"

#include "pkg_service.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>

void pkg_node_assist_lost(struct pkg *pkg)
{
	if (!pkg->assist_ready)
		return;
	pkg->assist_ready = false;
	pkg->assist_lost_ns = pkg->now_ns;
	pkg->tell_status = true;
	for (u16 i = 0; i < pkg->settings_count; i++)
		pkg->settings[i].local.silent = pkg->settings[i].local.stalled = false;
}

static const struct pkg_found *found_of(const struct pkg_event *event, u16 index)
{
	for (u16 i = 0; i < event->assist.count; i++)
		if (event->assist.found[i].package == index)
			return &event->assist.found[i];
	return NULL;
}

/* After a restart of cmcld the record knows how often services were restarted. */
static void counts_recall(struct pkg *pkg, u16 index)
{
	struct pkg_settings *settings = &pkg->settings[index];
	const struct pkg_slot *slot;

	if (pkg_slot_here(pkg, settings) == PKG_NOBODY)
		return;
	slot = &pkg->slot[pkg_slot_here(pkg, settings)];
	if (slot->known && slot->record.run == settings->local.run)
		memcpy(settings->local.restarts, slot->record.restarts,
		       sizeof(settings->local.restarts));
}

static void service_missing(struct pkg *pkg, u16 index, u32 run, u16 service)
{
	const struct pkg_event event = { .type = PKG_SERVICE_EXIT, .exited = {
		.package = index, .run = run, .service = service, .status = -1 } };

	pkg_service_exit(pkg, &event);
}

/*
 * cmsrvassistd is there (again) and has told what it found running.  What was
 * under way when it died begins anew: starts and halts may be repeated.
 */
void pkg_node_assist_ready(struct pkg *pkg, const struct pkg_event *event)
{
	pkg->assist_ready = true;
	pkg->assist_lost_ns = 0;
	pkg->tell_status = true;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_local *local = &pkg->settings[i].local;
		const struct pkg_found *found = found_of(event, i);

		if (!found) {
			if (local->phase != PKG_IDLE)
				pkg_run_begin(&pkg->settings[i], local->run, PKG_IDLE);
			continue;
		}
		if (local->run != found->run) {
			pkg_run_begin(&pkg->settings[i], found->run, PKG_UP);
			counts_recall(pkg, i);
		}
		local->phase = PKG_UP;
		local->left = PKG_LEFT_MAYBE;
		local->on_remains = false;
		local->start_over = true;
		local->start_outcome = PKG_OK;
		local->start_clean = true;
		for (u16 s = 0; s < local->rules.service_count; s++)
			if (!(found->services >> s & 1))
				service_missing(pkg, i, found->run, s);
	}
}
