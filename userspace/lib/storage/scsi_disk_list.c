// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_disk.h"

#include "scsi_attribute.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>

#define SECTOR	512

bool scsi_disk_name_good(const char *name)
{
	static const char *const others[] = { ".", "loop", "ram", "zram", "sr", "fd", "nbd" };

	for (unsigned int i = 0; i < sizeof(others) / sizeof(*others); i++)
		if (!strncmp(name, others[i], strlen(others[i])))
			return false;
	return true;
}

void scsi_disk_label(const char *sys, const struct scsi_disk *disk, struct scsi_label *label)
{
	char block[BASE_PATH_MAX], device[BASE_PATH_MAX], text[32];
	u64 sectors = 0;

	*label = (struct scsi_label){ 0 };
	base_str_print(block, sizeof(block), "%s/class/block/%s", sys, disk->name);
	base_str_print(device, sizeof(device), "%s/class/block/%s/device", sys,
		       disk->path_count ? disk->path[0].name : disk->name);
	scsi_attribute_read(block, "size", text, sizeof(text));
	if (!base_str_u64(text, 0, UINT64_MAX / SECTOR, &sectors))
		label->bytes = sectors * SECTOR;
	base_str_print(label->wwn, sizeof(label->wwn), "%s", disk->id);
	/* NVMe has both, virtio a serial number. */
	if (!label->wwn[0])
		scsi_attribute_read(block, "wwid", label->wwn, sizeof(label->wwn));
	if (disk->scsi)
		scsi_attribute_serial(device, label->serial);
	else
		scsi_attribute_read(device, "serial", label->serial, sizeof(label->serial));
	if (!label->serial[0])
		scsi_attribute_read(block, "serial", label->serial, sizeof(label->serial));
}

struct list {
	struct scsi_disk *disk;
	unsigned int count;
};

static bool has(const struct list *list, const char *name)
{
	for (unsigned int i = 0; i < list->count; i++)
		if (!strcmp(list->disk[i].name, name))
			return true;
	return false;
}

static int add(struct list *list, const struct scsi_disks *disks)
{
	for (unsigned int i = 0; i < disks->count; i++) {
		struct scsi_disk *more;

		if (has(list, disks->disk[i].name) || !scsi_disk_name_good(disks->disk[i].name))
			continue;
		more = realloc(list->disk, (list->count + 1) * sizeof(*more));
		if (!more)
			return -ENOMEM;
		list->disk = more;
		more[list->count++] = disks->disk[i];
	}
	return 0;
}

/* What dm-multipath has joined is no disk of its own. */
static bool is_path(const struct list *list, const struct scsi_disk *disk)
{
	for (unsigned int i = 0; i < list->count; i++)
		for (unsigned int j = 0; list->disk[i].map[0] &&
		     j < list->disk[i].path_count; j++)
			if (!strcmp(list->disk[i].path[j].name, disk->name))
				return true;
	return false;
}

static void drop_paths(struct list *list)
{
	unsigned int i = 0;

	while (i < list->count) {
		if (is_path(list, &list->disk[i]))
			memmove(&list->disk[i], &list->disk[i + 1],
				(--list->count - i) * sizeof(*list->disk));
		else
			i++;
	}
}

int scsi_disks_read(const char *sys, struct scsi_disk **out)
{
	struct scsi_disks *disks = calloc(1, sizeof(*disks));
	struct list list = { 0 };
	char path[BASE_PATH_MAX];
	struct dirent **entry;
	int count, err = 0;

	*out = NULL;
	if (!disks)
		return -ENOMEM;
	base_str_print(path, sizeof(path), "%s/dev/block", sys);
	count = scandir(path, &entry, NULL, versionsort);
	if (count < 0)
		err = -errno;
	for (int i = 0; i < count; i++) {
		unsigned int major, minor;

		disks->count = 0;
		/* One that goes away meanwhile, or has too much below it, hides no other. */
		if (!err && sscanf(entry[i]->d_name, "%u:%u", &major, &minor) == 2 &&
		    !scsi_disks_add(sys, major, minor, disks))
			err = add(&list, disks);
		free(entry[i]);
	}
	if (count >= 0)
		free(entry);
	free(disks);
	if (err) {
		free(list.disk);
		return err;
	}
	drop_paths(&list);
	*out = list.disk;
	return (int)list.count;
}
