// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_holders.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

#include <fcntl.h>
#include <glob.h>
#include <linux/limits.h>
#include <linux/loop.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

struct search {
	const struct mount_entry *mount;
	bool end;
	int fd;
	struct assistd_holders found;
};

__attribute__((format(printf, 3, 4)))
static void found(struct search *search, const char *then, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(search->found.last, sizeof(search->found.last), format, args);
	va_end(args);
	search->found.count++;
	assistd_work_say(search->fd, "%s is in use by %s%s", search->mount->point,
			 search->found.last, search->end ? then : "");
}

static bool is_in(const struct search *search, const char *path)
{
	size_t length = strlen(search->mount->point);

	return !strncmp(path, search->mount->point, length) &&
	       (!path[length] || path[length] == '/');
}

static void file_tell(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);

	if (fd < 0)
		return;
	dprintf(fd, "%s\n", text);
	close(fd);
}

/* A table whose lines begin with a path. Return: is one in the mount? Then it is in @path. */
static bool table_has(const struct search *search, const char *table, char path[PATH_MAX])
{
	FILE *file = fopen(table, "re");
	bool has = false;

	while (file && !has && fgets(path, PATH_MAX, file)) {
		path[strcspn(path, " \t\n")] = 0;
		mounts_unescape(path);
		has = is_in(search, path);
	}
	if (file)
		fclose(file);
	return has;
}

static bool client_has_state(const struct search *search, const char *client)
{
	char path[ASSISTD_PATH_MAX], wanted[48], line[1024];
	bool has = false;
	FILE *states;

	base_str_print(path, sizeof(path), "%s/states", client);
	base_str_print(wanted, sizeof(wanted), "superblock: \"%02x:%02x:", search->mount->major,
		       search->mount->minor);
	states = fopen(path, "re");
	while (states && !has && fgets(line, sizeof(line), states))
		has = strstr(line, wanted);
	if (states)
		fclose(states);
	return has;
}

/* The server keeps the files of an NFSv4 client open until the client's lease is over. */
static void clients_end(struct search *search)
{
	char path[ASSISTD_PATH_MAX];
	glob_t list;

	if (glob("/proc/fs/nfsd/clients/*", 0, NULL, &list))
		return;
	for (size_t i = 0; i < list.gl_pathc; i++) {
		if (!client_has_state(search, list.gl_pathv[i]))
			continue;
		found(search, ", which is expired", "the NFS client %s", list.gl_pathv[i]);
		base_str_print(path, sizeof(path), "%s/ctl", list.gl_pathv[i]);
		if (search->end)
			file_tell(path, "expire");
	}
	globfree(&list);
}

/*
 * Only the kernel's cache of exports holds the mount. It is flushed, as by exportfs -f; the
 * export stays configured, and works again when the package returns.
 */
static void exports_end(struct search *search)
{
	char path[PATH_MAX], now[24];

	if (table_has(search, "/proc/fs/nfs/exports", path)) {
		found(search, ", which is withdrawn", "the NFS export of %s", path);
		base_str_print(now, sizeof(now), "%lld", (long long)time(NULL) + 1);
		if (search->end) {
			file_tell("/proc/net/rpc/nfsd.fh/flush", now);
			file_tell("/proc/net/rpc/nfsd.export/flush", now);
		}
	}
	if (search->end)
		file_tell("/proc/fs/nfsd/unlock_filesystem", search->mount->point);
	clients_end(search);
}

/* One that is open is detached when it is closed. */
static void loop_end(struct search *search, const char *attribute)
{
	const char *name = attribute + strlen("/sys/block/");
	char device[64], *file;
	int fd;

	if (base_file_read(attribute, PATH_MAX + 32, &file) < 0)
		return;
	base_str_print(device, sizeof(device), "/dev/%.*s", (int)strcspn(name, "/"), name);
	if (is_in(search, base_str_trim(file))) {
		found(search, ", which is detached", "the loop device %s", device);
		fd = search->end ? open(device, O_RDONLY | O_CLOEXEC) : -1;
		if (fd >= 0) {
			ioctl(fd, LOOP_CLR_FD, 0);
			close(fd);
		}
	}
	free(file);
}

struct assistd_holders assistd_holders_end(const struct mount_entry *mount, bool end, int fd)
{
	struct search search = { .mount = mount, .end = end, .fd = fd };
	char path[PATH_MAX];
	glob_t list;

	exports_end(&search);
	if (!glob("/sys/block/loop*/loop/backing_file", 0, NULL, &list)) {
		for (size_t i = 0; i < list.gl_pathc; i++)
			loop_end(&search, list.gl_pathv[i]);
		globfree(&list);
	}
	/* Switching it off may take more memory than the node has. */
	if (table_has(&search, "/proc/swaps", path))
		found(&search, "", "the swap file %s", path);
	return search.found;
}
