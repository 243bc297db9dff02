// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_users.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#include <base/base_pidfd.h>

#define INFO_MAX	4096
#define GONE_MS		5000
/* Said by name; of the others how many. */
#define SAID_MAX	20

/* One process after the other; @own: the mounts of this namespace. */
struct look {
	const struct assistd_used *used;
	struct mounts own;
	char own_namespace[64];
	const struct mounts *mounts;	/* of the process that is looked at */
	pid_t pid;
};

static bool link_read(const struct look *look, const char *name, char *out, size_t size)
{
	char path[64];
	ssize_t length;

	base_str_print(path, sizeof(path), "/proc/%d/%s", look->pid, name);
	length = readlink(path, out, size - 1);
	out[length < 0 ? 0 : length] = 0;
	return length > 0;
}

/* ---- who is let be ---- */

static bool looks_after_devices(const char *program)
{
	static const char *const names[] = {
		"systemd-udevd", "udevadm", "systemd", "systemd-journald", "lvm", "dmeventd",
		"multipathd", "iscsid",
	};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(program, names[i]))
			return true;
	return false;
}

/* The daemons of the cluster are installed side by side. */
static bool is_spared(const struct look *look)
{
	char program[ASSISTD_PATH_MAX], own[ASSISTD_PATH_MAX];
	const struct look self = { .pid = getpid() };
	char *slash, *own_slash;

	if (look->pid <= 1 || look->pid == getpid() || look->pid == getppid())
		return true;
	if (!link_read(look, "exe", program, sizeof(program)) ||
	    !link_read(&self, "exe", own, sizeof(own)))
		return false;
	slash = strrchr(program, '/');
	own_slash = strrchr(own, '/');
	if (!slash || !own_slash)
		return false;
	return looks_after_devices(slash + 1) ||
	       (slash - program == own_slash - own &&
		!strncmp(program, own, (size_t)(slash - program)));
}

/* ---- a file system ---- */

static bool is_the_mount(const struct look *look, const struct mount_entry *entry)
{
	const struct mount_entry *wanted = look->used->mount;

	return entry && entry->major == wanted->major && entry->minor == wanted->minor &&
	       !strcmp(entry->point, wanted->point);
}

static bool path_is_there(const struct look *look, const char *path)
{
	return path[0] == '/' && is_the_mount(look, mounts_of_path(look->mounts, path));
}

static bool link_is_there(const struct look *look, const char *name)
{
	char path[PATH_MAX];
	struct statx st;

	/* A lazy unmount leaves no path. Cached attributes need no answer of the storage. */
	if (!look->used->mount) {
		base_str_print(path, sizeof(path), "/proc/%d/%s", look->pid, name);
		return !statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, 0, &st) &&
		       makedev(st.stx_dev_major, st.stx_dev_minor) == look->used->device;
	}
	return link_read(look, name, path, sizeof(path)) && path_is_there(look, path);
}

static const struct mount_entry *mount_by_id(const struct mounts *mounts, unsigned int id)
{
	for (u32 i = 0; i < mounts->count; i++)
		if (mounts->entry[i].id == id)
			return &mounts->entry[i];
	return NULL;
}

static bool file_is_there(const struct look *look, const char *number)
{
	char path[96], *text, *at;
	bool found = false;
	unsigned int id;

	base_str_print(path, sizeof(path), "fd/%s", number);
	if (!look->used->mount)
		return link_is_there(look, path);
	base_str_print(path, sizeof(path), "/proc/%d/fdinfo/%s", look->pid, number);
	if (base_file_read(path, INFO_MAX, &text) < 0)
		return false;
	at = strstr(text, "mnt_id:");
	if (at && sscanf(at, "mnt_id: %u", &id) == 1)
		found = is_the_mount(look, mount_by_id(look->mounts, id));
	free(text);
	return found;
}

/* address permissions offset major:minor inode path */
static bool map_is_there(const struct look *look, const char *line)
{
	unsigned int major, minor;
	int path = 0;

	if (sscanf(line, "%*s %*s %*s %x:%x %*s %n", &major, &minor, &path) != 2 || !path)
		return false;
	if (!look->used->mount)
		return makedev(major, minor) == look->used->device;
	return major == look->used->mount->major && minor == look->used->mount->minor &&
	       path_is_there(look, line + path);
}

static bool maps_are_there(const struct look *look)
{
	char path[64], *line = NULL;
	bool found = false;
	size_t size = 0;
	FILE *file;

	base_str_print(path, sizeof(path), "/proc/%d/maps", look->pid);
	file = fopen(path, "re");
	if (!file)
		return false;
	while (!found && getline(&line, &size, file) > 0) {
		line[strcspn(line, "\n")] = 0;
		found = map_is_there(look, line);
	}
	free(line);
	fclose(file);
	return found;
}

/* ---- a device ---- */

/* Only what lies in /dev is asked for its number. */
static bool file_is_device(const struct look *look, const char *number)
{
	char name[64], path[PATH_MAX];
	struct stat st;

	base_str_print(name, sizeof(name), "fd/%s", number);
	if (!link_read(look, name, path, sizeof(path)) || strncmp(path, "/dev/", 5))
		return false;
	base_str_print(path, sizeof(path), "/proc/%d/%s", look->pid, name);
	return !stat(path, &st) && (st.st_mode & S_IFMT) == look->used->kind &&
	       st.st_rdev == look->used->device;
}

/* ---- a process ---- */

static bool is_file_system(const struct assistd_used *used)
{
	return used->mount || used->kind == S_IFDIR;
}

static bool files_are_there(const struct look *look)
{
	char path[64];
	DIR *directory;
	struct dirent *entry;
	bool found = false;

	base_str_print(path, sizeof(path), "/proc/%d/fd", look->pid);
	directory = opendir(path);
	while (directory && !found && (entry = readdir(directory)))
		if (entry->d_name[0] != '.')
			found = is_file_system(look->used) ? file_is_there(look, entry->d_name) :
							     file_is_device(look, entry->d_name);
	if (directory)
		closedir(directory);
	return found;
}

static bool uses_mount(struct look *look)
{
	struct mounts other = { 0 };
	char path[64], name[64];
	bool found;

	look->mounts = &look->own;
	if (link_read(look, "ns/mnt", name, sizeof(name)) && strcmp(name, look->own_namespace)) {
		base_str_print(path, sizeof(path), "/proc/%d/mountinfo", look->pid);
		if (mounts_read(&other, path))
			return false;
		look->mounts = &other;
	}
	/* The maps last: to read them may take as long as the process hangs. */
	found = link_is_there(look, "cwd") || link_is_there(look, "root") ||
		link_is_there(look, "exe") || files_are_there(look) || maps_are_there(look);
	look->mounts = NULL;
	mounts_free(&other);
	return found;
}

static bool uses(struct look *look)
{
	return !is_spared(look) &&
	       (is_file_system(look->used) ? uses_mount(look) : files_are_there(look));
}

static void say_user(const struct look *look, bool end, int fd)
{
	char path[64], *name;

	base_str_print(path, sizeof(path), "/proc/%d/comm", look->pid);
	if (base_file_read(path, INFO_MAX, &name) < 0)
		name = NULL;
	if (name)
		name[strcspn(name, "\n")] = 0;
	assistd_work_say(fd, "%s is in use by process %d (%s)%s", look->used->name, look->pid,
			 name ? name : "?", end ? ", which is killed" : "");
	free(name);
}

/* Looked at again with a descriptor: the number may be another process's by now. */
static int kill_user(struct look *look, int fd)
{
	int pidfd = pidfd_open(look->pid, 0);

	if (pidfd < 0)
		return -1;
	if (uses(look)) {
		say_user(look, true, fd);
		pidfd_send_signal(pidfd, SIGKILL, NULL, 0);
		return pidfd;
	}
	close(pidfd);
	return -1;
}

static void wait_gone(int pidfd)
{
	struct pollfd gone = { .fd = pidfd, .events = POLLIN };

	poll(&gone, 1, GONE_MS);
	close(pidfd);
}

unsigned int assistd_users_end(const struct assistd_used *used, bool end, int fd)
{
	struct look look = { .used = used, .pid = getpid() };
	DIR *directory = opendir("/proc");
	unsigned int count = 0;
	struct dirent *entry;
	u64 pid;

	if (!directory || mounts_read(&look.own, "/proc/self/mountinfo") ||
	    !link_read(&look, "ns/mnt", look.own_namespace, sizeof(look.own_namespace))) {
		assistd_work_say(fd, "%s: /proc cannot be read", used->name);
		mounts_free(&look.own);
		if (directory)
			closedir(directory);
		return 0;
	}
	while ((entry = readdir(directory))) {
		if (base_str_u64(entry->d_name, 1, INT32_MAX, &pid))
			continue;
		look.pid = (pid_t)pid;
		if (!uses(&look))
			continue;
		count++;
		if (end) {
			int pidfd = kill_user(&look, fd);

			if (pidfd >= 0)
				wait_gone(pidfd);
		} else if (count <= SAID_MAX) {
			say_user(&look, false, fd);
		}
	}
	closedir(directory);
	mounts_free(&look.own);
	return count;
}
