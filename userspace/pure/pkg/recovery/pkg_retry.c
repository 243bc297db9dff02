// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_storage_kind.h>

#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_place.h>

void pkg_retry_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record)
{
	const struct pkg_record *before = &slot->record;

	if (!slot->known || before->state != record->state || before->retries != record->retries ||
	    (record->state == PKG_RUNNING && record->untried && !before->untried) ||
	    (record->state == PKG_HALTING && before->recovery != record->recovery))
		slot->since_ns = pkg->now_ns;
	if (record->state == PKG_RUNNING)
		slot->refusals = 0;
}

bool pkg_retry_is_steady(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	return slot->record.state == PKG_RUNNING && pkg->now_ns >= slot->since_ns + PKG_STEADY_NS;
}

bool pkg_retry_lasted(struct pkg *pkg, u16 n, u64 span_ns)
{
	u64 due_ns = pkg->slot[n].since_ns + span_ns;

	if (pkg->now_ns < due_ns)
		pkg_wake(pkg, due_ns);
	return pkg->now_ns >= due_ns;
}

static bool has_failed_on(const struct pkg_record *record, u16 node)
{
	return node != record->owner && pkg_bit_get(record->expiring, (u16)(node - 1));
}

static bool awaits_start(const struct pkg *pkg, const struct pkg_slot *slot)
{
	if (slot->record.owner || !pkg_wanted(pkg, &pkg->settings[slot->index], &slot->record))
		return false;
	for (u16 i = 0; i < pkg->view.count; i++)
		if (has_failed_on(&slot->record, pkg->view.member[i].id))
			return true;
	return false;
}

u64 pkg_retry_pause_after(u8 pauses)
{
	u64 pause_ns = PKG_RETRY_FIRST_NS;

	for (u8 i = 0; i < pauses && pause_ns < PKG_RETRY_MAX_NS; i++)
		pause_ns *= 2;
	return pause_ns < PKG_RETRY_MAX_NS ? pause_ns : PKG_RETRY_MAX_NS;
}

u64 pkg_retry_pause_ns(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	bool awaits_halt = slot->record.state == PKG_HALT_FAILED && slot->record.recovery &&
			   !slot->gone_ns;

	if (!pkg_recovery_is_automatic(pkg, n) || pkg->cluster.state != PKG_CLUSTER_OPEN ||
	    !(awaits_halt || awaits_start(pkg, slot)))
		return 0;
	return pkg_retry_pause_after(slot->record.retries);
}

void pkg_retry_refused(const struct pkg *pkg, struct pkg_slot *slot, u16 node)
{
	slot->avoid = node;
	slot->avoid_until_ns = pkg->now_ns + PKG_AVOID_NS;
	slot->refusals += slot->refusals < UINT8_MAX;
}

/* After the first refusal, the next node is tried at once. */
bool pkg_retry_may_displace(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	u64 due_ns;

	if (slot->refusals < 2)
		return true;
	due_ns = slot->avoid_until_ns + pkg_retry_pause_after(slot->refusals - 2);
	if (pkg->now_ns < due_ns)
		pkg_wake(pkg, due_ns);
	return pkg->now_ns >= due_ns;
}

/* A step of storage gives this outcome only if the data need a repair, as after fsck. */
bool pkg_retry_protects_data(enum pkg_outcome outcome, const struct pkg_fact *fact)
{
	return outcome == PKG_NO_RESTART && !fact->service &&
	       conf_storage_find(kind, kind->step == fact->step);
}

bool pkg_retry_elsewhere(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	/* An evacuated package was healthy, so it goes on under either policy. */
	if (!(pkg_recovery_is_automatic(pkg, n) || next->evacuated) ||
	    report->outcome == PKG_UNABLE)
		return false;
	if (pkg_retry_protects_data(report->outcome, &report->fact)) {
		next->owed = false;
		return false;
	}
	if (pkg_wanted(pkg, pkg_slot_settings(pkg, n), next))
		pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
	return true;
}

void pkg_retry_enable(const struct pkg *pkg, struct pkg_record *next)
{
	for (u16 i = 0; i < pkg->view.count; i++) {
		u16 node = pkg->view.member[i].id;

		if (!has_failed_on(next, node))
			continue;
		pkg_bit_set(next->expiring, (u16)(node - 1), false);
		pkg_bit_set(next->disabled, (u16)(node - 1), false);
	}
	next->expired = false;
}

/* The cause is probably on all nodes, so a second try elsewhere is hardly worth a reset. */
static bool enables(const struct pkg_record *record, u64 pause_ns)
{
	return !record->undoes || pause_ns >= PKG_RETRY_MAX_NS;
}

void pkg_retry_status(const struct pkg *pkg, u16 n, struct pkg_status *status)
{
	const struct pkg_record *record = &pkg->slot[n].record;
	u64 pause_ns = pkg_retry_pause_ns(pkg, n);

	status->retries = record->retries;
	status->retry_s = (u16)(pause_ns / CORE_NS_PER_S);
	status->may_retry = pkg_recovery_is_automatic(pkg, n) &&
			    (record->state == PKG_STARTING || record->state == PKG_HALTING);
	for (u16 i = 0; pause_ns && enables(record, pause_ns) && i < pkg->view.count; i++)
		pkg_bit_set(status->retried, (u16)(pkg->view.member[i].id - 1),
			    has_failed_on(record, pkg->view.member[i].id));
}

bool pkg_retry_decide(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	u64 pause_ns = pkg_retry_pause_ns(pkg, n);

	if (!pause_ns || !pkg_retry_lasted(pkg, n, pause_ns))
		return false;
	/* The package has a node, and only waits for another package. */
	if (!next->owner && !next->instance && pkg->plan.goal[pkg->slot[n].index].at)
		return false;
	next->retries += next->retries < UINT8_MAX;
	if (enables(next, pause_ns))
		pkg_retry_enable(pkg, next);
	return true;
}
