// SPDX-License-Identifier: GPL-2.0-or-later
#include "spool.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#define FILE_MAX	(2 * SPOOL_BYTES + 1)

bool spool_wants(const char *what)
{
	static const char *const wanted[] = {
		"package-why", "package-mode", "last-alive", "takes-part", "left", "view-installed",
		"view-origin", "excluded", "peer-heard", "peer-silent", "peer-gasp", "isolated",
		"isolation-over", "service-exit", "storage-down", "storage-up", "subnet-down",
		"subnet-up", "package-subnet",
	};

	for (size_t i = 0; i < sizeof(wanted) / sizeof(wanted[0]); i++)
		if (!strcmp(what, wanted[i]))
			return true;
	return false;
}

static int append(int directory, int fd, const char *lines, size_t size, bool sync)
{
	/* The first newline ends a line that a crash has cut off. */
	const struct iovec parts[] = { { "\n", 1 }, { (char *)lines, size } };
	off_t before = lseek(fd, 0, SEEK_END);

	errno = ENOSPC;
	if (writev(fd, parts, 2) != (ssize_t)size + 1 ||
	    (sync && (fdatasync(fd) || (!before && fsync(directory))))) {
		int err = -errno;

		return ftruncate(fd, before) ? -errno : err;
	}
	return 0;
}

static const char *older_name(const char *name, char older[NAME_MAX])
{
	snprintf(older, NAME_MAX, "%s" SPOOL_SUFFIX, name);
	return older;
}

/* The file is not kept open, so that its file system can be made read-only. */
int spool_append(const char *directory, const char *name, const char *lines, size_t size,
		 bool sync)
{
	int fd = -1, err, at = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	char older[NAME_MAX];
	struct stat st;

	if (at < 0)
		return -errno;
	if (fstatat(at, name, &st, 0) || st.st_size < SPOOL_BYTES ||
	    !renameat(at, name, at, older_name(name, older)))
		fd = openat(at, name, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	err = fd < 0 ? -errno : append(at, fd, lines, size, sync);
	if (fd >= 0)
		close(fd);
	close(at);
	return err;
}

static size_t file_read(int fd, char *text)
{
	ssize_t size = fd < 0 ? 0 : read(fd, text, FILE_MAX);

	if (fd >= 0)
		close(fd);
	return size < 0 ? 0 : (size_t)size;
}

char *spool_read(const char *directory, const char *name)
{
	char *text = calloc(1, 2 * FILE_MAX + 1);
	int newer, at = text ? open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
	char older[NAME_MAX];
	size_t size;

	if (at < 0)
		return text;
	/* In this order a file that is renamed meanwhile is read twice, and not missed. */
	newer = openat(at, name, O_RDONLY | O_CLOEXEC);
	size = file_read(openat(at, older_name(name, older), O_RDONLY | O_CLOEXEC), text);
	size += file_read(newer, text + size);
	close(at);
	/* A crash may leave zeros in a file. */
	for (char *zero = text; (zero = memchr(zero, 0, size - (size_t)(zero - text)));)
		*zero = '\n';
	return text;
}
