/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads qcow2 images, without locks. The format is QEMU's docs/interop/qcow2.txt. */
#ifndef CMSERVICE_QCOW2_H
#define CMSERVICE_QCOW2_H

#include <base/base.h>

#define QCOW2_WINDOW	4096

/* The part of an L1 or L2 table that was read last. */
struct qcow2_window {
	bool valid;
	u64 offset;
	u8 data[QCOW2_WINDOW];
};

/**
 * struct qcow2 - the header of an image
 * @size: of the guest's disk
 * @opaque: the image is encrypted, or has subclusters, a data file or an unknown feature
 * @backing, @backing_format: as the header has them; empty if it has none
 */
struct qcow2 {
	int fd;
	u64 size, l1_offset;
	u32 l1_size, cluster_bits;
	bool opaque;
	char backing[1024], backing_format[16];
	struct qcow2_window l1, l2;
};

enum qcow2_cluster { QCOW2_UNALLOCATED, QCOW2_ZERO, QCOW2_DATA, QCOW2_COMPRESSED };

/* Return: 0, -EINVAL if @fd has no valid qcow2 header, or another -errno. */
int qcow2_header_read(struct qcow2 *image, int fd);

/**
 * qcow2_cluster_find - where the image keeps the byte at @offset of the guest's disk
 * @place: for QCOW2_DATA, gets the offset in the file
 * Return: enum qcow2_cluster, or -errno.
 */
int qcow2_cluster_find(struct qcow2 *image, u64 offset, u64 *place);

/* Like pread(2), but a file that is too short continues with zeros. Return: 0 or -errno. */
int qcow2_file_read(int fd, void *out, size_t size, u64 offset);

#endif
