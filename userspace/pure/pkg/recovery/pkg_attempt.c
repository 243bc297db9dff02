// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_private.h>

#define FAILURES	(PKG_ATTEMPT_RETRY_FAILED | PKG_ATTEMPT_EVACUATION_FAILED)

/* Each of the three numbers only grows, so their sum changes whenever one of them does. */
static u16 circumstances(const struct pkg *pkg)
{
	return (u16)(pkg->view.epoch + pkg->generation + pkg->cluster.version);
}

bool pkg_attempt_failed(const struct pkg *pkg, const struct pkg_record *record,
			enum pkg_attempt failure)
{
	return record->attempts & failure && record->circumstances == circumstances(pkg);
}

static void failure_note(const struct pkg *pkg, struct pkg_record *next, enum pkg_attempt failure)
{
	if (next->circumstances != circumstances(pkg))
		next->attempts &= (u8)~FAILURES;
	next->attempts |= (u8)failure;
	next->circumstances = circumstances(pkg);
}

static bool enables_node(const struct pkg_record *before, const struct pkg_record *next)
{
	for (u16 i = 0; i < PKG_NODE_BYTES; i++)
		if (before->disabled[i] & ~next->disabled[i])
			return true;
	return false;
}

static bool node_recovers(const struct pkg *pkg, u16 node)
{
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg->slot[n].record.recovery && pkg->slot[n].record.owner == node)
			return true;
	return false;
}

bool pkg_attempt_decide(const struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_record *before = &pkg->slot[n].record;

	if (!before->owner && enables_node(before, next))
		next->attempts |= PKG_ATTEMPT_RETRY;
	/* It runs on another node after all, or the reason for the evacuation is over. */
	if (next->attempts & PKG_ATTEMPT_EVACUATION_FAILED && next->state == PKG_RUNNING &&
	    !node_recovers(pkg, next->owner))
		next->attempts &= (u8)~PKG_ATTEMPT_EVACUATION_FAILED;
	return next->attempts != before->attempts;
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
	const struct pkg_slot *slot = &pkg->slot[n];

	if (pkg_retry_is_steady(pkg, n))
		next->attempts &= PKG_ATTEMPT_EVACUATION_FAILED;
	if (!has_failed(&slot->record, next))
		return;
	if (next->attempts & PKG_ATTEMPT_DISPLACED)
		failure_note(pkg, next, PKG_ATTEMPT_RETRY_FAILED);
	if (slot->record.evacuated)
		failure_note(pkg, next, PKG_ATTEMPT_EVACUATION_FAILED);
	next->attempts &= (u8)~PKG_ATTEMPT_DISPLACED;
}
