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
/* A user may have forked before it was killed, so the search is repeated. */
#define SEARCHES_MAX	10

/**
 * struct look - one process after the other
 * @own: the mounts of this namespace
 * @survivors: how many are spared, or have outlasted their kill
 */
struct look {
	const struct assistd_used *used;
	struct mounts own;
	char own_namespace[64];
	const struct mounts *mounts;	/* of the process that is looked at */
	pid_t pid;
	unsigned int survivors;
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

	if (look->pid <= 1 || look->pid == getppid())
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

static const struct mount_entry *mount_by_id(const struct mounts *mounts, u64 id)
{
	for (u32 i = 0; i < mounts->count; i++)
		if (mounts->entry[i].id == id)
			return &mounts->entry[i];
	return NULL;
}

/* A path does not tell a covered or detached mount. Cached attributes need no answering storage. */
static bool link_is_there(const struct look *look, const char *name)
{
	char path[128];
	struct statx st;

	base_str_print(path, sizeof(path), "/proc/%d/%s", look->pid, name);
	if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, 0, &st))
		return false;
	if (!look->used->mount)
		return makedev(st.stx_dev_major, st.stx_dev_minor) == look->used->device;
	return is_the_mount(look, mount_by_id(look->mounts, st.stx_mnt_id));
}

static bool file_is_there(const struct look *look, const char *number)
{
	char name[64];

	base_str_print(name, sizeof(name), "fd/%s", number);
	return link_is_there(look, name);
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
	       mounts_path_below(line + path, look->used->mount->point);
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
	return is_file_system(look->used) ? uses_mount(look) : files_are_there(look);
}

/* The first line of a file about the process that begins with @prefix, without that; or "?". */
static void line_read(const struct look *look, const char *name, const char *prefix, char *out,
		      size_t size)
{
	char path[64], *text = NULL, *rest, *line = NULL;

	base_str_print(path, sizeof(path), "/proc/%d/%s", look->pid, name);
	if (base_file_read(path, INFO_MAX, &text) < 0)
		text = NULL;
	for (rest = text; (line = strsep(&rest, "\n")) && strncmp(line, prefix, strlen(prefix)); )
		continue;
	base_str_print(out, size, "%s", line ? line + strlen(prefix) : "?");
	free(text);
}

static void say_user(const struct look *look, bool end, int fd)
{
	char name[64];

	line_read(look, "comm", "", name, sizeof(name));
	assistd_work_say(fd, "%s is in use by process %d (%s)%s", look->used->name, look->pid, name,
			 end ? ", which is killed" : "");
}

/* The process may be one of many short jobs. Its cgroup tells who starts them. */
static void user_note(const struct look *look)
{
	char name[64], cgroup[ASSISTD_PATH_MAX];
	const char *unit;

	if (!look->used->last)
		return;
	line_read(look, "comm", "", name, sizeof(name));
	line_read(look, "cgroup", "0::", cgroup, sizeof(cgroup));
	unit = strrchr(cgroup, '/') ? strrchr(cgroup, '/') + 1 : "";
	base_str_print(look->used->last, ASSISTD_USER_MAX, "process %d (%s)%s%s", look->pid, name,
		       *unit ? " of " : "", unit);
}

/* Looked at again with a descriptor: the number may be another process's by now. */
static void kill_user(struct look *look, int fd)
{
	struct pollfd gone = { .fd = pidfd_open(look->pid, 0), .events = POLLIN };

	if (gone.fd < 0)
		return;
	if (!is_spared(look) && uses(look)) {
		say_user(look, true, fd);
		pidfd_send_signal(gone.fd, SIGKILL, NULL, 0);
		look->survivors += poll(&gone, 1, GONE_MS) != 1;
	}
	close(gone.fd);
}

/* Return: how many users are not spared. */
static unsigned int search(struct look *look, bool end, int fd)
{
	DIR *directory = opendir("/proc");
	unsigned int count = 0;
	struct dirent *entry;
	u64 pid;

	look->pid = getpid();
	if (!directory || mounts_read(&look->own, "/proc/self/mountinfo") ||
	    !link_read(look, "ns/mnt", look->own_namespace, sizeof(look->own_namespace))) {
		assistd_work_say(fd, "%s: /proc cannot be read", look->used->name);
		mounts_free(&look->own);
		if (directory)
			closedir(directory);
		return 0;
	}
	while ((entry = readdir(directory))) {
		if (base_str_u64(entry->d_name, 1, INT32_MAX, &pid))
			continue;
		look->pid = (pid_t)pid;
		if (look->pid == getpid() || !uses(look))
			continue;
		user_note(look);
		if (is_spared(look)) {
			look->survivors++;
			continue;
		}
		count++;
		if (end)
			kill_user(look, fd);
		else if (count <= SAID_MAX)
			say_user(look, false, fd);
	}
	closedir(directory);
	mounts_free(&look->own);
	return count;
}

unsigned int assistd_users_end(const struct assistd_used *used, bool end, int fd)
{
	return search(&(struct look){ .used = used }, end, fd);
}

bool assistd_users_clear(const struct assistd_used *used, int fd)
{
	struct look look = { .used = used };

	for (int i = 0; i < SEARCHES_MAX && !look.survivors; i++)
		if (!search(&look, true, fd))
			return !look.survivors;
	return false;
}
