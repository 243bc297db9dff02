/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A record that must be written when a node fails elsewhere: a vote, a promise.
 * Its file holds two slots of a fixed size, each with a sequence number and a
 * checksum, and is written in place, so that a write never asks for free space.
 * The slot that is not written keeps the record before it: a write that is cut off
 * anywhere loses nothing that was reported as written.  At rest both slots hold
 * the same record: damage to one of them loses nothing either.
 *
 * On file systems that copy on write: btrfs is asked not to (it then needs room for
 * metadata only, and for data once after a snapshot); XFS copies once after the file
 * itself was copied with shared extents.
 */
#ifndef TOCSIN_BASE_RECORD_H
#define TOCSIN_BASE_RECORD_H

#include "base.h"

#define BASE_RECORD_MAX		16000
#define BASE_RECORD_HEAD	32
#define BASE_RECORD_SECTOR	512

/**
 * struct base_record - what is known of the file; one thread at a time
 * @whole: both slots hold the newest record: room is reserved, damage can be borne.
 *	Otherwise write the record once, soon.
 */
struct base_record {
	const char *path;
	size_t max;
	bool whole;
	/* Its own. */
	u64 sequence;			/* of the newest record; 0: no slots yet */
	unsigned int slot;		/* has it, surely on disk */
	u8 head[BASE_RECORD_HEAD];	/* begins that slot */
};

/**
 * base_record_open - read the newest record
 * @path: must outlive @record
 * @max: largest record, bytes; the same at each opening, at most BASE_RECORD_MAX
 * @out: an allocated copy, one NUL beyond the end; the caller frees it
 * STORED: a file of at most @max bytes is of the former kind, the record and nothing else:
 * it is returned as it is, and the first write replaces it, all or nothing.
 * Return: size; -ENOENT; -EBADMSG: no slot is good; -errno. After an error @record
 * may be written, too: that makes a new file.
 */
ssize_t base_record_open(struct base_record *record, const char *path, size_t max, char **out);

/**
 * base_record_write - write a record durably; blocks on the disk
 * Needs free space only where the file has no slots yet, or is not the one that was
 * written before.
 * Return: 0; -EFBIG; -errno: the record before it holds, or (the disk failed while it
 * synced) this one.
 */
int base_record_write(struct base_record *record, const void *data, size_t size);

/**
 * base_record_write_sector - the same for a record that is written often and matters little
 * It writes one sector of one slot, if the file system allows direct I/O of that size, and else one
 * page.  The other slot keeps the record before, which damage to the file can thus bring back.
 * The record's max must be at most BASE_RECORD_SECTOR - BASE_RECORD_HEAD.
 */
int base_record_write_sector(struct base_record *record, const void *data, size_t size);

/**
 * base_record_lock - keep another process from the file for a moment; waits for the lock
 * Return: a descriptor, which the caller closes to unlock; -errno.
 */
int base_record_lock(const char *path);

#endif
