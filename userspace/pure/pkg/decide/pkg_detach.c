// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The mark "detached" freezes a running package's record.  Only the owner has the mark set or
 * cleared, by a report that names the version of the record, so a late report changes nothing.
 * When the node returns, the record gets its new incarnation, and the node has the mark cleared.
 */
#include <pkg/pkg_detach.h>

#include <bytes/bytes_sum.h>

#include "pkg_decide.h"
#include "pkg_recall.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

static_assert(PKG_RECORD_MAX <= sizeof(struct pkg_saved), "a record can be saved");

static bool saved_read(const struct pkg_saved *saved, struct pkg_record *record)
{
	return pkg_record_decode(record, saved->byte, sizeof(saved->byte)) && record->detached;
}

/* ---- coordinator half ---- */

bool pkg_detach_flip(const struct pkg_report *report, struct pkg_record *next)
{
	if (report->flip != next->version || report->incarnation != next->incarnation ||
	    report->run != next->run || next->state != PKG_RUNNING || pkg_migrates(next))
		return false;
	next->detached = !next->detached;
	next->was_detached = true;
	return true;
}

void pkg_detach_decide(struct pkg *pkg, u16 n)
{
	struct pkg_record next = pkg->slot[n].record;
	u64 incarnation = pkg_node_incarnation(pkg, next.owner);

	if (!incarnation || pkg->open >= PKG_PROPOSALS_MAX)
		return;
	if (incarnation == next.incarnation && !pkg_detach_flip(&pkg->slot[n].report, &next))
		return;
	next.incarnation = incarnation;
	pkg_propose(pkg, n, &next);
}

/* The administrator vouches that the node is dead: the package is treated as after its loss. */
static void abandon(struct pkg *pkg, u16 n, struct pkg_reply *reply)
{
	struct pkg_record next = pkg->slot[n].record;

	if (pkg->slot[n].pending || pkg->open >= PKG_PROPOSALS_MAX)
		return;
	next.detached = false;
	next.auto_run = false;
	next.held |= PKG_HELD_HALTED;
	pkg_propose(pkg, n, &next);
	reply->answer = PKG_ANSWER_ACCEPTED;
	reply->version = pkg->slot[n].proposed.version;
	reply->run = next.run;
}

bool pkg_detach_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, request->slot);
	const struct pkg_record *r = &pkg->slot[request->slot].record;
	bool all = settings && settings->multi && !r->instance;

	if (r->detached && request->op == PKG_OP_HALT && request->manual.abandon &&
	    !pkg_node_member(pkg, r->owner)) {
		abandon(pkg, request->slot, reply);
		return true;
	}
	for (u16 i = 0; all && !r->detached && i < settings->node_count; i++)
		r = pkg_record_on(pkg, settings, settings->node[i]);
	if (!r->detached)
		return false;
	reply->answer = PKG_ANSWER_RESULT;
	reply->result = PKG_E_DETACHED;
	reply->node = r->owner;
	return true;
}

/* ---- node half ---- */

static bool runs_well(const struct pkg_record *record, const struct pkg_local *local)
{
	return local->run == record->run && local->phase == PKG_UP && !local->failure;
}

void pkg_detach_here(const struct pkg *pkg, const struct pkg_record *record,
		     struct pkg_local *local)
{
	bool wanted = pkg->detach.stage == PKG_DETACH_WANTED && runs_well(record, local);

	if (pkg->detach.stage == PKG_DETACH_LEAVING || wanted == record->detached ||
	    local->flip == record->version || (record->detached && pkg->detach.pinned))
		return;
	local->flip = record->version;
	local->told = PKG_REPORT_NONE;
}

bool pkg_detach_unleashed(const struct pkg *pkg)
{
	return pkg->detach.stage == PKG_DETACH_LEAVING ||
	       (pkg->detach.manual && !pkg->view.epoch);
}

void pkg_detach_set(struct pkg *pkg, enum pkg_detach stage)
{
	if (pkg->detach.stage == PKG_DETACH_LEAVING)
		return;
	pkg->detach.stage = stage;
	pkg->tell_status = true;
}

void pkg_detach_pin(struct pkg *pkg, bool pinned)
{
	pkg->detach.pinned = pinned;
}

u16 pkg_detach_pending(const struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_local *local = &pkg->settings[i].local;
		u16 n = pkg_slot_here(pkg, &pkg->settings[i]);
		const struct pkg_record *r;

		if (n == PKG_NOBODY || !pkg_owned_here(pkg, &pkg->slot[n])) {
			if (local->phase != PKG_IDLE || pkg_receive_busy(&local->reception))
				return i;
			continue;
		}
		r = &pkg->slot[n].record;
		if (!r->detached || !runs_well(r, local) || local->flip == r->version)
			return i;
	}
	return PKG_NOBODY;
}

/* ---- saved records ---- */

bool pkg_detach_recall(struct pkg *pkg, const struct pkg_saved *saved, u16 count)
{
	struct pkg_record record;

	for (u16 i = 0; i < count; i++)
		if (!saved_read(&saved[i], &record))
			return false;
	pkg_recall_begin(pkg, saved, count);
	return true;
}

int pkg_detach_save(const struct pkg *pkg, struct pkg_saved *out)
{
	int count = 0;

	if (pkg->detach.recalling || !pkg->view.epoch)
		return -EAGAIN;
	for (u16 n = 0; n < pkg->slot_count; n++) {
		if (!pkg->slot[n].known || !pkg->slot[n].record.detached)
			continue;
		memset(&out[count], 0, sizeof(out[count]));
		pkg_record_encode(&pkg->slot[n].record, out[count++].byte);
	}
	return count;
}

/* FNV-1a of the names and versions: releases may differ in the other bytes of a record. */
u64 pkg_saved_digest(const struct pkg_saved *saved, u16 count, u64 incarnation)
{
	struct pkg_record record;
	u64 digest = 0;

	for (u16 i = 0; i < count; i++) {
		if (!saved_read(&saved[i], &record) || record.incarnation != incarnation)
			continue;
		digest = (digest ^ incarnation) * BYTES_FNV64_PRIME;
		digest = bytes_fnv64(digest, record.name, strlen(record.name));
		digest = (digest ^ record.version) * BYTES_FNV64_PRIME;
	}
	return digest;
}

u16 pkg_saved_owner(const struct pkg_saved *saved, char name[CONF_NAME_MAX + 1])
{
	struct pkg_record record;

	if (!saved_read(saved, &record))
		return 0;
	memcpy(name, record.name, sizeof(record.name));
	return record.owner;
}

bool pkg_saved_has(const struct pkg_saved *saved, u16 count, const char *name, u16 node, u32 run)
{
	struct pkg_record record;

	for (u16 i = 0; i < count; i++)
		if (saved_read(&saved[i], &record) && record.owner == node && record.run == run &&
		    pkg_name_equal(record.name, name))
			return true;
	return false;
}
