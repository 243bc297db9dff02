// SPDX-License-Identifier: GPL-2.0-or-later
#include "dumpfile_flat.h"

#include <endian.h>
#include <stdlib.h>
#include <unistd.h>

#define HEADER_SIZE	4096
#define TYPE		1
#define VERSION		1
#define END_MARK	(~0ULL)
/* No file is larger; sums of two such numbers do not wrap. */
#define OFFSET_MAX	(1ULL << 62)

/*
 * makedumpfile writes a record for each 64 KiB, or for each page with --block-order 0, and
 * a few small ones.  Smaller ones throughout would take more memory than the dump has.
 */
#define RECORDS_FREE	65536
#define RECORD_BYTES	1024

struct file_header {
	char signature[16];
	u64 type, version;
};

struct record_header {
	u64 offset, size;
};

/* @at: where its data is in the flattened file. */
struct record {
	u64 offset, size, at;
};

struct dumpfile_flat {
	int fd;
	bool cut;
	size_t count, room;
	struct record *record;		/* by offset; none overlaps another */
};

static int record_add(struct dumpfile_flat *flat, const struct record *record)
{
	if (flat->count == flat->room) {
		size_t room = flat->room ? 2 * flat->room : 64;
		struct record *more = reallocarray(flat->record, room, sizeof(*more));

		if (!more)
			return -ENOMEM;
		flat->record = more;
		flat->room = room;
	}
	flat->record[flat->count++] = *record;
	return 0;
}

/* Takes what is there of a dump that is cut off, as with other formats. */
static const char *records_read(struct dumpfile_flat *flat, u64 file_size)
{
	u64 at = HEADER_SIZE;

	for (;;) {
		struct record_header header;
		struct record record;

		if (pread(flat->fd, &header, sizeof(header), (off_t)at) != sizeof(header)) {
			flat->cut = true;
			return NULL;
		}
		at += sizeof(header);
		record = (struct record){ be64toh(header.offset), be64toh(header.size), at };
		if (record.offset == END_MARK && record.size == END_MARK)
			return NULL;
		if (!record.size || record.size > OFFSET_MAX || record.offset > OFFSET_MAX)
			return "it is flattened (makedumpfile -F), and one of its records has "
			       "an impossible offset or size: it is damaged";
		if (record.size > file_size - at) {
			record.size = file_size - at;
			flat->cut = true;
		}
		if (flat->count >= RECORDS_FREE + file_size / RECORD_BYTES)
			return "it is flattened (makedumpfile -F) into more and smaller records "
			       "than makedumpfile writes: it is damaged";
		if (record.size && record_add(flat, &record))
			return "out of memory";
		if (flat->cut)
			return NULL;
		at += record.size;
	}
}

static int compare(const void *left, const void *right)
{
	const struct record *one = left, *other = right;

	if (one->offset != other->offset)
		return one->offset < other->offset ? -1 : 1;
	return one->at < other->at ? -1 : 1;
}

/* makedumpfile writes a header again when it knows more: the later one holds. */
static const char *records_sort(struct dumpfile_flat *flat)
{
	size_t i, kept = 0;

	if (flat->count)
		qsort(flat->record, flat->count, sizeof(*flat->record), compare);
	for (i = 0; i < flat->count; i++) {
		const struct record *next = &flat->record[i];
		struct record *last = kept ? &flat->record[kept - 1] : NULL;

		if (last && next->offset == last->offset && next->size >= last->size)
			*last = *next;
		else if (last && next->offset - last->offset < last->size)
			return "it is flattened (makedumpfile -F), and its records overlap: it is "
			       "damaged";
		else
			flat->record[kept++] = *next;
	}
	flat->count = kept;
	return NULL;
}

const char *dumpfile_flat_open(int fd, u64 file_size, struct dumpfile_flat **out)
{
	struct dumpfile_flat *flat;
	struct file_header header;
	const char *why;

	*out = NULL;
	if (pread(fd, &header, sizeof(header), 0) != sizeof(header) ||
	    memcmp(header.signature, "makedumpfile\0\0\0", sizeof(header.signature)))
		return NULL;
	if (be64toh(header.type) != TYPE || be64toh(header.version) != VERSION)
		return "it is flattened (makedumpfile -F), in a version that is not known here; "
		       "makedumpfile -R makes a dump of it that can be read";
	flat = calloc(1, sizeof(*flat));
	if (!flat)
		return "out of memory";
	flat->fd = fd;
	why = records_read(flat, file_size);
	if (!why)
		why = records_sort(flat);
	if (!why && !flat->count)
		why = "it is flattened (makedumpfile -F), and truncated before its first record; "
		      "was the disk full?";
	if (why) {
		dumpfile_flat_close(flat);
		return why;
	}
	*out = flat;
	return NULL;
}

void dumpfile_flat_close(struct dumpfile_flat *flat)
{
	if (!flat)
		return;
	free(flat->record);
	free(flat);
}

/* The first record that ends behind an offset; @count: none. */
static size_t record_find(const struct dumpfile_flat *flat, u64 offset)
{
	size_t low = 0, high = flat->count;

	while (low < high) {
		size_t middle = low + (high - low) / 2;
		const struct record *record = &flat->record[middle];

		if (record->offset + record->size <= offset)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static size_t smaller_of(u64 one, size_t other)
{
	return one < other ? (size_t)one : other;
}

ssize_t dumpfile_flat_read(const struct dumpfile_flat *flat, void *buf, size_t size,
			   u64 offset)
{
	size_t i = record_find(flat, offset), done = 0;

	while (done < size && i < flat->count) {
		const struct record *record = &flat->record[i];
		u64 at = offset + done;
		ssize_t got;

		if (at < record->offset) {
			got = (ssize_t)smaller_of(record->offset - at, size - done);
			memset((u8 *)buf + done, 0, (size_t)got);
		} else {
			u64 inside = at - record->offset;

			got = pread(flat->fd, (u8 *)buf + done,
				    smaller_of(record->size - inside, size - done),
				    (off_t)(record->at + inside));
			if (got <= 0)
				return done ? (ssize_t)done : got;
			if (inside + (u64)got == record->size)
				i++;
		}
		done += (size_t)got;
	}
	return (ssize_t)done;
}

u64 dumpfile_flat_size(const struct dumpfile_flat *flat)
{
	const struct record *last = &flat->record[flat->count - 1];

	return last->offset + last->size;
}

bool dumpfile_flat_cut(const struct dumpfile_flat *flat)
{
	return flat->cut;
}
