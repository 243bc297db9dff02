/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * makedumpfile's flattened format (its IMPLEMENTATION, "The flattened format"): a header
 * of 4096 bytes, then records, each with offset and size before its data, then an end
 * mark.  All numbers are big-endian.
 */
#ifndef TOCSIN_DUMPFILE_FLAT_H
#define TOCSIN_DUMPFILE_FLAT_H

#include "core_env.h"

#include <sys/types.h>

struct dumpfile_flat;

/**
 * dumpfile_flat_open - index the records
 * @file_size: of the regular file @fd
 * @out: NULL when the file is not flattened
 * Return: NULL, or why it is refused.
 */
const char *dumpfile_flat_open(int fd, u64 file_size, struct dumpfile_flat **out);
void dumpfile_flat_close(struct dumpfile_flat *flat);

/* These are as their namesakes in dumpfile.h. */
ssize_t dumpfile_flat_read(const struct dumpfile_flat *flat, void *buf, size_t size,
			   u64 offset);
u64 dumpfile_flat_size(const struct dumpfile_flat *flat);
bool dumpfile_flat_cut(const struct dumpfile_flat *flat);

#endif
