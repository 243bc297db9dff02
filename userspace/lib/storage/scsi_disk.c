// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_disk.h"

#include "scsi_attribute.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define DEPTH_MAX	8

/* sysfs, and what is to be filled. */
struct search {
	const char *sys;
	struct scsi_disks *disks;
};

/* A file of one line below a device's directory; "" when there is none. */
static void attribute(const struct search *search, const char *device, const char *name,
		      char *out, size_t size)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/class/block/%s", search->sys, device);
	scsi_attribute_read(path, name, out, size);
}

static bool has(const struct search *search, const char *device, const char *name)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/class/block/%s/%s", search->sys, device, name);
	return !access(path, F_OK);
}

static int path_add(const struct search *search, struct scsi_disk *disk, const char *name)
{
	char birth[32];
	struct scsi_path *path;

	if (disk->path_count == SCSI_PATHS_MAX)
		return -E2BIG;
	path = &disk->path[disk->path_count++];
	base_str_print(path->name, sizeof(path->name), "%s", name);
	attribute(search, name, "diskseq", birth, sizeof(birth));
	if (base_str_u64(birth, 0, UINT64_MAX, &path->birth))
		path->birth = 0;
	return 0;
}

/* Calls @each for what a device is made of. Return: its error; how many in @count. */
static int slaves(const struct search *search, const char *device, unsigned int *count,
		  int (*each)(const struct search *search, const char *name, void *arg), void *arg)
{
	char path[BASE_PATH_MAX];
	struct dirent **list;
	int entries, err = 0;

	*count = 0;
	base_str_print(path, sizeof(path), "%s/class/block/%s/slaves", search->sys, device);
	/* In a fixed order: nodes that take several disks do it alike. */
	entries = scandir(path, &list, NULL, alphasort);
	for (int i = 0; i < entries; i++) {
		if (!err && list[i]->d_name[0] != '.') {
			err = each(search, list[i]->d_name, arg);
			(*count)++;
		}
		free(list[i]);
	}
	if (entries >= 0)
		free(list);
	return err;
}

static struct scsi_disk *disk_add(const struct search *search, const char *name)
{
	struct scsi_disks *disks = search->disks;
	struct scsi_disk *disk;

	if (disks->count == SCSI_DISKS_MAX)
		return NULL;
	disk = &disks->disk[disks->count++];
	*disk = (struct scsi_disk){ 0 };
	base_str_print(disk->name, sizeof(disk->name), "%s", name);
	return disk;
}

static bool known(const struct scsi_disks *disks, const char *name)
{
	for (unsigned int i = 0; i < disks->count; i++)
		if (!strcmp(disks->disk[i].name, name))
			return true;
	return false;
}

static int path_take(const struct search *search, const char *name, void *arg)
{
	struct scsi_disk *disk = arg;
	bool nvme = has(search, name, "nsid");

	disk->nvme |= nvme;
	disk->scsi = has(search, name, "device/scsi_level");
	if (!disk->id[0])
		attribute(search, name, nvme ? "wwid" : "device/wwid", disk->id, sizeof(disk->id));
	return disk->scsi || nvme ? path_add(search, disk, name) : 0;
}

/* A map that has lost all paths is a disk that does not answer, not one without reservations. */
static int map_read(const struct search *search, struct scsi_disk *disk)
{
	unsigned int count;

	disk->scsi = true;
	disk->path_count = 0;
	memset(disk->path, 0, sizeof(disk->path));
	return slaves(search, disk->name, &count, path_take, disk);
}

static int take_map(const struct search *search, const char *name)
{
	struct scsi_disk *disk = disk_add(search, name);

	if (!disk)
		return -E2BIG;
	attribute(search, name, "dm/name", disk->map, sizeof(disk->map));
	return map_read(search, disk);
}

static int take_single(const struct search *search, const char *name)
{
	struct scsi_disk *disk = disk_add(search, name);

	return disk ? path_take(search, name, disk) : -E2BIG;
}

/* The whole disk of a partition: the directory above its own. */
static int whole(const struct search *search, const char *name, char out[SCSI_NAME_MAX])
{
	char path[BASE_PATH_MAX], real[PATH_MAX];
	char *slash;

	base_str_print(path, sizeof(path), "%s/class/block/%s", search->sys, name);
	if (!realpath(path, real))
		return -ENOENT;
	slash = strrchr(real, '/');
	*slash = '\0';
	slash = strrchr(real, '/');
	return slash ? base_str_copy(out, SCSI_NAME_MAX, slash + 1) : -ENOENT;
}

bool scsi_disk_is_drbd(const char *name)
{
	return !strncmp(name, "drbd", 4);
}

static int take(const struct search *search, const char *name, void *arg)
{
	unsigned int depth = arg ? *(unsigned int *)arg + 1 : 1, count;
	char uuid[200], disk[SCSI_NAME_MAX];
	int err;

	if (depth > DEPTH_MAX)
		return -E2BIG;
	if (has(search, name, "partition")) {
		err = whole(search, name, disk);
		return err ? err : take(search, disk, &depth);
	}
	if (known(search->disks, name))
		return 0;
	attribute(search, name, "dm/uuid", uuid, sizeof(uuid));
	if (!strncmp(uuid, "mpath-", 6))
		return take_map(search, name);
	/* The disk below DRBD is this node's alone, and no other node could take it over. */
	if (scsi_disk_is_drbd(name))
		return take_single(search, name);
	err = slaves(search, name, &count, take, &depth);
	return err || count ? err : take_single(search, name);
}

int scsi_disks_add(const char *sys, unsigned int major, unsigned int minor,
		   struct scsi_disks *disks)
{
	const struct search search = { sys, disks };
	char path[BASE_PATH_MAX], real[PATH_MAX];

	base_str_print(path, sizeof(path), "%s/dev/block/%u:%u", sys, major, minor);
	if (!realpath(path, real))
		return -ENOENT;
	return take(&search, strrchr(real, '/') + 1, NULL);
}

bool scsi_disk_reread(const char *sys, struct scsi_disk *disk)
{
	const struct search search = { .sys = sys };
	const struct scsi_disk before = *disk;

	if (disk->map[0])
		map_read(&search, disk);
	return memcmp(before.path, disk->path, sizeof(before.path)) != 0;
}

/* The kernel's partitions are directories of the disk; those of kpartx are holders of a map. */
static unsigned int partitions(const struct search *search, const struct scsi_disk *disk)
{
	char path[BASE_PATH_MAX];
	const struct dirent *entry;
	unsigned int count = 0;
	DIR *directory;

	base_str_print(path, sizeof(path), "%s/class/block/%s/%s", search->sys, disk->name,
		       disk->map[0] ? "holders" : "");
	directory = opendir(path);
	while (directory && (entry = readdir(directory)))
		count += disk->map[0] ? entry->d_name[0] != '.' :
			 !strncmp(entry->d_name, disk->name, strlen(disk->name));
	if (directory)
		closedir(directory);
	return count;
}

unsigned int scsi_disk_parts(const char *sys, const struct scsi_disk *disk, const char *name)
{
	const struct search search = { .sys = sys };
	char uuid[200];

	if (!strcmp(disk->name, name))
		return 1;
	attribute(&search, name, "dm/uuid", uuid, sizeof(uuid));
	if (!has(&search, name, "partition") && strncmp(uuid, "part", 4))
		return 0;
	return partitions(&search, disk);
}
