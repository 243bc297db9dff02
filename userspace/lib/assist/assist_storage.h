/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The body of ASSIST_STORAGE: the state of a package's storage on one node. */
#ifndef TOCSIN_ASSIST_STORAGE_H
#define TOCSIN_ASSIST_STORAGE_H

#include "core_env.h"

/* No package has more of fs_name, or of each other kind. */
#define ASSIST_STORAGE_GROUPS	64
#define ASSIST_STORAGE_MOUNTS	128
#define ASSIST_STORAGE_ITEMS	(ASSIST_STORAGE_FS * ASSIST_STORAGE_GROUPS + ASSIST_STORAGE_MOUNTS)
#define ASSIST_STORAGE_WHY_MAX	224

enum assist_storage_kind {
	ASSIST_STORAGE_VG,
	ASSIST_STORAGE_PV,
	ASSIST_STORAGE_RAID,
	ASSIST_STORAGE_LUKS,
	ASSIST_STORAGE_FS,
	ASSIST_STORAGE_KINDS
};

/* @up: a bit for each item of a run; @why: the worst fault, with the item's name, or "" */
struct assist_storage {
	u8 up[ASSIST_STORAGE_ITEMS / 8];
	char why[ASSIST_STORAGE_WHY_MAX];
};

/* @reserved: all storage of a run is; @latency_ms: the highest of the storage that is not */
struct assist_writes {
	bool reserved;
	u32 latency_ms;
};

/* The number of the item at @position among those of its kind; ASSIST_STORAGE_ITEMS: none. */
u16 assist_storage_item(enum assist_storage_kind kind, u16 position);
bool assist_storage_up(const struct assist_storage *storage, u16 item);
void assist_storage_up_set(struct assist_storage *storage, u16 item);
/* Makes @why fit for events and JSON: printable ASCII without quotes, padded with NULs. */
void assist_storage_clean(struct assist_storage *storage);

#endif
