// SPDX-License-Identifier: GPL-2.0-or-later
/* Unmounts a file system, after all that is mounted below or on top of it. */
#include "cmsrvassistd_unmount.h"
#include "cmsrvassistd_holders.h"
#include "cmsrvassistd_trace.h"
#include "cmsrvassistd_users.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <unistd.h>

/* Not every sys/mount.h includes linux/fs.h, or goes with it. */
#ifndef FITHAW
#define FITHAW		_IOWR('X', 120, int)
#endif

/* A client of an NFS export may have it cached again before the unmount. */
#define EXTRA_TRIES	3

struct unmount {
	const struct assistd_volume *volume;
	struct mounts mounts;
	u64 retries;
	u64 tried;
	unsigned int extra;
	int fd;
};

static const struct mount_entry *by_id(const struct mounts *mounts, unsigned int id)
{
	for (u32 i = 0; i < mounts->count; i++)
		if (mounts->entry[i].id == id)
			return &mounts->entry[i];
	return NULL;
}

/* One on top of it hides the others, and so may a newer one. */
static const struct mount_entry *first_child(const struct mounts *mounts,
					     const struct mount_entry *parent)
{
	const struct mount_entry *child = NULL;

	for (u32 i = 0; i < mounts->count; i++) {
		const struct mount_entry *entry = &mounts->entry[i];

		if (entry->parent == parent->id && entry != parent &&
		    (!child || strlen(entry->point) <= strlen(child->point)))
			child = entry;
	}
	return child;
}

static const char *other_package(const struct unmount *work, const struct mount_entry *entry)
{
	const struct assistd_package *own = work->volume->package;

	for (const struct assistd_package *p = own->assistd->packages; p; p = p->next) {
		if (p == own || (p->phase != ASSISTD_UP && p->phase != ASSISTD_STARTING))
			continue;
		for (u16 at = 0; at < p->def.word_count; at++) {
			const char *directory = assist_step_value(&p->def, at, ".fs_directory");

			if (directory && !strcmp(directory, entry->point))
				return p->def.name;
		}
	}
	return NULL;
}

static bool is_mounted_earlier(const struct mounts *mounts, const struct mount_entry *entry)
{
	return assistd_trace_make(mounts, entry).shared;
}

/* Return: the mount to go first; NULL: it is not this package's to unmount. */
static const struct mount_entry *innermost(const struct unmount *work,
					   const struct mount_entry *top)
{
	const struct mount_entry *entry = top, *child;

	for (;;) {
		const char *other = other_package(work, entry);

		if (other) {
			assistd_work_say(work->fd, "%s cannot be unmounted: package %s has %s; run "
					 "cmhaltpkg %s first", work->volume->directory, other,
					 entry->point, other);
			return NULL;
		}
		child = first_child(&work->mounts, entry);
		if (!child)
			return entry;
		/* After mount --rbind /dev, unmounting the copy of pts takes the original. */
		if (entry == top ? assistd_volume_bind(work->volume) != MOUNTS_NO_BIND :
		    is_mounted_earlier(&work->mounts, entry))
			mount(NULL, entry->point, NULL, MS_SLAVE | MS_REC, NULL);
		entry = child;
	}
}

/* umount has failed with @code. Return: is it worth another try? */
static bool make_room(struct unmount *work, const struct mount_entry *entry, int code)
{
	struct assistd_used used = { .mount = entry, .name = entry->point };
	bool end = work->tried < work->retries + work->extra;
	unsigned int users = assistd_users_end(&used, end, work->fd);
	struct assistd_holders holders = assistd_holders_end(entry, end, work->fd);

	work->tried++;
	if (!end && holders.count)
		assistd_work_say(work->fd, "%s cannot be unmounted: it is in use by %s",
				 entry->point, holders.last);
	else if (!end)
		assistd_work_say(work->fd, "%s cannot be unmounted (umount: exit %d); the "
				 "package's log says why", entry->point, code);
	if (holders.count)
		work->extra = EXTRA_TRIES;
	if (end && (!users || holders.count))
		assistd_work_pause();
	return end;
}

/* A frozen file system would outlive its mount, and could not be thawed any more. */
static void thaw(const struct unmount *work, const struct mount_entry *entry)
{
	struct assistd_trace trace = assistd_trace_make(&work->mounts, entry);
	int fd = trace.device && !trace.shared ? open(entry->point, O_RDONLY | O_CLOEXEC) : -1;

	if (fd < 0)
		return;
	if (!ioctl(fd, FITHAW, 0))
		assistd_work_say(work->fd, "%s was frozen, and is thawed", entry->point);
	close(fd);
}

/* Return: enum assistd_exit; -1: there is more to do. */
static int unmount_next(struct unmount *work, unsigned int id)
{
	const struct mount_entry *top = by_id(&work->mounts, id), *entry;
	int code;

	if (!top)
		return ASSISTD_EXIT_DONE;
	entry = innermost(work, top);
	if (!entry)
		return ASSISTD_EXIT_FAILED;
	if (entry == top)
		assistd_work_say(work->fd, "umount %s", entry->point);
	else
		assistd_work_say(work->fd, "umount %s, which is mounted below %s", entry->point,
				 top->point);
	thaw(work, entry);
	code = assistd_volume_umount_run(entry->point, entry == top ? work->volume->umount_opt :
					 NULL);
	if (code)
		return make_room(work, entry, code) ? -1 : ASSISTD_EXIT_FAILED;
	work->tried = 0;
	work->extra = 0;
	/* The kernel gives the id to the next mount. */
	return entry == top ? ASSISTD_EXIT_DONE : -1;
}

int assistd_volume_unmount_tree(const struct assistd_volume *volume, unsigned int id, u64 retries,
				int fd)
{
	struct unmount work = { .volume = volume, .retries = retries, .fd = fd };
	int code = -1;

	while (code < 0) {
		if (mounts_read(&work.mounts, "/proc/self/mountinfo"))
			return ASSISTD_EXIT_FAILED;
		code = unmount_next(&work, id);
		mounts_free(&work.mounts);
	}
	return code;
}

/* It may be mounted more than once. The trace is that of the lowest mount, which goes last. */
int assistd_volume_unmount(const struct assistd_volume *volume, u64 retries, int fd)
{
	for (;;) {
		const struct mount_entry *entry;
		struct assistd_trace trace;
		struct mounts mounts;
		int code;

		if (mounts_read(&mounts, "/proc/self/mountinfo")) {
			assistd_work_say(fd, "%s: /proc cannot be read", volume->directory);
			return ASSISTD_EXIT_FAILED;
		}
		entry = assistd_volume_find(volume, &mounts);
		if (entry)
			trace = assistd_trace_make(&mounts, entry);
		mounts_free(&mounts);
		if (!entry)
			return ASSISTD_EXIT_DONE;
		assistd_trace_save(volume, &trace);
		code = assistd_volume_unmount_tree(volume, trace.id, retries, fd);
		if (code)
			return code;
	}
}
