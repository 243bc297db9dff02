/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mounts: what is mounted where, as the kernel says (mountinfo).  No file system is
 * touched: one whose server or disk is dead delays nobody.
 */
#ifndef TOCSIN_MOUNTS_H
#define TOCSIN_MOUNTS_H

#include <base/base.h>

/**
 * struct mount_entry - one mount
 * @major, @minor: of the file system; of some (btrfs, NFS) no device has these numbers
 * @source: what was given to mount, often under another name
 * @parent: id of the mount that it is mounted on
 * @root: what it shows of the file system; "/" unless it is a bind mount or a subvolume
 * @options: of the mount; @super_options: of the file system. Both begin with ro or rw
 * @shared: mounts below it propagate to its peers
 */
struct mount_entry {
	unsigned int id;
	unsigned int major;
	unsigned int minor;
	const char *point;
	const char *type;
	const char *source;
	unsigned int parent;
	const char *options;
	const char *super_options;
	const char *root;
	bool shared;
};

/* In the order in which they were mounted, as far as one is on top of the other. */
struct mounts {
	char *text;
	u32 count;
	struct mount_entry *entry;
};

/* @path: "/proc/self/mountinfo", or another process's. Return: 0 or -errno. */
int mounts_read(struct mounts *mounts, const char *path);
/* The same from text, which is taken over, also after an error. */
int mounts_parse(struct mounts *mounts, char *text);
void mounts_free(struct mounts *mounts);
/* Undo the \ooo by which tables in /proc write white space in a path. */
void mounts_unescape(char *text);

/* The mount that is seen at exactly this directory; NULL: none. */
const struct mount_entry *mounts_at(const struct mounts *mounts, const char *directory);
/* The mount that an absolute path leads to; NULL: none. */
const struct mount_entry *mounts_of_path(const struct mounts *mounts, const char *path);

/**
 * mounts_is_of - was this mounted from @source?
 * @source: a device, by any of its names, or what its type has in its place
 * @type: of the file system
 */
bool mounts_is_of(const struct mount_entry *entry, const char *source, const char *type);

enum mounts_bind { MOUNTS_NO_BIND, MOUNTS_BIND, MOUNTS_RBIND };

/* Do these options of mount, such as "-o bind,ro", ask for a bind mount? @options may be NULL. */
enum mounts_bind mounts_bind_kind(const char *options);
/* Is @entry a bind mount of the path @source, which has no symbolic links? */
bool mounts_is_bind_of(const struct mounts *mounts, const struct mount_entry *entry,
		       const char *source);
/* Return: the rest of @path if it is @directory or lies in it: "" or "/NAME...". Else NULL. */
const char *mounts_path_below(const char *path, const char *directory);

/* May it be a device that only one node may mount at a time? @type, @options: or NULL. */
bool mounts_is_exclusive(const char *source, const char *type, const char *options);

#endif
