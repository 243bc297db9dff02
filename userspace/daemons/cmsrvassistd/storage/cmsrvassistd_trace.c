// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_trace.h"

#include <base/base.h>

#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define TRACE_MAGIC	0x544d5431U	/* "TMT1" */

static bool nfs_find(u32 major, u32 minor, struct mounts_server *server)
{
	FILE *volumes = fopen(MOUNTS_NFS_VOLUMES, "re");
	bool found = volumes && mounts_nfs_find(volumes, major, minor, server);

	if (volumes)
		fclose(volumes);
	return found;
}

/* btrfs has a device number of its own. */
dev_t assistd_trace_device(const struct mount_entry *entry)
{
	struct stat st;

	if (entry->major)
		return makedev(entry->major, entry->minor);
	if (strcmp(entry->type, "btrfs") || stat(entry->source, &st) || !S_ISBLK(st.st_mode))
		return 0;
	return st.st_rdev;
}

/* A partition has that of its disk. 0: the device is gone, or the kernel is older than 5.15. */
static u64 birth_of(dev_t device)
{
	u64 birth = 0;

	for (int up = 0; !birth && up < 2; up++) {
		char path[80], *text;

		base_str_print(path, sizeof(path), "/sys/dev/block/%u:%u/%sdiskseq", major(device),
			       minor(device), up ? "../" : "");
		if (base_file_read(path, 64, &text) < 0)
			continue;
		birth = strtoull(text, NULL, 10);
		free(text);
	}
	return birth;
}

bool assistd_trace_device_stays(const struct assistd_trace *trace)
{
	return trace->device && birth_of(trace->device) == trace->birth;
}

struct assistd_trace assistd_trace_make(const struct mounts *mounts,
					const struct mount_entry *entry)
{
	struct assistd_trace trace;

	memset(&trace, 0, sizeof(trace));
	trace.magic = TRACE_MAGIC;
	trace.id = entry->id;
	trace.major = entry->major;
	trace.minor = entry->minor;
	trace.device = assistd_trace_device(entry);
	trace.birth = birth_of(trace.device);
	for (const struct mount_entry *other = mounts->entry; other < entry; other++)
		trace.shared |= other->major == entry->major && other->minor == entry->minor;
	if (nfs_find(entry->major, entry->minor, &trace.server))
		trace.tcp = strstr(entry->super_options, ",proto=tcp");
	return trace;
}

static void trace_path(const struct assistd_volume *volume, char out[ASSISTD_PATH_MAX])
{
	base_str_print(out, ASSISTD_PATH_MAX, "%s/%s.%08x.mount",
		       volume->package->assistd->state_dir, volume->package->def.name,
		       pkg_name_digest(volume->directory));
}

void assistd_trace_save(const struct assistd_volume *volume, const struct assistd_trace *trace)
{
	char path[ASSISTD_PATH_MAX];
	int err;

	trace_path(volume, path);
	err = base_file_write(path, trace, sizeof(*trace), 0600);
	if (err)
		dprintf(STDERR_FILENO, "cmsrvassistd: %s: %s\n", path, strerror(-err));
}

bool assistd_trace_load(const struct assistd_volume *volume, struct assistd_trace *trace)
{
	char path[ASSISTD_PATH_MAX], *bytes;
	ssize_t length;

	trace_path(volume, path);
	length = base_file_read(path, 4096, &bytes);
	if (length < 0)
		return false;
	if (length >= (ssize_t)sizeof(*trace))
		memcpy(trace, bytes, sizeof(*trace));
	free(bytes);
	return length >= (ssize_t)sizeof(*trace) && trace->magic == TRACE_MAGIC;
}

void assistd_trace_remove(const struct assistd_volume *volume)
{
	char path[ASSISTD_PATH_MAX];

	trace_path(volume, path);
	unlink(path);
}

bool assistd_trace_nfs_lives(const struct assistd_trace *trace)
{
	struct mounts_server server;

	return nfs_find(trace->major, trace->minor, &server) &&
	       !memcmp(server.address, trace->server.address, sizeof(server.address));
}

struct mounts_backlog assistd_trace_backlog(const struct assistd_trace *trace)
{
	FILE *table = fopen(trace->server.family == AF_INET ? "/proc/net/tcp" : "/proc/net/tcp6",
			    "re");
	struct mounts_backlog backlog = { 0 };

	if (table) {
		backlog = mounts_nfs_backlog(table, &trace->server);
		fclose(table);
	}
	return backlog;
}
