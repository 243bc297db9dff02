// SPDX-License-Identifier: GPL-2.0-or-later
/* The files that lift the guard of a package's units; cmservice_guard.c has the guard. */
#include "cmsrvassistd_guard.h"
#include "cmsrvassistd_probe.h"

#include <base/base.h>
#include <base/base_log.h>

#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

void assistd_guard_lift(struct assistd *assistd, const char *name)
{
	char path[ASSISTD_PATH_MAX];
	int err;

	assistd_probe_forget(assistd, name);
	base_str_print(path, sizeof(path), "%s" ASSIST_UNGUARDED, assistd->state_dir);
	mkdir(path, 0755);
	base_str_print(path, sizeof(path), "%s" ASSIST_UNGUARDED "/%s", assistd->state_dir, name);
	err = base_file_write(path, "", 0, 0644);
	if (err)
		base_log(BASE_LOG_ERROR, "package %s: its units cannot be started by hand: %s: %s",
			 name, path, strerror(-err));
}

void assistd_guard_restore(struct assistd *assistd, const char *name)
{
	char path[ASSISTD_PATH_MAX];
	const struct dirent *entry;
	DIR *directory;

	base_str_print(path, sizeof(path), "%s" ASSIST_UNGUARDED, assistd->state_dir);
	directory = opendir(path);
	if (!directory)
		return;
	while ((entry = readdir(directory)))
		if (!name || !strcmp(name, entry->d_name))
			unlinkat(dirfd(directory), entry->d_name, 0);
	closedir(directory);
}
