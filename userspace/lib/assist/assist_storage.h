/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The body of ASSIST_STORAGE: the state of a package's storage on one node. */
#ifndef TOCSIN_ASSIST_STORAGE_H
#define TOCSIN_ASSIST_STORAGE_H

#include <conf/conf_storage_kind.h>

#define ASSIST_STORAGE_MOUNTS	128	/* no package has more of fs_name */
#define ASSIST_STORAGE_ITEMS	384	/* part of the messages; the kinds share them */
#define ASSIST_STORAGE_WHY_MAX	224

/* @up: a bit for each item of a run; @why: the worst fault, with the item's name, or "" */
struct assist_storage {
	u8 up[ASSIST_STORAGE_ITEMS / 8];
	char why[ASSIST_STORAGE_WHY_MAX];
};

/*
 * @reserved: all storage of a run is; @latency_ms: the highest of the storage that is not
 * @gate_ms: the highest of the disks whose writes the gate waits for; 0 if there is no such disk
 */
struct assist_writes {
	bool reserved;
	u32 latency_ms, gate_ms;
};

/* The number of the item at @position among those of its kind; ASSIST_STORAGE_ITEMS: none. */
u16 assist_storage_item(const struct conf_storage_kind *kind, u16 position);
bool assist_storage_up(const struct assist_storage *storage, u16 item);
void assist_storage_up_set(struct assist_storage *storage, u16 item);
/* Makes @why fit for events and JSON: printable ASCII without quotes, padded with NULs. */
void assist_storage_clean(struct assist_storage *storage);

#endif
