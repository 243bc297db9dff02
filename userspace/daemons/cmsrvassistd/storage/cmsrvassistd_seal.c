// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The flag is that of "chattr +i".  Unlike a read-only mount below the real one it leaves the
 * mount table as scripts and administrators expect it.
 */
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_seal.h"
#include "cmsrvassistd_work.h"

#include <storage/mounts.h>

#include <fcntl.h>
#include <ftw.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/xattr.h>
#include <unistd.h>

/* Marks the flag as ours; it is set before the flag and removed after it. */
#define MARK		"trusted.tocsin.sealed"
/* A start must not wait for a large tree. */
#define ENTRIES_MAX	10000
#define OPEN_MAX	16

/* nftw() passes no argument. */
static unsigned int entries;

/* A file with several names is also somewhere else. */
static int entry_open(const char *path, const struct stat *st)
{
	if (!S_ISDIR(st->st_mode) && (!S_ISREG(st->st_mode) || st->st_nlink > 1))
		return -1;
	return open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
}

static int flag_set(int fd)
{
	int flags, err;

	if (ioctl(fd, FS_IOC_GETFLAGS, &flags))
		return errno;
	if (flags & FS_IMMUTABLE_FL)
		return 0;
	if (fsetxattr(fd, MARK, "", 0, 0))
		return errno;
	flags |= FS_IMMUTABLE_FL;
	if (!ioctl(fd, FS_IOC_SETFLAGS, &flags))
		return 0;
	err = errno;
	fremovexattr(fd, MARK);
	return err;
}

static int entry_seal(const char *path, const struct stat *st, int type, struct FTW *where)
{
	int fd = entry_open(path, st), err = 0;

	if (fd >= 0) {
		err = flag_set(fd);
		close(fd);
	}
	if (err && !where->level)
		return err;
	return ++entries > ENTRIES_MAX ? E2BIG : 0;
}

static int entry_unseal(const char *path, const struct stat *st, int type, struct FTW *where)
{
	int fd = lgetxattr(path, MARK, NULL, 0) < 0 ? -1 : entry_open(path, st), flags;

	if (fd >= 0 && !ioctl(fd, FS_IOC_GETFLAGS, &flags)) {
		flags &= ~FS_IMMUTABLE_FL;
		if (!ioctl(fd, FS_IOC_SETFLAGS, &flags))
			fremovexattr(fd, MARK);
	}
	if (fd >= 0)
		close(fd);
	return ++entries > 2 * ENTRIES_MAX;
}

/* NFS has no such flag, and its server may be dead. */
static bool is_bare(const char *directory)
{
	const struct mount_entry *entry;
	struct mounts mounts;
	bool bare;

	if (mounts_read(&mounts, "/proc/self/mountinfo"))
		return false;
	entry = mounts_of_path(&mounts, directory);
	bare = entry && strcmp(entry->point, directory) && strncmp(entry->type, "nfs", 3);
	mounts_free(&mounts);
	return bare;
}

void assistd_seal(const char *directory, int fd)
{
	int err;

	entries = 0;
	err = is_bare(directory) ? nftw(directory, entry_seal, OPEN_MAX, FTW_PHYS | FTW_MOUNT) : 0;
	if (err == E2BIG)
		assistd_work_say(fd, "the mount hides more than %d files in %s; the rest stays "
				 "writable if the mount is lost", ENTRIES_MAX, directory);
	else if (err > 0 && err != EROFS)
		assistd_work_say(fd, "%s cannot be made immutable (%s); it is writable if the "
				 "mount is lost", directory, strerror(err));
}

void assistd_unseal(const char *directory)
{
	entries = 0;
	if (is_bare(directory))
		nftw(directory, entry_unseal, OPEN_MAX, FTW_PHYS | FTW_MOUNT);
}
