// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_qcow2.h"

#include <bytes/bytes.h>

#include <unistd.h>

#define MAGIC			0x514649fb
#define EXTENSION_FORMAT	0xe2792aca
#define CLUSTER_BITS_MIN	9
#define CLUSTER_BITS_MAX	21
/* Of the incompatible features, the dirty bit and the type of compression change no table. */
#define FEATURES_KNOWN		0x9ULL
#define ENTRY_BITS		3
#define ENTRY_OFFSET		0x00fffffffffffe00ULL
#define ENTRY_ZERO		1ULL
#define ENTRY_COMPRESSED	(1ULL << 62)

int qcow2_file_read(int fd, void *out, size_t size, u64 offset)
{
	for (size_t done = 0; done < size; ) {
		ssize_t got = pread(fd, (u8 *)out + done, size - done, (off_t)(offset + done));

		if (got < 0)
			return -errno;
		if (!got) {
			memset((u8 *)out + done, 0, size - done);
			break;
		}
		done += (size_t)got;
	}
	return 0;
}

static void extensions_read(struct qcow2 *image, struct bytes *header)
{
	for (;;) {
		u64 type = bytes_number(header, 0, 4), length = bytes_number(header, 0, 4);

		if (header->bad || !type)
			return;
		if (type == EXTENSION_FORMAT && length < sizeof(image->backing_format)) {
			bytes_array(header, image->backing_format, length);
			return;
		}
		bytes_skip(header, (length + 7) & ~7ULL);
	}
}

int qcow2_header_read(struct qcow2 *image, int fd)
{
	u8 data[QCOW2_WINDOW] = { 0 };
	struct bytes header = bytes_reader(data, sizeof(data), BYTES_BIG);
	u64 version = 0, name_offset = 0, name_size = 0, length = 0;
	int err = qcow2_file_read(fd, data, sizeof(data), 0);

	*image = (struct qcow2){ .fd = fd };
	bytes_constant(&header, MAGIC, 4);
	BYTES_FIELD(&header, version, 4);
	BYTES_FIELD(&header, name_offset, 8);
	BYTES_FIELD(&header, name_size, 4);
	BYTES_FIELD(&header, image->cluster_bits, 4);
	BYTES_FIELD(&header, image->size, 8);
	BYTES_FIELD(&header, image->opaque, 4);		/* the method of encryption */
	BYTES_FIELD(&header, image->l1_size, 4);
	BYTES_FIELD(&header, image->l1_offset, 8);
	bytes_skip(&header, 24);			/* reference counts and snapshots */
	if (version == 3) {
		image->opaque |= !!(bytes_number(&header, 0, 8) & ~FEATURES_KNOWN);
		bytes_skip(&header, 20);
		BYTES_FIELD(&header, length, 4);
		bytes_require(&header, length >= header.at);
		bytes_skip(&header, header.bad ? 0 : length - header.at);
	}
	if (err || header.bad || (version != 2 && version != 3) ||
	    image->cluster_bits < CLUSTER_BITS_MIN || image->cluster_bits > CLUSTER_BITS_MAX ||
	    image->l1_offset & ~ENTRY_OFFSET || image->size > INT64_MAX ||
	    (name_offset && name_size >= sizeof(image->backing)))
		return err ?: -EINVAL;
	extensions_read(image, &header);
	return name_offset ? qcow2_file_read(fd, image->backing, name_size, name_offset) : 0;
}

static int entry_read(int fd, struct qcow2_window *window, u64 table, u64 index, u64 *entry)
{
	u64 offset = table + (index << ENTRY_BITS), begin = offset - offset % QCOW2_WINDOW;
	int err = 0;

	if (!window->valid || window->offset != begin)
		err = qcow2_file_read(fd, window->data, QCOW2_WINDOW, begin);
	window->valid = !err;
	window->offset = begin;
	*entry = bytes_load(window->data + (offset - begin), sizeof(*entry), BYTES_BIG);
	return err;
}

int qcow2_cluster_find(struct qcow2 *image, u64 offset, u64 *place)
{
	u64 cluster = offset >> image->cluster_bits, entry;
	u32 table_bits = image->cluster_bits - ENTRY_BITS;
	int err;

	if (image->opaque)
		return -EOPNOTSUPP;
	if (cluster >> table_bits >= image->l1_size)
		return -EINVAL;
	err = entry_read(image->fd, &image->l1, image->l1_offset, cluster >> table_bits, &entry);
	if (err || !(entry & ENTRY_OFFSET))
		return err ?: QCOW2_UNALLOCATED;
	err = entry_read(image->fd, &image->l2, entry & ENTRY_OFFSET,
			 cluster & ((1ULL << table_bits) - 1), &entry);
	if (err)
		return err;
	if (entry & ENTRY_COMPRESSED)
		return QCOW2_COMPRESSED;
	if (entry & ENTRY_ZERO)
		return QCOW2_ZERO;
	*place = (entry & ENTRY_OFFSET) + (offset - (cluster << image->cluster_bits));
	return entry & ENTRY_OFFSET ? QCOW2_DATA : QCOW2_UNALLOCATED;
}
