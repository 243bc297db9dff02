/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A crash dump as a file to read from, also one that makedumpfile has flattened (-F): a
 * stream of records, each with its offset in the file that it stands for.  Such a dump is
 * read where it lies; what it stands for is not written anywhere.
 */
#ifndef TOCSIN_DUMPFILE_H
#define TOCSIN_DUMPFILE_H

#include "core_env.h"

#include <sys/types.h>

struct dumpfile;

/**
 * dumpfile_open - look whether a dump is flattened, and where its records are
 * @fd: borrowed until dumpfile_close()
 * @out: set on success
 *
 * Reads 16 bytes of each record and keeps 24, at most some 2 percent of the file.
 * Return: NULL, or why it is not a dump: words for the end of a message.
 */
const char *dumpfile_open(int fd, struct dumpfile **out);
/* NULL: nothing. */
void dumpfile_close(struct dumpfile *file);

/**
 * dumpfile_read - read as pread(2) does
 * Where a flattened dump has no record, there are zeros, up to the end of its last one.
 * Return: bytes read, fewer only at the end; -1 with errno.
 */
ssize_t dumpfile_read(const struct dumpfile *file, void *buf, size_t size, u64 offset);

/* Bytes of the file that it stands for; 0 when it is no regular file. */
u64 dumpfile_size(const struct dumpfile *file);

/* A flattened one without its end mark: whoever wrote it did not finish. */
bool dumpfile_cut(const struct dumpfile *file);

#endif
