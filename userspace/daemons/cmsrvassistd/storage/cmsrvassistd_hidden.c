// SPDX-License-Identifier: GPL-2.0-or-later
/* A service would go on writing to the hidden files, and a failover would leave them behind. */
#include "cmsrvassistd_hidden.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>
#include <storage/mounts.h>

#include <dirent.h>
#include <glob.h>
#include <stdlib.h>
#include <unistd.h>

static bool has_files(const char *directory)
{
	DIR *list = opendir(directory);
	const struct dirent *entry;
	bool found = false;

	while (list && !found && (entry = readdir(list)))
		found = strcmp(entry->d_name, ".") && strcmp(entry->d_name, "..");
	if (list)
		closedir(list);
	return found;
}

/* Return: a process with this working directory, or 0. */
static int resident_find(const char *directory)
{
	char path[BASE_PATH_MAX];
	glob_t links;
	int pid = 0;

	if (glob("/proc/[1-9]*", GLOB_NOSORT, NULL, &links))
		return 0;
	for (size_t i = 0; !pid && i < links.gl_pathc; i++) {
		char link[64];

		base_str_print(link, sizeof(link), "%s/cwd", links.gl_pathv[i]);
		if (readlink(link, path, sizeof(path)) == (ssize_t)strlen(directory) &&
		    !memcmp(path, directory, strlen(directory)))
			pid = (int)strtol(link + strlen("/proc/"), NULL, 10);
	}
	globfree(&links);
	return pid;
}

/* assistd_volume_mount() refuses that with a better reason. */
static bool is_mount_point(const char *directory)
{
	struct mounts mounts;
	bool found;

	if (mounts_read(&mounts, "/proc/self/mountinfo"))
		return false;
	found = mounts_at(&mounts, directory);
	mounts_free(&mounts);
	return found;
}

bool assistd_mount_hides(const char *directory, int fd)
{
	int pid;

	if (is_mount_point(directory))
		return false;
	if (has_files(directory)) {
		assistd_work_say(fd, "%s has files that the mount would hide; halt the package, "
				 "and move them to the new file system", directory);
		return true;
	}
	pid = resident_find(directory);
	if (pid)
		assistd_work_say(fd, "%s is the working directory of process %d, which would not "
				 "see the mount; use --restart", directory, pid);
	return pid;
}
