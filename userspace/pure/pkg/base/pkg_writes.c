// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_item.h>
#include <pkg/pkg_isolation.h>
#include <pkg/pkg_run.h>

#include "pkg_lookup.h"
#include "pkg_private.h"
#include "pkg_table.h"

/*
 * A package may write to the storage of one that it needs on its node.  A failover package holds
 * it back by its own wait, but a multi-node package already runs on the next node.
 */
static bool uses_shared(const struct pkg *pkg, const struct pkg_settings *settings)
{
	pkg_for_each_edge(edge, settings)
		if (!edge->down && edge->location == CONF_SAME_NODE &&
		    pkg->settings[edge->to].multi &&
		    pkg->settings[edge->to].writes != PKG_WRITES_NONE)
			return true;
	return false;
}

void pkg_writes_configure(struct pkg *pkg, const struct conf *conf)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct conf_package *package = &conf->package[pkg->by_depth[i]];
		struct pkg_settings *settings = &pkg->settings[pkg->by_depth[i]];

		settings->writes = conf_item_hides_storage(conf, package) ? PKG_WRITES_UNKNOWN :
				   uses_shared(pkg, settings) ? PKG_WRITES_SHARED :
				   settings->storage ? PKG_WRITES_UNRESERVED : PKG_WRITES_NONE;
		/* A run keeps the storage that it was started with. */
		if (settings->local.writes < settings->writes)
			settings->local.writes = settings->writes;
		settings->escapes = conf_item_escapes(conf, package);
		settings->local.escapes |= settings->escapes;
	}
}

enum pkg_writes pkg_writes_here(const struct pkg_local *local)
{
	bool reserved = local->reserved && !local->amending;

	return local->writes == PKG_WRITES_UNRESERVED && reserved ? PKG_WRITES_RESERVED :
								    local->writes;
}

static const char *purge_obstacle_of(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_local *local = &settings->local;

	if (settings->slot != PKG_NOBODY && pkg->slot[settings->slot].record.maintenance &&
	    (local->left || pkg_place_listed(settings, pkg->self)))
		return "is in maintenance mode";
	if (pkg_probe_doubts(&local->probe))
		return "may be active outside the cluster";
	if (!local->left)
		return NULL;
	if (local->writes == PKG_WRITES_UNKNOWN)
		return "has a script, agent or unit that may attach storage";
	if (local->writes != PKG_WRITES_NONE)
		return "uses the cluster's storage";
	return local->escapes ? "has a module, or a command that is unconfined" : NULL;
}

const char *pkg_purge_obstacle(const struct pkg *pkg, u16 *package)
{
	for (*package = 0; *package < pkg->settings_count; ++*package) {
		const char *why = purge_obstacle_of(pkg, &pkg->settings[*package]);

		if (why)
			return why;
	}
	return NULL;
}

/* Return: why the package needs the full wait; NULL: it does not. */
static const char *why_wait(const struct pkg_record *record)
{
	switch (record->writes) {
	case PKG_WRITES_NONE:
		return NULL;
	case PKG_WRITES_RESERVED:
		/* A halt ends the reservations, and so may an administrator. */
		if (record->state == PKG_RUNNING && !record->maintenance)
			return NULL;
		/* fallthrough */
	case PKG_WRITES_UNRESERVED:
		return "its storage is not known to be reserved";
	case PKG_WRITES_SHARED:
		return "it needs a multi-node package that may have storage";
	case PKG_WRITES_UNKNOWN:
		return "it may use storage that the cluster does not check";
	default:
		return "its node has not reported its storage";
	}
}

void pkg_writes_why_wait(const struct pkg *pkg, const struct core_member *lost,
			 const char *why[CONF_PACKAGES_MAX])
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 index = pkg->by_depth[i];
		const struct pkg_settings *settings = &pkg->settings[index];
		const struct pkg_record *r;

		why[index] = NULL;
		if (settings->multi || settings->slot == PKG_NOBODY)
			continue;
		r = &pkg->slot[settings->slot].record;
		if (r->owner != lost->id || r->incarnation != lost->incarnation || r->detached)
			continue;
		why[index] = why_wait(r);
		pkg_for_each_edge(edge, settings)
			if (!edge->down && !why[index] && why[edge->to])
				why[index] = "it needs a package that has the full wait";
	}
}

static bool is_before(struct pkg *pkg, u64 at_ns)
{
	if (pkg->now_ns >= at_ns)
		return false;
	pkg_wake(pkg, at_ns);
	return true;
}

bool pkg_writes_queued(struct pkg *pkg, u16 node, u64 incarnation)
{
	return pkg->safe_incarnation[node] == incarnation && is_before(pkg, pkg->full_ns[node]);
}

void pkg_writes_queue_set(struct pkg *pkg, u16 package, u64 wait_ns)
{
	u16 n = pkg->settings[package].slot;

	if (n != PKG_NOBODY && (!pkg->slot[n].gone_ns || wait_ns > pkg->slot[n].queue_wait_ns))
		pkg->slot[n].queue_wait_ns = wait_ns;
}

u64 pkg_writes_queue_ns(const struct pkg *pkg, u16 package)
{
	u16 n = pkg->settings[package].slot;

	return n == PKG_NOBODY ? 0 : pkg->slot[n].queue_wait_ns;
}

bool pkg_writes_delay_release(struct pkg *pkg, const struct pkg_slot *slot,
			      const struct pkg_record *record)
{
	u64 full_ns = pkg->safe_incarnation[record->owner] == record->incarnation ?
		      pkg->full_ns[record->owner] : slot->gone_ns + pkg->takeover_wait_ns;

	return why_wait(record) && is_before(pkg, full_ns + slot->queue_wait_ns);
}
