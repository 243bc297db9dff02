// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_ready.h>

/* As of waitpid(): SIGKILL, and the exit code with which a shell passes that on. */
#define STATUS_KILLED		9
#define STATUS_KILLED_IN_SHELL	((128 + 9) << 8)
#define STATUS_ANY_SIGNAL	(0xff | 128 << 8)

void pkg_tried_seen(struct pkg *pkg, u16 n)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *r = &pkg->slot[n].record;
	u32 digest = r->untried ? 0 : r->definition;

	/* An instance with an older definition must not displace the configured one. */
	if (!settings || settings->local.tried == settings->rules.definition)
		return;
	/* STORED: the record of a package that was detached before 0.6 has no digest. */
	if (!r->definition && r->state == PKG_RUNNING)
		digest = settings->rules.definition;
	if (!digest || digest == settings->local.tried)
		return;
	settings->local.tried = digest;
	pkg->detach.changes++;
}

bool pkg_tried_define(const struct pkg_settings *settings, struct pkg_record *next, u32 digest)
{
	if (!settings || !digest || digest == next->definition)
		return false;
	next->definition = digest;
	next->untried = digest != settings->local.tried;
	return true;
}

/* Each restart of a service without a probe gives that service the whole time again. */
static u64 trial_span_ns(const struct pkg_settings *settings, const struct pkg_record *record)
{
	u64 runs = 0;

	for (u16 i = 0; i < settings->rules.service_count; i++)
		if (settings->rules.unprobed >> i & 1 && record->restarts[i] >= runs)
			runs = (u64)record->restarts[i] + 1;
	if (runs > UINT16_MAX)
		runs = UINT16_MAX;
	return runs ? runs * PKG_TRIED_UNPROBED_NS : PKG_TRIED_NS;
}

bool pkg_tried_decide(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (next->state != PKG_RUNNING || !settings)
		return false;
	/* The owner reports the digest of its run once the record has any. */
	if (!next->definition)
		return pkg_tried_define(settings, next, settings->rules.definition);
	if (!(next->untried || next->has_reset) || next->failing || next->omit ||
	    !pkg_retry_lasted(pkg, n, trial_span_ns(settings, next)))
		return false;
	next->untried = next->has_reset = false;
	return true;
}

/* The service of @fact has no probe, and has exited with an error code that names no signal. */
static bool unprobed_has_erred(const struct pkg_settings *settings, const struct pkg_fact *fact)
{
	return settings && fact->service && fact->service <= settings->rules.service_count &&
	       settings->rules.unprobed >> (fact->service - 1) & 1 &&
	       fact->status && !(fact->status & STATUS_ANY_SIGNAL);
}

/* A service that was killed, or stopped for a restart, tells nothing about its definition. */
static bool gave_up_early(const struct pkg_settings *settings, enum pkg_reason why,
			  const struct pkg_fact *fact, bool commanded)
{
	u64 span_ns = unprobed_has_erred(settings, fact) ? PKG_TRIED_UNPROBED_NS : PKG_TRIED_NS;

	return why == PKG_WHY_SERVICE && fact->ran_ms < span_ns / CORE_NS_PER_MS &&
	       !commanded && fact->status != PKG_EXIT_UNKNOWN && fact->status != STATUS_KILLED &&
	       fact->status != STATUS_KILLED_IN_SHELL;
}

void pkg_tried_advance(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *before = &pkg->slot[n].record;
	bool early;

	if (before->state != PKG_RUNNING || next->state == PKG_RUNNING || before->omit)
		return;
	early = gave_up_early(settings, next->why, &next->fact, next->commanded);
	if (!early && before->definition == next->definition)
		next->untried = next->has_reset = false;
	if (early && next->fact.service && next->restarts[next->fact.service - 1])
		next->failed_on |= pkg_ready_bit(before->owner);
}

bool pkg_tried_fails(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	return slot->record.untried &&
	       (slot->record.state != PKG_RUNNING ||
		gave_up_early(pkg_slot_settings(pkg, n), slot->report.why, &slot->report.fact,
			      slot->report.commanded));
}

bool pkg_tried_is_corrected(const struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	return record->untried &&
	       record->definition != pkg->settings[pkg->slot[n].index].rules.definition;
}

/* An instance that has reset its node may stay disabled, so its mark ends with fail_fast_period. */
bool pkg_tried_has_reset(const struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = &pkg->settings[pkg->slot[n].index];

	for (u16 i = 0; settings->multi && i < settings->node_count; i++) {
		const struct pkg_record *r = pkg_record_on(pkg, settings, settings->node[i]);

		if (r->has_reset && r->resets)
			return true;
	}
	return pkg->slot[n].record.has_reset;
}
