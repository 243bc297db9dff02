// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of the records that outlive a cluster. */
#include <pkg/pkg_kept.h>

#include <bytes/bytes_sum.h>

#include "pkg_private.h"
#include "pkg_table.h"

static const char magic[16] = "tocsin-kept 1\n";
/*
 * Begins a block that has, in place of a record, digests of names and of the definitions that have
 * run (pkg_tried.h). It is no valid record, so releases up to 0.5 skip it.
 */
static const char tried_magic[8] __attribute__((nonstring)) = "tried 1\n";

/* In the head; releases up to 0.3 write zeros there. */
#define STANDBY_AT	64

bool pkg_kept_manual(const struct pkg_record *record)
{
	return record->detached || record->maintenance;
}

bool pkg_kept_wanted(const struct pkg_record *record)
{
	return pkg_kept_manual(record) || record->held || record->barred || record->left;
}

u32 pkg_kept_failures(const struct pkg_record *record)
{
	return record->instance ? 0 : record->failed_on;
}

u16 pkg_kept_primary(const struct pkg *pkg, u16 package, const struct pkg_record *record)
{
	if (package == PKG_NOBODY || !pkg->settings[package].replicas || record->instance)
		return 0;
	return record->owner ?: record->home;
}

bool pkg_kept_differs(const struct pkg *pkg, u16 package, const struct pkg_record *a,
		      const struct pkg_record *b)
{
	return pkg_kept_manual(a) || pkg_kept_manual(b) || a->held != b->held ||
	       a->barred != b->barred || a->left != b->left ||
	       pkg_kept_failures(a) != pkg_kept_failures(b) ||
	       pkg_kept_primary(pkg, package, a) != pkg_kept_primary(pkg, package, b);
}

bool pkg_kept_read(const struct pkg_saved *saved, struct pkg_record *record)
{
	return pkg_record_decode(record, saved->byte, sizeof(saved->byte)) &&
	       (pkg_kept_wanted(record) || pkg_kept_failures(record) ||
		(record->home && !record->instance));
}

bool pkg_kept_load(struct pkg_kept *kept, u64 cluster, const void *data, size_t size)
{
	struct pkg_stamp stamp = { 0 };

	if (!size || size % sizeof(struct pkg_saved) || size > sizeof(kept->file) ||
	    !bytes_file_head(bytes_reader(data, size, BYTES_LITTLE), magic, sizeof(magic), cluster,
			     &stamp.epoch, &stamp.sequence))
		return false;
	memcpy(&kept->file, data, size);
	kept->count = (u16)(size / sizeof(struct pkg_saved) - 1);
	kept->stamp = stamp;
	return true;
}

/* No run outlives its cluster unless it is detached: only facts about it are kept. */
static void save_halted(const struct pkg_record *record, u16 primary, struct pkg_saved *saved)
{
	struct pkg_record halted = {
		.state = PKG_HALTED, .why = PKG_WHY_ADMIN, .version = 1,
		.maintenance = record->maintenance, .held = record->held, .left = record->left,
		.instance = record->instance, .home = record->instance ? record->home : primary,
		.failed_on = pkg_kept_failures(record),
	};

	memcpy(halted.name, record->name, sizeof(halted.name));
	if (record->maintenance) {
		halted.auto_run = record->auto_run;
		memcpy(halted.disabled, record->disabled, sizeof(halted.disabled));
		memcpy(halted.expiring, record->expiring, sizeof(halted.expiring));
	} else {
		/* What a failure has disabled gets another chance. */
		pkg_bar_ordered(record, halted.disabled);
	}
	pkg_bar_advance(record, &halted);
	pkg_record_encode(&halted, saved->byte);
}

static void definition_code(struct bytes *b, u32 *name, u32 *definition)
{
	BYTES_FIELD(b, *name, 4);
	BYTES_FIELD(b, *definition, 4);
}

/* Blocks without room are left out. Their packages then count as untried in the next cluster. */
static void definitions_save(const struct pkg *pkg, struct pkg_kept *kept)
{
	struct bytes b = { 0 };

	for (u16 i = 0; i < pkg->settings_count; i++) {
		u32 name = pkg_name_digest(pkg->settings[i].name);
		u32 definition = pkg->settings[i].local.tried;

		if (!definition)
			continue;
		if (!b.out || b.at == sizeof(struct pkg_saved)) {
			struct pkg_saved *block = &kept->file.record[kept->count];

			if (kept->count == PKG_SLOTS)
				return;
			kept->count++;
			memset(block, 0, sizeof(*block));
			memcpy(block->byte, tried_magic, sizeof(tried_magic));
			b = bytes_writer(block->byte, sizeof(block->byte), BYTES_LITTLE);
			b.at = sizeof(tried_magic);
		}
		definition_code(&b, &name, &definition);
	}
}

static void definition_recall(struct pkg *pkg, u32 name, u32 definition, u16 *at)
{
	/* The packages mostly have their former order, so the search goes on from @at. */
	for (u16 i = 0; definition && i < pkg->settings_count; i++) {
		struct pkg_settings *settings = &pkg->settings[*at];

		*at = (u16)((*at + 1) % pkg->settings_count);
		if (pkg_name_digest(settings->name) == name) {
			settings->local.tried = definition;
			return;
		}
	}
}

void pkg_kept_definitions_recall(struct pkg *pkg, const struct pkg_kept *kept)
{
	u16 at = 0;

	for (u16 i = 0; i < kept->count; i++) {
		const struct pkg_saved *block = &kept->file.record[i];
		struct bytes b = bytes_reader(block->byte, sizeof(block->byte), BYTES_LITTLE);
		u32 name = 0, definition = 0;

		if (memcmp(block->byte, tried_magic, sizeof(tried_magic)))
			continue;
		for (bytes_skip(&b, sizeof(tried_magic)); b.at < sizeof(block->byte); ) {
			definition_code(&b, &name, &definition);
			definition_recall(pkg, name, definition, &at);
		}
	}
}

/* A command that this node has carried out alone in a tie is not in the record yet. */
static void switch_follow(const struct pkg_solo *solo, struct pkg_record *record)
{
	if (solo->held)
		record->held |= PKG_HELD_HALTED;
	if (solo->enabled)
		record->held = PKG_HELD_NO;
	record->auto_run = solo->enabled || (record->auto_run && !solo->held);
}

size_t pkg_kept_save(const struct pkg *pkg, u64 cluster, struct pkg_kept *kept)
{
	u8 *file = (u8 *)&kept->file;
	size_t size;

	if (pkg->detach.recalling || !pkg->view.epoch || pkg->told < pkg->view.state)
		return 0;
	kept->stamp = (struct pkg_stamp){ pkg->view.epoch, pkg->told };
	kept->count = 0;
	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_record record = pkg->slot[n].record;
		struct pkg_saved *saved = &kept->file.record[kept->count];
		u16 index = pkg->slot[n].index, primary = pkg_kept_primary(pkg, index, &record);

		if (index != PKG_NOBODY)
			switch_follow(&pkg->settings[index].local.solo, &record);
		if (!pkg->slot[n].known ||
		    (!pkg_kept_wanted(&record) && !pkg_kept_failures(&record) && !primary))
			continue;
		kept->count++;
		memset(saved, 0, sizeof(*saved));
		if (record.detached)
			pkg_record_encode(&record, saved->byte);
		else
			save_halted(&record, primary, saved);
	}
	definitions_save(pkg, kept);
	size = (kept->count + 1U) * sizeof(struct pkg_saved);
	memset(file, 0, sizeof(kept->file.head));
	memcpy(file + STANDBY_AT, pkg->cluster.standby, PKG_NODE_BYTES);
	bytes_file_head(bytes_writer(file, size, BYTES_LITTLE), magic, sizeof(magic), cluster,
			&kept->stamp.epoch, &kept->stamp.sequence);
	return size;
}

u64 pkg_kept_changes(const struct pkg *pkg)
{
	return pkg->detach.changes;
}

u16 pkg_kept_detached(const struct pkg_kept *kept, struct pkg_saved *out)
{
	struct pkg_record record;
	u16 count = 0;

	for (u16 i = 0; i < kept->count; i++)
		if (pkg_kept_read(&kept->file.record[i], &record) && record.detached)
			out[count++] = kept->file.record[i];
	return count;
}

bool pkg_kept_maintained(const struct pkg_kept *kept, const char *name)
{
	struct pkg_record record;

	for (u16 i = 0; i < kept->count; i++)
		if (pkg_kept_read(&kept->file.record[i], &record) && record.maintenance &&
		    pkg_name_equal(record.name, name))
			return true;
	return false;
}

const u8 *pkg_kept_standby(const struct pkg_kept *kept)
{
	return kept->file.head.byte + STANDBY_AT;
}

static u64 modes_digest(const struct pkg_kept *kept)
{
	struct pkg_record r;
	u64 digest = BYTES_FNV64_BASIS;

	for (u16 i = 0; i < kept->count; i++) {
		if (!pkg_kept_read(&kept->file.record[i], &r) || !pkg_kept_manual(&r))
			continue;
		digest = bytes_fnv64(digest, r.name, sizeof(r.name));
		digest = bytes_fnv64(digest, r.disabled, sizeof(r.disabled));
		digest = bytes_fnv64(digest, (u8[]){ r.detached, r.maintenance, r.auto_run }, 3);
	}
	return digest | 1;
}

u64 pkg_kept_digest(const struct pkg_kept *kept)
{
	u64 digest = bytes_fnv64(modes_digest(kept), pkg_kept_standby(kept), PKG_NODE_BYTES);
	u8 barred[PKG_NODE_BYTES];
	struct pkg_record r;

	for (u16 i = 0; i < kept->count; i++) {
		if (!pkg_kept_read(&kept->file.record[i], &r) || pkg_kept_manual(&r) ||
		    !pkg_kept_wanted(&r))
			continue;
		pkg_bar_ordered(&r, barred);
		digest = bytes_fnv64(digest, r.name, sizeof(r.name));
		digest = bytes_fnv64(digest, barred, sizeof(barred));
		/* Release 0.6 digests two bytes here. */
		digest = bytes_fnv64(digest + (r.instance ? r.home : 0), (u8[]){ r.held, 0 }, 2);
	}
	return digest | 1;
}
