// SPDX-License-Identifier: GPL-2.0-or-later
#include "mounts.h"

#include <libmount/libmount.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

void mounts_unescape(char *word)
{
	char *plain = mnt_unmangle(word);

	if (plain)
		base_str_copy(word, strlen(word) + 1, plain);
	free(plain);
}

/* libmount would skip the line, and its file system would seem to be unmounted. */
static int line_refuse(struct libmnt_table *table, const char *path, int line)
{
	return -EPROTO;
}

static struct mount_entry entry_of(struct libmnt_fs *fs)
{
	return (struct mount_entry){
		.id = (unsigned int)mnt_fs_get_id(fs),
		.parent = (unsigned int)mnt_fs_get_parent_id(fs),
		.major = major(mnt_fs_get_devno(fs)),
		.minor = minor(mnt_fs_get_devno(fs)),
		.root = mnt_fs_get_root(fs),
		.point = mnt_fs_get_target(fs),
		.type = mnt_fs_get_fstype(fs),
		.source = mnt_fs_get_source(fs),
		.options = mnt_fs_get_vfs_options(fs),
		.super_options = mnt_fs_get_fs_options(fs),
		.shared = strstr(mnt_fs_get_optional_fields(fs) ?: "", "shared:"),
	};
}

static int entries_list(struct mounts *mounts)
{
	struct libmnt_iter *iter = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *fs;

	mounts->entry = calloc((size_t)mnt_table_get_nents(mounts->table), sizeof(*mounts->entry));
	while (iter && mounts->entry && !mnt_table_next_fs(mounts->table, iter, &fs))
		mounts->entry[mounts->count++] = entry_of(fs);
	mnt_free_iter(iter);
	return mounts->count ? 0 : -EIO;
}

int mounts_read(struct mounts *mounts, const char *path)
{
	int err;

	*mounts = (struct mounts){ .table = mnt_new_table() };
	if (!mounts->table)
		return -ENOMEM;
	mnt_table_set_parser_errcb(mounts->table, line_refuse);
	err = mnt_table_parse_file(mounts->table, path) ?: entries_list(mounts);
	if (err)
		mounts_free(mounts);
	return err;
}

void mounts_free(struct mounts *mounts)
{
	mnt_unref_table(mounts->table);
	free(mounts->entry);
	*mounts = (struct mounts){ 0 };
}

const struct mount_entry *mounts_at(const struct mounts *mounts, const char *directory)
{
	const struct mount_entry *found = NULL;

	for (u32 i = 0; i < mounts->count; i++)
		if (!strcmp(mounts->entry[i].point, directory))
			found = &mounts->entry[i];
	return found;
}

const struct mount_entry *mounts_of_path(const struct mounts *mounts, const char *path)
{
	const struct mount_entry *found = NULL;
	size_t longest = 0;

	for (u32 i = 0; i < mounts->count; i++) {
		const char *point = mounts->entry[i].point;
		size_t length = strcmp(point, "/") ? strlen(point) : 0;

		if (length < longest || strncmp(point, path, length) ||
		    (path[length] && path[length] != '/'))
			continue;
		longest = length;
		found = &mounts->entry[i];
	}
	return found;
}

static bool same_text(const char *a, const char *b)
{
	size_t la = strlen(a), lb = strlen(b);

	/* A server's directory may be given with a slash at its end. */
	while (la > 1 && a[la - 1] == '/')
		la--;
	while (lb > 1 && b[lb - 1] == '/')
		lb--;
	return la == lb && !memcmp(a, b, la);
}

const char *mounts_path_below(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	while (length && directory[length - 1] == '/')
		length--;
	if (strncmp(path, directory, length) || (path[length] && path[length] != '/'))
		return NULL;
	return strcmp(path + length, "/") ? path + length : "";
}

/* The kernel names no source path, so this looks for the mount through which @source is reached. */
bool mounts_is_bind_of(const struct mounts *mounts, const struct mount_entry *entry,
		       const char *source)
{
	for (u32 i = 0; i < mounts->count; i++) {
		const struct mount_entry *origin = &mounts->entry[i];
		const char *wanted = mounts_path_below(source, origin->point);
		const char *shown = mounts_path_below(entry->root, origin->root);

		if (origin == entry || origin->major != entry->major ||
		    origin->minor != entry->minor || !wanted || !shown)
			continue;
		/* An editor replaces a file, and the mount keeps the former one. */
		if (same_text(shown, wanted) || (!strncmp(shown, wanted, strlen(wanted)) &&
						 !strcmp(shown + strlen(wanted), "//deleted")))
			return true;
	}
	return false;
}

bool mounts_is_of(const struct mount_entry *entry, const char *source, const char *type)
{
	struct stat wanted, own;

	if (same_text(entry->source, source))
		return true;
	if (strncmp(source, "/dev/", 5))
		return strncmp(type, "nfs", 3) && !strcmp(entry->type, type);
	if (stat(source, &wanted) || !S_ISBLK(wanted.st_mode))
		return false;
	if (wanted.st_rdev == makedev(entry->major, entry->minor))
		return true;
	return !strncmp(entry->source, "/dev/", 5) && !stat(entry->source, &own) &&
	       S_ISBLK(own.st_mode) && own.st_rdev == wanted.st_rdev;
}
