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

/* Before the unmount a new process may use it, or a client of an NFS export have it cached. */
#define EXTRA_TRIES	3
/* So often a new user may slip in between the removal of the cover and the unmount. */
#define SLIPS_MAX	20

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

static bool package_has(const struct assistd_package *package, const struct mount_entry *entry)
{
	for (u16 at = 0; at < package->def.word_count; at++) {
		const char *directory = assist_step_value(&package->def, at, ".fs_directory");

		if (directory && !strcmp(directory, entry->point))
			return true;
	}
	return false;
}

static const char *other_package(const struct unmount *work, const struct mount_entry *entry)
{
	const struct assistd_package *own = work->volume->package;

	for (const struct assistd_package *p = own->assistd->packages; p; p = p->next)
		if (p != own && (p->phase == ASSISTD_UP || p->phase == ASSISTD_STARTING) &&
		    package_has(p, entry))
			return p->def.name;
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
					 "tocsin stop %s first", work->volume->directory, other,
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

/* Is it a bind mount of a file system that stays in use? */
static bool source_stays(const struct unmount *work, const struct mount_entry *entry)
{
	const struct assistd_package *own = work->volume->package;

	for (const struct mount_entry *first = work->mounts.entry; first < entry; first++)
		if (first->major == entry->major && first->minor == entry->minor)
			return own->amend || !package_has(own, first);
	return false;
}

/* An empty file system on top keeps new users out. Return: its descriptor, or -1. */
static int cover_add(const struct unmount *work, const struct mount_entry *entry)
{
	/* The cover propagates to the copies in other namespaces, but also to the source. */
	if (source_stays(work, entry))
		mount(NULL, entry->point, NULL, MS_SLAVE, NULL);
	if (mount("tocsin-cover", entry->point, "tmpfs", MS_RDONLY, "mode=0"))
		return -1;
	return open(entry->point, O_PATH | O_CLOEXEC);
}

/* By its descriptor, because the path might lead to the package's file system by now. */
static void cover_remove(int cover)
{
	char path[40];

	base_str_print(path, sizeof(path), "/proc/self/fd/%d", cover);
	umount2(path, MNT_DETACH);
}

enum eviction { USERS_STAY, USERS_GONE, MOUNT_GONE };

/* @at_once: it is unmounted as soon as the cover is off */
static enum eviction users_evict(const struct unmount *work, const struct mount_entry *entry,
				 bool at_once)
{
	const struct assistd_used used = { .mount = entry, .name = entry->point };
	int cover = cover_add(work, entry);
	enum eviction result = assistd_users_clear(&used, work->fd) ? USERS_GONE : USERS_STAY;

	if (cover >= 0)
		cover_remove(cover);
	if (result == USERS_GONE && at_once && !umount2(entry->point, UMOUNT_NOFOLLOW))
		result = MOUNT_GONE;
	if (cover >= 0)
		close(cover);
	return result;
}

static void give_up(const struct unmount *work, const struct mount_entry *entry, int code)
{
	char user[ASSISTD_USER_MAX] = "";
	const struct assistd_used used = { .mount = entry, .name = entry->point, .last = user };
	struct assistd_holders holders = assistd_holders_end(entry, false, work->fd);

	assistd_users_end(&used, false, work->fd);
	if (holders.count || *user)
		assistd_work_say(work->fd, "%s cannot be unmounted: it is in use by %s",
				 entry->point, holders.count ? holders.last : user);
	else
		assistd_work_say(work->fd, "%s cannot be unmounted (umount: exit %d); the "
				 "package's log says why", entry->point, code);
}

/*
 * umount has failed. The first time that command gets another try, for the sake of its options and
 * helpers. If it fails again, new users may come faster than a command starts.
 * Return: the mount is gone.
 */
static bool make_room(struct unmount *work, const struct mount_entry *entry)
{
	struct assistd_holders holders = assistd_holders_end(entry, true, work->fd);
	bool races = work->tried && !holders.count;
	enum eviction result = users_evict(work, entry, races);

	for (int i = 0; races && result == USERS_GONE && i < SLIPS_MAX; i++)
		result = users_evict(work, entry, true);
	if (holders.count || result == USERS_GONE)
		work->extra = EXTRA_TRIES;
	if (holders.count || result == USERS_STAY || (races && result == USERS_GONE))
		assistd_work_pause();
	work->tried++;
	return result == MOUNT_GONE;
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
	if (code && work->tried >= work->retries + work->extra) {
		give_up(work, entry, code);
		return ASSISTD_EXIT_FAILED;
	}
	if (code && !make_room(work, entry))
		return -1;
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
