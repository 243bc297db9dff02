// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_crash_pread.h"

#include "dumpfile.h"

#include <unistd.h>

static const struct dumpfile *served;
static int served_fd;

void crash_pread_serve(int fd, const struct dumpfile *file)
{
	served_fd = fd;
	served = file;
}

/*
 * A program's own function stands before that of the C library for shared libraries, too.
 * Without mmap, libkdumpfile reads a dump by this one alone.  All others get the C
 * library's, which has two names for it.
 */
ssize_t pread(int fd, void *buf, size_t size, off_t offset)
{
	if (served && fd == served_fd)
		return dumpfile_read(served, buf, size, (u64)offset);
	return pread64(fd, buf, size, offset);
}
