// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Control groups, version 2: each service and each script in its own, so that it
 * can be ended as a whole however much it forks, and be found again by a
 * cmsrvassistd that was restarted.
 */
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"

#include <base/base.h>
#include <base/base_log.h>
#include <storage/mounts.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define CGROUPS_MAX	(256U * 1024)
#define EVENTS_MAX	4096

int assistd_cgroup_mount(char *out, size_t size)
{
	struct mounts mounts;
	int err = mounts_read(&mounts, "/proc/self/mountinfo") ?: -ENOENT;

	for (u32 i = 0; i < mounts.count && err == -ENOENT; i++)
		if (!strcmp(mounts.entry[i].type, "cgroup2"))
			err = base_str_copy(out, size, mounts.entry[i].point);
	mounts_free(&mounts);
	return err;
}

int assistd_cgroup_base(char *out, size_t size)
{
	char *text, *own, root[ASSISTD_PATH_MAX];
	ssize_t length;
	int err = assistd_cgroup_mount(root, sizeof(root));

	if (err)
		return err;
	length = base_file_read("/proc/self/cgroup", CGROUPS_MAX, &text);
	if (length < 0)
		return (int)length;
	own = strstr(text, "0::/");
	if (own) {
		own += strlen("0::");
		own[strcspn(own, "\n")] = 0;
		base_str_print(out, size, "%s%s", root, strcmp(own, "/") ? own : "");
	}
	free(text);
	return own ? 0 : -ENOENT;
}

/* pkg-<package>, and below it <part>; part NULL: the package as a whole. */
void assistd_cgroup_path(const struct assistd_package *package, const char *part,
			 char *out, size_t size)
{
	base_str_print(out, size, "%s/pkg-%s%s%s", package->limited ?
		       package->assistd->limited_cgroup : package->assistd->cgroup,
		       package->def.name, part ? "/" : "", part ? part : "");
}

/*
 * It must be new: what is born in a cgroup that was ever killed (cgroup.kill) dies
 * at birth on some kernels, and what still lives in it must not get company.
 */
int assistd_cgroup_make(const char *path)
{
	char parent[ASSISTD_PATH_MAX];
	char *slash;

	assist_cgroup_remove(path);
	if (!mkdir(path, 0755))
		return 0;
	if (errno != ENOENT || base_str_copy(parent, sizeof(parent), path))
		return -errno;
	slash = strrchr(parent, '/');
	*slash = 0;
	if (mkdir(parent, 0755) && errno != EEXIST)
		return -errno;
	return mkdir(path, 0755) ? -errno : 0;
}

static int write_file(const char *directory, const char *name, const char *text)
{
	char path[ASSISTD_PATH_MAX];
	int fd, err = 0;

	base_str_print(path, sizeof(path), "%s/%s", directory, name);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (write(fd, text, strlen(text)) < 0)
		err = -errno;
	close(fd);
	return err;
}

void assistd_cgroup_kill(const char *path)
{
	int err = write_file(path, "cgroup.kill", "1");

	if (err && err != -ENOENT)
		base_log(BASE_LOG_ERROR, "%s: cannot kill: %s", path, strerror(-err));
}

void assistd_cgroup_freeze(const char *path, bool frozen)
{
	int err = write_file(path, "cgroup.freeze", frozen ? "1" : "0");

	if (err && err != -ENOENT)
		base_log(BASE_LOG_ERROR, "%s: cannot %s: %s", path, frozen ? "freeze" : "thaw",
			 strerror(-err));
}

bool assistd_cgroup_empty(const char *path)
{
	char name[ASSISTD_PATH_MAX], *text;
	ssize_t length;
	bool empty;

	base_str_print(name, sizeof(name), "%s/cgroup.events", path);
	length = base_file_read(name, EVENTS_MAX, &text);
	/* Only what is not there is certainly empty; -ENODEV: gone while read. */
	if (length == -ENOENT || length == -ENODEV)
		return true;
	if (length < 0) {
		base_log(BASE_LOG_ERROR, "%s: %s: assumed not to be empty", name,
			 strerror((int)-length));
		return false;
	}
	empty = strstr(text, "populated 0") != NULL;
	free(text);
	return empty;
}

u64 assistd_cgroup_cpu_us(const char *path)
{
	char name[ASSISTD_PATH_MAX], *text;
	unsigned long long used_us = 0;

	base_str_print(name, sizeof(name), "%s/cpu.stat", path);
	if (base_file_read(name, 4096, &text) < 0)
		return 0;
	sscanf(text, "usage_usec %llu", &used_us);
	free(text);
	return used_us;
}

bool assistd_cgroup_emptied(int fd)
{
	char text[256];
	ssize_t length = pread(fd, text, sizeof(text) - 1, 0);

	/* Gone with its last process; any other error tells nothing. */
	if (length < 0)
		return errno == ENODEV;
	text[length] = 0;
	return !length || strstr(text, "populated 0");
}

int assistd_cgroup_watch(const char *path)
{
	char name[ASSISTD_PATH_MAX];
	int fd;

	base_str_print(name, sizeof(name), "%s/cgroup.events", path);
	fd = open(name, O_RDONLY | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}
