/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disks under a block device, and the paths to each, from sysfs: no disk is asked.
 * Partitions, device-mapper and md devices are followed down; what dm-multipath joins is
 * one disk with several paths.
 */
#ifndef TOCSIN_SCSI_DISK_H
#define TOCSIN_SCSI_DISK_H

#include "scsi.h"

#define SCSI_NAME_MAX		32
#define SCSI_PATHS_MAX		32	/* to one disk */
#define SCSI_DISKS_MAX		64	/* under one device */

/**
 * struct scsi_path - one path, /dev/<name>
 * @birth: another number when another device has got this name since (diskseq), 0 on
 *	kernels before 5.15
 */
struct scsi_path {
	char name[SCSI_NAME_MAX];
	u64 birth;
};

/**
 * struct scsi_disk - one disk
 * @name: the multipath device dm-<n>, or the only path
 * @map: name of the multipath device for multipathd, or ""
 * @id: what the kernel read of its identity (naa.<digits>, eui.<digits>,
 *	t10.<text>), or ""
 * @scsi: takes SCSI commands
 * @nvme: takes NVMe commands; with the kernel's native multipath it has one path here.
 *	Disks that take neither (virtio) have no paths here
 */
struct scsi_disk {
	char name[SCSI_NAME_MAX];
	char map[128];
	char id[128];
	bool scsi;
	bool nvme;
	unsigned int path_count;
	struct scsi_path path[SCSI_PATHS_MAX];
};

struct scsi_disks {
	unsigned int count;
	struct scsi_disk disk[SCSI_DISKS_MAX];
};

/**
 * struct scsi_label - what tells a disk from all others, on every host
 * @serial: serial number, or ""
 * @wwn: world-wide name or what the disk has in its place, as scsi_disk.id, or ""
 */
struct scsi_label {
	char serial[SCSI_ID_MAX];
	char wwn[128];
	u64 bytes;
};

void scsi_disk_label(const char *sys, const struct scsi_disk *disk, struct scsi_label *label);

/**
 * scsi_disks_read - all disks of this host, but for those in memory and removable media
 * @list: set to them, for free()
 * Return: how many; -errno.
 */
int scsi_disks_read(const char *sys, struct scsi_disk **list);

/* Reread the paths of a multipath device. Return: they have changed. */
bool scsi_disk_reread(const char *sys, struct scsi_disk *disk);

/*
 * Among how many the block device @name shares @disk: 1 if it is the whole disk, the number of
 * partitions if it is one of them, 0 if it is something else, such as a logical volume.
 */
unsigned int scsi_disk_parts(const char *sys, const struct scsi_disk *disk, const char *name);

/* Can this name in /dev be a disk, or a part of one? Not what is in memory or removable. */
bool scsi_disk_name_good(const char *name);
/* A DRBD device counts as a disk without reservations; what is below it is left out. */
bool scsi_disk_is_drbd(const char *name);

/**
 * scsi_disks_add - add the disks under a block device; those that are there stay once
 * @sys: where sysfs is mounted: "/sys"
 * Return: 0; -ENOENT: no such device; -E2BIG: more disks or paths than fit, or a nest too
 * deep.
 */
int scsi_disks_add(const char *sys, unsigned int major, unsigned int minor,
		   struct scsi_disks *disks);

#endif
