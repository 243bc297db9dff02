// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_private.h>

/* In pkg_record.attempts. Release 0.6 also sets the lower bits. */
#define EVACUATION_FAILED	(1 << 3)

/* Each of the three numbers only grows, so their sum changes whenever one of them does. */
static u16 circumstances(const struct pkg *pkg)
{
	return (u16)(pkg->view.epoch + pkg->generation + pkg->cluster.version);
}

bool pkg_attempt_failed(const struct pkg *pkg, const struct pkg_record *record)
{
	return record->attempts & EVACUATION_FAILED && record->circumstances == circumstances(pkg);
}

static bool node_recovers(const struct pkg *pkg, u16 node)
{
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg->slot[n].record.recovery && pkg->slot[n].record.owner == node)
			return true;
	return false;
}

bool pkg_attempt_decide(const struct pkg *pkg, struct pkg_record *next)
{
	if (!next->attempts || next->state != PKG_RUNNING || node_recovers(pkg, next->owner))
		return false;
	/* It runs on another node after all, or the reason for the evacuation is over. */
	next->attempts = 0;
	return true;
}

static bool has_failed(const struct pkg_record *before, const struct pkg_record *next)
{
	if ((before->state != PKG_STARTING && before->state != PKG_RUNNING) ||
	    next->state == PKG_STARTING || next->state == PKG_RUNNING)
		return false;
	return pkg_reason_failed(next->why) || next->why == PKG_WHY_RUN_UNDO ||
	       next->why == PKG_WHY_REFUSED;
}

void pkg_attempt_advance(const struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_record *before = &pkg->slot[n].record;

	if (!before->evacuated || !has_failed(before, next))
		return;
	next->attempts = EVACUATION_FAILED;
	next->circumstances = circumstances(pkg);
}
