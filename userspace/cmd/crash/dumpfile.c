// SPDX-License-Identifier: GPL-2.0-or-later
#include "dumpfile.h"

#include "dumpfile_flat.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

struct dumpfile {
	int fd;
	u64 size;
	struct dumpfile_flat *flat;	/* NULL: as it is */
};

static const char *refuse_kind(const struct stat *status)
{
	if (S_ISDIR(status->st_mode))
		return "it is a directory; name the file in it";
	if (S_ISFIFO(status->st_mode) || S_ISSOCK(status->st_mode))
		return "it is a pipe, and a dump needs random access; save it to a file first";
	if (S_ISREG(status->st_mode) && !status->st_size)
		return "it is empty; was the disk full?";
	return NULL;
}

const char *dumpfile_open(int fd, struct dumpfile **out)
{
	struct dumpfile *file;
	struct stat status;
	const char *why;

	*out = NULL;
	if (fstat(fd, &status))
		return strerror(errno);
	why = refuse_kind(&status);
	if (why)
		return why;
	file = calloc(1, sizeof(*file));
	if (!file)
		return "out of memory";
	file->fd = fd;
	file->size = (u64)status.st_size;
	if (S_ISREG(status.st_mode))
		why = dumpfile_flat_open(fd, file->size, &file->flat);
	if (why) {
		free(file);
		return why;
	}
	if (file->flat)
		file->size = dumpfile_flat_size(file->flat);
	*out = file;
	return NULL;
}

void dumpfile_close(struct dumpfile *file)
{
	if (!file)
		return;
	dumpfile_flat_close(file->flat);
	free(file);
}

ssize_t dumpfile_read(const struct dumpfile *file, void *buf, size_t size, u64 offset)
{
	if (file->flat)
		return dumpfile_flat_read(file->flat, buf, size, offset);
	return pread(file->fd, buf, size, (off_t)offset);
}

u64 dumpfile_size(const struct dumpfile *file)
{
	return file->size;
}

bool dumpfile_cut(const struct dumpfile *file)
{
	return file->flat && dumpfile_flat_cut(file->flat);
}
