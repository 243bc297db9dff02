// SPDX-License-Identifier: GPL-2.0-or-later
/* Who uses a device: mounts, then processes. Nothing here touches a file system. */
#include "cmlvmd_work.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <storage/mounts.h>

static void add(char text[LVMD_TEXT_MAX], const char *format, ...)
	__attribute__((format(printf, 2, 3)));

static void add(char text[LVMD_TEXT_MAX], const char *format, ...)
{
	size_t used = strlen(text);
	va_list args;

	if (used)
		base_str_print(text + used, LVMD_TEXT_MAX - used, ", ");
	used = strlen(text);
	va_start(args, format);
	vsnprintf(text + used, LVMD_TEXT_MAX - used, format, args);
	va_end(args);
}

static bool mounted(const struct lvmd_work *work, const struct lvm_dm *dm,
		    char text[LVMD_TEXT_MAX])
{
	char path[BASE_PATH_MAX];
	struct mounts mounts;
	bool found = false;

	base_str_print(path, sizeof(path), "%s/1/mountinfo", work->daemon->options.proc);
	if (mounts_read(&mounts, path))
		return false;
	for (u32 i = 0; i < mounts.count; i++) {
		if (mounts.entry[i].major != dm->major || mounts.entry[i].minor != dm->minor)
			continue;
		add(text, "%s is mounted at %s", dm->lv, mounts.entry[i].point);
		found = true;
	}
	mounts_free(&mounts);
	return found;
}

/* Does a process have the device open? Links of /proc are read, never followed. */
static bool has_open(const struct lvmd_work *work, const char *pid, const struct lvm_dm *dm)
{
	char path[BASE_PATH_MAX], target[BASE_PATH_MAX], device[64], mapper[512];
	bool found = false;
	struct dirent *entry;
	DIR *files;

	base_str_print(path, sizeof(path), "%s/%s/fd", work->daemon->options.proc, pid);
	base_str_print(device, sizeof(device), "%s/dm-%u", work->daemon->options.dev, dm->minor);
	base_str_print(mapper, sizeof(mapper), "%s/mapper/%s", work->daemon->options.dev,
		       dm->name);
	files = opendir(path);
	while (files && !found && (entry = readdir(files))) {
		ssize_t length;

		base_str_print(path, sizeof(path), "%s/%s/fd/%s", work->daemon->options.proc,
			       pid, entry->d_name);
		length = readlink(path, target, sizeof(target) - 1);
		if (length <= 0)
			continue;
		target[length] = '\0';
		found = !strcmp(target, device) || !strcmp(target, mapper);
	}
	if (files)
		closedir(files);
	return found;
}

static void opened(const struct lvmd_work *work, const struct lvm_dm *dm,
		   char text[LVMD_TEXT_MAX])
{
	char path[BASE_PATH_MAX];
	struct dirent *entry;
	bool found = false;
	DIR *processes = opendir(work->daemon->options.proc);

	while (processes && (entry = readdir(processes))) {
		char *name;

		if (entry->d_name[0] < '1' || entry->d_name[0] > '9' ||
		    !has_open(work, entry->d_name, dm))
			continue;
		base_str_print(path, sizeof(path), "%s/%s/comm", work->daemon->options.proc,
			       entry->d_name);
		if (base_file_read(path, 64, &name) < 0)
			continue;
		add(text, "%s is used by process %s (%s)", dm->lv, entry->d_name,
		    base_str_trim(name));
		free(name);
		found = true;
	}
	if (processes)
		closedir(processes);
	if (!found)
		add(text, "%s is open: a mount in a container, swap, a loop device or another "
		    "device on top of it", dm->lv);
}

void lvmd_users(const struct lvmd_work *work, char text[LVMD_TEXT_MAX])
{
	text[0] = '\0';
	for (unsigned int i = 0; i < work->dms.count; i++) {
		const struct lvm_dm *dm = &work->dms.dm[i];

		/* A part can be mounted, too: a leg that lvconvert --trackchanges split off. */
		if (lvm_dm_is_of(dm, &work->vg) && dm->open && !mounted(work, dm, text) &&
		    !dm->part)
			opened(work, dm, text);
	}
}
