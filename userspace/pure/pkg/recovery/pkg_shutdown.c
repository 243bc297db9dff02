// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/pkg_shutdown.h>

#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/decide/pkg_decide.h>

void pkg_shutdown_begin(struct pkg *pkg)
{
	pkg->machine_stops = true;
}

bool pkg_shutdown_is_last(const struct pkg *pkg)
{
	if (!pkg->machine_stops || !pkg_is_coordinator(pkg))
		return false;
	for (u16 i = 0; i < pkg->view.count; i++)
		if (!pkg_asker_is_systemd(pkg, pkg->view.member[i].id))
			return false;
	return true;
}

bool pkg_shutdown_has_given_up(const struct pkg *pkg)
{
	return pkg->has_given_up && pkg->view.count == 1;
}

/*
 * A node may still join before this machine is down, so the package is not wanted any more. That
 * is not saved: the next cluster goes by the configuration.
 */
bool pkg_shutdown_decide(struct pkg *pkg, struct pkg_record *next)
{
	if (next->state != PKG_HALT_FAILED || next->owner != pkg->self ||
	    !pkg_shutdown_is_last(pkg))
		return false;
	pkg->has_given_up = true;
	pkg_record_release(next, next->why);
	pkg_move_cancel(next);
	next->auto_run = next->owed = false;
	return true;
}
