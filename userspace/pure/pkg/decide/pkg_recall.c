// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A new cluster begins with the records that its members have saved (pkg/pkg_kept.h).  The
 * coordinator asks each member for one record at a time, in the passes of enum pkg_pass.  The
 * first record that it gets of a package counts.  After a change of view it starts over: members
 * offer their records until the cluster has one of every package.
 *
 * A survey of the stamps comes first, so that the standby is committed before any package.
 */
#include "pkg_recall.h"
#include "pkg_decide.h"
#include "pkg_drain.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_kept.h>

/* Return: the package's settings; NULL if the configuration has no such package any more. */
static const struct pkg_settings *settings_of(const struct pkg *pkg,
					      const struct pkg_record *record)
{
	u16 package = pkg_settings_find(pkg, record->name);

	if (package == PKG_NOBODY)
		return NULL;
	/* A multi-node package's own record has only its AUTO_RUN. */
	if (pkg->settings[package].multi != record->instance &&
	    (record->instance || record->barred || pkg_kept_manual(record)))
		return NULL;
	return &pkg->settings[package];
}

/* ---- node half ---- */

void pkg_recall_begin(struct pkg *pkg, const struct pkg_saved *saved, u16 count)
{
	struct pkg_record record;

	for (u16 i = 0; i < count; i++)
		pkg->detach.manual |= pkg_kept_read(&saved[i], &record) && pkg_kept_manual(&record);
	pkg->detach.recalling = true;
	pkg->detach.recalled = count ? saved : NULL;
	pkg->detach.recalled_count = count;
}

void pkg_kept_recall(struct pkg *pkg, const struct pkg_kept *kept)
{
	pkg_recall_begin(pkg, kept->file.record, kept->count);
	pkg_kept_definitions_recall(pkg, kept);
	pkg->detach.stamp = kept->stamp;
	memcpy(pkg->detach.standby, pkg_kept_standby(kept), PKG_NODE_BYTES);
}

bool pkg_kept_recalling(const struct pkg *pkg)
{
	return pkg->detach.recalling;
}

static bool has_record(const struct pkg *pkg, u16 n)
{
	return n != PKG_NOBODY && pkg->slot[n].known;
}

bool pkg_recall_awaits_standby(const struct pkg *pkg)
{
	return pkg->detach.recalling && !pkg->slot_count && !pkg->cluster.version;
}

void pkg_recall_settle(struct pkg *pkg)
{
	u64 until_ns = (pkg->first_start_ns ?: pkg->view_ns) + PKG_STATUS_NS;

	if (!pkg->detach.recalling)
		return;
	/* Without packages the cluster's record ends it.  An earlier release proposes none. */
	if (!pkg->settings_count && pkg_recall_awaits_standby(pkg) && pkg->now_ns < until_ns)
		return pkg_wake(pkg, until_ns);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[i];

		if (!has_record(pkg, settings->slot))
			return;
		for (u16 k = 0; settings->multi && k < settings->node_count; k++)
			if (!has_record(pkg, settings->instance[settings->node[k]]))
				return;
	}
	pkg->detach.recalling = false;
	pkg->detach.recalled = NULL;
	pkg->detach.manual = false;
	pkg->detach.recalled_count = 0;
}

static bool runs_here(const struct pkg *pkg, const struct pkg_record *record)
{
	const struct pkg_settings *settings = settings_of(pkg, record);

	return settings && record->owner == pkg->self && settings->local.phase == PKG_UP &&
	       settings->local.run == record->run;
}

/* Completes @offer.  Return: false while cmsrvassistd has still to tell what runs here. */
static bool offer_fill(const struct pkg *pkg, struct pkg_offer *offer)
{
	const struct pkg_detaching *own = &pkg->detach;

	if (own->manual && !pkg->assist_ready && pkg->now_ns < pkg->view_ns + PKG_ASSIST_WAIT_NS)
		return false;
	offer->stamp = own->stamp;
	memcpy(offer->standby, own->standby, sizeof(offer->standby));
	offer->next = 0;
	for (u16 i = offer->index; own->recalled && i < own->recalled_count && !offer->next; i++)
		if (pkg_kept_read(&own->recalled[i], &offer->record) &&
		    (offer->pass != PKG_PASS_RUNNING || runs_here(pkg, &offer->record)))
			offer->next = (u16)(i + 1);
	return true;
}

/* ---- coordinator half ---- */

static bool takes_part(const struct pkg *pkg, u16 position)
{
	const struct pkg_gather *gather = &pkg->detach.gather;
	const struct pkg_stamp *stamp = &gather->stamp[position];
	u16 node = pkg->view.member[position].id;

	if (node != pkg->self && !pkg->node[node].recalls)
		return false;
	if (gather->offer.pass == PKG_PASS_NEWEST)
		return !pkg_stamp_below(stamp, &gather->newest);
	return gather->offer.pass == PKG_PASS_RUNNING || (!stamp->epoch && gather->newest.epoch);
}

bool pkg_recall_revive(const struct pkg *pkg, struct pkg_record *record)
{
	const struct pkg_settings *settings = settings_of(pkg, record);

	if (!settings)
		return false;
	if (pkg_kept_manual(record))
		return true;
	if (record->owner ||
	    (!pkg_kept_wanted(record) && !pkg_kept_failures(record) && !settings->replicas))
		return false;
	record->why = record->held & PKG_HELD_HALTED ? PKG_WHY_ADMIN : PKG_WHY_CLUSTER_START;
	record->auto_run = !record->held && (record->instance || settings->auto_run);
	/* The halt of the whole package leaves the switches of its instances alone. */
	if (record->instance && settings->slot != PKG_NOBODY &&
	    pkg_slot_latest(&pkg->slot[settings->slot])->held & PKG_HELD_HALTED)
		record->auto_run = true;
	return true;
}

/* Return: false if there is no room for the proposal now. */
static bool adopt(struct pkg *pkg, enum pkg_pass pass, struct pkg_record next)
{
	const struct pkg_settings *settings = settings_of(pkg, &next);
	u16 n;

	if (!settings || !pkg_recall_revive(pkg, &next) ||
	    (next.instance ? settings->instance[next.home] : settings->slot) != PKG_NOBODY)
		return true;
	/* STORED: of the file "detached". Its node would have offered it in the first pass. */
	if (pass == PKG_PASS_UNSTAMPED && pkg_node_member(pkg, next.owner) &&
	    pkg->node[next.owner].recalls)
		return true;
	n = pkg_slot_free(pkg);
	if (pkg->open >= PKG_PROPOSALS_MAX || n == PKG_NOBODY)
		return false;
	/* These two refer to other records of the former cluster. */
	next.serial = 0;
	next.fact.by = 0;
	pkg_propose(pkg, n, &next);
	pkg_slot_bind(pkg, n);
	/* The plan has assumed the record that the configuration would give it. */
	pkg->plan.valid = false;
	return true;
}

/* Return: true when @gather->offer has the answer of @node. */
static bool answered(struct pkg *pkg, struct pkg_gather *gather, u16 node)
{
	if (!gather->answered && node == pkg->self)
		gather->answered = offer_fill(pkg, &gather->offer);
	if (gather->answered)
		return true;
	if (pkg->now_ns >= gather->ask_ns) {
		gather->ask = node != pkg->self;
		gather->ask_ns = pkg->now_ns + PKG_RETRY_NS;
	}
	pkg_wake(pkg, gather->ask_ns);
	return false;
}

/* Return: true when the member at @gather->position has no more to offer in this pass. */
static bool gather_member(struct pkg *pkg, struct pkg_gather *gather)
{
	const struct core_member *member = &pkg->view.member[gather->position];
	struct pkg_offer *offer = &gather->offer;

	if (member->id != pkg->self && pkg->node[member->id].incarnation != member->incarnation)
		return false;
	if (!takes_part(pkg, gather->position))
		return true;
	do {
		if (!answered(pkg, gather, member->id) ||
		    (offer->next && !adopt(pkg, offer->pass, offer->record)))
			return false;
		gather->answered = false;
		gather->ask_ns = 0;
		offer->index = offer->next;
	} while (offer->index);
	gather->stamp[gather->position] = offer->stamp;
	if (pkg_stamp_below(&gather->newest, &offer->stamp)) {
		gather->newest = offer->stamp;
		memcpy(gather->standby, offer->standby, sizeof(gather->standby));
	}
	return true;
}

/* A question beyond the last record gets only the stamp and the standby.  Return: it is over. */
static bool survey(struct pkg *pkg, struct pkg_gather *gather)
{
	while (!gather->surveyed) {
		gather->offer.index = PKG_SLOTS;
		if (!gather_member(pkg, gather))
			return false;
		gather->offer.index = 0;
		gather->position = (u16)((gather->position + 1) % pkg->view.count);
		gather->surveyed = !gather->position;
	}
	if (!pkg_recall_awaits_standby(pkg) ||
	    (pkg_nodes_none(gather->standby) && pkg->settings_count))
		return true;
	if (!pkg->cluster_pending)
		pkg_drain_propose(pkg, gather->standby);
	return false;
}

bool pkg_recall_gathers(const struct pkg *pkg)
{
	return pkg->detach.recalling && pkg->detach.gather.offer.pass < PKG_PASSES;
}

bool pkg_recall_gather(struct pkg *pkg)
{
	struct pkg_gather *gather = &pkg->detach.gather;

	if (pkg_recall_gathers(pkg) && !survey(pkg, gather))
		return false;
	while (pkg_recall_gathers(pkg)) {
		if (!gather_member(pkg, gather))
			return false;
		gather->offer.index = 0;
		if (++gather->position < pkg->view.count)
			continue;
		gather->position = 0;
		gather->offer.pass++;
	}
	return true;
}

/* ---- messages ---- */

void pkg_recall_message(struct pkg *pkg, u16 from, const struct pkg_message *message)
{
	struct pkg_gather *gather = &pkg->detach.gather;
	const struct pkg_offer *offer = &message->offer;

	if (!pkg->view.epoch || offer->epoch != pkg->view.epoch)
		return;
	if (message->type == PKG_MSG_RECALL) {
		pkg->detach.asked = *offer;
		pkg->detach.offer_due = from == pkg->view.coordinator;
	} else if (from == pkg->view.member[gather->position].id &&
		   offer->pass == gather->offer.pass && offer->index == gather->offer.index) {
		gather->offer = *offer;
		gather->answered = true;
	}
}

u16 pkg_recall_next(struct pkg *pkg, struct pkg_message *message)
{
	struct pkg_detaching *own = &pkg->detach;

	if (own->gather.ask) {
		own->gather.ask = false;
		message->type = PKG_MSG_RECALL;
		message->offer = own->gather.offer;
		message->offer.epoch = pkg->view.epoch;
		return pkg->view.member[own->gather.position].id;
	}
	if (!own->offer_due)
		return 0;
	own->offer_due = false;
	message->type = PKG_MSG_OFFER;
	message->offer = own->asked;
	return offer_fill(pkg, &message->offer) ? pkg->view.coordinator : 0;
}
