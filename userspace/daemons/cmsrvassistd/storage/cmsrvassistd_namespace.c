// SPDX-License-Identifier: GPL-2.0-or-later
/* Other mount namespaces: one with private propagation keeps its copy of a mount. */
#include "cmsrvassistd_namespace.h"
#include "cmsrvassistd_holders.h"

#include <base/base.h>

#include <dirent.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define SEEN_MAX	1024	/* further namespaces are visited once for each process */

/* A process sees the mounts below its root only. */
struct view {
	ino_t namespace;
	u64 root_mount;
	u64 root_inode;
};

static bool view_of(pid_t pid, struct view *view)
{
	struct statx root;
	struct stat st;
	char path[64];

	base_str_print(path, sizeof(path), "/proc/%d/ns/mnt", pid);
	if (stat(path, &st))
		return false;
	base_str_print(path, sizeof(path), "/proc/%d/root", pid);
	if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_MNT_ID | STATX_INO, &root))
		return false;
	*view = (struct view){ st.st_ino, root.stx_mnt_id, root.stx_ino };
	return true;
}

void assistd_namespaces_visit(void (*each)(pid_t pid, const struct mount_entry *entry, void *arg),
			      void *arg)
{
	static struct view seen[SEEN_MAX];
	DIR *directory = opendir("/proc");
	const struct dirent *entry;
	struct view own, view;
	size_t count = 0;

	if (!directory)
		return;
	for (bool known = view_of(getpid(), &own); known && (entry = readdir(directory)); ) {
		struct mounts mounts;
		char path[64];
		size_t at = 0;
		u64 pid;

		if (base_str_u64(entry->d_name, 1, INT32_MAX, &pid) ||
		    !view_of((pid_t)pid, &view) || view.namespace == own.namespace)
			continue;
		while (at < count && memcmp(&seen[at], &view, sizeof(view)))
			at++;
		base_str_print(path, sizeof(path), "/proc/%d/mountinfo", (pid_t)pid);
		if (at < count || mounts_read(&mounts, path))
			continue;
		if (count < SEEN_MAX)
			seen[count++] = view;
		for (u32 i = mounts.count; i--; )
			each((pid_t)pid, &mounts.entry[i], arg);
		mounts_free(&mounts);
	}
	closedir(directory);
}

/* The path is the namespace's to change, so the mount is pinned by a descriptor first. */
static int detach(pid_t pid, const struct mount_entry *entry)
{
	char path[PATH_MAX + 32];
	struct statx st;
	int namespace, point;

	base_str_print(path, sizeof(path), "/proc/%d/ns/mnt", pid);
	namespace = open(path, O_RDONLY);
	base_str_print(path, sizeof(path), "/proc/%d/root%s", pid, entry->point);
	point = open(path, O_PATH | O_NOFOLLOW);
	if (statx(point, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, STATX_MNT_ID, &st) ||
	    st.stx_mnt_id != entry->id)
		return 1;
	base_str_print(path, sizeof(path), "%d", point);
	point = open("/proc/self/fd", O_PATH);
	/* As a slave it does not pass the unmounts below it on to other places. */
	return setns(namespace, CLONE_NEWNS) || fchdir(point) ||
	       mount(NULL, path, NULL, MS_SLAVE | MS_REC, NULL) || umount2(path, MNT_DETACH);
}

bool assistd_namespace_detach(pid_t pid, const struct mount_entry *entry)
{
	pid_t child = fork();
	int status;

	if (!child)
		_exit(detach(pid, entry));
	return child > 0 && waitpid(child, &status, 0) == child && !status;
}
