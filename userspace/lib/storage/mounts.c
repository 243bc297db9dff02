// SPDX-License-Identifier: GPL-2.0-or-later
#include "mounts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

/* White space and backslashes stand there as \ooo. */
void mounts_unescape(char *text)
{
	char *out = text;

	for (const char *at = text; *at; at++) {
		if (at[0] == '\\' && at[1] >= '0' && at[1] <= '3' && at[2] >= '0' &&
		    at[2] <= '7' && at[3] >= '0' && at[3] <= '7') {
			*out++ = (char)((at[1] - '0') << 6 | (at[2] - '0') << 3 | (at[3] - '0'));
			at += 3;
		} else {
			*out++ = *at;
		}
	}
	*out = 0;
}

/* id parent major:minor root point options [optional ...] - type source options */
static bool parse_line(char *line, struct mount_entry *entry)
{
	char *root, *point, *source, *word;
	int end = 0;

	if (sscanf(line, "%u %u %u:%u %n", &entry->id, &entry->parent, &entry->major,
		   &entry->minor, &end) != 4)
		return false;
	line += end;
	entry->root = root = strsep(&line, " ");
	entry->point = point = strsep(&line, " ");
	entry->options = strsep(&line, " ");
	while ((word = strsep(&line, " ")) && strcmp(word, "-"))
		entry->shared |= !strncmp(word, "shared:", strlen("shared:"));
	entry->type = strsep(&line, " ");
	entry->source = source = strsep(&line, " ");	/* it may be empty */
	entry->super_options = strsep(&line, " ") ?: "";
	if (!source)
		return false;
	mounts_unescape(root);
	mounts_unescape(point);
	mounts_unescape(source);
	return true;
}

int mounts_parse(struct mounts *mounts, char *text)
{
	char *save = NULL, *line;
	u32 lines = 1;

	for (const char *at = text; (at = strchr(at, '\n')); at++)
		lines++;
	*mounts = (struct mounts){ .text = text, .entry = calloc(lines, sizeof(*mounts->entry)) };
	if (!mounts->entry) {
		mounts_free(mounts);
		return -ENOMEM;
	}
	for (line = strtok_r(text, "\n", &save); line; line = strtok_r(NULL, "\n", &save)) {
		if (parse_line(line, &mounts->entry[mounts->count])) {
			mounts->count++;
			continue;
		}
		mounts_free(mounts);
		return -EPROTO;
	}
	return 0;
}

int mounts_read(struct mounts *mounts, const char *path)
{
	FILE *file = fopen(path, "re");
	char *text = NULL;
	size_t size = 0;
	int err;

	*mounts = (struct mounts){ 0 };
	if (!file)
		return -errno;
	/* Its size is not known before it is read. */
	errno = 0;
	err = getdelim(&text, &size, 0, file) < 0 ? -(errno ? errno : EIO) : 0;
	fclose(file);
	if (!err)
		return mounts_parse(mounts, text);
	free(text);
	return err;
}

void mounts_free(struct mounts *mounts)
{
	free(mounts->text);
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
