// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_changes.h"
#include "cmservice.h"

#include <base/base_json.h>
#include <conf/conf_agent.h>

#include <ctype.h>
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <mntent.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/fanotify.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

#define TICK_MS		250
/* A program saves a file under a temporary name, and then renames or deletes it. */
#define HOLD_NS		BASE_NS_PER_S
#define HELD_MAX	256
/* After so many events this process leaves the processor to others. */
#define BURST		100
#define REST_US		1000

/**
 * struct watch
 * @printed: has "DEVICE INODE" for each file that was printed as changed
 * @held: files that are not printed yet, the oldest first; @path: at the first event
 */
struct watch {
	int group, count;
	char **cgroups;
	struct timespec began;
	json_t *printed;
	unsigned int events, held_count;
	struct held {
		int fd;
		bool known;
		char key[48], *path;
		u64 seen_ns;
	} held[HELD_MAX];
};

/* The type is asked first, because a look at a file system with a server may hang. */
static bool is_own_disk(const struct mntent *mount)
{
	struct statfs space;

	if (!strcmp(mount->mnt_dir, "/"))
		return true;
	if (conf_fstype_is_shared(mount->mnt_type) || !strcmp(mount->mnt_type, "autofs") ||
	    !strncmp(mount->mnt_type, "fuse", strlen("fuse")))
		return false;
	return !statfs(mount->mnt_dir, &space) && space.f_blocks && space.f_type != TMPFS_MAGIC;
}

/* A write through a mapping has no event before the file is closed. Return: 0 or -errno. */
static int disks_mark(int group)
{
	FILE *table = setmntent("/proc/self/mounts", "re");
	int err = table ? 0 : -errno;
	const struct mntent *mount;

	while (!err && (mount = getmntent(table)))
		if (is_own_disk(mount) &&
		    fanotify_mark(group, FAN_MARK_ADD | FAN_MARK_FILESYSTEM,
				  FAN_MODIFY | FAN_CLOSE_WRITE, AT_FDCWD, mount->mnt_dir))
			err = -errno;
	if (table)
		endmntent(table);
	return err;
}

/* Return: 1 if the process is the package's, 0 if it is not, -1 if it has ended. */
static int writer_judge(const struct watch *watch, pid_t pid)
{
	char text[4096];
	ssize_t size;
	int fd;

	/* 0 stands for a process of another namespace. */
	if (!pid)
		return 0;
	base_str_print(text, sizeof(text), "/proc/%d/cgroup", (int)pid);
	fd = open(text, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -1;
	size = read(fd, text, sizeof(text) - 1);
	close(fd);
	if (size <= 0)
		return -1;
	text[size - 1] = '/';
	text[size] = '\0';
	for (int i = 0; i < watch->count; i++)
		if (strstr(text, watch->cgroups[i]))
			return 1;
	return 0;
}

/* The descriptor of a file from O_TMPFILE never learns the name that the file is given. */
static void name_find(int fd, char path[PATH_MAX])
{
	char *name = strrchr(path, '/'), unnamed[48];
	const struct dirent *entry;
	struct stat file;
	DIR *directory;

	if (!name++ || fstat(fd, &file))
		return;
	base_str_print(unnamed, sizeof(unnamed), "#%ju (deleted)", (uintmax_t)file.st_ino);
	if (strcmp(name, unnamed))
		return;
	*name = '\0';
	directory = opendir(path);
	while (directory && (entry = readdir(directory)))
		if (entry->d_ino == file.st_ino)
			base_str_print(name, PATH_MAX - (size_t)(name - path), "%s", entry->d_name);
	if (directory)
		closedir(directory);
}

/* Return: the new text of the file's path, without control characters. */
static char *path_of(int fd)
{
	char link[32], *path = calloc(1, PATH_MAX + 1);

	core_assert(path);
	base_str_print(link, sizeof(link), "/proc/self/fd/%d", fd);
	if (readlink(link, path, PATH_MAX) > 0)
		name_find(fd, path);
	for (char *c = path; *c; c++)
		if (iscntrl((unsigned char)*c))
			*c = '?';
	return path;
}

/*
 * When a unit's own mounts end, the paths of their files lose the mount point.
 * Return: the length of that part of @first which @now lacks.
 */
static int mount_point_lost(const char *first, const char *now)
{
	const char *first_end = strrchr(first, '/'), *now_end = strrchr(now, '/');
	ptrdiff_t lost = first_end && now_end ? (first_end - first) - (now_end - now) : 0;

	return lost > 0 && !memcmp(first + lost, now, (size_t)(now_end - now)) ? (int)lost : 0;
}

/* Prints the oldest held file under its present name, unless it was deleted. */
static void oldest_release(struct watch *watch)
{
	const struct held *held = watch->held;
	char *path = path_of(held->fd);
	struct stat file;

	if (!fstat(held->fd, &file) && file.st_nlink) {
		printf("%s %.*s%s\n", held->known ? "changed" : "unknown",
		       mount_point_lost(held->path, path), held->path, path);
		if (held->known)
			utf8_object_set_new(watch->printed, held->key, json_true());
	}
	free(path);
	free(held->path);
	close(held->fd);
	memmove(watch->held, held + 1, --watch->held_count * sizeof(*held));
}

/* A file that was only opened for writing keeps its time. */
static bool has_changed(const struct watch *watch, const struct stat *file, u64 mask)
{
	return S_ISREG(file->st_mode) && file->st_nlink &&
	       (mask & FAN_MODIFY || file->st_ctim.tv_sec > watch->began.tv_sec ||
		(file->st_ctim.tv_sec == watch->began.tv_sec &&
		 file->st_ctim.tv_nsec >= watch->began.tv_nsec));
}

/* Return: the event's descriptor is held now. */
static bool event_hold(struct watch *watch, const struct fanotify_event_metadata *event)
{
	int writer = writer_judge(watch, event->pid);
	struct held new = { event->fd, writer > 0, .seen_ns = base_clock_ns() };
	struct stat file;

	if (!writer || fstat(event->fd, &file) || !has_changed(watch, &file, event->mask))
		return false;
	base_str_print(new.key, sizeof(new.key), "%llu %llu", (unsigned long long)file.st_dev,
		       (unsigned long long)file.st_ino);
	/* The last process of a unit closes its files after the end of the unit's mounts. */
	if (!(event->mask & FAN_MODIFY) && json_object_get(watch->printed, new.key))
		return false;
	for (unsigned int i = 0; i < watch->held_count; i++)
		if (!strcmp(watch->held[i].key, new.key)) {
			watch->held[i].known |= new.known;
			return false;
		}
	if (watch->held_count == HELD_MAX)
		oldest_release(watch);
	new.path = path_of(event->fd);
	watch->held[watch->held_count++] = new;
	return true;
}

static void events_read(struct watch *watch)
{
	struct fanotify_event_metadata events[BURST];
	ssize_t size = read(watch->group, events, sizeof(events));

	if (size < 0 && errno != EAGAIN && errno != EINTR)
		puts("lost");
	for (ssize_t i = 0; i < size / (ssize_t)sizeof(events[0]); i++) {
		if (events[i].mask & FAN_Q_OVERFLOW)
			puts("lost");
		else if (!event_hold(watch, &events[i]))
			close(events[i].fd);
		watch->events++;
	}
	if (size < 0 || watch->events >= BURST) {
		watch->events = 0;
		usleep(REST_US);
	}
}

int service_changes_watch(int count, char **cgroups)
{
	struct watch watch = {
		.group = fanotify_init(FAN_CLOEXEC | FAN_NONBLOCK,
				       O_RDONLY | O_NONBLOCK | O_LARGEFILE | O_CLOEXEC),
		.count = count, .cgroups = cgroups, .printed = json_object(),
	};
	int err = watch.group < 0 ? -errno : disks_mark(watch.group);
	u64 tick_ns = 0;

	if (err) {
		fprintf(stderr, "fanotify: %s\n", strerror(-err));
		return 1;
	}
	clock_gettime(CLOCK_REALTIME_COARSE, &watch.began);
	/* A short program's cgroup must be read before its parent collects it. */
	sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){ .sched_priority = 1 });
	for (;;) {
		while (watch.held_count && base_clock_ns() - watch.held[0].seen_ns >= HOLD_NS)
			oldest_release(&watch);
		if (base_clock_ns() >= tick_ns) {
			if (puts("alive") < 0 || fflush(stdout))
				return 1;
			tick_ns = base_clock_ns() + TICK_MS * BASE_NS_PER_MS;
		}
		if (poll(&(struct pollfd){ watch.group, POLLIN, 0 }, 1, TICK_MS) > 0)
			events_read(&watch);
	}
}
