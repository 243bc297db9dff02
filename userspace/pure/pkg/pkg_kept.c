// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of the records that outlive a cluster. */
#include "pkg_private.h"

#define FNV_BASIS	0xcbf29ce484222325ULL
#define FNV_PRIME	0x100000001b3ULL

/* Offsets in the head.  Numbers are little endian; the checksum covers all bytes after it. */
enum { AT_CHECKSUM = 16, AT_CLUSTER = 24, AT_EPOCH = 32, AT_SEQUENCE = 40 };

static const char magic[AT_CHECKSUM] = "tocsin-kept 1\n";

static void put64(u8 *at, u64 value)
{
	for (int i = 0; i < 8; i++)
		at[i] = (u8)(value >> 8 * i);
}

static u64 get64(const u8 *at)
{
	u64 value = 0;

	for (int i = 0; i < 8; i++)
		value |= (u64)at[i] << 8 * i;
	return value;
}

static u64 fnv(u64 hash, const void *data, size_t size)
{
	for (size_t i = 0; i < size; i++)
		hash = (hash ^ ((const u8 *)data)[i]) * FNV_PRIME;
	return hash;
}

static u64 checksum(const u8 *file, size_t size)
{
	return fnv(FNV_BASIS, file + AT_CLUSTER, size - AT_CLUSTER);
}

bool pkg_kept_wanted(const struct pkg_record *record)
{
	return record->detached || record->maintenance;
}

bool pkg_kept_read(const struct pkg_saved *saved, struct pkg_record *record)
{
	return pkg_record_decode(record, saved->byte, sizeof(saved->byte)) &&
	       pkg_kept_wanted(record);
}

bool pkg_kept_load(struct pkg_kept *kept, u64 cluster, const void *data, size_t size)
{
	const u8 *file = data;

	if (!size || size % sizeof(struct pkg_saved) || size > sizeof(kept->file) ||
	    memcmp(file, magic, sizeof(magic)) || get64(file + AT_CLUSTER) != cluster ||
	    get64(file + AT_CHECKSUM) != checksum(file, size))
		return false;
	memcpy(&kept->file, file, size);
	kept->count = (u16)(size / sizeof(struct pkg_saved) - 1);
	kept->stamp = (struct pkg_stamp){ get64(file + AT_EPOCH), get64(file + AT_SEQUENCE) };
	return true;
}

/* No run outlives its cluster unless it is detached: only the switches are kept. */
static void save_halted(const struct pkg_record *record, struct pkg_saved *saved)
{
	struct pkg_record halted = {
		.state = PKG_HALTED, .why = PKG_WHY_ADMIN, .version = 1, .maintenance = true,
		.auto_run = record->auto_run,
	};

	memcpy(halted.name, record->name, sizeof(halted.name));
	memcpy(halted.disabled, record->disabled, sizeof(halted.disabled));
	memcpy(halted.expiring, record->expiring, sizeof(halted.expiring));
	pkg_record_encode(&halted, saved->byte);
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
		const struct pkg_record *record = &pkg->slot[n].record;
		struct pkg_saved *saved = &kept->file.record[kept->count];

		if (!pkg->slot[n].known || !pkg_kept_wanted(record))
			continue;
		kept->count++;
		memset(saved, 0, sizeof(*saved));
		if (record->detached)
			pkg_record_encode(record, saved->byte);
		else
			save_halted(record, saved);
	}
	size = (kept->count + 1U) * sizeof(struct pkg_saved);
	memset(file, 0, sizeof(kept->file.head));
	memcpy(file, magic, sizeof(magic));
	put64(file + AT_CLUSTER, cluster);
	put64(file + AT_EPOCH, kept->stamp.epoch);
	put64(file + AT_SEQUENCE, kept->stamp.sequence);
	put64(file + AT_CHECKSUM, checksum(file, size));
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

u64 pkg_kept_digest(const struct pkg_kept *kept)
{
	struct pkg_record r;
	u64 digest = FNV_BASIS;

	for (u16 i = 0; i < kept->count; i++) {
		if (!pkg_kept_read(&kept->file.record[i], &r))
			continue;
		digest = fnv(digest, r.name, sizeof(r.name));
		digest = fnv(digest, r.disabled, sizeof(r.disabled));
		digest = fnv(digest, (const u8[]){ r.detached, r.maintenance, r.auto_run }, 3);
	}
	return digest | 1;
}
