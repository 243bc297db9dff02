/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A guest's disk image with its backing files, and the comparison of two such chains. */
#ifndef CMSERVICE_CHAIN_H
#define CMSERVICE_CHAIN_H

#include "cmservice_qcow2.h"

#include <sys/stat.h>

/**
 * struct chain - one image
 * @error: -errno if it cannot be read; then only @path and @format are sure to be set
 * @header: of a raw image only fd and size are set
 * @backing: the next image, or NULL
 */
struct chain {
	char path[BASE_PATH_MAX], format[16];
	int error;
	bool raw;
	struct stat st;
	struct qcow2 header;
	struct chain *backing;
};

/* How a block of the active image relates to the same block of a block job's target. */
enum chain_match {
	CHAIN_SHARED,		/* both read it from the same file */
	CHAIN_SAME,
	CHAIN_DIFFERS,
	CHAIN_UNCOPIED,		/* it differs, and the target is a qcow2 image that never had it */
};

/* Opens at most @depth images. Return: NULL only without memory. */
struct chain *chain_open(const char *format, const char *path, unsigned int depth);
void chain_close(struct chain *chain);

/* Return: false if @image has no backing file, or one that QEMU reaches over the network. */
bool chain_backing_path(const struct chain *image, char path[BASE_PATH_MAX]);
bool chain_is_same_file(const struct stat *a, const struct stat *b);

/* The size of a block that lies within one cluster of each image. */
u32 chain_block_size(const struct chain *active, const struct chain *target);

/**
 * chain_block_compare - compare the block of @size bytes at @offset
 * @sum: if not NULL, gets the checksum of the target's block when the blocks differ
 * Return: enum chain_match, or -errno.
 */
int chain_block_compare(struct chain *active, struct chain *target, u64 offset, u32 size, u32 *sum);

#endif
